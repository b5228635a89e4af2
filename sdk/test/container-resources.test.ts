import { containerProgramId, decodeContainerProgram, encodeContainerProgram, withResources } from "@conun/sdk/runtimes";
import { expect } from "chai";
import { isIdOf } from "../src/runtimes/describe.ts";

const blob = { mediaType: "any", digest: `sha256:${"0".repeat(64)}`, size: 1, stored: { cid: "any", size: 1 } };
const PROGRAM = {
  ...{ kind: "conun/container", version: 3, platform: "linux/amd64", config: blob, layers: [blob] },
  ...{ command: ["true"], environment: {}, threads: 2, processes: 288, diskBytes: 1000, gpus: 0, gpuMemoryBytes: 0 },
};
const changed = (old, changes) =>
  decodeContainerProgram(withResources(encodeContainerProgram({ ...PROGRAM, ...old }), changes));

describe("withResources", () => {
  it("keeps whatever is not given", () => {
    const old = { processes: 10, gpus: 2, gpuMemoryBytes: 500 };
    const bytes = encodeContainerProgram({ ...PROGRAM, ...old });
    expect(withResources(bytes, {})).to.deep.equal(bytes);
    expect(changed(old, { disk: 2000 })).to.deep.equal({ ...PROGRAM, ...old, diskBytes: 2000 });
  });

  it("lets only a default process limit follow the threads", () => {
    expect(changed({}, { threads: 4 })).to.include({ threads: 4, processes: 320 });
    expect(changed({ processes: 10 }, { threads: 4 })).to.include({ threads: 4, processes: 10 });
  });

  it("adds a GPU for GPU memory, and drops that with the GPUs", () => {
    expect(changed({}, { gpuMemory: 500 })).to.include({ gpus: 1, gpuMemoryBytes: 500 });
    expect(changed({ gpus: 2, gpuMemoryBytes: 500 }, { gpus: 0 })).to.include({ gpus: 0, gpuMemoryBytes: 0 });
  });

  it("refuses a value that is out of range", () => {
    expect(() => changed({}, { threads: 0 })).to.throw("threads: 0 is not a whole number from 1 to 1024");
  });
});

describe("a container program of an earlier version", () => {
  const environment = { CONUN_CUDA: "12.8", CONUN_MODELS: "[]", CONUN_PLACEHOLDERS: "1" };
  const stored = Buffer.from(JSON.stringify({ ...PROGRAM, version: 2, environment, inputBytes: 5 }));

  it("gets typed fields from its variables, which mean nothing in the current version", () => {
    expect(decodeContainerProgram(stored)).to.deep.equal({
      ...{ ...PROGRAM, environment: { CONUN_MODELS: "[]" }, inputBytes: 5 },
      ...{ gpuToolkit: { name: "cuda", version: "12.8" }, hasPartialCommand: true },
    });
    expect(changed({ environment }, {})).to.deep.equal({ ...PROGRAM, environment });
  });

  it("is still recognised by its id after it was encoded again", () => {
    const isRecognised = (changes) => {
      const bytes = withResources(stored, changes);
      return isIdOf({ bytes, id: containerProgramId(bytes) }, containerProgramId(stored));
    };
    expect([isRecognised({}), isRecognised({ threads: 3 })]).to.deep.equal([true, false]);
  });
});
