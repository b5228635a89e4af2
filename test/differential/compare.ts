// Runs ordinary programs natively and on CONUN, and compares exit code, standard output and files byte for byte.
import { spawnSync } from "node:child_process";
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildProgram, conunPaths } from "@conun/sdk/node";
import { inputRegion } from "@conun/vm";
import { taskSeed, trapName } from "@conun/vm/internal";
import { taskFiles } from "@conun/vm/pack";
import { createPool } from "@conun/vm/pool";
import { expect } from "chai";
import { runProcess } from "../../cli/src/commands/program/native/process.ts";
import { writeFiles } from "../../sdk/src/node/packages/folders.ts";
import { readFiles } from "../../sdk/src/node/scripts/folder.ts";
import { CASES, type Case } from "./cases.ts";
import { LANGUAGES } from "./languages.ts";

const LIMITS = { steps: 10n ** 10n, pages: 8192, outputBytes: 2 ** 24 };
const text = (bytes: Uint8Array) => Buffer.from(bytes).toString("latin1");

const resultOf = (exit: number | "crash", stdout: Uint8Array, files: ReadonlyMap<string, Uint8Array>) => ({
  exit,
  stdout: text(stdout),
  files: Object.fromEntries([...files].map(([name, bytes]) => [name, text(bytes)])),
});

export function describeCases(isSelected: (one: Case) => boolean): void {
  describe("native and CONUN", function () {
    this.timeout(600_000);
    let root: string;
    let pool: ReturnType<typeof createPool>;
    const programs = new Map();

    before(async function () {
      const has = (command: string, ...args: string[]) => spawnSync(command, args).status === 0;
      // The native side is 64-bit Linux.
      if (
        process.platform !== "linux" ||
        !has("gcc", "--version") ||
        !has("python3", "-c", "import ensurepip, tomllib")
      )
        this.skip();
      root = await mkdtemp(join(tmpdir(), "conun-differential-"));
      pool = createPool({ size: 1, lowPriority: false, cache: conunPaths().pinnedCode });
    });
    after(async () => {
      await pool?.[Symbol.asyncDispose]();
      if (root) await rm(root, { recursive: true });
    });

    async function write(files: [string, string][]) {
      const folder = await mkdtemp(join(root, "program-"));
      await writeFiles(folder, files);
      return join(folder, files[0][0]);
    }

    async function natively(one: Case) {
      const { file, native } = LANGUAGES[one.language];
      const path = await write([file(one)]);
      const cwd = `${path}.work`;
      await mkdir(cwd);
      const ran = await runProcess([...(await native(path)), ...one.args], { cwd, stdin: one.stdin, seconds: 300 });
      // Two programs that fail alike for a typing error would compare nothing.
      if (one.topic !== "exit") expect(ran.exit, ran.stderr).to.equal(0);
      return resultOf(ran.exit, ran.stdout, await readFiles({ files: cwd, allowSecret: "*" }));
    }

    async function pack(files: [string, string][]) {
      const path = await write(files);
      const { bytes } = await buildProgram(path);
      return (await pool.load(bytes)).programId;
    }

    async function onConun(one: Case, task: number) {
      const { file, shared } = LANGUAGES[one.language];
      const key = shared?.name ?? one.id;
      if (!programs.has(key)) programs.set(key, pack(shared?.files() ?? [file(one)]));
      const programId = await programs.get(key);
      const args = ["main", ...one.args, ...(shared ? [shared.select(one)] : [])];
      const region = inputRegion({ stdin: one.stdin, args, seed: taskSeed(BigInt(task)) });
      const { kind, code, output, log } = await pool.run(programId, region, LIMITS, { timeoutMs: 600_000 });
      const { stdout, files } = taskFiles(output);
      // Unix keeps the low byte of an exit code.
      const result = resultOf(kind === "halted" ? code % 256 : "crash", stdout, files);
      const trap = kind === "trapped" ? [`trap: ${trapName(code)}`] : [];
      return { result, messages: [text(log), ...trap].join("\n") };
    }

    for (const one of CASES.filter(isSelected)) {
      const name = `${one.language}, ${one.topic}: ${one.title}`;
      if (one.refused) {
        it(`${name} is refused, and the message names the cause`, async () => {
          const error = await pack([LANGUAGES[one.language].file(one)]).catch((thrown) => thrown);
          expect(error.message).to.match(one.refused);
        });
      } else if (one.varies) {
        it(`${name} varies between runs and between tasks`, async () => {
          expect(await natively(one)).not.to.deep.equal(await natively(one));
          const [first, second] = [await onConun(one, 0), await onConun(one, 1)];
          expect(first.result.exit, first.messages).to.equal(0);
          expect(first.result).not.to.deep.equal(second.result);
        });
      } else if (one.reports) {
        it(`${name} fails, and a message names the cause`, async () => {
          const { result, messages } = await onConun(one, 0);
          expect(result.exit).not.to.equal((await natively(one)).exit);
          expect(messages, JSON.stringify(result)).to.match(one.reports);
        });
      } else if (one.differs) {
        it(`${name} is known to differ: ${one.differs}`, async () => {
          expect((await onConun(one, 0)).result).not.to.deep.equal(await natively(one));
        });
      } else {
        it(`${name} gives the same result`, async () => {
          const { result, messages } = await onConun(one, 0);
          expect(result, messages).to.deep.equal(await natively(one));
        });
      }
    }
  });
}
