import { readFileSync } from "node:fs";
import { expect } from "chai";
import { loadDeployed } from "../../test/lib/deployed.ts";
import { type Client, type Conun, createPool } from "../src/index.ts";
import { Bench } from "./support/bench.ts";

const PROGRAM = readFileSync(new URL("../../examples/primes/primes.wasm", import.meta.url));

describe("a pool's number after an upgrade", function () {
  this.timeout(60_000);
  let bench: Bench;
  let conun: Conun;
  let lab: Client;
  let stranger: Client;

  before(async () => {
    bench = await Bench.start();
    const old = await loadDeployed(bench.anvil.url);
    const oldLab = await bench.client(1, { deployment: old });
    for (const name of ["one", "two", "three"]) await createPool(oldLab, { name });
    await oldLab.close();
    const members = [(await bench.worker(3)).owner.address];
    conun = await bench.conun(0, { deployment: { ...bench.deployment, previous: [old] } });
    lab = await bench.client(1);
    stranger = await bench.client(2);
    for (const [at, manager] of [stranger, lab, conun.client, stranger].entries()) {
      await createPool(manager, { name: `pool-${at + 1}`, members });
    }
  });
  after(() => bench.stop());

  const post = (pool) => conun.map(PROGRAM, ["10"], { pool });

  it("works if the manager is the same or the signer, or the number is new", async () => {
    for (const pool of [2, 3, 4]) await post(pool);
  });

  it("is refused before any input is read if the manager has changed, until a job has named the manager", async () => {
    const unread = { [Symbol.iterator]: () => expect.fail("the inputs were read") };
    const refusal = (pool) => conun.map(PROGRAM, unread, { pool, private: true }).catch((error) => error);
    const { code, message, hint } = await refusal("1");
    expect(code).to.equal("POOL_UNKNOWN");
    expect(message).to.contain(lab.address).and.contain(stranger.address);
    expect(hint).to.contain(`1@${stranger.address}`);
    expect((await refusal(`1@${lab.address}`)).message).to.contain(`not by ${lab.address}`);
    for (const pool of ["1@", "1@0x12", `0@${lab.address}`])
      expect((await refusal(pool)).code).to.equal("ARGUMENT_INVALID");
    await post(`1@${stranger.address}`);
    await post(1);
  });
});
