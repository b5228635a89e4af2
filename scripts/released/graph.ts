import { readFileSync } from "node:fs";
import { join } from "node:path";

/**
 * By type of the subgraph's schema its fields with their types, from which graph-node makes all queries and filters. Values
 * of an enumeration are fields of type `value`.
 */
export type GraphOffer = Readonly<Record<string, Readonly<Record<string, string>>>>;

const PROSE = /"""[\s\S]*?"""|".*"|#.*/g;
const TYPE = /^(?:type|interface|enum) (\w+)[^{]*\{\n([\s\S]*?)^\}/gm;
const FIELD = /^ *(\w+)(?:: ([\w![\]]+))?/gm;

/** What can be asked of a checkout's subgraph. */
export function graphOf(root: string): GraphOffer {
  const schema = readFileSync(join(root, "subgraph/schema.graphql"), "utf8").replaceAll(PROSE, "");
  const types = [...schema.matchAll(TYPE)].map(([, name = "", body = ""]) => {
    const fields = [...body.matchAll(FIELD)].map(([, field = "", type = "value"]) => [field, type] as const);
    return [name, Object.fromEntries(fields)] as const;
  });
  if (types.length === 0) throw new Error(`${root}/subgraph/schema.graphql has no types`);
  return Object.fromEntries(types);
}
