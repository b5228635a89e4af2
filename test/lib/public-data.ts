// Everything that a network shows to outsiders, for tests that search it for planted plaintext.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { constants, gunzipSync } from "node:zlib";
import { ask } from "../../subgraph/node/ask.ts";
import type { Market } from "./market.ts";

/** Raw, in hexadecimal, and in base64 and base64url at each of the three alignments. */
function formsOf(secret: Uint8Array): Buffer[] {
  const bytes = Buffer.from(secret);
  const hex = bytes.toString("hex");
  const aligned = [0, 1, 2].map((skip) => bytes.subarray(skip, bytes.length - ((bytes.length - skip) % 3)));
  const base64 = aligned.flatMap((part) => [part.toString("base64"), part.toString("base64url")]);
  return [bytes, ...[hex, hex.toUpperCase(), ...base64].map((text) => Buffer.from(text))];
}

/** The names of the secrets that occur in the data, in any form. */
export function findPlanted(data: readonly Buffer[], planted: Readonly<Record<string, Uint8Array>>): string[] {
  const occurs = (form: Buffer): boolean => data.some((bytes) => bytes.includes(form));
  return Object.entries(planted).flatMap(([name, secret]) => (formsOf(secret).some(occurs) ? [name] : []));
}

/** Every block with its calldata, and every log. */
export async function chainData(market: Market): Promise<Buffer[]> {
  const answers = [await market.request("eth_getLogs", { fromBlock: "0x0" })];
  const head = Number(await market.request("eth_blockNumber"));
  for (let block = 0; block <= head; block++) {
    answers.push(await market.request("eth_getBlockByNumber", `0x${block.toString(16)}`, true));
  }
  return [Buffer.from(JSON.stringify(answers))];
}

/** Every file of the storage service. Blocks that begin a gzip stream also come unpacked. */
export function storageData(market: Market): Buffer[] {
  const files = readdirSync(join(market.folder, "storage"), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => readFileSync(join(entry.parentPath, entry.name)));
  const packed = files.filter((bytes) => bytes.subarray(0, 4).equals(Buffer.of(0x1f, 0x8b, 8, 0)));
  return [...files, ...packed.map((bytes) => gunzipSync(bytes, { finishFlush: constants.Z_SYNC_FLUSH }))];
}

/** The standard output and standard error of every worker and of the storage service. */
export function logData({ folder }: Market): Buffer[] {
  const names = readdirSync(folder).filter((name) => /\.(log|out)$/.test(name));
  return names.map((name) => readFileSync(join(folder, name)));
}

interface GraphType {
  readonly kind: string;
  readonly name: string | null;
  readonly ofType?: GraphType | null;
}

interface Schema {
  readonly types: readonly { name: string; fields: readonly { name: string; type: GraphType }[] | null }[];
}

const innermost = (type: GraphType): GraphType => (type.ofType ? innermost(type.ofType) : type);

/** Every value of every entity of a subgraph that has fewer than 1000 of each kind. */
export async function indexData(url: string): Promise<Buffer[]> {
  const answer = async <T>(query: string): Promise<T> => {
    const { data, errors } = await ask<T>(url, query);
    if (!data) throw new Error(`${query}: ${JSON.stringify(errors)}`);
    return data;
  };
  const type = "kind name ofType { kind name ofType { kind name ofType { kind name } } }";
  const { __schema } = await answer<{ __schema: Schema }>(
    `{ __schema { types { name fields { name type { ${type} } } } } }`,
  );
  const fieldsOf = (name: string | null) => __schema.types.find((one) => one.name === name)?.fields ?? [];
  const lists = fieldsOf("Query").filter(({ name, type }) => type.ofType?.kind === "LIST" && !name.startsWith("_"));
  const tables: Buffer[] = [];
  for (const list of lists) {
    const values = fieldsOf(innermost(list.type).name).filter(({ type }) => innermost(type).kind === "SCALAR");
    const rows = await answer(`{ ${list.name}(first: 1000) { ${values.map(({ name }) => name).join(" ")} } }`);
    tables.push(Buffer.from(JSON.stringify(rows)));
  }
  return tables;
}
