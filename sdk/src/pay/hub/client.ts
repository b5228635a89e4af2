import { computeAddress, SigningKey } from "ethers";
import type { Client } from "../../client/client.ts";
import { withoutCredentials } from "../../credentials.ts";
import { failure } from "../../errors/failure.ts";
import { memberUrl, plainText } from "../../members/list.ts";
import { type Address, type Hex, sameAddress } from "../../protocol/primitives.ts";
import { payError } from "../errors.ts";
import { proofOf, secretOf } from "../messages.ts";
import { hubRefusals } from "../shop-errors.ts";
import { type AnswerOf, type HubInfo, type Path, type RequestOf, ROUTES, toWire, WAIT_SECONDS } from "./routes.ts";

export interface Abortable {
  readonly signal?: AbortSignal | undefined;
}

/** How a hub is reached. */
export interface HubAccess {
  /** Its http(s) address. */
  readonly hub: string;
  /** The global one if left out. */
  readonly fetch?: typeof fetch | undefined;
}

/** What a device keeps of its hub. */
export interface KnownHub {
  readonly url: string;
  readonly address: Address;
  readonly publicKey: Hex;
}

/** The header `authorization` for a request. */
type Authorise = (path: Path, body: string) => string | Promise<string>;

const MOST_CHARACTERS = 8_000_000;
const ANSWER_SECONDS = 20;
/** For routes that wait for a transaction. */
const CHAIN_SECONDS = 180;

function patience(path: Path, request: object): number {
  if (path === "/till/sync") return ("need" in request || "wait" in request ? WAIT_SECONDS : 0) + ANSWER_SECONDS;
  return ["/info", "/payments", "/purse/sync", "/till/stop"].includes(path) ? ANSWER_SECONDS : CHAIN_SECONDS;
}

/** Asks a hub. Whatever it is asked may be asked again. */
export class HubClient {
  readonly url: string;
  readonly #fetch: typeof fetch | undefined;
  readonly #authorise: Authorise | undefined;

  /** @throws ConunError `ARGUMENT_INVALID`. */
  constructor({ hub, fetch }: HubAccess, authorise?: Authorise) {
    const url = memberUrl(hub);
    if (url === undefined)
      throw failure(
        "ARGUMENT_INVALID",
        `hub: "${plainText(withoutCredentials(hub), 80)}" is not an http(s) address. It cannot have a user name, password or query.`,
      );
    this.url = url;
    this.#fetch = fetch;
    this.#authorise = authorise;
  }

  /** @throws ConunError `PAY_HUB_UNREACHABLE`, one of {@link hubRefusals}, or the signal's reason. */
  async ask<P extends Path>(path: P, request: RequestOf<P>, signal?: AbortSignal): Promise<AnswerOf<P>> {
    const body = toWire(request);
    // Without a header of its own a browser sends a payment at once, and does not first ask whether it may.
    const authorization = path === "/payments" ? undefined : await this.#authorise?.(path, body);
    const limit = AbortSignal.timeout(patience(path, request) * 1000);
    const both = signal === undefined ? limit : AbortSignal.any([signal, limit]);
    const headers = authorization === undefined ? {} : { authorization };
    const post = async (): Promise<unknown> => {
      const response = await (this.#fetch ?? fetch)(this.url + path, { method: "POST", headers, body, signal: both });
      return JSON.parse(await textOf(response));
    };
    // Twice: a connection that was kept open may have ended just now.
    const said = await post()
      .catch(post)
      .catch((cause: unknown) => {
        signal?.throwIfAborted();
        throw payError("PAY_HUB_UNREACHABLE", `The hub at ${this.url} does not answer.`, { cause });
      });
    const { code, message } = Object(said) as Record<string, unknown>;
    if (typeof code === "string" && Object.hasOwn(hubRefusals, code)) {
      throw payError(code as keyof typeof hubRefusals, `The hub says: ${plainText(String(message), 300)}`);
    }
    const answer = ROUTES[path].answer.safeParse(said);
    if (answer.success && code === undefined) return answer.data as AnswerOf<P>;
    throw payError("PAY_HUB_UNREACHABLE", `${this.url} is not a payment hub of this version.`);
  }
}

async function textOf({ body }: Response): Promise<string> {
  const [reader, decoder] = [body?.getReader(), new TextDecoder()];
  let text = "";
  for (let part = await reader?.read(); part?.value !== undefined; part = await reader?.read()) {
    text += decoder.decode(part.value, { stream: true });
    if (text.length <= MOST_CHARACTERS) continue;
    await reader?.cancel();
    throw new Error("The answer is too long.");
  }
  return text;
}

/** A hub's address, fee, tokens and limits. @throws ConunError `PAY_HUB_UNREACHABLE`, `ARGUMENT_INVALID`. */
export async function getHubInfo(options: HubAccess & Abortable): Promise<HubInfo> {
  const hub = new HubClient(options);
  const info = await hub.ask("/info", {}, options.signal);
  if (!isKeyOf(info.publicKey, info.address)) {
    throw payError("PAY_HUB_UNREACHABLE", `What answers at ${hub.url} names a key that is not that of its address.`);
  }
  return info;
}

export function isKeyOf(publicKey: Hex, account: Address): boolean {
  try {
    return sameAddress(computeAddress(publicKey), account);
  } catch {
    return false;
  }
}

/** A hub that is on the client's chain, and takes a token if one is named. @throws ConunError `PAY_HUB_REFUSED`. */
export async function meetHub(client: Client, options: HubAccess & Abortable, token?: Address) {
  const info = await getHubInfo(options);
  const { url } = new HubClient(options);
  if (info.chainId !== client.chainId) {
    throw payError("PAY_HUB_REFUSED", `The hub at ${url} is on chain ${info.chainId}, not on ${client.chainId}.`);
  }
  if (token !== undefined && !info.tokens.some(({ address }) => sameAddress(address, token))) {
    throw payError("PAY_HUB_REFUSED", `The hub at ${url} does not take the token ${token}.`);
  }
  return { hub: { url, address: info.address, publicKey: info.publicKey } satisfies KnownHub, info };
}

/** A device's key, the secret that it shares with its hub, and a client that shows it. */
export function deviceOf(
  privateKey: Hex,
  hub: KnownHub,
  access: { [K in keyof HubAccess]?: HubAccess[K] | undefined },
) {
  const key = new SigningKey(privateKey);
  const secret = secretOf(key.computeSharedSecret(hub.publicKey));
  const prove: Authorise = (path, body) => `Device ${proofOf(secret, path, body)}`;
  return { key, secret, hub: new HubClient({ hub: access.hub ?? hub.url, fetch: access.fetch }, prove) };
}

export type Device = ReturnType<typeof deviceOf>;
