import { expect } from "chai";
import { until } from "../../test/lib/until.ts";
import { onNetwork, RIGHT } from "./lib/checks.ts";
import { endOf } from "./lib/network.ts";

describe("a map whose requester exits before the results are final", function () {
  this.timeout(400_000);
  const { start, map, files, jobIn, pass, network, conun } = onNetwork(2, 1);

  it("who goes when it is told to has its files, and its money comes back by itself", async () => {
    const before = await conun().balance();
    const child = map("left", "--votes", "--replicas", "1", "--window", "3600", "--final"); // forgers leave votes alone
    let said = "";
    child.stderr?.on("data", (piece: Buffer) => {
      said += piece.toString();
      if (said.includes("you can exit") && !child.killed) child.kill("SIGINT");
    });
    const code = await new Promise((resolve) => child.once("close", resolve));
    expect(code, said).to.equal(130);
    expect(said).to.match(
      /All 40 results have arrived and passed .*\. The job settles automatically by \d\d:\d\d.*; you can exit/,
    );
    expect(said).to.include("Goodbye. Your results are in");
    expect(await files("left")).to.deep.equal({ texts: RIGHT, isMarked: true });

    const job = await jobIn(said);
    await pass(3601);
    const isSettled = async () => {
      const { spent, refunded, funded } = await job.receipt();
      return spent > 0n && spent + refunded === funded;
    };
    await until("all is paid and sent back", isSettled, { seconds: 120 });
    expect(before - (await conun().balance())).to.equal((await job.receipt()).spent);

    const back = await endOf(start("job", "get", job.id, "--out", network().path("left")));
    expect(back.code, back.stderr).to.equal(0);
    expect(await files("left")).to.deep.equal({ texts: RIGHT, isMarked: false });
  });
});
