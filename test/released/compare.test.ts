import { expect } from "chai";
import ts from "typescript";
import { at } from "../../scripts/lib/workspace.ts";
import { linesOf } from "../../scripts/released/contracts.ts";
import { checkSource } from "./lib/check-source.ts";
import { changedTypes } from "./lib/check-types.ts";
import { changed, changedCommands, changedContracts, changedGraph } from "./lib/compare.ts";
import { methodsAsProperties } from "./lib/strict.ts";

describe("the comparison with a release", () => {
  it("finds values that changed or are gone, not those that came", () => {
    const was = { a: 1, b: { c: [1] } };
    expect(changed("x", was, { a: 1, b: { c: [1], d: 2 }, e: 3 })).to.deep.equal([]);
    expect(changed("x", was, { a: 2, b: {} })).to.deep.equal(["x.a: was 1, is 2", "x.b.c: was [1], is nothing"]);
  });

  it("finds flags and arguments that are gone or asked for", () => {
    const was = { run: { arguments: [], flags: { "--out": { value: "required", default: "here" } } } } as const;
    const argument = { name: "file", required: true };
    const renamed = { arguments: [argument], flags: { "--to": { value: "required", mandatory: true } } } as const;
    const more = {
      arguments: [{ ...argument, required: false }],
      flags: { ...was.run.flags, "--all": { value: "none" } },
    } as const;
    expect(changedCommands(was, { run: more, walk: more })).to.deep.equal([]);
    expect(changedCommands(was, { run: renamed })).to.deep.equal([
      "run <file>: is required and was not there",
      "run --out: is gone",
      "run --to: is required and was not",
    ]);
    expect(changedCommands(was, {})).to.deep.equal(["run: is gone"]);
  });

  it("finds events whose arguments are indexed otherwise, and functions that may do more", () => {
    const id = { name: "id", type: "uint256" };
    const event = (indexed: boolean) => ({ type: "event", name: "Moved", inputs: [{ ...id, indexed }] });
    const read = (stateMutability: string) => ({
      type: "function",
      name: "size",
      inputs: [],
      outputs: [id],
      stateMutability,
    });
    const was = { Box: linesOf([event(true), read("view")]) };
    expect(changedContracts(was, { Box: linesOf([event(true), read("pure")]) })).to.deep.equal([]);
    expect(changedContracts(was, { Box: linesOf([event(false), read("nonpayable")]) })).to.deep.equal([
      "Box: has no event Moved(uint256 indexed id)",
      "Box: has no function size() view returns (uint256 id)",
    ]);
  });

  it("finds fields of the subgraph that may be missing", () => {
    expect(changedGraph({ Job: { spent: "Int" } }, { Job: { spent: "Int!" } })).to.deep.equal([]);
    expect(changedGraph({ Job: { spent: "Int!" } }, { Job: { spent: "Int" } })).to.have.length(1);
  });

  it("finds types that lost something, ask for more, or call back with less", async function () {
    this.timeout(300_000);
    const was = `
      declare function gone(): void;
      declare function post(options: PostOptions): Posted;
      declare function wait(options: { readonly onEvent?: (event: Posted) => void }): State;
      declare class Job { constructor(id: string); cancel(reason?: string): Promise<void>; rename(name: string): void; }
      declare class Wire { send(): void; }
      declare class Phone { constructor(wire: Wire); ring(): void; }
      declare function dial(wire: Wire, number: string): void;
      declare function redial(wire: Wire, number: string): void;
      interface PostOptions { readonly budget: number; readonly store?: Store; }
      interface Posted { readonly id: string; readonly at: number; }
      interface Store { put(key: string): void; }
      type State = "open" | "done";
    `;
    const today = `
      export declare function post(options: PostOptions): Posted;
      export declare function wait(options: { readonly onEvent?: (event: Posted) => void }): State;
      export declare class Job { #own: number; constructor(id: string); cancel(reason: string): Promise<void>; rename(name?: string): void; }
      declare class Wire { #own: number; send(): void; }
      export declare class Phone { constructor(wire: Wire); ring(): void; }
      export declare function dial(wire: Wire, number: string): void;
      export declare function redial(wire: Wire, number: number): void;
      export interface PostOptions { readonly budget: number; readonly key: string; readonly store?: Store; }
      export interface Posted { readonly id: string; readonly block: number; }
      export interface Store { put(key: string | number): void; }
      export type State = "open" | "done" | "void";
    `;
    const [here, there] = [at("test/released/today.ts"), at("test/released/was.ts")];
    const names = ["gone", "post", "wait", "Job", "Phone", "dial", "redial", "PostOptions", "Posted", "Store", "State"];
    const source = ts.createSourceFile(here, today, ts.ScriptTarget.Latest, true);
    const check = checkSource(was, { "./today.ts": names });
    const found = await changedTypes(new Map([[there, check]]), [[here, methodsAsProperties(source)]]);
    expect(found.get(there)?.map((problem) => problem.split(":").slice(0, 2).join(":"))).to.deep.equal([
      "./today.ts: gone (exists)",
      "./today.ts: Job (given)",
      "./today.ts: redial (value)",
      "./today.ts: PostOptions (handed over)",
      "./today.ts: Posted (given)",
      "./today.ts: Store (handed over)",
    ]);
  });
});
