import { readFile } from "node:fs/promises";
import { expect } from "chai";
import { TEST_DEV } from "../../test/lib/dev-network.ts";
import { start } from "../../test/lib/process.ts";
import { conun, temporaryFolder } from "./lib/cli.ts";
import { jobCommands } from "./lib/job-commands.ts";

describe("dev --forgers", function () {
  this.timeout(120_000);
  const { path, env } = temporaryFolder();
  const command = (...argv) => conun(argv, env());
  const { json, map } = jobCommands(command, path);

  it("has a forger whose results are found wrong and refuted, step by step", async () => {
    const args = [...TEST_DEV, "--workers", "0", "--forgers", "1", "--output", "json"];
    const dev = start("cli/src/main.ts", args, { name: "dev", folder: path(), env: env() });
    try {
      const [forger] = JSON.parse(await dev.line()).forgers;
      const { value: posted } = await map("--window", "600", "--no-wait", "--batch-size", "2");
      await json("job", "get", posted.jobId, "--revealed", "--out", path("forged"));
      expect(await readFile(path("forged", "1.out"), "utf8")).to.equal("4\n"); // the primes up to 10, not to 1000

      const { code, value, stderr } = await json("audit-job", posted.jobId, "--challenge", "--yes");
      expect(code, stderr).to.equal(0);
      const [found] = value.results as object[];
      expect(found).to.deep.include({ owner: forger, verdict: "wrong", wrongTasks: [0, 1], refuted: true });
      const [game] = (await json("dispute", "list")).value.games as [{ gameId: string }];
      const explained = (await command("dispute", "explain", game.gameId)).stdout;
      expect(explained).to.match(/the one-step proof decided it[\s\S]*decided at +step \d+/);
    } finally {
      expect(await dev.end("SIGINT")).to.equal(0);
    }
  });
});
