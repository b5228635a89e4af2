/** Which node of a public fleet computed each task of a result: `docs/design/formats.md`, section 17. */
import { encodeBase64, sha256, toUtf8Bytes } from "ethers";
import { MAX_URI_LENGTH } from "../storage/manifest-uri.ts";

/** For each task of a batch, the pseudonym of its node; undefined where the worker itself computed it. */
export type TaskNodes = readonly (string | undefined)[];

/** Every character of a label costs gas in the reveal. */
export const MAX_LABEL_LENGTH = 2_048;
const PREFIX = "nodes1:";
const PSEUDONYM_LENGTH = 6;
const DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
const DIGIT_BITS = 6;
const LABEL = /^nodes1:((?:[A-Za-z0-9+/]{6})+)(?::([A-Za-z0-9+/]+))?$/;

/** A node's name in one job. Only its key, which is published when it is excluded, links its names in different jobs. */
export function pseudonymOf(nodeKey: string, jobId: string): string {
  return encodeBase64(sha256(toUtf8Bytes(`CONUN node 1 ${nodeKey} ${jobId.toLowerCase()}`))).slice(0, PSEUDONYM_LENGTH);
}

/**
 * The label of a batch; undefined if no node computed any of it.
 *
 * @param shared The pseudonym that the nodes with the fewest tasks share if the label would be too long.
 */
export function encodeNodeLabel(nodes: TaskNodes, shared: string): string | undefined {
  const tasksOf = new Map<string, number>();
  for (const node of nodes) if (node !== undefined) tasksOf.set(node, (tasksOf.get(node) ?? 0) + 1);
  const busiestFirst = [...tasksOf].sort(([, a], [, b]) => b - a).map(([node]) => node);
  if (busiestFirst.length === 0) return undefined;
  if (tasksOf.get(busiestFirst[0] as string) === nodes.length) return PREFIX + busiestFirst[0];
  let count = busiestFirst.length;
  while (count > 0 && labelLength(count, nodes.length) > MAX_LABEL_LENGTH) count--;
  if (count === 0) return PREFIX + shared;
  const names = count === busiestFirst.length ? busiestFirst : [...busiestFirst.slice(0, count - 1), shared];
  const numbers = new Map(names.map((name, i) => [name, i + 1]));
  const bits = nodes
    .map((node) => (node === undefined ? 0 : (numbers.get(node) ?? count)))
    .map((number) => number.toString(2).padStart(bitsPerTask(count), "0"));
  const digits = groupsOf(bits.join(""), DIGIT_BITS).map((group) => DIGITS[binary(group.padEnd(DIGIT_BITS, "0"))]);
  return `${PREFIX}${names.join("")}:${digits.join("")}`;
}

/** Adds a label to the manifest URI of a result. Its last places make room if necessary. */
export function withNodeLabel(uri: string, label: string): string {
  const words = uri.split(" ");
  while (words.length > 1 && [...words, label].join(" ").length > MAX_URI_LENGTH) words.pop();
  return [...words, label].join(" ");
}

/** The nodes that a result's manifest URI names for its `taskCount` tasks; undefined without a well-formed label. */
export function nodesIn(uri: string | undefined, taskCount: number): TaskNodes | undefined {
  const label = uri?.split(" ").find((word) => word.startsWith(PREFIX));
  const [, joined, digits] = (label !== undefined && label.length <= MAX_LABEL_LENGTH && LABEL.exec(label)) || [];
  if (joined === undefined) return undefined;
  const names = groupsOf(joined, PSEUDONYM_LENGTH);
  if (digits === undefined) return names.length === 1 ? new Array(taskCount).fill(names[0]) : undefined;
  if (label?.length !== labelLength(names.length, taskCount)) return undefined;
  const bits = [...digits].map((digit) => DIGITS.indexOf(digit).toString(2).padStart(DIGIT_BITS, "0"));
  const numbers = groupsOf(bits.join(""), bitsPerTask(names.length)).slice(0, taskCount).map(binary);
  return numbers.some((number) => number > names.length) ? undefined : numbers.map((number) => names[number - 1]);
}

const binary = (bits: string): number => Number.parseInt(bits, 2);

const bitsPerTask = (nodeCount: number): number => nodeCount.toString(2).length;

const labelLength = (nodeCount: number, taskCount: number): number =>
  PREFIX.length + nodeCount * PSEUDONYM_LENGTH + 1 + Math.ceil((taskCount * bitsPerTask(nodeCount)) / DIGIT_BITS);

const groupsOf = (text: string, size: number): string[] =>
  Array.from({ length: Math.ceil(text.length / size) }, (_, i) => text.slice(i * size, (i + 1) * size));
