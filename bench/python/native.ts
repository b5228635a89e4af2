import { spawn } from "node:child_process";
import { createInterface } from "node:readline";

/** A script in native Python that answers each line of its input with one line. */
export interface NativeScript extends Disposable {
  readonly pid: number;
  ask(line: string): Promise<string>;
}

export function startScript(python: string, script: string, variables: NodeJS.ProcessEnv = {}): NativeScript {
  const env = { ...process.env, OPENBLAS_NUM_THREADS: "1", ...variables };
  const child = spawn(python, [script], { env, stdio: ["pipe", "pipe", "inherit"] });
  // `ask` reports both failures, because no answer comes.
  child.on("error", () => {});
  child.stdin.on("error", () => {});
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return {
    pid: child.pid as number,
    async ask(line) {
      child.stdin.write(`${line}\n`);
      const { done, value } = await lines.next();
      if (done) throw new Error(`${python} ${script} ended without an answer to "${line}".`);
      return value;
    },
    [Symbol.dispose]: () => void child.kill(),
  };
}
