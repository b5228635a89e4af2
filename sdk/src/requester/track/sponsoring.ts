import { FunctionFragment } from "ethers";
import { abortable } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import { encodeCall } from "../../client/read.ts";
import { signing } from "../../client/write.ts";
import { chainError } from "../../errors/revert.ts";
import { compiled } from "../../protocol/abi/contracts.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type Hex, sameAddress } from "../../protocol/primitives.ts";

// The research fund's ABI is in `@conun/sdk/economy`, which requesters need not load for these two functions.

/** `NOTICE` of the research fund. */
const NOTICE_SECONDS = 3 * 86_400;
/** Seconds of the chain between two questions whether a pot pays, and after a payment: gifts make room for crumbs. */
const [ASKED_AGAIN, PAID_AGAIN] = [60, 3_600];

/** Seconds from the announcement of a job until its project pays; none where a research fund pays at once. */
export async function noticeOf({ provider, deployment }: Client, signal?: AbortSignal): Promise<number> {
  if (deployment.research === undefined) return 0;
  const asked = provider.getCode(deployment.research).catch((error) => {
    throw chainError(error, "Looking at the research fund");
  });
  // What a contract offers stands in its code.
  const code = await abortable(asked, signal);
  return code.includes(FunctionFragment.getSelector("NOTICE").slice(2)) ? NOTICE_SECONDS : 0;
}

/** Has a project pay what it announced for a job of the client's account, as soon as it may. */
export class Sponsoring {
  readonly #client: Client;
  readonly #spec: JobSpec;
  #nextAt = 0;

  constructor(client: Client, spec: JobSpec) {
    this.#client = client;
    this.#spec = spec;
  }

  /**
   * What fails is tried again later: mostly nothing is due, or somebody else was faster.
   *
   * @param now Unix seconds of the chain.
   */
  async moveOn(now: number, signal: AbortSignal | undefined): Promise<void> {
    const { address, provider, deployment } = this.#client;
    const [spec, to] = [this.#spec, deployment.research];
    if (now < this.#nextAt || to === undefined || address === undefined || !sameAddress(address, spec.requester))
      return;
    this.#nextAt = now + ASKED_AGAIN;
    // `pay` takes what `jobIdOf` takes.
    const selector = FunctionFragment.getSelector("pay", [
      ...(compiled("market").codec.getFunction("jobIdOf")?.inputs ?? []),
    ]);
    const data = (selector + encodeCall("market", "jobIdOf", { spec }).slice(selector.length)) as Hex;
    try {
      await abortable(provider.call({ to, data }), signal);
      await signing(this.#client).tx.send({ to, data, kind: "pay" }, { signal });
      this.#nextAt = now + PAID_AGAIN;
    } catch {
      signal?.throwIfAborted();
    }
  }
}
