import { readFile } from "node:fs/promises";
import { challenge, con, createClient, getAssignment, storageSource, timeoutGame } from "@conun/sdk";
import { Conun } from "@conun/sdk/node";
import { httpStorage } from "@conun/sdk/storage";
import { expect } from "chai";
import { until } from "../../test/lib/until.ts";
import { primesPath } from "../src/installed.ts";
import { hireCrew } from "../src/local/crew.ts";
import { deny } from "../src/local/denial.ts";
import { Forger, firstHalf } from "../src/local/forger.ts";
import { startLocalMarket } from "../src/local/market.ts";

describe("the dishonest worker of the demo", function () {
  this.timeout(120_000);

  it("goes on to the next challenge when a game has ended before its move", async () => {
    await using stack = new AsyncDisposableStack();
    const stop = new AbortController();
    const { signal } = stop;
    const market = stack.adopt(await startLocalMarket({ signal }), (started) => started.stop());
    const [requester, owner, other] = [1, 2, 3].map(market.account);
    const forger = new Forger(firstHalf);
    const applicant = { owner, modules: forger.modules, proofs: con("1000") };
    stack.adopt(await hireCrew(market, [applicant], { logLevel: "silent", signal }), (crew) => crew.stop());
    await market.give(requester.address, con("100"));
    const network = { rpc: market.chain.rpc, deployment: market.deployment };
    const conun = await Conun.connect({ ...network, signer: requester, storage: market.storage.url });
    stack.defer(() => conun.close());
    const liar = stack.adopt(await createClient({ ...network, signer: owner }), (client) => client.close());

    const source = storageSource(liar, { storage: httpStorage({ url: market.storage.url }), providers: [] });
    const gameOver = Promise.withResolvers();
    let challengesRead = 0;
    const slowSource = {
      async job(...parameters) {
        const { inputs, ...job } = await source.job(...parameters);
        challengesRead++;
        const proof = (...asked) => gameOver.promise.then(() => inputs.proof(...asked));
        return { ...job, inputs: { tasks: (...asked) => inputs.tasks(...asked), proof } };
      },
    };
    const errors = [];
    const denying = deny(liar, forger, slowSource, signal, (error) => errors.push(error.message));
    stack.defer(() => Promise.allSettled([denying, stop.abort()]));

    const options = { budget: con("100"), resolver: "proofs", timeouts: { verify: 600 } };
    const { id: jobId, spec } = await conun.map(await readFile(primesPath()), ["1000"], options);
    const place = { jobId, batch: 0n, slot: 0 };
    await until("the forged result", async () => (await getAssignment(liar, place)).status === "revealed");
    const game = { ...place, turn: (await getAssignment(liar, place)).turn, position: 0n };
    for (const { address } of [requester, other]) await challenge(conun.client, { ...game, spec, challenger: address });
    await until("the first challenge", () => challengesRead === 1);
    await market.pass(3600);
    await timeoutGame(conun.client, { game: { ...game, challenger: requester.address }, spec });
    gameOver.resolve();

    await until("the second challenge", () => challengesRead === 2);
    expect(errors).to.deep.equal([]);
  });
});
