import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { expect } from "chai";
import { describeWithEngines, membersHere } from "../../network-node/test/lib/network.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { type Program, startCommand } from "./process.ts";
import { expectShown, stepOf } from "./shown.ts";

export const PRIMES = at("examples", "primes", "primes.wasm");

interface OwnNetwork {
  /** The process of `conun network start`. A test that starts another one stores it here. */
  network: Program;
  folder: string;
  /** The job whose first result was forged. */
  lied: string;
  start(line: string, input?: string): Program;
  type(line: string, input?: string): Promise<string>;
}

function expectOnPage(beginning: string, printed: string, validators: number): void {
  expectShown(stepOf("docs/operate/private-network.md", beginning), printed, {
    "1965186995": /(?<=chain |chain id )\d+/g,
    "4 validators": `${validators} validators`,
  });
}

/** Founds a network where a worker redoes a refuted task. `tests` continue from there. */
export function describeOwnNetwork(title: string, tests?: (own: OwnNetwork) => void, validators = 4): void {
  describeWithEngines(title, function () {
    this.bail(true);
    const running: Program[] = [];
    const own = { start, type } as OwnNetwork;

    function start(line: string, input?: string): Program {
      const [program = "", ...args] = line.split(" ");
      const env = {
        ...process.env,
        ...{
          CONUN_CONFIG_DIR: join(own.folder, "config"),
          CONUN_DATA_DIR: join(own.folder, "data"),
          CONUN_NETWORK: "demo",
        },
        ...{ CONUN_PASSWORD_FILE: "password", CONUN_KEY_PASSWORD_FILE: "password" },
        PATH: `${at("bin")}${delimiter}${process.env.PATH}`,
      };
      const started = startCommand(program, args, {
        name: `${running.length}-${args[0]}`,
        folder: own.folder,
        env,
        input,
      });
      running.push(started);
      return started;
    }

    async function type(line: string, input?: string): Promise<string> {
      const command = start(line, input);
      expect(await command.ended, `${line}\n${command.out}\n${command.log}`).to.equal(0);
      return command.out;
    }

    before(() => {
      own.folder = mkdtempSync(join(tmpdir(), "conun-own-"));
      writeFileSync(join(own.folder, "password"), "correct horse battery staple", { mode: 0o600 });
    });
    after(async () => {
      for (const program of running.reverse()) await program.end("SIGINT");
      if (own.folder !== undefined) rmSync(own.folder, { recursive: true, force: true });
    });

    it("is founded and started, and gives a new wallet CON", async () => {
      const [first] = await membersHere(validators);
      const founding = start(`conun network new demo --here ${validators} --port ${first?.port}`);
      expect(await founding.ended, founding.log).to.equal(0);
      expectOnPage("conun network new", founding.log + founding.out, validators);
      own.network = start("conun network start --workers 0 --forgers 1");
      const [wallet] = await Promise.all([type("conun wallet new"), own.network.line(), type("conun-worker init")]);
      expectOnPage("conun network start", own.network.out, validators);
      expectOnPage("conun wallet new", wallet, validators);
      expectOnPage("conun wallet fund", await type("conun wallet fund"), validators);
      expect(own.network.log).to.match(/gave the workers [\d,.]+ CON/);
    });

    it("pays a new worker, once a forger's lie is refuted", async () => {
      const posted = await type(`conun job map ${PRIMES} --lines - --window 600 --no-wait --yes`, "1000\n");
      own.lied = /0x[0-9a-f]{64}/.exec(posted)?.[0] ?? "";
      await type(`conun job get ${own.lied} --revealed --out early`);
      expect(readFileSync(join(own.folder, "early", "0.out"), "utf8")).not.to.equal("168\n");
      await type("conun-worker stake setup 1000 --stays-on --wallet-password-file password --yes");
      start("conun-worker start");
      await type(`conun audit-job ${own.lied} --challenge --yes`);
      await type(`conun job get ${own.lied} --revealed --out right`);
      expect(readFileSync(join(own.folder, "right", "0.out"), "utf8")).to.equal("168\n");
    });

    tests?.(own);
  });
}
