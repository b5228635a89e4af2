import { setImmediate as nextTurn } from "node:timers/promises";
import { expect } from "chai";
import { UploadTurns } from "../src/commands/job/serve/upload-turns.ts";

describe("the uploads of a session", () => {
  it("go one at a time if they are large, also after one has failed or was stopped while it waited", async () => {
    const turns = new UploadTurns();
    const begun = new Map();
    function upload(name, inputBytes, signal = undefined) {
      const uploadFiles = () => new Promise((resolve, reject) => begun.set(name, { resolve, reject }));
      const program = { traits: { inputBytes }, uploadFiles };
      turns.applyTo(program);
      return program.uploadFiles(undefined, [], signal).catch(({ message }) => message);
    }
    const stop = new AbortController();
    const ends = [upload("first", 1e9), upload("stopped", 1e9, stop.signal), upload("last", 1e9), upload("small", 1e6)];
    await nextTurn();
    expect([...begun.keys()]).to.have.members(["first", "small"]);

    stop.abort(new Error("stopped"));
    begun.get("first").reject(new Error("full"));
    expect(await Promise.all(ends.slice(0, 2))).to.eql(["full", "stopped"]);
    expect([...begun.keys()]).to.have.members(["first", "small", "last"]);
  });
});
