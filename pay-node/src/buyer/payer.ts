import { join } from "node:path";
import { getPayToken } from "@conun/sdk/pay";
import { folderOf } from "../folder.ts";
import type { PayerOptions } from "./options.ts";
import { Paying } from "./paying.ts";

/** Pays sellers that take x402, in version 2. Redirections are not followed: a payment goes to whom it was meant for. */
export interface Payer {
  /**
   * As `fetch`, and pays a 402, once. A paid request gets an `Idempotency-Key` unless it has one, and is sent again if its
   * response is lost, until the offer's time is over.
   *
   * @throws ConunError `X402_NOT_PAYABLE`, `X402_REFUSED`; `X402_UNREACHABLE`, with `details.idempotencyKey` if a payment was sent.
   */
  fetch(url: string | URL, init?: RequestInit): Promise<Response>;
  /**
   * Asks the seller of a request for what is left in the channel with it.
   *
   * @returns What came back. @throws As `fetch`.
   */
  refund(url: string | URL, init?: RequestInit): Promise<bigint>;
}

/**
 * @example
 * const payer = await createPayer({ client: conun.client, dataDir, max: con("0.01") });
 * const answer = await payer.fetch("https://gateway.example/run", { method: "POST", body });
 */
export async function createPayer(options: PayerOptions): Promise<Payer> {
  const { client, dataDir } = options;
  const [token, folder] = await Promise.all([getPayToken(client, options.token), folderOf(client)]);
  const paying = new Paying(options, token, join(dataDir, folder));
  return {
    fetch: (url, init) => paying.fetch(new Request(url, { ...init, redirect: "manual" })),
    refund: (url, init) => paying.refund(new Request(url, { ...init, redirect: "manual" })),
  };
}
