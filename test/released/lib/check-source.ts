import ts from "typescript";
import { nameOf } from "../../../scripts/released/types/names.ts";
import { Released } from "./directions.ts";
import { genericsOf, releasedType, WAS } from "./released-type.ts";
import { textOf } from "./strict.ts";

/** What a line of a check asks of a name: `@conun/sdk: Job`. */
export interface Question {
  readonly name: string;
  readonly asks: "exists" | "value" | "given" | "kept" | "handed over";
}

/** A TypeScript module that compiles if today's package can do what the released one could. */
export interface CheckSource {
  readonly text: string;
  /** By line, counted from 0. */
  readonly questions: ReadonlyMap<number, Question>;
}

/** The members that a union has lost. */
const LOST =
  "type Lost<Was, Today> = Was extends unknown ? ([Extract<Today, Was>] extends [never] ? Was : never) : never;";

/** A name that a module exports, and what it is called in the check. */
interface Export {
  readonly name: string;
  readonly local: string;
}

/**
 * Writes the check of a package.
 *
 * Each released declaration gets a name of its own; what it refers to is today's. So a type that lost something fails by
 * itself, not with all that uses it, and objects that only the library makes need not be like the released ones.
 *
 * @param declarations The released declarations, as `pnpm released:take` wrote them.
 * @param exports By module what it exported: `Job`, or `Conun$1 as Conun`.
 */
export function checkSource(declarations: string, exports: Readonly<Record<string, readonly string[]>>): CheckSource {
  const source = ts.createSourceFile("released.d.ts", declarations, ts.ScriptTarget.Latest, true);
  const declared = new Set(source.statements.map(nameOf));
  const lines = [LOST];
  const questions = new Map<number, Question>();
  const ask = (line: string, question: Question): void => {
    questions.set(lines.length, question);
    lines.push(line);
  };
  const today = new Map<string, Export[]>();
  for (const [module, clause] of Object.entries(exports)) {
    for (const part of clause) {
      const [original = "", name = original] = part.split(" as ");
      const known = today.get(original) ?? [];
      const local = known.length === 0 && declared.has(original) ? original : `${original}$${questions.size}`;
      today.set(original, [...known, { name: `${module}: ${name}`, local }]);
      ask(`import type { ${name} as ${local} } from "${module}";`, { name: `${module}: ${name}`, asks: "exists" });
    }
  }
  const released = new Released(source, new Set(today.keys()));
  const isLeftOut = (node: ts.Node): boolean => released.isMark(node) || isProtected(node);
  for (const statement of released.statements) {
    const isOffered = today.has(nameOf(statement) ?? "");
    const text = isOffered ? releasedType(source, statement, released) : textOf(source, statement, isLeftOut);
    lines.push(...text.split("\n"));
  }
  const { given, handedOver } = released.directions();
  for (const [original, all] of today) {
    for (const statement of released.declarations(original)) {
      for (const { name, local } of all) {
        const asked = isType(statement)
          ? typeQuestions(statement, original, local, given.has(original), handedOver.has(original))
          : valueQuestions(statement, original, local);
        for (const [asks, line] of asked) ask(line, { name, asks });
      }
    }
  }
  return { text: lines.join("\n"), questions };
}

type Asked = readonly (readonly [Question["asks"], string])[];
type TypeStatement = ts.InterfaceDeclaration | ts.TypeAliasDeclaration;

const isType = (statement: ts.Statement): statement is TypeStatement =>
  ts.isInterfaceDeclaration(statement) || ts.isTypeAliasDeclaration(statement);

/** No user reaches such a member of a class that is not offered, and with it no other class could be like this one. */
const isProtected = (node: ts.Node): boolean =>
  ts.isClassElement(node) && (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Protected) !== 0;

const id = (local: string): string => local.replaceAll("$", "_");

function valueQuestions(statement: ts.Statement, original: string, local: string): Asked {
  const was = `${original}${WAS}`;
  return [
    ["value", `export const value_${id(local)} = (today: typeof ${local}): typeof ${was} => today;`],
    ...(ts.isClassDeclaration(statement) ? typeQuestions(statement, original, local, true, false) : []),
  ];
}

function typeQuestions(
  statement: TypeStatement | ts.ClassDeclaration,
  original: string,
  local: string,
  isGiven: boolean,
  isHandedOver: boolean,
): Asked {
  const { parameters, names } = genericsOf(statement);
  const [was, today] = [`${original}${WAS}${names}`, `${local}${names}`];
  const asked: [Question["asks"], string][] = [];
  if (isGiven)
    asked.push(["given", `export const given_${id(local)} = ${parameters}(today: ${today}): ${was} => today;`]);
  if (isGiven && ts.isTypeAliasDeclaration(statement) && names === "") {
    asked.push(["kept", `export const kept_${id(local)} = (lost: Lost<${was}, ${today}>): never => lost;`]);
  }
  if (isHandedOver) {
    asked.push(["handed over", `export const handed_${id(local)} = ${parameters}(was: ${was}): ${today} => was;`]);
  }
  return asked;
}
