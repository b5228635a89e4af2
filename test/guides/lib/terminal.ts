// A command in a terminal, where ours show progress.
import xterm from "@xterm/headless";
import { type Program, type ProgramOptions, startCommand } from "../../lib/process.ts";
import { linesOf } from "./transcript.ts";

const SIZE = { cols: 200, rows: 50 };

/** Needs util-linux's `script`. The terminal's input stays open and empty, so a question is never answered. */
export function startInTerminal(command: string, options: ProgramOptions & { env: NodeJS.ProcessEnv }): Program {
  const env = { ...options.env, TERM: "xterm-256color", SHELL: "/bin/bash" };
  const inner = `stty cols ${SIZE.cols} rows ${SIZE.rows}\n${command}`;
  const script = 'exec script --quiet --return --flush --command "$0" /dev/null 0<>"$1"';
  const input = `${options.folder}/${options.name}.in`;
  return startCommand("bash", ["-c", `mkfifo "$1" && ${script}`, inner, input], { ...options, env });
}

/** The lines that remain on the screen, or have scrolled out of it. */
export async function screenOf({ out }: Program): Promise<string[]> {
  const terminal = new xterm.Terminal({ ...SIZE, scrollback: 10_000, allowProposedApi: true });
  await new Promise<void>((resolve) => terminal.write(out, resolve));
  const { active } = terminal.buffer;
  let text = "";
  for (let row = 0; row < active.length; row++) {
    const line = active.getLine(row);
    text += `${line?.isWrapped ? "" : "\n"}${line?.translateToString(true)}`;
  }
  terminal.dispose();
  return linesOf(text);
}
