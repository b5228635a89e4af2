import { duration } from "@conun/cli-kit/internal";
import { type Address, findPool, getPoolMembers, getPoolWorkers, isPoolName, listPools } from "@conun/sdk";
import type { PoolWorker } from "@conun/sdk/internal";
import { getNetworkPool, type Liveness } from "@conun/sdk/internal/pools";
import {
  describeMachineState,
  type HeardWorker,
  hearWorkers,
  machineOf,
  type Names,
  readNames,
  stateOf,
} from "@conun/sdk/internal/status";
import { connect, networkOf } from "../../connect.ts";
import type { Context } from "../../globals.ts";
import { COMMAND } from "../../name.ts";
import { count, mibText, pairs, table } from "../../output/output.ts";
import { offerToStay, staysAfterPoolList } from "../../resident.ts";
import { ownAddress } from "../wallet.ts";

/** `conun pool list`. */
export async function poolList(
  context: Context,
  { manager, member }: { readonly manager?: Address; readonly member?: Address },
): Promise<void> {
  await using conun = await connect(context, { signer: "none" });
  const pools = await listPools(conun.client, { manager, member, signal: context.signal });
  const shared = await getNetworkPool(conun.client, context.signal);
  const text = table(pools, {
    pool: (pool) => pool.id,
    name: (pool) => pool.name,
    members: (pool) => pool.memberCount,
    manager: (pool) => (pool.id === shared?.id ? "the network (default pool)" : pool.manager),
  });
  context.out.result(
    { ok: true, pools, default: shared?.id },
    pools.length > 0 ? text : `no pools; \`${COMMAND} pool create\` makes one`,
  );
  if (staysAfterPoolList()) offerToStay();
}

/** `conun pool show POOL`. */
export async function poolShow(context: Context, reference: string): Promise<void> {
  const { signal } = context;
  await using conun = await connect(context, { signer: "none" });
  const { client } = conun;
  const manager = isPoolName(reference) ? await ownAddress(context) : undefined;
  const pool = await findPool(client, { pool: reference, manager, signal });
  const asked = { pool: pool.id, signal };
  const [owners, published] = await Promise.all([getPoolMembers(client, asked), getPoolWorkers(client, asked)]);
  const { storage = [] } = await networkOf(context);
  const names = await readNames(client, signal);
  const workers = await hearWorkers(published, names, storage, signal);
  const members = owners.map((owner) => ({
    owner,
    workers: workers
      .filter((one) => one.owner === owner)
      .map((one) => ({ operator: one.operator, name: one.name, state: stateOf(one), ...one.profile, ...one.liveness })),
  }));
  const heading = pairs([
    ["pool", `${pool.id} (${pool.name})`],
    ["manager", withName(names.user(pool.manager), pool.manager)],
    ["offered to", pool.nextManager],
    ["members", String(owners.length)],
  ]);
  const sections = owners.map((owner) => {
    const lines = workers.filter((one) => one.owner === owner).flatMap((one) => describeWorker(one, names));
    return [
      `owner ${withName(names.member(owner), owner)}`,
      ...(lines.length > 0 ? lines : ["  no worker has published a profile"]),
    ].join("\n");
  });
  context.out.result({ ok: true, pool, members }, [heading, ...sections].join("\n\n"));
}

const withName = (name: string | undefined, address: Address): string =>
  name === undefined || name === address ? address : `${address} (${name})`;

function statusText(worker: HeardWorker): string {
  const machine = machineOf(worker);
  if (worker.report?.state === "stopped") return `off (stopped ${duration(machine.secondsSinceHeartbeat ?? 0)} ago)`;
  const saysMore = worker.liveness.status === "online" && machine.state !== "online";
  return saysMore ? `online, ${describeMachineState(machine)}` : livenessText(worker.liveness);
}

function livenessText(liveness: Liveness): string {
  if (liveness.status === "unknown") return "unknown (no storage service reports a heartbeat)";
  if (liveness.status === "online") return "online";
  const status = liveness.status === "offline" ? "offline" : "offline or cut off from storage";
  return `${status} (last heartbeat ${duration(liveness.secondsSinceHeartbeat)} ago)`;
}

function describeWorker(worker: PoolWorker & HeardWorker, names: Names): string[] {
  const { operator } = worker;
  const { publicKey, containers } = worker.profile;
  const gpus = containers?.gpus.map(({ model, memory }) => `${model} (${mibText(memory)})`).join(", ");
  const details = pairs([
    ["status", statusText(worker)],
    ["private jobs", publicKey === undefined ? "no" : "yes"],
    [
      "containers",
      containers === undefined
        ? "no"
        : `${containers.platform}, ${count(containers.threads, "thread")}, ${mibText(containers.memory)}`,
    ],
    ["GPUs", gpus === "" ? "none" : gpus],
    ["mounts", containers?.mounts?.join(", ")],
  ]);
  return [
    `  worker ${withName(names.machine(operator), operator)}`,
    ...details.split("\n").map((line) => `    ${line}`),
  ];
}
