import { isUtf8 } from "node:buffer";
import type { Client, TaskResult } from "@conun/sdk";
import { formatAmount } from "@conun/sdk/pay";
import { windowSeconds } from "@conun/sdk/protocol";
import type { SellerToken, Sold } from "../seller/types.ts";
import type { Order } from "./order.ts";
import type { Part } from "./queue.ts";

function resultOf(result: TaskResult | undefined) {
  if (result === undefined) return { status: "missing" };
  const { index, output, kind, code, trap, steps, batch, root, check, final } = result;
  const bytes = Buffer.from(output.buffer, output.byteOffset, output.length);
  return {
    status: kind === "trapped" ? "trapped" : code === 0 ? "ok" : "failed",
    ...(kind === "trapped" ? { trap } : { exitCode: code }),
    ...(isUtf8(bytes) ? { output: bytes.toString() } : { outputBase64: bytes.toString("base64") }),
    ...{ steps: Number(steps), task: index, batch: Number(batch), root, check, final },
  };
}

/** The results of a request with their receipt, as JSON. */
export function bodyOf({ route, seeds }: Order, part: Part, { chainId, deployment }: Client): string {
  const { job, first, results, assurance } = part;
  const { id, spec } = job;
  const checks = Object.entries(Object.groupBy(results, (one) => one?.check ?? "missing"));
  const receipt = {
    chainId,
    market: deployment.market,
    jobId: id,
    programId: spec.programId,
    checked: Object.fromEntries(checks.map(([check, all]) => [check, all.length])),
    assurance,
    final: results.every((one) => one?.final),
    windowSeconds: windowSeconds(spec),
    howToCheck: {
      recompute: `conun audit-job ${id}`,
      history: `conun job explain ${id} ${first}`,
      finalResults: `conun job get ${id} --out results`,
    },
  };
  const all = results.map((result, index) => ({ ...resultOf(result), seed: seeds[index] }));
  return JSON.stringify(route === "run" ? { result: all[0], receipt } : { results: all, receipt });
}

/** The answer to a request that was paid for, the first time and again. */
export function paidAnswer(body: string, sold: Sold, tokens: readonly SellerToken[]): Response {
  const token = tokens.find(({ address }) => address === sold.token);
  const told = token && { symbol: token.symbol, amount: formatAmount(sold.amount, token) };
  const payment = { scheme: sold.scheme, asset: sold.token, units: String(sold.amount), ...told };
  const headers = { ...sold.headers, "content-type": "application/json", "cache-control": "no-store" };
  // Outputs may be large, and are not taken apart again.
  return new Response(`${body.slice(0, -1)},"payment":${JSON.stringify(payment)}}`, { headers });
}
