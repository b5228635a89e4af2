/** Keeps the values of placeholders out of code: a shell gets them as parameters, and other scripts are refused. */
import { posix } from "node:path";
import { cliError } from "../../../errors.ts";
import { excerpt } from "../inputs/reading.ts";
import { isPlaceholder, LITERAL_HINT, type Placeholder, textOf, type Word } from "./template.ts";

const SHELL = /^(a|ba|da|k|mk|z)?sh$/;
/** Other programs that run an argument as code, and the option that precedes or begins that argument. */
const INTERPRETERS: readonly (readonly [name: RegExp, option: RegExp])[] = [
  [/^(python[\d.]*|t?csh|fish|su|flock|script)$/, /^(-[A-Za-z]*?c|--command)/],
  [/^(perl|ruby|R|Rscript|julia|lua|octave)$/, /^(-[A-Za-z]*?[eE]|--eval)/],
  [/^node$/, /^(-pe|-[ep]|--eval|--print)/],
  [/^env$/, /^(-S|--split-string)/],
];
/** These join all their arguments into a shell script. */
const JOINING = /^(parallel|watch)$/;
const AWK = /^[gmn]?awk$/;
/** Shell syntax that evaluates a variable's value, or whose quoting {@link quoteAfter} does not follow. */
const UNCLEAR =
  /`|<<|\(\(|\[\[|\$\[|\$'[^']*\\'|\|\s*[\w/]*\b(ba|da|z)?sh\s*($|[;&|)\n-])|\$\{[^}]*[{"'()\s]|\w\[\{|(^|[\s;&|(])(eval|case|let|trap|declare|typeset)\s/;
const SIMPLE_COMMAND = /(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|[^\n"'\\;&|()])+/gs;
const SHELL_WORD = /(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|[^\s"'\\])+/gs;

/** @throws CliError USAGE if a value would become code. */
export function withSafeScripts(words: readonly Word[]): readonly Word[] {
  const scripts = scriptsIn(words.map(textOf));
  let safe = words;
  // From the end, because parameters are inserted.
  for (const { at, isShell } of scripts.sort((a, b) => b.at - a.at)) {
    const script = words[at] ?? [];
    const placeholder = script.find(isPlaceholder);
    if (placeholder === undefined) continue;
    if (!isShell) throw inCode(placeholder, "python -c 'import sys; print(sys.argv[1])' %, or awk -v value=%");
    const name = safe[at + 1] ?? ["sh"];
    const parameters = script.filter(isPlaceholder).map((one) => [one]);
    safe = safe.toSpliced(at, 2, [withVariables(script)], name, ...parameters);
  }
  return safe;
}

/** The arguments that are code, also behind a wrapper such as `timeout 5`. */
function scriptsIn(words: readonly string[]): { readonly at: number; readonly isShell: boolean }[] {
  return words.flatMap((word, index) => {
    const name = posix.basename(word);
    const rest = words.slice(index + 1);
    const script = (at: number): { at: number; isShell: boolean } => ({
      at: index + 1 + at,
      isShell: SHELL.test(name),
    });
    const operandAfter = (takesValue: RegExp): number =>
      rest.findIndex((one, i) => !/^[-+]/.test(one) && !takesValue.test(rest[i - 1] ?? ""));
    if (SHELL.test(name)) {
      const at = operandAfter(/^([-+][A-Za-z]*[oO]|--rcfile|--init-file)$/);
      return at > 0 && rest.slice(0, at).some((one) => /^-[A-Za-z]*c/.test(one)) ? [script(at)] : [];
    }
    if (JOINING.test(name) && !words[index - 1]?.startsWith("--")) return rest.map((_, at) => script(at));
    if (AWK.test(name)) return rest.includes("-f") ? [] : [script(operandAfter(/^-[vF]$/))];
    const [, option] = INTERPRETERS.find(([pattern]) => pattern.test(name)) ?? [];
    // Options after a script's file or a module are not the interpreter's.
    const end = rest.findIndex((one) => /^(-m|\S+\.(py|pl|rb|m?js|R|r|jl|lua))$/.test(one));
    return rest.slice(0, end < 0 ? undefined : end).flatMap((one, at) => {
      const flag = option?.exec(one)?.[0];
      return flag === undefined ? [] : [script(flag === one ? at + 1 : at)];
    });
  });
}

/** A script that moves its first parameters into variables, and has those in place of its placeholders. */
function withVariables(script: Word): string {
  const text = textOf(script);
  const isClear = !UNCLEAR.test(text) && !nestsPlaceholder(script);
  const assignments: string[] = [];
  let code = "";
  for (const part of script) {
    if (!isPlaceholder(part)) {
      code += part;
      continue;
    }
    const quote = quoteAfter(code);
    if (!isClear || quote === "'" || quote === "\\") throw inCode(part, `sh -c 'tool "$1"' sh %`);
    const number = assignments.length + 1;
    assignments.push(`conun_${number}=\${${number}}`);
    code += quote === '"' ? `\${conun_${number}}` : `"\${conun_${number}}"`;
  }
  return `${assignments.join(" ")}; shift ${assignments.length}; ${code}`;
}

/** Whether a shell script hands a placeholder to another interpreter as code. */
function nestsPlaceholder(script: Word): boolean {
  const marked = script.map((part) => (isPlaceholder(part) ? "\0" : part)).join("");
  // A substitution in double quotes has commands too.
  const commands = [marked, ...marked.split("$(").slice(1)].flatMap((code) => code.match(SIMPLE_COMMAND) ?? []);
  return commands.some((command) => {
    const words = command.replaceAll("\\\n", "").match(SHELL_WORD) ?? [];
    return scriptsIn(words).some(({ at }) => words[at]?.includes("\0"));
  });
}

/** The innermost quote, parenthesis, comment or backslash that is open at the end of some shell code. */
function quoteAfter(code: string): string | undefined {
  const open: string[] = [];
  for (let at = 0; at < code.length; at++) {
    const letter = code.charAt(at);
    const inner = open.at(-1);
    if (inner === "\\") open.pop();
    else if (inner === "'" || inner === "#") {
      if (letter === (inner === "#" ? "\n" : "'")) open.pop();
    } else if (letter === "\\") open.push(letter);
    else if (code.startsWith("$(", at)) open.push(code.charAt(++at));
    else if (inner === '"') {
      if (letter === '"') open.pop();
    } else if (letter === ")") open.pop();
    else if (`"'(`.includes(letter) || (letter === "#" && /^[\s;&|(]?$/.test(code.charAt(at - 1)))) open.push(letter);
  }
  return open.at(-1);
}

/** @param example `%` stands for the placeholder. */
function inCode({ text }: Placeholder, example: string): Error {
  const shown = excerpt(text);
  return cliError("USAGE", `${shown} is inside a script, where its value could run as code.`, {
    hint: `Pass it as an argument, as in: ${example.split("%").join(shown)}. ${LITERAL_HINT}`,
  });
}
