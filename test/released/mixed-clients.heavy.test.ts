// The CLI and the SDK of each release on the workers of the other, with the real programs of both.
import { expect } from "chai";
import { ROOT } from "../../scripts/lib/workspace.ts";
import { OLD } from "./lib/machine.ts";
import { describeOldNetwork, upgradeValidator, upgradeWorker } from "./lib/old-network.ts";

const SDK = `
import { con } from "@conun/sdk";
import { Conun, filePassword, unlockKeystore } from "@conun/sdk/node";

const signer = await unlockKeystore("wallet.json", [filePassword("password")]);
await using conun = await Conun.connect({ network: process.env.CONUN_NETWORK, signer });
const job = await conun.map("copy.wasm", ["one"], { budget: con("5"), pool: process.argv[2] });
for await (const result of job.results()) console.log(result.text());
await job.settle();
`;

describeOldNetwork("old and new clients", { validators: 1, pools: ["ada", "bob", "both"] }, (network) => {
  before(async () => {
    await upgradeValidator(network().validators[0]);
    await upgradeWorker(network().ada);
  });

  for (const [age, release, other, pool] of [
    ["old", OLD, "new", "ada"],
    ["new", ROOT, "old", "bob"],
  ]) {
    it(`has both workers check each other in the ${age} CLI's private container job`, () =>
      network().copyWords(release, "--pool both --private --check 1 --image image -- cat"));

    it(`runs the ${age} SDK's job on the ${other} worker`, () =>
      network().onWorkers(async () => {
        const user = network().userOf(release);
        user.write("job.mjs", SDK);
        await user.run(`ln -sfn '${release}/node_modules' node_modules`);
        expect((await user.run(`node --conditions=conun-source job.mjs ${pool}`)).out).to.equal("one\n");
      }));
  }

  it("gives input files to the new worker, and refuses them before payment where there is none", async () => {
    const user = network().userOf(ROOT);
    user.write("files.txt", "words.txt\n");
    const map = (pool: string) =>
      `conun job map --lines files.txt --image image --placeholders --pool ${pool} --out files --yes -- cat {}`;
    const before = (await network().jobs()).length;
    expect(await user.refused(map("bob"))).to.contain("older release");
    expect(await network().jobs()).to.have.length(before);
    await user.run(map("both"));
    expect(user.texts("files")).to.deep.equal(["one\ntwo"]);
  });
});
