/** What counts of several members' answers to one question. The nearest member's is the first. */
import { meaningOf, meaningOfBroadcast } from "../answers.ts";
import type { RpcAnswer } from "../transport.ts";

/** The fields of blocks, transactions, receipts and logs that anything is decided by. Releases of geth differ in others. */
const ESSENTIAL = [
  ...["hash", "parentHash", "number", "timestamp", "logsBloom", "gasUsed", "baseFeePerGas", "transactions"],
  ...["from", "to", "nonce", "input", "value", "status", "effectiveGasPrice", "contractAddress", "logs"],
  ...["address", "topics", "data", "blockHash", "blockNumber", "transactionHash", "logIndex"],
];

/** Whether an answer says something of the chain. An honest member may lack a block, or refuse a question. */
export const isClaim = ({ result, error }: RpcAnswer): boolean =>
  error == null ? result != null : meaningOf(error) === "reverted";

function textOf(answer: RpcAnswer, fields?: string[]): string {
  const { result = null, error } = answer;
  if (error == null) return JSON.stringify(result, fields);
  return isClaim(answer) ? `reverted ${error.data ?? ""}` : "refused";
}

/** Whether two answers cannot both be true. */
export const contradicts = (a: RpcAnswer, b: RpcAnswer): boolean =>
  isClaim(a) && isClaim(b) && textOf(a, ESSENTIAL) !== textOf(b, ESSENTIAL);

/** An answer that two have given, to the letter. */
export const repeated = (answers: readonly RpcAnswer[]): RpcAnswer | undefined => twice(answers, undefined);

/** The same, or else one that two have given in all that matters. */
export const agreed = (answers: readonly RpcAnswer[]): RpcAnswer | undefined =>
  repeated(answers) ?? twice(answers, ESSENTIAL);

function twice(answers: readonly RpcAnswer[], fields: string[] | undefined): RpcAnswer | undefined {
  if (answers.length < 2) return undefined;
  const texts = answers.map((answer) => textOf(answer, fields));
  return answers.find((_, i) => texts.includes(texts[i] as string, i + 1));
}

/** Of three numbers the middle one, which lies between two honest ones; of two the higher. A refusal is the lowest. */
export function middle(answers: readonly RpcAnswer[]): RpcAnswer {
  const rank = ({ result, error }: RpcAnswer): number => (error == null ? Number(result) || 0 : -1);
  return answers.toSorted((a, b) => rank(a) - rank(b))[Math.floor(answers.length / 2)] as RpcAnswer;
}

/** Whether a member has a transaction, or has taken it. */
export const isYes = ({ result, error }: RpcAnswer): boolean =>
  error == null ? result != null : meaningOfBroadcast(error) === "accepted";
