import { ConunError, type ErrorTable, exitCode } from "@conun/sdk";
import { errorsOf } from "@conun/worker-node/cli";

/** The error codes of a network's members: exit code, what each means, what to do about it. */
export const networkErrors = {
  ENGINE_MISSING: {
    exit: exitCode.usage,
    what: "geth or CometBFT is not on the search path, or too old.",
    hint: "Install it as the message says.",
  },
  ENGINE_FAILED: {
    exit: exitCode.unexpected,
    what: "geth or CometBFT did not start, ended by itself, or refused what a member has to ask of it.",
    hint: "Read its log in the member's folder, under data/logs.",
  },
  FOUNDING_INVALID: {
    exit: exitCode.usage,
    what: "A network cannot be founded with these members, or these amounts.",
    hint: "Correct what the message names.",
  },
  JOIN_FAILED: {
    exit: exitCode.usage,
    what: "An address is not that of a member, no second member confirms what it says, or the newcomer's settings do not fit.",
    hint: "Ask a member for the address of its web app.",
  },
  MEMBER_FOLDER_INVALID: {
    exit: exitCode.usage,
    what: "A folder is not that of a member, or one of its files is missing or damaged.",
    hint: "Name a folder that `conun network new` has written, or put the file back from a backup.",
  },
  MEMBER_PORT_TAKEN: {
    exit: exitCode.usage,
    what: "Another program has one of a member's ports.",
    hint: "Perhaps this member runs already. If not, choose another `port` in its member.toml.",
  },
  TAKEOVER_INVALID: {
    exit: exitCode.verification,
    what: "A takeover file is damaged, does not prove what it says, or does not fit the chain or genesis that it is held against.",
    hint: "Do not rely on it. `conun network takeover make` makes one from the chain.",
  },
  TOKEN_UNFIT: {
    exit: exitCode.usage,
    what: "The balances of a token at this block cannot be proved, or do not fit into CON.",
    hint: "Name an ERC-20 that keeps plain balances, with 18 decimals and 5 billion tokens at most.",
  },
  MEMBER_UNREACHABLE: {
    exit: exitCode.chain,
    what: "No member of the network answers.",
    hint: "Look at this machine's connection, or name another member by --network.",
  },
  MEMBER_MAY_SIGN_TWICE: {
    exit: exitCode.usage,
    what: "A member is not started, because its key signs elsewhere, or may have signed the next block already.",
    hint: "Stop it on its old machine for good, wait a minute, and start it here again.",
  },
  ARCHIVE_INVALID: {
    exit: exitCode.usage,
    what: "A backup or snapshot is damaged, is of another network, or holds what does not belong there.",
    hint: "Take a file that `conun network backup` or `snapshot` has written. Nothing was changed.",
  },
  ARCHIVE_IN_THE_WAY: {
    exit: exitCode.usage,
    what: "A backup, a snapshot or a restored member cannot be written where it was asked for.",
    hint: "Name a new place in a folder that exists: nothing is overwritten.",
  },
  SNAPSHOT_UNCONFIRMED: {
    exit: exitCode.verification,
    what: "Too few of the other members confirm the newest block of the snapshot that a member is to start from.",
    hint: "Start it again when more of them answer: `conun network status` shows them.",
  },
  MEMBERS_REFUSED: {
    exit: exitCode.chain,
    what: "The members' contract does not take a vote, a seat or a profile, as things stand.",
    hint: "`conun network members` shows how they stand.",
  },
} as const satisfies ErrorTable;

export class NetworkError extends ConunError {}

/** Makes one of these errors: exit code and hint come from the table. */
export const networkError = errorsOf(networkErrors, NetworkError);
