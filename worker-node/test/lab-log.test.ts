import { AWAITS_ADMISSION } from "@conun/sdk/internal";
import { expect } from "chai";
import { labChecks, labFinishingText, labObstacles } from "../src/commands/lab-shown.ts";
import { fail, ok, warn } from "../src/doctor/check.ts";
import { labLines } from "../src/lab-log.ts";

const JOB = `0x${"ab".repeat(32)}`;
const shown = (level, msg, fields = {}, lines = labLines()) =>
  lines(JSON.stringify({ level, time: new Date().toISOString(), msg, ...fields })).replace(/^[\d:]{8} {2}/, "");

describe("the log of a lab's machine in a terminal", () => {
  it("says what the machine does, and leaves out the market", () => {
    expect(shown(30, "revealed", { job: JOB, gas: "74793" })).to.equal("job 0xabababab: delivered results\n");
    expect(shown(30, "tasks paused: somebody uses it")).to.equal("tasks paused: somebody uses it\n");
    expect(shown(30, "withdrew earnings to the owner")).to.equal("");
  });

  it("keeps every warning with its cause, which cannot command the terminal", () => {
    expect(shown(40, "a task failed", { error: { message: "no\u001b[2Jdisk" }, hint: "free some" })).to.equal(
      "warning: a task failed: no [2Jdisk; free some\n",
    );
  });

  it("reports an outage once, whichever services meet it", () => {
    const [lines, error] = [labLines(), { code: "CHAIN_UNAVAILABLE", message: "No RPC address answered" }];
    const texts = ["a dispute is delayed", "worker: a round failed"].map((msg) => shown(40, msg, { error }, lines));
    expect(texts).to.eql(["warning: the lab's server does not answer; trying again\n", ""]);
  });
});

describe("the commands of a lab's machine", () => {
  const linesOf = (...results) => labChecks(results).map(({ level, name, detail }) => `${level} ${name}: ${detail}`);
  const server = ok("rpc", "https://server: chain 7, block 12, 3 ms");
  const noGas = fail("gas", "0 CON, less than gas.min_balance", "Send some.");

  it("say that the server does not answer only if it does not", () => {
    const said = (message) =>
      labObstacles([{ code: "chain-error", what: `The chain cannot be read: ${message}` }])[0].what;
    const unanswered = "No RPC address answered eth_call: https://server:";
    expect(said(`${unanswered} ECONNREFUSED.`)).to.equal("The lab's server does not answer.");
    expect(said(`${unanswered} ${AWAITS_ADMISSION}.`)).to.match(/^The lab's server was restored from a backup/);
    expect(said("The node lacks block 125.")).to.contain("has gone back to an earlier state");
    expect(said("The invitation was revoked.")).to.equal(
      "The lab's server cannot be used: The invitation was revoked.",
    );
  });

  it("sum up the checks of gas and stake, and keep their failure", () => {
    expect(linesOf(server, ok("gas", "1 CON"), warn("prices", "no rate", "Set one."))).to.eql([
      "ok server: https://server answers in 3 ms",
      "ok account: ready",
    ]);
    expect(linesOf(server, noGas)[1]).to.match(/^fail account: .* not ready/);
  });

  it("do not blame the account for an outage", () => {
    const outage = fail("rpc", "No RPC address answered eth_chainId: ECONNREFUSED", "Add another RPC address.");
    expect(linesOf(outage, noGas)).to.eql(["fail server: no answer: ECONNREFUSED"]);
  });

  it("never call it safe to switch off while `finish` waits", () => {
    expect(labFinishingText({ commitments: [{ status: "revealed" }] })).to.contain("until its results are final");
    expect(labFinishingText({ claimed: { batches: 2 }, commitments: [] })).to.contain("finished 2 batches");
  });
});
