import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, utimesSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { buffer } from "node:stream/consumers";
import { expect } from "chai";
import * as fc from "fast-check";
import { volume } from "../../test/lib/volume.ts";
import { hostImage } from "../src/node/containers/host-image.ts";
import { SENT_FOLDER } from "../src/node/containers/sent-files.ts";
import { FILE_TIME, MEDIA_TYPES, memoryBlob } from "../src/node/images/image.ts";
import { packLayer, textEntry } from "../src/node/images/layers.ts";
import { HAS_SENT_FILES } from "../src/node/images/script-files.ts";
import { containerBench, MIB, readResult, shellTask, text } from "./support/containers.ts";

const SENT = { a: "1", b: "2", "d/a": "3", "d/e/b": "4", "f/a": "5" };
const MANY = Object.fromEntries(Array.from({ length: 1000 }, (_, at) => [`many/${at}`, ""]));
const file = fc.constantFrom(...Object.keys(SENT), "new", "d/new", "g/a");
const folder = fc.constantFrom("d", "d/e", "f", "g");
const command = (...words) =>
  fc.tuple(...words.map((word) => (typeof word === "string" ? fc.constant(word) : word))).map((all) => all.join(" "));
const STEP = fc.oneof(
  command("echo x >>", file),
  command("printf 7 >", file),
  command(fc.constantFrom("mv", "cp", "cp -p", "ln"), file, file),
  command(fc.constantFrom("rm", "chmod 600", "cat"), file),
  command(fc.constantFrom("rm -r", "mkdir"), folder),
  command(fc.constantFrom("mv -T", "cp -a"), folder, folder),
);
const LISTING = "find . -name many -prune -o -type f -print | sort";

describe("the files that an image has for the working folder", function () {
  this.timeout(300_000);
  let bench: Awaited<ReturnType<typeof containerBench>>;
  let runtime: Awaited<ReturnType<typeof bench.open>>;
  let tools: Awaited<ReturnType<typeof hostImage>>["layers"];

  before(async () => {
    bench = await containerBench();
    runtime = await bench.openTested("worker");
    tools = (await hostImage(["cp", "find", "mv", "sort"])).layers;
  });
  after(() => bench.close());

  const entriesOf = (files) =>
    new Map(Object.entries(files).map(([name, content]) => [`${SENT_FOLDER.slice(1)}/${name}`, textEntry(content)]));

  async function load(...contents) {
    const layers = await Promise.all(
      contents.map(async (entries) =>
        memoryBlob(MEDIA_TYPES.tar, await buffer(packLayer(entries, undefined, FILE_TIME))),
      ),
    );
    const settings = { layers: [...tools, ...layers], config: { Env: [HAS_SENT_FILES], WorkingDir: "/out" } };
    const shell = await bench.load(runtime, settings);
    return async (script) => {
      const result = await shell.run(shellTask(script));
      return { ...readResult(result), log: text(result.log) };
    };
  }

  function atHome(script) {
    const cwd = mkdtempSync(join(bench.folder, "home-"));
    for (const [name, content] of Object.entries(SENT)) {
      mkdirSync(dirname(join(cwd, name)), { recursive: true });
      writeFileSync(join(cwd, name), content);
      utimesSync(join(cwd, name), FILE_TIME, FILE_TIME);
    }
    const stdout = execFileSync("sh", ["-c", script], { cwd, env: { PATH: process.env.PATH }, stdio: "pipe" });
    const paths = readdirSync(cwd, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => join(parentPath, name));
    const files = paths.map((path) => [relative(cwd, path), readFileSync(path, "utf8")]);
    return { stdout: text(stdout), files: Object.fromEntries(files) };
  }

  for (const [way, more] of Object.entries({ copies: {}, overlay: MANY })) {
    describe(`as ${way}`, () => {
      let run: Awaited<ReturnType<typeof load>>;
      before(async () => {
        run = await load(entriesOf({ ...SENT, ...more, a: "hidden" }), entriesOf({ a: SENT.a }));
      });

      it("are no result, and stay as they were for the next task", async () => {
        expect((await run("rm -r d; chmod 600 b; echo x >>a")).files).to.deep.equal({ a: "1x\n" });
        const next = await run("cat a d/e/b; echo $CONUN_FILES");
        expect(next).to.deep.include({ ending: 0, stdout: `14${way}\n`, files: {}, folders: [] });
      });

      it("come back through a link, as do the task's own files", async () => {
        const script = `mkdir run; ln -s ../d/e/b run/sent; ln -s /out/a upper; printf 6 >b; ln -s b changed
          printf 7 >d/é; ln -s d/e/.././é own; ln -s own chain`;
        const files = { "run/sent": "4", upper: "1", b: "6", changed: "6", "d/é": "7", own: "7", chain: "7" };
        const result = await run(script);
        expect(result).to.deep.include({ ending: 0, files });
        expect(result.log).to.match(/^conun: warning: .* is returned as a copy of its target\.\n$/);
      });

      it("do not come back through a link that leads to none of the task's files", async () => {
        writeFileSync(join(bench.folder, "outside"), "the worker's");
        const targets = [
          "a",
          "d/a",
          "f",
          "b/",
          "b/../b",
          "loop",
          "host/outside",
          `${"../".repeat(20)}${bench.folder}/outside`,
        ];
        const links = targets.map((target, at) => `ln -s ${target} link${at}`).join(";");
        const result = await run(`rm -r a d; ln -s loop loop; ln -s ${bench.folder} host; ${links}`);
        expect(result).to.deep.include({ ending: "unreturnable", files: {} });
      });

      it("behave as files at home, and whatever differs from them comes back", async () => {
        const steps = fc.array(STEP, { minLength: 4, maxLength: 12 });
        const property = fc.property(steps, async (chosen) => {
          const script = [...chosen, LISTING].join("\n");
          const [home, task] = [atHome(script), await run(script)];
          expect(task, task.log).to.include({ ending: 0, stdout: home.stdout });
          expect(home.files).to.include(task.files);
          for (const [name, content] of Object.entries(home.files)) {
            expect(task.files[name] ?? SENT[name], name).to.equal(content);
          }
        });
        await fc.assert(property, { numRuns: volume(4, 40), examples: [[["cp -p a b", "mv -T d g", "mv f/a a"]]] });
      });
    });
  }

  it("do not count towards the disk limit", async () => {
    const run = await load(entriesOf({ large: "x".repeat(12 * MIB) }));
    expect((await run("echo x >small")).ending).to.equal(0);
    expect((await run("cp large copy")).ending).to.equal("diskLimit");
  });

  it("do not displace a failed task's own files through a link", async () => {
    const run = await load(entriesOf({ large: "x".repeat(12 * MIB) }));
    const result = await run("ln -s large link; echo x >small; exit 2");
    expect(result).to.deep.include({ ending: 2, files: { small: "x\n" } });
  });

  it("are never those of the worker's machine", async () => {
    const own = mkdtempSync(join(bench.folder, "own-"));
    writeFileSync(join(own, "secret"), "kept");
    const linked = (path) => new Map([[path.slice(1), { link: own }]]);
    expect((await (await load(linked(SENT_FOLDER)))("ls")).stdout).to.equal("");
    const run = await load(linked(`${SENT_FOLDER}/d`), entriesOf({ "d/secret": "replaced" }));
    await run("true").catch(() => undefined);
    expect(readFileSync(join(own, "secret"), "utf8")).to.equal("kept");
  });

  it("are returned by no link into /data, and one of another name is reported", async () => {
    const run = await load(entriesOf(SENT));
    expect(await run("ln -s /data/ref.fa ref.fa")).to.deep.include({ ending: 0, files: {}, log: "" });
    expect((await run("ln -s /data/ref.fa copy.fa")).log).to.match(
      /^conun: warning: "\/out\/copy.fa" cannot be returned/,
    );
  });
});
