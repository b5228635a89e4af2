import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Member } from "@conun/network-node/internal";
import { expect } from "chai";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { start } from "../lib/process.ts";
import { until } from "../lib/until.ts";
import { unpack } from "./data/archive.ts";
import type { ClosedFacts } from "./data/closed.ts";
import { RECORDED_PORT } from "./data/validator.ts";
import { changed } from "./lib/changed.ts";
import { fixturesWith } from "./lib/fixtures.ts";
import { resumeValidator } from "./lib/validator.ts";

for (const { commit, path, facts } of fixturesWith<ClosedFacts>("closed")) {
  describeWithEngines(`the closed network that ${commit} wrote`, () => {
    const { secrets } = facts;
    const stack = new AsyncDisposableStack();
    let member: Member;
    let user: string;

    /** Runs a command in the user's folder. It is a process, because this one has the validator's credentials. */
    async function conun(...args: string[]) {
      const env = { CONUN_CONFIG_DIR: "config", CONUN_DATA_DIR: "data" };
      const command = start("cli/src/main.ts", [...args, "--output", "json"], { name: "user", folder: user, env });
      expect(await command.ended, command.log).to.equal(0);
      return JSON.parse(command.out);
    }

    before(async () => {
      ({ member } = await resumeValidator(join(path, "closed.br"), stack));
      user = mkdtempSync(join(tmpdir(), "conun-released-"));
      stack.defer(() => rmSync(user, { recursive: true, force: true }));
      unpack(join(path, "closed-user.br"), user);
      for (const file of globSync(join(user, "**/*.json"))) {
        writeFileSync(file, readFileSync(file, "utf8").replaceAll(`http://127.0.0.1:${RECORDED_PORT}`, member.url));
      }
      await member.founded(AbortSignal.timeout(200_000));
      await until("the new address is on chain", () => member.roster.seats[0]?.url === member.url);
    });
    after(() => stack.disposeAsync());

    it("refuses strangers, unknown invitations and the revoked one", async () => {
      const refusals = {
        "": "missing",
        [`/invite/${"0".repeat(40)}`]: "unknown",
        [`/invite/${secrets.revoked}`]: "revoked",
      };
      for (const [prefix, refusal] of Object.entries(refusals)) {
        const { status, headers } = await fetch(`${member.url}${prefix}/status`);
        expect([status, headers.get("conun-access")]).to.deep.equal([401, refusal]);
      }
    });

    it("keeps its users' terms and usage", async () => {
      const { users } = await conun("network", "usage", "--month", facts.month, "--member", member.folder.path);
      const byName = (rows) => Object.fromEntries(rows.map((row) => [row.name, row]));
      expect(changed("usage", byName(facts.usage), byName(users))).to.deep.equal([]);
    });

    it("admits its user by the saved invitation, and has that user's job", async () => {
      const { jobs } = await conun("job", "list", "--network", member.url);
      expect(jobs.map(({ jobId }) => jobId)).to.deep.equal([facts.jobId]);
    });

    it("honours the invitation that was not used yet", async () => {
      const invitation = `${member.url}/invite/${secrets.unused}`;
      const stored = await fetch(`${invitation}/storage/v0/objects`, { method: "POST", body: "hello" });
      expect(stored.status).to.equal(201);
      const { users } = await (await fetch(`${invitation}/access/usage`)).json();
      expect(users).to.have.length(1);
      expect(users[0]).to.include({ name: "unused", state: "active", uploadedBytes: 5 });
    });
  });
}
