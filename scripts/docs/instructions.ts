import { MachineOp } from "../../vm/src/machine/opcodes.ts";
import { Flag, INSTRUCTIONS, type Instruction } from "../../vm/src/machine/table.ts";
import { entriesTold } from "./comments.ts";
import { heading, type Page, table } from "./page.ts";

const INTRODUCTION = `This page is part of the [machine specification](machine.md), which defines the instruction encoding, faults, and names such
as \`S\`, \`pc\` and \`u32\`.
`;

const FOLDER = "vm/src/machine/interpreter/instructions";
const GROUPS = ["integers", "floats", "conversions", "control", "memory", "repeating", "tables"];

/** All instructions of the machine, with what the reference interpreter's comments say of each. */
export const instructionsPage: Page = {
  file: "docs/design/instructions.md",
  make: () => {
    const { about } = groupIn("all", "SEMANTICS");
    const groups = GROUPS.map((name) => groupIn(name, name));
    const told = new Set(groups.flatMap(({ effects }) => [...effects.keys()]));
    const untold = INSTRUCTIONS.filter(({ op }) => !told.has(op)).map(({ name }) => name);
    if (untold.length > 0) throw new Error(`${FOLDER} does not have ${untold.join(", ")}`);
    return [heading("Machine instructions"), INTRODUCTION, `${about}\n`, ...groups.map(groupSection)].join("\n");
  },
};

/** Instructions that one file of the interpreter carries out. */
interface Group {
  /** What holds for all of them, after a title. */
  readonly about: string;
  /** What the comment of each says, by number; "" if WebAssembly says it. */
  readonly effects: ReadonlyMap<number, string>;
}

/** The group that a file declares as the constant `name`. */
function groupIn(file: string, name: string): Group {
  const { about, entries } = entriesTold(`${FOLDER}/${file}.ts`, name);
  const effects = [...entries].map(([key, effect]) => {
    const instruction = key.replace(/^\[MachineOp\.(\w+)\]$/, "$1");
    return [MachineOp[instruction as keyof typeof MachineOp], effect] as const;
  });
  return { about, effects: new Map(effects) };
}

function groupSection({ about, effects }: Group): string {
  const [title = "", ...rules] = about.split(". ");
  const rows = INSTRUCTIONS.filter(({ op }) => effects.has(op)).map((row) => [
    `0x${row.op.toString(16).padStart(2, "0")}`,
    `\`${row.name}\``,
    flagsOf(row),
    effects.get(row.op) ?? "",
  ]);
  const columns = ["Opcode", "Name", "Flags", "Effect"];
  const width = rows.every(([, , , effect]) => effect === "") ? 3 : 4;
  const text = rules.length === 0 ? [] : [`${rules.join(". ")}\n`];
  const shown = rows.map((row) => row.slice(0, width));
  return [`## ${title.replace(/\.$/, "")}\n`, ...text, table(columns.slice(0, width), shown)].join("\n");
}

/** The flags that an instruction may have, as the specification writes them. */
const flagsOf = ({ flags }: Instruction): string =>
  Object.entries(Flag)
    .filter(([, bit]) => (flags & bit) !== 0)
    .map(([name]) => `\`${name.replace(/(?=[A-Z])/, "_").toUpperCase()}\``)
    .join(", ");
