import type { Terms } from "@conun/network-node/internal";
import { isPersonsName, usualStake } from "@conun/network-node/internal";
import type { UserUsage } from "@conun/sdk/internal";
import { cliError } from "../../../errors.ts";
import type { MemberOption } from "../member-option.ts";

/** Commander would turn a parser's null into an empty string, so "no limit" stays a word. */
export type Limit<T> = T | "none";

export interface TermsOptions extends MemberOption {
  readonly compute?: Limit<bigint>;
  readonly storageQuota?: Limit<number>;
  readonly outputQuota?: Limit<number>;
  readonly per?: Terms["per"];
  readonly expires?: Limit<number>;
  readonly worker?: boolean;
  readonly stake?: bigint;
  readonly machines?: number;
  readonly replace?: boolean;
}

/** The terms that the options name. @throws CliError USAGE if they mix a person's with those of machines. */
export function termsOf(options: TermsOptions, user: UserUsage | undefined): Partial<Terms> {
  const { compute, storageQuota: storage, outputQuota: outputs, per, expires, worker, stake, machines } = options;
  const hint = "Invite people and machines under different names.";
  if (machines !== undefined && isPersonsName(user)) {
    throw cliError("USAGE", `"${user.name}" was not invited with --machines.`, { hint });
  }
  if (compute !== undefined && (machines ?? user?.machines) !== undefined) {
    throw cliError("USAGE", "An invitation for machines cannot post jobs, so --compute does not apply.", { hint });
  }
  return {
    ...(compute !== undefined && { compute: compute === "none" ? null : String(compute) }),
    ...(storage !== undefined && { storage: storage === "none" ? null : storage }),
    ...(outputs !== undefined && { outputs: outputs === "none" ? null : outputs }),
    ...(expires !== undefined && { expires: expires === "none" ? null : expires }),
    ...(per !== undefined && { per }),
    ...(machines !== undefined && { machines }),
    ...((worker || machines !== undefined) && { stake: usualStake(user) }),
    ...(stake !== undefined && { stake: String(stake) }),
  };
}
