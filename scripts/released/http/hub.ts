import type { LocalNetwork } from "./network.ts";
import { post, type Responses, Transcript } from "./transcript.ts";

export interface HubTraffic {
  readonly responses: Responses;
  /** By path, a request body that the checkout's own client sent. */
  readonly requests: Readonly<Record<string, unknown>>;
}

const CON = 10n ** 18n;

/** Takes a payment channel and a POS terminal from opening to closing, which uses every route of the payment hub. */
export async function hubTraffic({ release, hub, connect }: LocalNetwork): Promise<HubTraffic> {
  const { HubAccount, MemoryPayStore, Purse, Till } =
    await release.module<typeof import("@conun/sdk/pay")>("sdk/src/pay/index.ts");
  const transcript = new Transcript(hub);
  const requests: Record<string, unknown> = {};
  const recording: typeof fetch = async (url, init = {}) => {
    const response = await fetch(url, init);
    // Clients poll, so whether they see a temporary refusal depends on timing.
    if (!response.ok) return response;
    const { pathname } = new URL(String(url));
    if (init.body) requests[pathname] = JSON.parse(String(init.body));
    return transcript.add(`${init.method ?? "GET"} ${pathname}`, response);
  };
  const access = { hub, fetch: recording };
  const [customer, merchant, owner] = await Promise.all([connect("customer"), connect("merchant"), connect("hub")]);
  const till = await Till.open({ ...access, store: new MemoryPayStore(), client: merchant, merchant, name: "Café" });
  const purse = await Purse.open({ ...access, store: new MemoryPayStore(), client: customer });
  await purse.deposit(customer, 10n * CON);
  const payment = await purse.pay(await till.order({ amount: 2n * CON }));
  await till.sync();
  await till.refund(payment.id, { amount: CON });
  for (const client of [customer, merchant]) await (await HubAccount.open(client, access)).list();
  await (await HubAccount.open(owner, access)).control({ action: "status" });
  await purse.close();
  await till.close();

  await transcript.ask("/info");
  await transcript.ask("/payments", { method: "OPTIONS" });
  await transcript.ask("/payments", post({}), "/payments malformed");
  await transcript.ask("/owner", post({ action: "status" }), "/owner unsigned");
  await transcript.ask("/lists/claims", post({}), "/lists/claims malformed");
  return { responses: transcript.responses, requests };
}
