import ts from "typescript";

/** A change of a text. */
export interface Edit {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/**
 * Methods of interfaces, written as properties: `put(x: A): B` is `put: (x: A) => B`. They mean the same, but only of the
 * latter does the compiler ask that whoever could call them before still can.
 */
export function methodsAsProperties(source: ts.SourceFile): string {
  return textOf(source, source);
}

/** The text of a part of a source, methods as properties, without the members that `isLeftOut` names. */
export function textOf(
  source: ts.SourceFile,
  node: ts.Node,
  isLeftOut: (part: ts.Node) => boolean = () => false,
  more: readonly Edit[] = [],
): string {
  const edits: Edit[] = [...more];
  const visit = (part: ts.Node): void => {
    if (isLeftOut(part)) {
      edits.push({ from: part.getStart(source), to: part.end, text: "" });
      return;
    }
    if (ts.isMethodSignature(part)) edits.push(...asProperty(part));
    ts.forEachChild(part, visit);
  };
  visit(node);
  return edited(source.text, node.getStart(source), node.end, edits);
}

/** What turns a method into a property; nothing where it has several forms, or no type. */
export function asProperty(node: ts.MethodSignature | ts.MethodDeclaration): Edit[] {
  const { name, questionToken, type, parent } = node;
  const isName = (other: ts.Node): boolean => other.getText() === name.getText();
  const forms = (parent as ts.InterfaceDeclaration).members.filter((member) => member.name && isName(member.name));
  if (type === undefined || forms.length > 1) return [];
  const end = (questionToken ?? name).end;
  return [
    { from: end, to: end, text: ": " },
    { from: type.pos - 1, to: type.pos, text: " =>" },
  ];
}

/** A part of a text with changes; those outside of it are left out. */
export function edited(text: string, from: number, to: number, edits: readonly Edit[]): string {
  let result = "";
  let at = from;
  for (const edit of [...edits].sort((a, b) => a.from - b.from)) {
    if (edit.from < at || edit.to > to) continue;
    result += text.slice(at, edit.from) + edit.text;
    at = edit.to;
  }
  return result + text.slice(at, to);
}
