import { expect } from "chai";
import { peekInputs, type TaskInput } from "../src/requester/plan/inputs.ts";

const PROGRAM = "count.wasm";

/** What a job's tasks read and are called with. */
async function tasksOf(inputs: Iterable<TaskInput>): Promise<(readonly [string, readonly string[] | undefined])[]> {
  const { all } = await peekInputs(inputs, 2, PROGRAM, 0);
  const tasks: (readonly [string, readonly string[] | undefined])[] = [];
  for await (const task of all) {
    const { stdin, args } = typeof task === "function" ? await task() : task;
    tasks.push([Buffer.from(stdin).toString(), args]);
  }
  return tasks;
}

describe("inputs of a job", () => {
  it("a task finds the program's name as its first argument, unless it brings its own", async () => {
    const inputs = ["text", Buffer.from("bytes"), { stdin: "a" }, { stdin: "b", args: [] }, { args: ["own", "1"] }];
    expect(await tasksOf(inputs)).to.deep.equal([
      ["text", [PROGRAM]],
      ["bytes", [PROGRAM]],
      ["a", [PROGRAM]],
      ["b", [PROGRAM]],
      ["", ["own", "1"]],
    ]);
  });

  it("files are read when their turn comes", async () => {
    let read = 0;
    const file = (content: string) => ({
      size: content.length,
      arrayBuffer: async () => {
        read++;
        return new Blob([content]).arrayBuffer();
      },
    });
    const { first } = await peekInputs([file("1"), file("2"), file("3")], 2, PROGRAM, 0);
    expect([first.length, read]).to.deep.equal([2, 0]);
    expect(await tasksOf([file("1"), { stdin: file("2"), args: ["x"] }, new Blob(["3"])])).to.deep.equal([
      ["1", [PROGRAM]],
      ["2", ["x"]],
      ["3", [PROGRAM]],
    ]);
  });
});
