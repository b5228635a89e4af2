import { decodeContainerProgram, encodeContainerProgram, withResources } from "@conun/sdk/runtimes";
import { expect } from "chai";

const blob = { mediaType: "any", digest: `sha256:${"0".repeat(64)}`, size: 1, stored: { cid: "any", size: 1 } };
const PROGRAM = {
  ...{ kind: "conun/container", version: 1, platform: "linux/amd64", config: blob, layers: [blob] },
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
