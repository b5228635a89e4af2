import { differences, outcomeOf, toHex } from "@conun/vm";
import { trapName } from "@conun/vm/internal";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { pairs } from "../../output/output.ts";
import { preview, quoted } from "../../output/words.ts";
import { advance, machineFor, readTask, runOnEngine, type VmOptions } from "./task.ts";

/**
 * `conun vm run PROGRAM`: runs a program on the interpreter, and on the engine to compare.
 *
 * @throws CliError MACHINES_DIFFER if the two differ, PROGRAM_FAILED if it ended with a trap or an exit code but 0.
 */
export async function vmRunCommand(context: Context, path: string, options: VmOptions): Promise<void> {
  const task = await readTask(context, path, options);
  const engine = await runOnEngine(context, task);
  const machine = machineFor(task);
  const start = performance.now();
  await advance(machine, Number.POSITIVE_INFINITY, context);
  const seconds = (performance.now() - start) / 1000;
  const found = outcomeOf(machine);
  const { kind, code, steps } = found;
  const { output } = machine.result();
  const differing = differences(found, engine);
  const agrees = differing.length === 0;
  const succeeded = kind === "halted" && code === 0;
  const ending = kind === "halted" ? `exit code ${code}` : `a trap: ${trapName(code)}`;
  context.out.result(
    {
      ok: agrees && succeeded,
      programId: task.programId,
      ...found,
      output,
      log: engine.log,
      machineSteps: machine.steps,
      stateRoot: machine.stateRoot(),
      engineAgrees: agrees,
      differences: differing,
    },
    [
      pairs([
        ["program id", task.programId],
        ["result", kind === "halted" ? `halted with exit code ${code}` : `trapped: ${trapName(code)}`],
        ["output", `${output.length} bytes, root ${toHex(found.outputRoot)}`],
        ["meter", `${steps} of ${task.limits.steps}`],
        ["machine steps", `${machine.steps} (${(machine.steps / seconds / 1e6).toFixed(1)} million a second)`],
        ["state root", toHex(machine.stateRoot())],
        ["engine", agrees ? "agrees" : `differs: ${differing.join("; ")}`],
      ]),
      ...(output.length === 0 ? [] : ["", preview(output)]),
    ].join("\n"),
  );
  const words = quoted(engine.log);
  if (words !== "") context.out.note(words);
  if (!agrees) {
    throw cliError("MACHINES_DIFFER", `Engine and interpreter differ on ${path}: ${differing.join("; ")}.`);
  }
  if (!succeeded) throw cliError("PROGRAM_FAILED", `${path} ended with ${ending}.`, { details: { kind, code } });
}
