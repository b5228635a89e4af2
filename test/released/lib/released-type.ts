import ts from "typescript";
import { nameOf } from "../../../scripts/released/types/names.ts";
import type { Released } from "./directions.ts";
import { asProperty, edited, textOf } from "./strict.ts";

/** What the name of a released declaration ends with; the name itself stands for today's. */
export const WAS = "$released";

/** Type parameters as declared, `<T extends A>`, and as arguments, `<T>`. Both are empty if there are none. */
interface Generics {
  readonly parameters: string;
  readonly names: string;
}

export function genericsOf({ typeParameters }: Pick<ts.ClassDeclaration, "typeParameters">): Generics {
  if (typeParameters === undefined) return { parameters: "", names: "" };
  return {
    parameters: `<${typeParameters.map((one) => one.getText()).join(", ")}>`,
    names: `<${typeParameters.map((one) => one.name.text).join(", ")}>`,
  };
}

/** A released declaration under a name of its own. */
export function releasedType(source: ts.SourceFile, statement: ts.Statement, released: Released): string {
  if (ts.isClassDeclaration(statement)) return releasedClass(source, statement, released);
  const hidden = ts.isFunctionDeclaration(statement) ? released.hiddenParameters(statement) : [];
  const text = textOf(source, statement, released.isMark, hidden);
  const name = nameOf(statement);
  return text.replace(
    new RegExp(`\\b(interface|type|const|function|let|var) ${name?.replaceAll("$", "\\$&")}(?![\\w$])`),
    `$&${WAS}`,
  );
}

/** A class as what its objects are and what can be called on itself: what its users see, without what is private. */
function releasedClass(source: ts.SourceFile, node: ts.ClassDeclaration, released: Released): string {
  const name = node.name?.text ?? "";
  const generics = genericsOf(node);
  const instance: string[] = [];
  const own: string[] = [];
  for (const member of node.members) {
    const flags = ts.getCombinedModifierFlags(member);
    if (flags & (ts.ModifierFlags.Protected | ts.ModifierFlags.Private)) continue;
    if (ts.isConstructorDeclaration(member) && released.isInternal(member)) continue;
    const text = memberText(source, member, name, generics, released);
    if (text !== undefined)
      (ts.isConstructorDeclaration(member) || flags & ts.ModifierFlags.Static ? own : instance).push(text);
  }
  const base = node.heritageClauses?.find(({ token }) => token === ts.SyntaxKind.ExtendsKeyword)?.getText() ?? "";
  return [
    `interface ${name}${WAS}${generics.parameters} ${base} {\n${instance.join("\n")}\n}`,
    `declare const ${name}${WAS}: {\n${own.join("\n")}\n};`,
  ].join("\n");
}

function memberText(
  source: ts.SourceFile,
  member: ts.ClassElement,
  className: string,
  { parameters, names }: Generics,
  released: Released,
): string | undefined {
  if (ts.isConstructorDeclaration(member)) {
    return `new ${parameters}${edited(source.text, member.getStart() + "constructor".length, member.end, released.hiddenParameters(member)).replace(/;$/, "")}: ${className}${names};`;
  }
  if (member.name === undefined) return undefined;
  const from = member.name.getStart();
  if (ts.isMethodDeclaration(member)) return edited(source.text, from, member.end, asProperty(member));
  if (ts.isGetAccessorDeclaration(member))
    return `readonly ${member.name.getText()}: ${member.type?.getText() ?? "unknown"};`;
  if (!ts.isPropertyDeclaration(member)) return undefined;
  return `readonly ${member.name.getText()}${member.questionToken ? "?" : ""}: ${member.type?.getText() ?? member.initializer?.getText() ?? "unknown"};`;
}
