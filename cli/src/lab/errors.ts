/** The lab's variants of errors that speak of money or the chain. Codes and details stay as they are. */
import { ConunError, con } from "@conun/sdk";
import { AWAITS_ADMISSION, threadHoursText } from "@conun/sdk/internal";
import { COMMAND } from "../name.ts";

type Phrase = readonly [pattern: RegExp, replacement: (match: string, group: string) => string];

const phrase = (pattern: RegExp, text: string): Phrase => [pattern, () => text];

const AMOUNTS: Phrase = [/(\d+(?:\.\d+)?) CON\b/g, (_, amount) => threadHoursText(con(amount), "ceil")];
const CHECK_SERVER = "Check that the server runs, and that this machine can reach it.";

/** Only for codes whose texts quote nothing of the user's, or with patterns that cannot reach such a quote. */
const PHRASES: Readonly<Record<string, readonly Phrase[]>> = {
  CHAIN_UNAVAILABLE: [
    phrase(/^No RPC address answered \w+(?=.*temporarily unavailable)/, "The lab's server is not ready"),
    phrase(/^No RPC address answered \w+/, "The lab's server does not answer"),
    phrase(/^Check the addresses and the network connection, or add another RPC address\./, CHECK_SERVER),
  ],
  JOB_UNKNOWN: [phrase(/ on chain \d+/, " in this lab")],
  POOL_UNFIT: [[/(?<![-\w])worker(s?)\b/g, (_, plural) => `machine${plural}`]],
  TASKS_FAILED: [[/^(\d+ of \d+ tasks) ended with a trap or a non-zero exit code/, (_, tasks) => `${tasks} failed`]],
  INTERRUPTED: [phrase(/nothing was spent\.$/, "no quota was used.")],
  BUDGET_TOO_SMALL: [
    AMOUNTS,
    phrase(/you pay only for what the job uses, and the unspent part is refunded/, "only the time used counts"),
    phrase(/Or lower step limit, price, replicas or batch size\./, "--budget takes thread-hours, such as 50h."),
  ],
  BALANCE_TOO_LOW: [AMOUNTS],
  QUOTA_EXCEEDED: [
    phrase(
      /^`conun network usage` shows your quotas\. The network's administrator can change them\./,
      `\`${COMMAND} network usage\` shows your quotas. Unfinished jobs reserve part of the compute quota until they end.`,
    ),
  ],
};

/** Hints of any code may end with how to come back to a job. */
const RESUMING = phrase(/, which also settles it and refunds the unspent budget(?=\.$)/, "");

/** The server runs, so there is nothing to check. */
const AFTER_RESTORE = phrase(new RegExp(`^${CHECK_SERVER}`), "Ask the lab's administrator to run that command.");

const reworded = (text: string, phrases: readonly Phrase[]): string =>
  phrases.reduce((result, [pattern, replacement]) => result.replace(pattern, replacement), text);

export function rewordForLab(error: unknown): void {
  if (!(error instanceof ConunError)) return;
  const phrases = [
    ...(PHRASES[error.code] ?? []),
    ...(error.message.includes(AWAITS_ADMISSION) ? [AFTER_RESTORE] : []),
  ];
  Object.assign(error, {
    message: reworded(error.message, phrases),
    hint: reworded(error.hint, [...phrases, RESUMING]),
  });
}
