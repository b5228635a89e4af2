import ts from "typescript";
import { commentOf, parse } from "./comments.ts";
import { heading, type Page } from "./page.ts";

const INTRODUCTION = `Lowering translates a pinned WebAssembly module into the dispute machine's code, in one pass over each function. The rules
are normative: two implementations must produce the same code. This page is part of the [machine specification](machine.md),
and section and region numbers refer to that page.
`;

const FOLDER = "vm/src/machine/lower";

/** Headings, and the declarations whose comments are the rules: by file, in the order in which they are read. */
const SECTIONS: Readonly<Record<string, readonly (readonly [file: string, ...names: string[]])[]>> = {
  Module: [
    ["lower", "lowerFunctions"],
    ["function", "lowerFunction"],
    ["layout", "layOut", "numberTypes"],
    ["assembler", "MAX_INSTRUCTIONS"],
  ],
  Operands: [
    ["operands", "Operands"],
    ["assembler", "label", "last"],
    ["locals", "unsetLocals"],
    ["control", "skip"],
  ],
  "Plain instructions, loads and stores": [
    ["function", "instruction"],
    ["values", "lowerPlain", "address", "lowerMemory", "lowerSelect"],
    ["state", "lowerState", "lowerBulk", "lowerTableGrow"],
  ],
  Locals: [["values", "setLocal", "teeLocal"]],
  Control: [
    ["control", "block"],
    ["conditions", "takeCondition"],
    ["control", "if", "destination"],
    ["operands", "copyTo"],
    ["control", "branch", "brIf", "brTable", "else", "end", "unreachable"],
  ],
  Calls: [["calls", "lowerCall", "lowerCallIndirect"]],
  Canonicalisation: [["canonical", "canonicalisation", "makeCanonical"]],
};

/** How a pinned module becomes the machine's code, from the comments of the sources that do it. */
export const loweringPage: Page = {
  file: "docs/design/lowering.md",
  make: () => {
    const sections = Object.entries(SECTIONS).map(([title, places]) => {
      const rules = places.flatMap(([file, ...names]) => names.map((name) => `- ${ruleOf(file, name)}\n`));
      return `## ${title}\n\n${rules.join("")}`;
    });
    return [heading("Lowering"), INTRODUCTION, ...sections].join("\n");
  },
};

/** The comment of a declaration at the top of a file, or in a class there. */
function ruleOf(file: string, name: string): string {
  const path = `${FOLDER}/${file}.ts`;
  const declared = parse(path).statements.flatMap((node): readonly ts.Node[] => {
    if (ts.isClassDeclaration(node)) return [node, ...node.members];
    return ts.isVariableStatement(node) ? node.declarationList.declarations : [node];
  });
  const found = declared.find((node) => (node as ts.NamedDeclaration).name?.getText() === name);
  const rule = found === undefined ? "" : commentOf(found);
  if (rule === "") throw new Error(`${path}: no comment of ${name} says its rule`);
  return rule;
}
