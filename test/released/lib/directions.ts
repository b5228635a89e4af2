import ts from "typescript";
import { nameOf } from "../../../scripts/released/types/names.ts";
import type { Edit } from "./strict.ts";

/** The declarations of a released package. */
export class Released {
  readonly statements: readonly ts.Statement[];
  /** By name; a type and a value may share one. */
  readonly #declared = new Map<string, ts.Statement[]>();
  readonly #offered: ReadonlySet<string>;

  /** @param offered Names of the declarations that a module exports. */
  constructor(source: ts.SourceFile, offered: ReadonlySet<string>) {
    this.statements = source.statements;
    this.#offered = offered;
    for (const statement of source.statements) {
      const name = nameOf(statement);
      if (name !== undefined) this.#declared.set(name, [...this.declarations(name), statement]);
    }
  }

  declarations(name: string): readonly ts.Statement[] {
    return this.#declared.get(name) ?? [];
  }

  /**
   * Which types callers get, and which they hand over and can make by themselves: what results and parameters of all that
   * is offered lead to. What nothing leads to counts as given.
   */
  directions(): { readonly given: ReadonlySet<string>; readonly handedOver: ReadonlySet<string> } {
    const given = new Set<string>();
    const handed = new Set<string>();
    const reach = (name: string, inwards: boolean): void => {
      const seen = inwards ? handed : given;
      if (seen.has(name)) return;
      seen.add(name);
      // What an object of a class can do is asked of the library's own, whoever hands it over.
      for (const node of this.declarations(name)) walk(node, inwards && !ts.isClassDeclaration(node));
    };
    const walk = (node: ts.Node, inwards: boolean): void => {
      if (ts.isParameter(node)) {
        if (node.type !== undefined) walk(node.type, !inwards);
        return;
      }
      if (ts.isIdentifier(node) && isReference(node)) reach(node.text, inwards);
      ts.forEachChild(node, (child) => walk(child, inwards));
    };
    const offered = [...this.#declared].filter(([name]) => this.#offered.has(name));
    for (const [name, nodes] of offered) if (nodes.some((node) => !isType(node))) reach(name, false);
    for (const [name] of offered) if (!handed.has(name)) reach(name, false);
    return { given, handedOver: new Set([...handed].filter((name) => !this.#isOurs(name))) };
  }

  /** Whether only the library can make such a value: it has a mark, or an object of a class that is not offered. */
  #isOurs(name: string, seen: ReadonlySet<string> = new Set()): boolean {
    if (seen.has(name)) return false;
    const next = new Set([...seen, name]);
    return this.declarations(name).some((node) => this.#holdsOurs(node, next));
  }

  #holdsOurs(node: ts.Node, seen: ReadonlySet<string>): boolean {
    if (ts.isClassDeclaration(node) || this.isMark(node)) return true;
    const isHidden = ts.isIdentifier(node) && isReference(node) && !this.#offered.has(node.text);
    if (isHidden && this.#isOurs(node.text, seen)) return true;
    return ts.forEachChild(node, (child) => this.#holdsOurs(child, seen)) ?? false;
  }

  /** Whether only the library can call something: it asks for what only the library can make. */
  readonly isInternal = ({ parameters }: ts.SignatureDeclaration): boolean =>
    parameters.some(
      ({ type, questionToken }) =>
        type !== undefined && questionToken === undefined && this.#holdsOurs(type, new Set<string>()),
    );

  /**
   * Edits that exempt parameters whose type is a class that is not exported. Only the library makes such objects, and a record
   * lacks their private fields, so the released class could never be assigned to today's.
   */
  readonly hiddenParameters = ({ parameters }: ts.SignatureDeclaration): Edit[] =>
    parameters.flatMap(({ type }) => {
      if (type === undefined || !ts.isTypeReferenceNode(type)) return [];
      const name = type.typeName.getText();
      const isHidden = !this.#offered.has(name) && this.declarations(name).some(ts.isClassDeclaration);
      return isHidden ? [{ from: type.getStart(), to: type.end, text: "never" }] : [];
    });

  /** A member whose key is a symbol that nobody else has: it tells a type from others that look alike. */
  readonly isMark = (node: ts.Node): boolean => {
    if (!ts.isPropertySignature(node) || !ts.isComputedPropertyName(node.name)) return false;
    const key = node.name.expression;
    return ts.isIdentifier(key) && this.declarations(key.text).length > 0;
  };
}

const isType = (node: ts.Node): boolean => ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node);

const isReference = (node: ts.Identifier): boolean => (node.parent as { readonly name?: ts.Node }).name !== node;
