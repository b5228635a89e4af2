import { expect } from "chai";
import { until } from "../../test/lib/until.ts";
import { onContainerNetwork } from "./lib/containers.ts";

describe("the advice of job map", function () {
  this.timeout(600_000);
  const { conun, folderOf, path, image } = onContainerNetwork(0);

  const map = async (name, lines, script, ...more) => {
    await folderOf(name, { lines });
    const files = ["--image", image(), "--lines", path(name, "lines"), "--out", path(name, "out")];
    const options = ["--pool", "lab", "--seconds", "600", "--budget", "50", "--check", "0", "--yes"];
    return conun("job", "map", ...files, ...options, ...more, "--", "sh", "-c", script);
  };

  it("does not blame the budget when the job is cancelled from elsewhere", async () => {
    const mapping = map("cancelled", "5\n".repeat(32), "read seconds; sleep $seconds", "--batch-size", "1");
    const paidJob = async () => {
      const { jobs } = JSON.parse((await conun("job", "list", "--output", "json")).stdout);
      return jobs.find(({ spent }) => spent !== "0")?.jobId;
    };
    await conun("job", "cancel", await until("a task is paid", paidJob, { seconds: 400 }), "--yes");
    const { stderr } = await mapping;
    expect(stderr).to.include("the job was cancelled").and.not.include("larger --budget");
  });

  it("shows the log of a program that always fails, and does not call its job running, also with --no-wait", async () => {
    const script = 'read code; echo "leaving with $code" >&2; exit $code';
    const { stderr } = await map("broken", "42\n".repeat(40), script, "--no-wait");
    const [, error] = stderr.split("TRIAL_FAILED");
    expect(error).to.include("was cancelled").and.include("leaving with 42").and.not.include("job get");
  });
});
