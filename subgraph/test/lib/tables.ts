import { ask } from "../../node/ask.ts";

/** What is told of one field, by either side. */
export type Told = string | number | bigint | boolean | null | undefined | readonly Told[];
/** Fields of an entity; `slot.number` is that of the entity that it refers to. */
export type Row = Readonly<Record<string, Told>>;

/** All entities of a kind, as the chain tells them. */
export interface Table {
  /** What queries call them. */
  readonly name: string;
  /** By id. All have the same fields. */
  readonly rows: ReadonlyMap<string, Row>;
}

type Entity = Readonly<Record<string, unknown>>;

/** Entities that graph-node gives at once. */
const AT_ONCE = 1000;
/** Differences that are shown of one table. */
const SHOWN = 8;

/** Compares tables with what a subgraph says at a block. @returns A line for each difference. */
export async function differences(url: string, block: string, tables: readonly Table[]): Promise<string[]> {
  const told = await Promise.all(tables.map((table) => entitiesOf(url, block, table)));
  return tables.flatMap((table, i) => {
    const found = compare(table, told[i] as ReadonlyMap<string, Entity>);
    const more = found.length - SHOWN;
    return more > 0 ? [...found.slice(0, SHOWN), `${table.name}: ${more} more differences`] : found;
  });
}

/** Asks for all entities of a table, with its fields. */
async function entitiesOf(url: string, block: string, { name, rows }: Table): Promise<Map<string, Entity>> {
  const fields = Object.keys([...rows.values()][0] ?? {}).map(selection);
  const all = new Map<string, Entity>();
  for (let last = ""; ;) {
    const after = last === "" ? "" : `, where: { id_gt: "${last}" }`;
    const query = `{ rows: ${name}(first: ${AT_ONCE}, block: { hash: "${block}" }${after}) { id ${fields.join(" ")} } }`;
    const { data, errors } = await ask<{ rows: (Entity & { id: string })[] }>(url, query);
    if (!data) throw new Error(`${name}: ${errors?.map(({ message }) => message).join("; ")}`);
    for (const entity of data.rows) all.set(entity.id, entity);
    if (data.rows.length < AT_ONCE) return all;
    last = data.rows.at(-1)?.id ?? "";
  }
}

/** `a.b` as GraphQL asks for it. */
function selection(path: string): string {
  return path.split(".").reduceRight((inner, name) => (inner === "" ? name : `${name} { ${inner} }`), "");
}

function compare({ name, rows }: Table, entities: ReadonlyMap<string, Entity>): string[] {
  const missing = [...rows.keys()].filter((id) => !entities.has(id)).map((id) => `${name} ${id}: not in the subgraph`);
  const extra = [...entities.keys()].filter((id) => !rows.has(id)).map((id) => `${name} ${id}: not on the chain`);
  const different = [...rows].flatMap(([id, row]) => {
    const entity = entities.get(id);
    if (entity === undefined) return [];
    return Object.entries(row).flatMap(([path, value]) => {
      const [subgraph, chain] = [text(at(entity, path)), text(value)];
      return subgraph === chain ? [] : [`${name} ${id}: ${path}: subgraph ${short(subgraph)}, chain ${short(chain)}`];
    });
  });
  return [...missing, ...extra, ...different];
}

function at(entity: Entity, path: string): unknown {
  return path.split(".").reduce<unknown>((value, name) => (value as Entity | null)?.[name], entity);
}

const short = (value: string): string => (value.length > 200 ? `${value.slice(0, 200)}...` : value);

/** Numbers, addresses, JSON and nothing in one way, however a side writes them. */
function text(value: unknown): string {
  if (value === null || value === undefined) return "none";
  if (Array.isArray(value)) return `[${value.map(text).join(", ")}]`;
  if (String(value).startsWith('{"')) return JSON.stringify(JSON.parse(String(value)));
  return /^0x[0-9a-f]+$/i.test(String(value)) ? String(value).toLowerCase() : String(value);
}
