import { rejects } from "node:assert/strict";
import { createHash } from "node:crypto";
import { tmpdir } from "node:os";
import { expect } from "chai";
import * as frames from "../../src/pool/frames.ts";
import { ExecutorProcess } from "../../src/pool/process.ts";

const { frameOf, Kind } = frames;

describe("an executor that was replaced under a running pool", () => {
  async function start(greeting) {
    const code = `require("fs").writeSync(3, Uint8Array.of(${greeting.join()})); setInterval(() => {}, 1000)`;
    const executor = new ExecutorProcess({ file: process.execPath, args: ["-e", code], env: {} }, tmpdir(), false);
    try {
      await executor.start();
    } finally {
      executor.kill();
      await executor.ended;
    }
  }

  it("gets no task unless it states the pool's version", async () => {
    const refusal = { code: "host-broken", message: /another version.*Restart/s };
    await rejects(start(frameOf(Kind.ready)), refusal);
    await rejects(start(frameOf(Kind.ready, Buffer.from(`${frames.PROTOCOL}0`))), refusal);
    await start(frames.greeting());
  });

  it("has another version if the layout of a frame has changed", () => {
    const bytes = (length, value) => new Uint8Array(length).fill(value);
    const result = { kind: "trapped", code: 1, steps: 2n, log: bytes(3, 3), output: bytes(4, 4) };
    const limits = { steps: 5n, pages: 6, outputBytes: 7 };
    const samples = [
      frames.encodeJson(Kind),
      ...frames.encodeLoad({ type: "data", key: "a", codeKey: "b", pages: 1, evicted: ["c"], parts: [bytes(2, 1)] }),
      frames.encodeRun(Kind.run, { programId: bytes(32, 8), limits, region: bytes(9, 9) }),
      frames.encodeResult(result, bytes(32, 10), 11),
      frames.encodePinned({ programId: bytes(32, 12), report: {}, module: bytes(2, 13) }),
      frames.joinParts([bytes(1, 14), bytes(2, 15)]),
    ];
    const digest = createHash("sha256").update(Buffer.concat(samples)).digest("hex").slice(0, 16);
    // Never change a digest: raise the version, and add a line.
    const digests = { "frames 1, machine 1": "f6e2ea595fbd877e" };
    expect(digest).to.equal(digests[frames.PROTOCOL]);
  });
});
