import {
  type Address,
  approve,
  type Client,
  challenge,
  claim,
  close,
  con,
  concedeGame,
  expire,
  type Hex,
  type JobSpec,
  post,
  settle,
  transfer,
  withdraw,
} from "../../src/index.ts";
import type { Game } from "../../src/protocol/dispute.ts";
import type { Storage } from "../../src/storage/storage.ts";
import { CLOCKS, GameStage, type Staged } from "../dispute/lib/stage.ts";

/** A chain on which something of everything has happened that the history tells. */
export interface World {
  readonly stage: GameStage;
  readonly worker: Client;
  readonly watcher: Client;
  /** Its result was paid, and withdrawn. */
  readonly paid: Staged;
  /** Its result was paid to the owner at once. */
  readonly direct: Staged;
  /** Its worker gave up when somebody challenged it. */
  readonly refuted: Staged;
  /** Somebody challenged it, and nobody has answered yet. */
  readonly contested: Staged;
  /** Claimed, never answered, and closed by the stranger that posted it. */
  readonly expired: { readonly id: Hex; readonly spec: JobSpec; readonly requester: Client };
}

const TASK = { turns: 30, value: 5 };
const POSITION = 0n;

/** Makes such a chain. @param storage Where manifests are kept; nowhere if left out. */
export async function makeWorld(storage?: Storage): Promise<World> {
  const stage = await GameStage.start();
  const { client: worker } = await stage.worker();
  const watcher = await stage.client(3);
  const [paid, direct] = [
    await stage.reveal({ tasks: [TASK], storage }),
    await stage.reveal({ tasks: [TASK, { turns: 8, value: 1 }], storage }),
  ];
  await stage.pass(CLOCKS.window + 1);
  await settle(worker, { spec: paid.spec, batches: [0n], payOut: false });
  await withdraw(worker);
  await settle(worker, { spec: direct.spec, batches: [0n] });

  const refuted = await stage.reveal({ tasks: [TASK], lies: new Map([[0, { ...TASK, value: 6 }]]), storage });
  await concedeGame(worker, { spec: refuted.spec, game: await accuse(watcher, refuted) });
  const expired = await abandon(stage, worker, paid.spec);
  const contested = await stage.reveal({ tasks: [TASK], storage });
  await accuse(watcher, contested);
  return { stage, worker, watcher, paid, direct, refuted, contested, expired };
}

async function accuse(challenger: Client, { spec, ref }: Staged): Promise<Game> {
  await challenge(challenger, { spec, ...ref, position: POSITION });
  return { ...ref, position: POSITION, challenger: challenger.address as Address };
}

/** A stranger's job: claimed by the worker, which lets its time run out. */
async function abandon(stage: GameStage, worker: Client, like: JobSpec): Promise<World["expired"]> {
  const requester = await stage.stranger();
  const own = requester.address as Address;
  const budget = con("10");
  await transfer(await stage.client(0), { to: own, amount: budget });
  await approve(requester, { spender: stage.deployment.market, amount: budget });
  const postingDeadline = (await stage.now()) + 86_400;
  const spec: JobSpec = { ...like, requester: own, budget, postingDeadline };
  const { jobId: id } = await post(requester, { spec, hint: "" });
  await claim(worker, { spec, claims: [{ batch: 0n, slot: 0 }] });
  await stage.pass(like.commitTimeout + 1);
  await expire(worker, { spec, batch: 0n, slot: 0 });
  await close(requester, { spec });
  return { id, spec, requester };
}
