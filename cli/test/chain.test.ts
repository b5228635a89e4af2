import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { httpProvider, withInstantBlocks } from "@conun/contracts/internal/deploy";
import { expect } from "chai";
import { until } from "../../test/lib/until.ts";

const SCRIPT = fileURLToPath(new URL("lib/chain-process.ts", import.meta.url));
/** More than the chain keeps the states of. */
const MANY_BLOCKS = "0x800";
/** Ether that nobody misses. */
const VALUE = "0x1";

type Provider = ReturnType<typeof httpProvider>;

/** Sends a transfer from each account at once. @returns the blocks that hold them. */
async function sendAll(node: Provider, from: readonly string[]): Promise<Set<string>> {
  const send = (account: string) =>
    node.request({ method: "eth_sendTransaction", params: [{ from: account, to: from[0], value: VALUE }] });
  const hashes = await Promise.all(from.map(send));
  const mined = hashes.map((hash) =>
    until("it is mined", async () => {
      const receipt = await node.request({ method: "eth_getTransactionReceipt", params: [hash] });
      return (receipt as { blockNumber: string } | null)?.blockNumber;
    }),
  );
  return new Set(await Promise.all(mined));
}

describe("blocks of a local chain", function () {
  this.timeout(60_000);
  let home = "";
  let end: () => Promise<void>;
  let node: Provider;
  let accounts: string[];

  before(async () => {
    home = await mkdtemp(join(tmpdir(), "conun-home-"));
    const holder = spawn(process.execPath, ["--conditions=conun-source", SCRIPT], {
      stdio: ["ignore", "pipe", "inherit"],
      env: { ...process.env, HOME: home },
    });
    end = async () => {
      if (holder.exitCode !== null || holder.signalCode !== null) return;
      holder.kill("SIGKILL");
      await once(holder, "exit");
    };
    const [line] = (await once(holder.stdout, "data")) as [Buffer];
    node = httpProvider(line.toString().trim());
    accounts = (await node.request({ method: "eth_accounts" })) as string[];
  });

  after(async () => {
    await end();
    await rm(home, { recursive: true, force: true });
  });

  it("hold what came within a second, as those of other chains do", async () => {
    // A block may come in between, once.
    expect((await sendAll(node, accounts)).size).to.be.lessThanOrEqual(2);
  });

  it("come at once while something is set up, and by the clock again afterwards, also if that fails", async () => {
    const blocks = await withInstantBlocks(node, () =>
      withInstantBlocks(node, async () => {
        const [first, second] = [await sendAll(node, accounts.slice(0, 1)), await sendAll(node, accounts.slice(1, 2))];
        return [...first, ...second].map(Number);
      }),
    );
    expect((blocks[1] ?? 0) - (blocks[0] ?? 0)).to.equal(1);
    const fails = withInstantBlocks(node, () => Promise.reject(new Error("no")));
    expect(await fails.catch((error: Error) => error.message)).to.equal("no");
    expect(await node.request({ method: "anvil_getIntervalMining" })).to.equal(1);
  });

  it("leave nothing in the user's home, even if the chain is killed", async () => {
    await node.request({ method: "anvil_mine", params: [MANY_BLOCKS] });
    await sendAll(node, accounts.slice(0, 1));
    await end();
    expect(await readdir(home, { recursive: true })).to.deep.equal([]);
  });
});
