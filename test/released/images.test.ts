import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ContainerRuntime } from "@conun/sdk/node";
import { HeliaStorage } from "@conun/storage-node";
import { expect } from "chai";
import { readResult } from "../../sdk/test/support/containers.ts";
import { unpack } from "./data/archive.ts";
import { type ImageFacts, taskOf } from "./data/images.ts";
import { fixturesWith } from "./lib/fixtures.ts";

for (const { commit, path, facts } of fixturesWith<ImageFacts>("images")) {
  describe(`the container images that ${commit} stored`, function () {
    this.timeout(120_000);
    const stack = new AsyncDisposableStack();
    let storage: HeliaStorage;
    let recorded: ContainerRuntime;
    let fresh: ContainerRuntime;

    /** @returns What the task printed, and what the runtime reported about importing the image. */
    async function run(runtime: ContainerRuntime, program: string, input: string) {
      const stages = [];
      const onImage = (stage) => stages.push(stage);
      using executable = await runtime.load(Buffer.from(program, "base64"), { storage, onImage });
      const { ending, stdout } = readResult(await executable.run(taskOf(input)));
      return { ending, stdout, stages };
    }

    before(async () => {
      const folder = mkdtempSync(join(tmpdir(), "conun-released-"));
      stack.defer(() => rmSync(folder, { recursive: true, force: true }));
      unpack(join(path, "images.br"), folder);
      storage = stack.adopt(new HeliaStorage({ dataDir: join(folder, "storage"), listen: [] }), (one) => one.stop());
      await storage.start();
      const open = async (name) =>
        stack.adopt(await ContainerRuntime.open({ directory: join(folder, name) }), (one) => one.close());
      recorded = await open("containers");
      fresh = await open("fresh");
    });
    after(() => stack.disposeAsync());

    for (const [name, program] of Object.entries(facts.programs)) {
      it(`${name}: the worker's image store still has it, and an interrupted task finds its checkpoint`, async () => {
        const input = `wait ${name}`;
        expect(recorded.hasCheckpoint(input)).to.equal(true);
        expect(await run(recorded, program, input)).to.deep.equal({ ending: 0, stdout: `saved ${input}`, stages: [] });
      });

      it(`${name}: a new worker fetches it from the storage, verifies it and runs it`, async () => {
        const stages = ["loading", "loaded"];
        expect(await run(fresh, program, "hello")).to.deep.equal({ ending: 0, stdout: "hello", stages });
      });
    }
  });
}
