import { sleep } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import { signing } from "../../client/write.ts";
import type { Address, Hex } from "../../protocol/primitives.ts";
import { readLine, venueOf } from "../chain.ts";
import { decodeGuarantee, decodeOrder, type Order } from "../codes/codes.ts";
import { payError } from "../errors.ts";
import { accessMessage, typedData } from "../messages.ts";
import { type Abortable, type HubAccess, HubClient, meetHub } from "./client.ts";
import type { AnswerOf, HubStatus, RequestOf } from "./routes.ts";
import { signWith } from "./wallet.ts";

/** Seconds for which a wallet's signature lets it in. */
const ACCESS_SECONDS = 900;
const PAYOUT_MS = 120_000;

/**
 * What a wallet can do at a hub without the device of a purse or till: a lost one, say. It signs once for a quarter of an
 * hour and needs no coins. What is told here is the hub's word.
 */
export class HubAccount {
  readonly #wallet: Client;
  readonly #hub: HubClient;

  /** @throws ConunError `PAY_HUB_UNREACHABLE`, `PAY_HUB_REFUSED`, `SIGNER_MISSING`. */
  static async open(wallet: Client, options: HubAccess & Abortable): Promise<HubAccount> {
    signing(wallet);
    return new HubAccount(wallet, (await meetHub(wallet, options)).hub.address, options);
  }

  private constructor(wallet: Client, hub: Address, access: HubAccess) {
    let pass = { until: 0, header: "" };
    this.#wallet = wallet;
    this.#hub = new HubClient(access, async () => {
      const now = Math.floor(Date.now() / 1000);
      if (pass.until > now + 60) return pass.header;
      const [account, until] = [signing(wallet).address, now + ACCESS_SECONDS];
      const signature = await signWith(wallet, typedData(accessMessage(venueOf(wallet), hub, account, until)));
      pass = { until, header: `Wallet ${account} ${until} ${signature}` };
      return pass.header;
    });
  }

  /** The wallet's purses, and the tills of which it is the merchant. */
  list({ signal }: Abortable = {}): Promise<AnswerOf<"/account">> {
    return this.#hub.ask("/account", { account: signing(this.#wallet).address }, signal);
  }

  /** Has the hub take no more payments of a purse, and give the rest back. @returns That rest. */
  async closePurse(id: Hex, { signal }: Abortable = {}): Promise<bigint> {
    return (await this.#hub.ask("/purse/close", { channel: id }, signal)).returned;
  }

  /** Up to 100 of a till's payments, after the first so many. `at`: milliseconds since 1970. */
  async payments(till: Hex, { after = 0, signal }: Abortable & { readonly after?: number } = {}) {
    const { payments } = await this.#hub.ask("/till/sync", { line: till, after }, signal);
    return payments.map(({ order, guarantee, at }): { order: Order; payer: Address; at: number } => ({
      order: decodeOrder(order),
      payer: decodeGuarantee(guarantee).payer,
      at,
    }));
  }

  /**
   * Has the hub take no more payments for a till that is lost, and pay its takings. The merchant signs no total, since it has
   * only the hub's word for one: if the till turns up, it can still collect all that it has called paid.
   *
   * @returns All that its line has ever paid.
   * @throws ConunError `PAY_HUB_BUSY` if the takings have not arrived after two minutes.
   */
  async stopTill(id: Hex, { signal }: Abortable = {}): Promise<bigint> {
    const { total } = await this.#hub.ask("/till/stop", { line: id }, signal);
    for (const until = performance.now() + PAYOUT_MS; performance.now() < until;) {
      const { paid } = await readLine(this.#wallet, id, 0, signal);
      if (paid >= total) return paid;
      await sleep(this.#wallet.pollingMs, signal);
    }
    throw payError("PAY_HUB_BUSY", "The terminal is stopped; its revenue has not arrived yet.");
  }

  /** For the hub's own key: its status, after settling, giving notice on a `line`, or winding down if that is asked. */
  control(request: RequestOf<"/owner">, { signal }: Abortable = {}): Promise<HubStatus> {
    return this.#hub.ask("/owner", request, signal);
  }
}
