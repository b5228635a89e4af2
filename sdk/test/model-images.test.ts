// Downloads with Hugging Face's real client, and reads the models in real containers.
import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { expect } from "chai";
import { testImage } from "../../test/lib/podman.ts";
import { buildContainerProgram } from "../src/node/images/program.ts";
import { decodeContainerProgram } from "../src/runtimes/container-program.ts";
import { Bench } from "./storage/helpers.ts";
import { containerBench, readResult, shellTask } from "./support/containers.ts";
import { refusal } from "./support/images.ts";
import { startModelHub } from "./support/model-hub.ts";

describe("the models of an image", function () {
  this.timeout(600_000);
  const bench = new Bench();
  const environment = { ...process.env };
  // The cache outlives this test, and must not know the model.
  const name = `lab/m${randomBytes(6).toString("hex")}`;
  const blobKey = () => `0x${"11".repeat(32)}`;
  let hub: Awaited<ReturnType<typeof startModelHub>>;
  let containers: Awaited<ReturnType<typeof containerBench>>;
  let image: string;
  let notices: string[];

  before(async () => {
    [hub, containers] = await Promise.all([startModelHub(), containerBench()]);
    image = await testImage(join(bench.folder(), "image"));
    Object.assign(process.env, { HF_ENDPOINT: hub.url, HF_HOME: bench.folder() });
  });
  after(async () => {
    for (const key of ["HF_ENDPOINT", "HF_HOME"]) delete process.env[key];
    Object.assign(process.env, environment);
    hub.stop();
    await containers.close();
    await bench.clean();
  });

  function build(model, options = {}) {
    notices = [];
    const onNotice = (text) => notices.push(text);
    return buildContainerProgram(undefined, { image, command: ["sh", "-c"], models: [model], onNotice, ...options });
  }
  const modelLayer = ({ bytes }) => decodeContainerProgram(bytes).layers.at(-1);

  it("follow their branch, stay at a commit, and outlast the hub", async () => {
    const first = hub.push(name, { "model.safetensors": "old", "pytorch_model.bin": "copy" });
    const old = await build(name);
    expect(notices).to.include(`using the model ${name}@${first}: 1 MB`);
    hub.push(name, { "model.safetensors": "new" });
    const changed = await build(name);
    expect(modelLayer(changed).digest).not.to.equal(modelLayer(old).digest);

    hub.remove(name);
    expect((await build(name)).bytes).to.eql(changed.bytes);
    expect(notices.join("\n")).to.include(`warning: ${name} cannot be looked up`);
    const pinned = await build(`${name}@${first}`);
    expect(notices).to.have.length(1);
    expect(pinned.bytes).to.eql(old.bytes);
    const earlierModels = decodeContainerProgram(old.bytes).environment.CONUN_MODELS;
    expect((await build(name, { earlierModels })).bytes).to.eql(old.bytes);

    await pinned.publish(containers.storage);
    const runtime = await containers.open("main");
    const loaded = await runtime.load(pinned.bytes, { storage: containers.storage });
    const script = 'cd "$HF_HUB_CACHE"/models--lab--*; cd "snapshots/$(cat refs/main)"; echo *; cat *';
    expect(readResult(await loaded.run(shellTask(script))).stdout).to.equal("model.safetensors\nold");
  });

  it("are private only in a private job, which encrypts them", async () => {
    const commit = hub.push(`${name}p`, { "config.json": "{}" }, { private: true });
    expect(await refusal(build(`${name}p`))).to.match(/^ARGUMENT_INVALID: The model \S+ is private/);
    expect(modelLayer(await build(`${name}p@${commit}`, { blobKey })).key).to.equal(blobKey());
  });

  it("are refused if the hub lacks them or their commit", async () => {
    expect(await refusal(build(`${name}x`))).to.match(/^IMAGE_BUILD_FAILED: The model \S+ cannot be found.*404/s);
    const commit = hub.push(`${name}x`, { "config.json": "{}" });
    expect(await refusal(build(`${name}x@${"0".repeat(40)}`))).to.include(`offers ${commit} instead`);
  });
});
