// What a public node knows of its coordinator: asked over HTTP, or saved for `status`.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describeError, failure } from "@conun/sdk";
import { fetchWithPin, plainText } from "@conun/sdk/internal";
import * as z from "zod/mini";
import { replace } from "../../services/status/status-file.ts";
import { attempt } from "../seat-note.ts";
import {
  type Evidence,
  PATHS,
  type ResultSummary,
  resultSummarySchema,
  type Statement,
  statementSchema,
  type Terms,
  termsSchema,
  WIRE_LIMITS,
} from "./protocol.ts";

const FILE = "public-node.json";
const TIMEOUT_MS = 30_000;

const recordSchema = z.object({
  address: z.string(),
  wallet: z.string(),
  terms: termsSchema,
  statement: statementSchema,
  /** When the statement arrived, in Unix milliseconds. */
  at: z.number(),
  /** What this machine remembers to have answered to the task for which it was excluded. */
  answered: z.optional(resultSummarySchema),
  /** Whether it joined with `--always`. */
  always: z.optional(z.boolean()),
});
export type NodeRecord = z.output<typeof recordSchema>;

/** One for each coordinator that this machine has joined, the latest first: earlier ones may still owe it money. */
export const readNodeRecords = (stateDir: string): NodeRecord[] =>
  attempt(() => z.array(recordSchema).parse(JSON.parse(readFileSync(join(stateDir, FILE), "utf8")))) ?? [];

/** Undefined unless this machine has been a public node. */
export const readNodeRecord = (stateDir: string): NodeRecord | undefined => readNodeRecords(stateDir)[0];

/** What an earlier run of this node has noted as its answer to the task of an exclusion. */
export const savedAnswer = (stateDir: string, { digest }: Evidence): ResultSummary | undefined =>
  readNodeRecords(stateDir).find(({ statement }) => statement.evidence?.digest === digest)?.answered;

export function saveNodeRecord(stateDir: string, record: NodeRecord): void {
  const others = readNodeRecords(stateDir).filter(({ terms }) => terms.url !== record.terms.url);
  const earlier = others.filter(({ statement }) => statement.tasks > 0);
  attempt(() => replace(stateDir, FILE, JSON.stringify([record, ...earlier]), 0o600));
}

export const fetchTerms = (url: string, signal: AbortSignal): Promise<Terms> =>
  ask(url, PATHS.terms, termsSchema, signal);

export const fetchStatement = (url: string, node: string, signal: AbortSignal): Promise<Statement> =>
  ask(url, PATHS.statement + node, statementSchema, signal);

/** @throws ConunError `NETWORK_UNREACHABLE`, without a stranger's text. */
async function ask<T>(url: string, path: string, schema: z.ZodMiniType<T>, signal: AbortSignal): Promise<T> {
  try {
    const limited = AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]);
    const response = await fetchWithPin(url + path, { redirect: "error", signal: limited });
    let body = Buffer.alloc(0);
    for await (const chunk of response.body ?? []) {
      body = Buffer.concat([body, chunk]);
      if (body.length > WIRE_LIMITS.jsonBytes) break;
    }
    if (!response.ok) throw new Error(`status ${response.status}`);
    const answer = attempt(() => schema.parse(JSON.parse(body.toString())));
    if (answer === undefined) throw new Error("the answer cannot be read");
    return answer;
  } catch (error) {
    signal.throwIfAborted();
    const { causes, message } = describeError(error);
    const why = plainText(causes.at(-1) ?? message, 200);
    throw failure("NETWORK_UNREACHABLE", `No public coordinator answers at ${url} (${why}).`, {
      hint: "Check the URL: the network's Earn page names its coordinators. An invitation to a closed network ends in /invite/SECRET.",
    });
  }
}
