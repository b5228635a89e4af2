import { createHash } from "node:crypto";
import { type Conun, failure, type LoadedProgram, type Program } from "@conun/sdk";
import { engineOf, nodePreparer } from "@conun/sdk/node";
import { programOf } from "@conun/sdk/scripts";
import type { ScriptLanguage } from "@conun/vm/pack";
import { Problem } from "../problem.ts";

/** A request's program, of which nothing has been made yet. */
export interface Source {
  /** The same for the same program. */
  readonly key: string;
  /** What it finds before its arguments. */
  readonly name: string;
  readonly isSent: boolean;
  /** @throws ConunError `PROGRAM_REFUSED`, `ENGINE_MISSING`. */
  load(): Promise<LoadedProgram>;
}

type Asked = string | { readonly wasm: Uint8Array } | { readonly language: ScriptLanguage; readonly source: string };

const NAME = /^[\w.-]{1,64}$/;
const ENDINGS: Readonly<Record<ScriptLanguage, string>> = { javascript: "js", python: "py", ruby: "rb" };

/** The programs that a gateway runs. What a request says is a name in a table, or bytes: never a place to open. */
export class Programs {
  readonly named: ReadonlyMap<string, LoadedProgram>;
  readonly takesSent: boolean;
  readonly #conun: Conun;

  private constructor(conun: Conun, named: ReadonlyMap<string, LoadedProgram>, takesSent: boolean) {
    this.#conun = conun;
    this.named = named;
    this.takesSent = takesSent;
  }

  static async open(conun: Conun, offered: Readonly<Record<string, Program>>, takesSent: boolean): Promise<Programs> {
    const named = new Map<string, LoadedProgram>();
    for (const [name, program] of Object.entries(offered)) {
      if (!NAME.test(name)) {
        throw failure(
          "ARGUMENT_INVALID",
          `"${name}" is not a name for a program: up to 64 letters, digits, ".", "_", "-".`,
        );
      }
      named.set(name, await conun.load(program));
    }
    return new Programs(conun, named, takesSent);
  }

  /** @throws Problem */
  sourceOf(asked: Asked): Source {
    if (typeof asked === "string") {
      const program = this.named.get(asked);
      if (program !== undefined) return { key: asked, name: program.name, isSent: false, load: async () => program };
      const names = [...this.named.keys()].join(", ") || "none";
      throw new Problem(404, "PROGRAM_UNKNOWN", `No program has this name. There are: ${names}.`);
    }
    if (!this.takesSent) throw new Problem(403, "PROGRAM_NOT_TAKEN", "This gateway runs only the programs of GET /.");
    const [name, bytes] =
      "wasm" in asked
        ? ["program.wasm", asked.wasm]
        : [`script.${ENDINGS[asked.language]}`, new TextEncoder().encode(asked.source)];
    return {
      key: `${name}/${createHash("sha256").update(bytes).digest("hex")}`,
      name,
      isSent: true,
      // Without a bundler, which would follow a script's imports into this machine's files.
      load: async () =>
        this.#conun.load(
          await programOf({ name, bytes }, { engine: (one) => engineOf(one), preparer: nodePreparer() }),
        ),
    };
  }
}
