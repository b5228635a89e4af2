import { computed, signal } from "@preact/signals";
import type { FleetTerms, Outcome, OwnerView } from "../../../../worker-node/src/page/owner-view.ts";
import type { ActName, OwnerRequest } from "../../../../worker-node/src/page/requests.ts";
import { save } from "../../parts/save.ts";

const REFRESH_MS = 2_000;
/** The secret stays with the tab: it outlasts a reload, and the next customer at this browser has none. */
const KEPT = "conun-page";

/** What the owner sees; `reader` for whoever came without a ticket. */
export const owner = signal<OwnerView | "loading" | "reader" | "gone">("loading");

/** The terms of the public fleet that this tab is about to join. */
export const offeredTerms = signal<FleetTerms | undefined>(undefined);

const asked = signal<ActName | undefined>(undefined);

/** What is being done, for this tab or another. */
export const doing = computed(() => asked.value ?? (typeof owner.value === "string" ? undefined : owner.value.doing));

function send(path: string, body?: unknown): Promise<Response> {
  const headers = { authorization: `Bearer ${sessionStorage.getItem(KEPT)}`, "content-type": "application/json" };
  return fetch(`./owner/${path}`, {
    headers,
    ...(body === undefined ? {} : { method: "POST", body: JSON.stringify(body) }),
  });
}

/** Gives the ticket in the address for the secret. */
async function enter(): Promise<void> {
  const ticket = location.hash.slice(1);
  if (ticket === "") return;
  history.replaceState(null, "", location.pathname);
  const answer = await send("enter", { ticket }).catch(() => undefined);
  if (answer?.ok) sessionStorage.setItem(KEPT, ((await answer.json()) as { secret: string }).secret);
}

async function read(): Promise<typeof owner.value> {
  if (sessionStorage.getItem(KEPT) === null) return "reader";
  const answer = await send("view");
  if (answer.status !== 401) return answer.ok ? ((await answer.json()) as OwnerView) : "gone";
  sessionStorage.removeItem(KEPT);
  return "reader";
}

let [begun, shown] = [0, 0];

async function refresh(): Promise<void> {
  const own = ++begun;
  const view = await read().catch(() => "gone" as const);
  if (own < shown) return;
  shown = own;
  owner.value = view;
}

/** Keeps {@link owner} up to date for as long as the page is open. */
export async function follow(): Promise<void> {
  addEventListener("hashchange", () => void enter().then(refresh));
  document.addEventListener("visibilitychange", () => void refresh());
  await enter();
  await refresh();
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, REFRESH_MS));
    if (!document.hidden) await refresh();
  }
}

/** Has something done. Why it was not, the view tells. @returns Whether it was. */
export async function act(request: OwnerRequest): Promise<boolean> {
  if (doing.value !== undefined) return false;
  asked.value = request.act;
  try {
    const { done, file, terms } = (await (await send("act", request)).json()) as Partial<Outcome>;
    if (file !== undefined) save([new TextEncoder().encode(file.text)], file.name);
    offeredTerms.value = terms;
    return done === true;
  } catch {
    return false;
  } finally {
    await refresh();
    asked.value = undefined;
  }
}
