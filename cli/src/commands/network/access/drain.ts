import { directoryFor } from "@conun/network-node/internal";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import type { MemberOption } from "../member-option.ts";
import { administer, record } from "./decisions.ts";

/** `conun network drain MACHINE` */
export async function drainCommand(
  context: Context,
  typed: string,
  options: MemberOption & { readonly undo?: boolean },
): Promise<void> {
  const { folder } = await administer(context, options);
  const directory = await directoryFor(folder, context.signal);
  const machine = directory?.machines.find(({ name }) => name === typed.normalize());
  if (machine === undefined) {
    const hint = `\`${COMMAND} status\` lists the machines. On one without a name, run \`conun-worker finish\`.`;
    throw cliError("USAGE", `There is no machine ${JSON.stringify(typed)}.`, { hint });
  }
  const { name, owner } = machine;
  const isDraining = options.undo !== true;
  const text = isDraining
    ? `${name} finishes its running tasks, and takes no new ones until: ${COMMAND} network drain ${name} --undo`
    : `${name} takes tasks again.`;
  await record(context, folder, { kind: "drain", owner, isDraining }, { name, draining: isDraining }, text);
}
