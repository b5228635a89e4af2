import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { deployLocalPay } from "@conun/contracts/deploy";
import { approve, Conun, con, toUnits } from "@conun/sdk";
import { createWorker } from "@conun/worker-node/internal";
import { deposit, employ } from "@conun/worker-node/internal/cli";
import { pino } from "pino";
import type { LocalMarket } from "../../../cli/src/local/market.ts";
import { publicSection } from "../../../worker-node/test/lib/public-nodes.ts";

/** Stakes for a public coordinator, and runs it in this process until `opened` is disposed of. @returns Its URL. */
export async function startCoordinator(market: LocalMarket, opened: AsyncDisposableStack): Promise<string> {
  const { signal } = new AbortController();
  const { chain, deployment, storage } = market;
  const network = { rpc: chain.rpc, storage: [storage.url], deployment };
  const operator = market.account(12);
  await market.give(market.account(11).address, con("20000"));
  await deployLocalPay(chain.rpc);
  await using owner = await Conun.connect({ ...network, signer: market.account(11) });
  await deposit(owner.client, con("10000"), signal);
  await employ(owner.client, operator, { market: deployment.disputeGame, units: toUnits(con("10000")) }, signal);
  await approve(owner.client, { spender: operator.address, amount: con("1000") });
  const { path } = opened.use(mkdtempDisposableSync(join(tmpdir(), "conun-public-")));
  const config = { public: await publicSection(), work: { cores: 1 }, pay: { direct: true } };
  const coordinator = await createWorker(
    { ...network, operator, config, log: pino({ level: "warn" }), dataDir: path, lockDir: join(path, "locks") },
    { isLocal: true },
  );
  opened.defer(() => coordinator.stop());
  await coordinator.start(signal);
  return config.public.url;
}
