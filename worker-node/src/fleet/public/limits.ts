const KIB = 2 ** 10;
const GIB = 2 ** 30;

/** What the public port allows; docs/reference/fleets.md states them. A client is an IPv4 address or an IPv6 /64. */
export const PORT_LIMITS = {
  /** Above the sum of the next three, so that none of them can use up another's room. */
  connections: 4096,
  nodes: { client: 64, total: 2000 },
  /** Connections that have not signed yet. The oldest gives way. */
  unsigned: 512,
  /** Downloads of the web app and of releases. */
  files: { client: 256, total: 1024 },
  /** For a request's headers, and again for `hello`. */
  helloMs: 10_000,
  /** Of an unfinished message, beyond the largest output limit of the node's tasks. */
  messageBytes: 8 * KIB,
  /** Points of one client. */
  rate: { burst: 600, perSecond: 5 },
  points: { request: 0.1, responseMiB: 1, connection: 5, violation: 100 },
  /** Signatures of nodes without a record, from all clients together; and likewise false signatures of other nodes. */
  newcomers: { burst: 200, perSecond: 20 },
  /** Messages of one node that answer no task. */
  messages: { burst: 100, perSecond: 5 },
  /** Bytes of one program to one client. */
  downloads: { burst: 4 * GIB, perSecond: GIB / 3600 },
  /** Unfinished messages in both directions, of all nodes together. */
  bufferedBytes: GIB,
  logMs: 60_000,
};
export type PortLimits = typeof PORT_LIMITS;

interface Applicant {
  readonly client: string;
  readonly checksPassed: number;
}

/**
 * Whether a node gets a place, or whose. The node with the shortest record gives way to a longer record; among equals, a
 * client with many nodes gives way to one with few.
 */
export function placeFor<Node extends Applicant>(
  applicant: Applicant,
  nodes: readonly Node[],
  limits: PortLimits["nodes"],
): "free" | "full" | Node {
  const byClient = Map.groupBy(nodes, ({ client }) => client);
  const neighbours = byClient.get(applicant.client) ?? [];
  const isClientFull = neighbours.length >= limits.client;
  if (!isClientFull && nodes.length < limits.total) return "free";
  const crowd = ({ client }: Applicant): number => byClient.get(client)?.length ?? 0;
  const rivals = isClientFull ? neighbours : nodes;
  const [weakest] = rivals.toSorted((a, b) => a.checksPassed - b.checksPassed || crowd(b) - crowd(a));
  if (weakest === undefined) return "full";
  const lead = applicant.checksPassed - weakest.checksPassed || crowd(weakest) - neighbours.length - 1;
  return lead > 0 ? weakest : "full";
}

/** The nodes to disconnect so that the others' buffers fit: those that hold the most for the length of their record. */
export function overBudget<Node extends { readonly bufferedBytes: number; readonly checksPassed: number }>(
  nodes: readonly Node[],
  budget: number,
): Node[] {
  let excess = nodes.reduce((sum, node) => sum + node.bufferedBytes, -budget);
  if (excess <= 0) return [];
  const burden = (node: Node): number => node.bufferedBytes / (1 + node.checksPassed);
  const chosen: Node[] = [];
  for (const node of nodes.toSorted((a, b) => burden(b) - burden(a))) {
    if (excess <= 0) break;
    excess -= node.bufferedBytes;
    chosen.push(node);
  }
  return chosen;
}
