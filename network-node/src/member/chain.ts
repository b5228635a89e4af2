import { mkdir, rm } from "node:fs/promises";
import { toQuantity } from "ethers";
import pTimeout from "p-timeout";
import { confirmSnapshot } from "../backup/confirm.ts";
import { serveAbci } from "../consensus/abci.ts";
import { ChainApplication } from "../consensus/application.ts";
import { ChainClock } from "../consensus/clock.ts";
import { Execution } from "../consensus/execution.ts";
import type { Head } from "../consensus/head.ts";
import type { Rpc } from "../consensus/rpc.ts";
import { Waker } from "../consensus/waker.ts";
import { askComet, startComet } from "../engines/cometbft.ts";
import { askExternal } from "../engines/external.ts";
import type { EngineName, Engines } from "../engines/find.ts";
import { startGeth } from "../engines/geth.ts";
import { askGethAdmin, newAdminSocket } from "../engines/geth-admin.ts";
import { type Guard, startProcess } from "../engines/process.ts";
import { dataPath, type MemberFolder } from "../folder/folder.ts";
import { accountOf } from "../folder/keys.ts";
import type { Seat } from "../folder/seat.ts";
import { portsOf } from "../folder/settings.ts";
import { FirstBlocks } from "../founding/first-blocks.ts";
import type { Logger } from "../log.ts";
import { peerKeeper } from "./peers.ts";
import type { Running } from "./supervise.ts";

export interface ChainOptions {
  readonly folder: MemberFolder;
  readonly engines: Engines | "external";
  readonly guard?: Guard | undefined;
  /** The other members, as far as they are known. */
  readonly peers: readonly Seat[];
  /** Whether a CometBFT node with this id may connect. */
  readonly admitsPeer: (id: string) => boolean;
  /** Called for each block that is decided, also while it catches up. */
  readonly onBlock: (head: Head, transactions: number) => void;
  readonly logger: Logger;
  readonly signal: AbortSignal;
}

/** A member's geth and CometBFT, and the application between them. One that ends takes the others along. */
export interface Chain extends Running {
  /** Its geth. */
  readonly rpc: Rpc;
  head(): Head;
  /** See {@link ChainClock.delayedTime}. */
  delayedTime(): number | undefined;
  /** The receipts of a block in their consensus encoding, as hexadecimal. */
  rawReceipts(block: number): Promise<readonly string[] | undefined>;
  /** Whether it has the contracts, and has fetched the blocks that were made while it was away. Never throws. */
  isCaughtUp(): Promise<boolean>;
  /** Tells the engines who the other members are now. */
  connect(peers: readonly Seat[]): Promise<void>;
}

export async function startChain(options: ChainOptions): Promise<Chain> {
  const { folder, engines, guard, peers, logger, signal } = options;
  const { settings, genesis } = folder;
  const ports = portsOf(settings);
  await mkdir(dataPath(folder, "logs"), { recursive: true });
  const runner = (name: EngineName) => (args: readonly string[]) =>
    engines === "external"
      ? askExternal(folder, args, { name, logger, signal })
      : startProcess(engines[name], args, { name, log: dataPath(folder, "logs", `${name}.log`), guard });
  await using started = new AsyncDisposableStack();

  // Containers share nothing but the folder.
  const admin = engines === "external" ? dataPath(folder, "run", "geth.ipc") : newAdminSocket();
  // A geth that is killed leaves it behind.
  started.defer(() => rm(admin, { force: true }).catch(() => undefined));
  const { geth, secret } = await startGeth({ folder, peers, admin, run: runner("geth") });
  started.defer(() => geth.stop());
  let waker: Waker | undefined;
  const reach = { enginePort: ports.engine, rpcPort: ports.rpc, secret, onPending: () => waker?.onPending() };
  const execution = await geth.until(() => Execution.connect(reach), signal);
  started.defer(() => execution.close());
  let head = await execution.block("latest");
  await confirmSnapshot(folder, { head, peers, stopGeth: () => geth.stop(), logger, signal });
  // Until it is told of a head, geth takes no transactions from peers.
  await execution.finalize(head.hash);

  const clock = new ChainClock(head.time, head.number === 0);
  // One that is refused was brought by another member first.
  const wake = (transaction: Buffer): void =>
    void askComet(settings, "broadcast_tx_async", { tx: transaction.toString("base64") }).catch(() => undefined);
  waker = new Waker(head.number, clock, wake);
  started.defer(() => waker?.stop());
  const account = accountOf(folder.keys);
  const first = new FirstBlocks(genesis);
  const application = new ChainApplication(
    {
      origin: (await execution.block("earliest")).hash,
      head,
      members: genesis.deployment.members,
      // The founder's coins are no CON: what it pays goes where coins wait to become that.
      prepare: async () => ((await first.feed(execution.rpc)) ? genesis.deployment.exchange : account),
      onBlock: (block, transactions) => {
        head = block;
        waker?.onBlock(block.number, transactions);
        options.onBlock(block, transactions);
      },
    },
    { execution, clock, logger },
  );
  const abci = await serveAbci(application, ports.abci, options.admitsPeer);
  started.defer(() => abci.stop());

  const comet = await startComet({ folder, peers, run: runner("cometbft") });
  started.defer(() => comet.stop());
  await comet.until(() => askComet(settings, "health"), signal);

  // CometBFT catches up once, after its start.
  let caughtUp: Promise<boolean> | undefined;
  const askCaughtUp = async (): Promise<boolean> => {
    const asking = askComet<{ sync_info: { catching_up: boolean } }>(settings, "status");
    const is = await asking
      .then(({ sync_info: s }) => !s.catching_up && first.isOver(execution.rpc))
      .catch(() => false);
    if (!is) caughtUp = undefined;
    return is;
  };

  const all = started.move();
  return {
    rpc: execution.rpc,
    head: () => head,
    delayedTime: () => clock.delayedTime(),
    rawReceipts: (block) => askGethAdmin(admin, "debug_getRawReceipts", toQuantity(block)),
    isCaughtUp: () => (caughtUp ??= askCaughtUp()),
    connect: peerKeeper(settings, admin, peers),
    // The end of geth says more than that of the connections to it.
    lost: Promise.race([geth.ended, comet.ended, abci.failed, execution.closed]).then((why) =>
      pTimeout(geth.ended, { milliseconds: 200, fallback: () => why }),
    ),
    stop: () => all.disposeAsync(),
  };
}
