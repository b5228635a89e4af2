import { directoryFor } from "@conun/network-node/internal";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import { trustText } from "../closed/trust-text.ts";
import type { MemberOption } from "../member-option.ts";
import { administer, record } from "./decisions.ts";

/** `conun network trust` */
export async function trustCommand(
  context: Context,
  options: MemberOption & { readonly undo?: boolean },
): Promise<void> {
  const { folder, closed } = await administer(context, options);
  const directory = await directoryFor(folder, context.signal);
  const isTrusted = options.undo !== true;
  if (isTrusted && (!closed || directory?.pool === undefined)) {
    throw cliError("USAGE", "Only a closed network with its own pool can trust its machines.", {
      hint: `Run \`${COMMAND} network ${closed ? "invite NAME --machines N" : "close"}\` first.`,
    });
  }
  const text = `The lab's machines are ${trustText(isTrusted)}.`;
  await record(context, folder, { kind: "trust", isTrusted }, { trusted: isTrusted }, text);
}
