import { spawn } from "node:child_process";
import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { exitCode } from "@conun/sdk";
import { Conun } from "@conun/sdk/node";
import { expect } from "chai";
import { scriptOf } from "../../test/lib/command.ts";
import { args as printsArguments } from "../../test/lib/programs.ts";
import { conun } from "./lib/cli.ts";
import { type DevNetwork, endOf, startDev } from "./lib/network.ts";

const example = (name) => new URL(`../../examples/${name}/${name}.wasm`, import.meta.url).pathname;
const TILE_BYTES = 43_254;

describe("the files that commands upload and write", function () {
  this.timeout(120_000);
  let network: DevNetwork;
  const env = () => ({ CONUN_CONFIG_DIR: network.path("config"), CONUN_DATA_DIR: network.path("data") });
  /** Runs a shell script in the network's folder. In it, "$@" is the command. */
  const shell = (script, prefix = []) => {
    const command = [process.execPath, "--conditions=conun-source", scriptOf("cli/src/main.ts")];
    const [program, ...args] = [...prefix, "bash", "-c", script, "bash", ...command];
    const variables = { ...process.env, ...env(), LANDSCAPE: example("landscape") };
    return endOf(spawn(program, args, { cwd: network.path(), env: variables, stdio: ["ignore", "pipe", "pipe"] }));
  };
  const text = (name) => readFile(network.path(name), "utf8");

  before(async () => {
    network = await startDev(1);
  });
  after(() => network?.stop());

  it("every command that uploads or packs files refuses a secret, until it is excluded or allowed", async () => {
    const { path } = network;
    for (const folder of ["data", "inputs"]) {
      await mkdir(path("project", folder), { recursive: true });
      for (const name of [".env", "a"]) await writeFile(path("project", folder, name), "10");
    }
    const [data, inputs, primes] = [path("project/data"), path("project/inputs"), example("primes")];
    const pipeline = async (name, top, own) => {
      const step = `[[step]]\nprogram = "${primes}"\nfiles = ["data", "inputs/a"]\n${own}`;
      await writeFile(path("project", name), `folder = "inputs"\n${top}\n${step}\n`);
      return ["pipeline", "run", path("project", name), "--dry-run"];
    };
    const run = (argv) => conun([...argv, "--yes"], env());
    const refused = async (argv, folder) => {
      const { code, stderr } = await run(argv);
      expect(stderr).to.contain(`${folder}/.env (environment file)`);
      expect(code, stderr).to.equal(exitCode.usage);
    };
    const accepted = async (argv) => {
      const { code, stderr } = await run(argv);
      expect(code, stderr).to.equal(exitCode.ok);
    };
    const pack = ["program", "pack", primes, "--files", data, "--out", path("packed.wasm")];
    const single = ["job", "run", primes, "--input", `${inputs}/.env`];
    const map = ["job", "map", primes, inputs, "--files", data];
    await refused(pack, data);
    await refused(["program", "snapshot", ...pack.slice(2)], data);
    await refused(single, inputs);
    await refused(map, inputs);
    await refused([...map, "--allow-secret", inputs], data);
    await refused(await pipeline("plain.toml", "", ""), inputs);
    await refused(await pipeline("half.toml", 'exclude_files = "./inputs/.env"', ""), data);
    await accepted([...pack, "--exclude-files", ".env"]);
    await accepted([...single, "--allow-secret", ".env", "--dry-run"]);
    await accepted([...map, "--exclude-files", "inputs/.env", "--allow-secret", data, "--dry-run"]);
    await accepted(await pipeline("both.toml", 'exclude_files = "./inputs/.env"', 'allow_secret = ["data/.env"]'));
  });

  it("the SDK refuses a secret in a task's value or a script, wherever it takes one", async () => {
    const token = `ghp_${"a1".repeat(18)}`;
    await writeFile(network.path("token.js"), `console.log("${token}")`);
    process.env.CONUN_DATA_DIR = network.path("data");
    await using sdk = await Conun.connect({ network: "local" }).finally(() => delete process.env.CONUN_DATA_DIR);
    const primes = example("primes");
    await using stream = await sdk.stream(primes);
    for (const attempt of [
      () => sdk.map(primes, ["10", token]),
      () => sdk.prepare(primes, [token]),
      () => sdk.map(network.path("token.js"), ["10"]),
      () => sdk.runPipeline(() => [token], [{ program: primes }], { budget: 10n ** 18n, key: "secret" }),
      () => stream.submit(token),
    ]) {
      expect(await attempt().catch(({ code }) => code), String(attempt)).to.equal("SECRET_FOUND");
    }
    const { spec } = await sdk.prepare(network.path("token.js"), [token], { allowSecret: ["inputs", "token.js"] });
    expect(Number(spec.taskCount)).to.equal(1);
  });

  it("a commit, and results inside the project, change nothing", async () => {
    const map = '"$@" job map ../counts.js --lines two.txt --files . --out runs/first --join all.csv --yes';
    await writeFile(network.path("counts.js"), "console.log(1)");
    const { code, stdout, stderr } = await shell(`set -e; mkdir kept; cd kept; seq 2 > two.txt; git init -q
      ${map}
      git -c user.name=a -c user.email=a@example.org commit -q --allow-empty -m two
      ${map} --dry-run`);
    expect(code, stderr).to.equal(exitCode.ok);
    expect(stdout + stderr).to.contain("no task has to run");
  });

  it("a full disk leaves only whole results, and the same command then completes the same job", async function () {
    const namespace = ["unshare", "--map-root-user", "--mount"];
    if ((await shell("mkdir disk && mount -t tmpfs none disk", namespace)).code !== 0) this.skip();
    const { stdout, stderr } = await shell(
      `mkdir in && echo 1 >in/a && echo 2 >in/b
       mount -t tmpfs -o size=128k none disk && head -c 65536 /dev/zero >disk/filler
       map() { "$@" job map "$LANDSCAPE" in --out disk/out --join disk/all.csv --yes; }
       map "$@" 2>first.log; echo "exit $?"; cp -r disk/out partial
       rm disk/filler
       map "$@" >/dev/null 2>second.log; echo "exit $?"; cp -r disk copy`,
      namespace,
    );
    const [first, second] = [await text("first.log"), await text("second.log")];
    expect(stdout, stderr + first + second).to.equal(`exit ${exitCode.storage}\nexit 0\n`);
    expect(first).to.match(/DISK_FULL: disk\/out\/[ab] could not be written: the disk is full/);
    const partial = (await readdir(network.path("partial"))).filter(
      (name) => !/^(NOT-FINAL|\.conun-results$)/.test(name),
    );
    expect(partial).to.have.length(1);
    expect(await readFile(network.path("partial", partial[0]))).to.have.length(TILE_BYTES);
    expect(second).to.contain(/^job 0x\w+$/m.exec(first)[0]);
    for (const name of ["a", "b"]) expect(await readFile(network.path("copy/out", name))).to.have.length(TILE_BYTES);
    expect((await text("copy/out/index.csv")).match(/^[ab],[ab],0,/gm)).to.have.length(2);
    expect((await text("copy/all.csv")).match(/^[ab],.*ok/gm)).to.have.length(2);
  });

  it("a password in a program's URL reaches its server, but no task and no record", async () => {
    await using server = createServer(({ headers }, response) => {
      response.writeHead(headers.authorization === `Basic ${btoa("kim:hunter2")}` ? 200 : 401).end(printsArguments);
    });
    await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
    const host = `127.0.0.1:${server.address().port}`;
    const { code, stdout, stderr } = await shell(`echo 1 >one.txt; set -e
      "$@" job run http://kim:hunter2@${host}/a.wasm --input one.txt --arg x --yes
      "$@" job map http://kim:hunter2@${host} --lines one.txt --arg y --yes --out mapped
      grep -ra hunter2 data mapped || true`);
    expect(code, stderr).to.equal(exitCode.ok);
    expect(stdout).to.include(`http://${host}/a.wasm`);
    expect(stdout + stderr).not.to.include("hunter2");
  });

  it("job run fails if its output is cut off, and says how to get the result", async () => {
    const { code, stderr } = await shell('ulimit -f 20; echo 1 | "$@" job run "$LANDSCAPE" --yes >tile.bmp');
    expect(stderr).to.match(/WRITE_FAILED: Standard output could not be written: .*file size limit[\s\S]*job get 0x/);
    expect(code).to.equal(exitCode.storage);
  });

  it("any command fails if its output is lost, but not if the reader has closed the pipe", async () => {
    const { stdout, stderr } = await shell(
      `"$@" program list --output json >/dev/full; echo "full $?"
       (ulimit -f 1; "$@" --help >help.txt); echo "short $?"
       "$@" program list | true; echo "closed \${PIPESTATUS[0]}"`,
    );
    expect(stdout).to.equal(`full ${exitCode.storage}\nshort ${exitCode.storage}\nclosed 0\n`);
    expect(stderr).to.match(/^\{"ok":false,"code":"DISK_FULL".*\nerror WRITE_FAILED: Standard output.*\n.*\n.*\n$/);
  });
});
