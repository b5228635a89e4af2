import { expect } from "chai";
import { storageError } from "../../sdk/src/storage/errors.ts";
import { outputFields } from "../src/commands/job/stream-output.ts";

describe("a stored output in the events of --stream", () => {
  async function told(size, parts) {
    const stored = {
      stdout: { size },
      async *read() {
        for (const part of parts) {
          if (part instanceof Error) throw part;
          yield Buffer.from(part);
        }
      },
    };
    const events = [];
    const result = { index: 7, output: new Uint8Array(0), stored };
    const fields = await outputFields(result, async (event) => void events.push(event), new AbortController().signal);
    return { fields, events };
  }

  it("is part of its result up to 256 MiB", async () => {
    expect(await told(2 ** 28, ["a", "b"])).to.deep.equal({ fields: { stdoutBase64: btoa("ab") }, events: [] });
  });

  it("comes in numbered pieces above that", async () => {
    const parts = ["a".repeat(5 * 2 ** 20), "b"];
    const { fields, events } = await told(2 ** 28 + 1, parts);
    expect(fields).to.deep.equal({ stdoutBase64: "", pieces: 3 });
    expect(events.map(({ event, index, number }) => `${event} ${index} ${number}`)).to.deep.equal([
      "piece 7 0",
      "piece 7 1",
      "piece 7 2",
    ]);
    expect(events.map(({ stdoutBase64 }) => atob(stdoutBase64)).join("") === parts.join("")).to.equal(true);
  });

  it("makes its task a failure if a part is lost", async () => {
    const { fields } = await told(2 ** 29, ["a", storageError("STORAGE_NOT_FOUND", "It is gone.")]);
    expect(fields).to.include({ outcome: "trap: undelivered", stdoutBase64: "" }).and.not.have.property("pieces");
  });
});
