// Builds with the real uv and micromamba, and compares each command with the record of a results folder. No task is run.
import { mkdirSync, readdirSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { buildContainerProgram } from "@conun/sdk/node";
import { withResources } from "@conun/sdk/runtimes";
import { contentCid } from "@conun/sdk/storage";
import { expect } from "chai";
import * as fc from "fast-check";
import { loadProgram } from "../../sdk/src/requester/plan/program.ts";
import { Bench } from "../../sdk/test/storage/helpers.ts";
import { fixturesOf, header } from "../../sdk/test/support/images.ts";
import { wheelOf } from "../../sdk/test/support/wheel.ts";
import { writeChannel } from "../../test/lib/conda-channel.ts";
import { volume } from "../../test/lib/volume.ts";
import { openInputs } from "../src/commands/job/inputs/inputs.ts";
import { withoutProcessors } from "../src/commands/job/reuse/identity.ts";
import { planRerun } from "../src/commands/job/reuse/rerun.ts";
import { postedOf } from "../src/commands/job/reuse/select.ts";
import { keyFinder } from "../src/commands/pipeline/key.ts";

const bench = new Bench();
const { baseOf, folderOf } = fixturesOf(bench);
const { signal } = new AbortController();
const context = { signal, out: { note() {}, format: "json" } };
const environment = { ...process.env };
let base: string;
before(async () => {
  base = await baseOf({ "usr/bin/python3.12": "" });
});
after(async () => {
  for (const name of Object.keys(process.env)) if (!(name in environment)) delete process.env[name];
  Object.assign(process.env, environment);
  await bench.clean();
});

/** Records a result for each task, as a finished job leaves it. */
async function finish(out, { command, tasks }) {
  const files = [["", await contentCid(Buffer.from("result"))]];
  const result = { kind: "halted", code: 0, steps: "1", digest: "", files, program: command.program, status: "final" };
  const entries = tasks.map(({ name, input, key, seedIndex }, task) => ({
    name,
    input,
    key,
    seedIndex,
    run: 0,
    task,
    result,
  }));
  rmSync(out, { recursive: true, force: true });
  const state = { runs: [{ id: "0x1", command }], entries, leftovers: [], tables: [] };
  mkdirSync(join(out, ".conun-results"), { recursive: true });
  writeFileSync(join(out, ".conun-results", "record.jsonl"), JSON.stringify({ version: 1, ...state }));
  for (const { name } of entries) writeFileSync(join(out, name), "result");
}

const wheel = (folder, name, text, version) => {
  const { file, bytes } = wheelOf(name, { [`${name}.py`]: `VALUE = ${text}` }, version);
  return { [`${folder}/${file}`]: bytes };
};
const condaPackage = (name, text, version = "1.0") => ({ name, version, files: { [`share/${name}`]: `${text}` } });

/**
 * Each kind of job describes its files and options. `v(NAME)` is one thing that the result depends on: it is 1 or 2, so a change
 * keeps the file's size.
 */
const KINDS = {
  "a Python script with a requirements file": (v, at) => {
    const pin = (name, version) => ({
      ...wheel("pinned", name, 0, "1.0"),
      ...wheel("pinned", name, 0, "2.0"),
      [`lists/${name}.txt`]: `${name}==${version}.0`,
    });
    return {
      script: "main.py",
      options: { base, files: at("files") },
      job: { seed: BigInt(v("seed")), arg: [`${v("argument")}`] },
      variables: { LAB_WHEELS: at("variable"), UV_OVERRIDE: at("lists/overridden.txt") },
      files: {
        "main.py": `import helper\nprint(${v("script")})`,
        "helper.py": `print(${v("imported module")})`,
        "files/table": `${v("content of --files")}`,
        [`files/name${v("name in --files")}`]: "",
        "requirements.txt": [
          `--index-url ${pathToFileURL(at("index"))}`,
          "./dist/extra-1.0-py3-none-any.whl[plots] ; python_version > '3'",
          "./my dist/spaced-1.0-py3-none-any.whl",
          `url @ ${pathToFileURL(at("dist/url-1.0-py3-none-any.whl"))}`,
          `\${LAB_WHEELS}/variable-1.0-py3-none-any.whl`,
          ...["-r lists/included.txt", "-c lists/outer.txt", "-f pinned", "indexed", "constrained", "overridden"],
        ].join("\n"),
        ...wheel("dist", "extra", v("wheel with an extra and a marker")),
        ...wheel("my dist", "spaced", v("wheel with a space in its path")),
        ...wheel("dist", "url", v("wheel at a file URL")),
        ...wheel("variable", "variable", v("wheel below a variable")),
        "index/indexed/index.html": '<a href="../../store/indexed-1.0-py3-none-any.whl">indexed</a>',
        ...wheel("store", "indexed", v("wheel of a local index")),
        "lists/included.txt": "-f links\nlinked\ngrowing\n-r nested.txt",
        ...wheel("lists/links", "linked", v("wheel of a nested --find-links")),
        ...wheel("lists/links", "growing", 0, `${v("version in --find-links")}.0`),
        ...pin("nested", v("nested requirements")),
        "lists/outer.txt": "-c constrained.txt",
        ...pin("constrained", v("nested constraints")),
        ...pin("overridden", v("overrides of a variable")),
      },
    };
  },
  "a Python script with a header": (v) => ({
    script: "main.py",
    options: { base },
    files: {
      "main.py": header(
        'dependencies = ["path[plots]", "flat"]',
        "[tool.uv]",
        'index = [{ name = "own", url = "links", format = "flat", explicit = true }]',
        'sources = { path = { path = "dist/path-1.0-py3-none-any.whl" }, flat = { index = "own" } }',
      ),
      ...wheel("dist", "path", v("wheel of tool.uv.sources")),
      ...wheel("links", "flat", v("wheel of a named index")),
    },
  }),
  "an R script with an environment.yml": (v, at) => ({
    script: "main.R",
    channel: [
      condaPackage("r-base", v("package of a local channel")),
      condaPackage("python", 0, "3.12.0"),
      condaPackage("pip", 0),
      ...["1", "2"].map((version) => condaPackage("tool", version, version)),
    ],
    files: {
      "main.R": 'lapply(list.files("R", full.names = TRUE), source)',
      "R/a.R": `source("nested.R"); ${v("sourced file")}`,
      [`R/name${v("name of a sourced file")}.R`]: "",
      "nested.R": `${v("nested sourced file")}`,
      "environment.yml": JSON.stringify({
        channels: [at("channel"), "nodefaults"],
        dependencies: [
          "r-base",
          "python",
          `tool=${v("conda version")}`,
          { pip: ["./dist/pip-1.0-py3-none-any.whl[plots]"] },
        ],
        variables: { LEVEL: v("variable") },
      }),
      ...wheel("dist", "pip", v("wheel of the pip list")),
    },
  }),
  "a command with an explicit list": (v, at) => ({
    options: { env: at("list.txt"), command: ["echo", `${v("command")}`] },
    channel: [condaPackage("tool", v("package without a hash"))],
    files: { "list.txt": "@EXPLICIT\nchannel/noarch/tool-1.0-0.tar.bz2\n" },
  }),
};

/** Writes every file again. Its time is the given one, or else the present. */
async function writeProject(folder, { files, channel }, time) {
  for (const name of readdirSync(folder).filter((one) => one !== "out"))
    rmSync(join(folder, name), { recursive: true });
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  if (channel) await writeChannel(join(folder, "channel"), channel);
  for (const name of time ? readdirSync(folder, { recursive: true }) : []) utimesSync(join(folder, name), time, time);
}

describe("a repeated container job", function () {
  this.timeout(600_000);

  for (const [kind, describeJob] of Object.entries(KINDS)) {
    it(`of ${kind} runs again after any one change, and only then`, async () => {
      const names = new Set();
      describeJob(
        (name) => names.add(name) && 1,
        (name) => `/${name}`,
      );
      if (kind.endsWith("list")) names.add("content of an input").add("name of an input");
      const folder = bench.folder();
      const at = (name) => join(folder, name);
      const values = new Map();
      const v = (name) => values.get(name) ?? 1;

      async function repeat(time) {
        const { script, options, job, variables, ...project } = describeJob(v, at);
        const inputs = { "in/a": "0", [`in/b${v("name of an input")}`]: `${v("content of an input")}` };
        await writeProject(folder, { ...project, files: { ...project.files, ...inputs } }, time);
        Object.assign(process.env, { UV_OVERRIDE: "", ...variables });
        const program = await loadProgram(await buildContainerProgram(script && at(script), options));
        const given = { folder: at("in"), out: at("out"), wait: true, ...job };
        const opened = await openInputs(given, { program: program.name, out: given.out, signal });
        const plan = await planRerun(context, {}, program, opened, given, job?.seed ?? 0n);
        await finish(given.out, plan);
        return postedOf(plan.tasks);
      }

      const TIME = 1e9;
      await repeat(TIME);
      const count = Math.min(names.size, volume(3, Infinity));
      const order = fc.shuffledSubarray([...names], { minLength: count, maxLength: count });
      const property = fc.property(order, async (changes) => {
        for (const name of changes) {
          values.set(name, 3 - v(name));
          expect(await repeat(TIME), name).to.eql(name.endsWith("an input") ? [1] : [0, 1]);
        }
        expect(await repeat(undefined), "no change but of times").to.eql([]);
      });
      await fc.assert(property, { numRuns: volume(1, 2), endOnFailure: true });
    });
  }

  it("runs again with other threads or GPUs, also where an earlier release has not recorded them", async () => {
    const [out, folder] = [join(bench.folder(), "out"), folderOf({ a: "" })];
    const image = await baseOf({ file: "" });
    const built = await buildContainerProgram(undefined, { image, command: ["ls"], threads: 4 });
    const { id } = await loadProgram(built);
    let stored = async () => built.bytes;
    const conun = { attach: async () => ({ spec: { programId: id }, program: () => stored() }) };
    const plan = async (resources) => {
      const program = await loadProgram({ ...built, bytes: withResources(built.bytes, resources) });
      const inputs = await openInputs({ folder }, { program: program.name, signal });
      return planRerun(context, conun, program, inputs, { folder, out, wait: true }, 0n);
    };
    const posted = async () => {
      const counts = [];
      for (const resources of [{}, { disk: 2 ** 31 }, { threads: 1 }, { gpus: 1 }])
        counts.push(postedOf((await plan(resources)).tasks).length);
      return counts;
    };
    const first = await plan({});
    await finish(out, first);
    expect(await posted()).to.eql([0, 0, 1, 1]);
    await finish(out, { ...first, command: { ...first.command, program: withoutProcessors(first.command.program) } });
    expect(await posted()).to.eql([0, 0, 1, 1]);
    stored = () => Promise.reject(new Error("expired"));
    expect(await posted()).to.eql([0, 1, 1, 1]);
  });
});

describe("a pipeline's key", () => {
  it("follows the content and names of the inputs, not their times, and finds a run of an earlier release", async () => {
    const folder = bench.folder();
    const keyOf = async (files, time, posted) => {
      await writeProject(folder, { files }, time);
      const inputs = await openInputs({ folder }, { program: "p", signal });
      const asked = [];
      const pipelineJobs = async (_, { key }) => (asked.push(key) && posted ? [["job"]] : [[]]);
      const key = await (await keyFinder("", inputs, signal))({ pipelineJobs }, []);
      expect(key === asked[0]).to.equal(posted === true);
      return key;
    };
    const first = await keyOf({ a: "1" }, 5);
    expect(await keyOf({ a: "1" }, 6)).to.equal(first);
    expect(await keyOf({ a: "2" }, 5)).not.to.equal(first);
    expect(await keyOf({ b: "1" }, 5)).not.to.equal(first);
    expect(await keyOf({ a: "1" }, 5, true)).not.to.equal(first);
  });
});
