import { errorTable, exitCode } from "./error.ts";

/** Every code that the SDK itself throws, with when it happens and what to do. Errors of contracts are in `contracts.ts`. */
export const sdkErrors = {
  ...errorTable(exitCode.unexpected, {
    UNEXPECTED: [
      "Something failed that should not have: a mistake in CONUN or in what it stands on.",
      "Run it again; if it happens again, report it with the causes that are printed.",
    ],
  }),
  ...errorTable(exitCode.usage, {
    ARGUMENT_INVALID: ["An argument is missing, malformed or out of range.", "Correct the argument that is named."],
    AMOUNT_INVALID: ["A text is no amount of CON, or has more than 18 decimals.", 'Write amounts of CON like "1.5".'],
    NETWORK_UNKNOWN: [
      "No network of this name is defined.",
      "Give a member's address, or define it in networks.json of the configuration folder, or give RPC addresses and a deployment.",
    ],
    NETWORK_CHANGED: [
      "An address serves another network than it did before.",
      "Ask its members whether they have founded it anew; until then use another member's address.",
    ],
    DEPLOYMENT_UNKNOWN: [
      "CONUN's contracts on this chain are not known.",
      "Give a deployment: chain id, block, and the addresses of token, registry, market and seed.",
    ],
    DEPLOYMENT_MISMATCH: [
      "The chain that answered is not the one of the deployment, or has no contract at the market's address.",
      "Check that RPC addresses and deployment belong to the same chain.",
    ],
    MACHINE_UNKNOWN: [
      "The deployment names no contract that judges single steps of programs.",
      "Use a network whose deployment has one, or give a deployment file with its address as `machine`.",
    ],
    RESOLVER_MISSING: [
      "The deployment names no game that judges results, and none was named.",
      "Name the resolver by its address, or use a network whose deployment has one as `disputeGame`.",
    ],
    CONFIG_INVALID: ["A configuration file is unreadable, or holds wrong values.", "Correct the file that is named."],
    JOB_UNKNOWN: ["No job of this id was posted on this chain's market.", "Check the id and the network."],
    GAME_UNKNOWN: [
      "No game of this id was begun at this resolver.",
      "Check the id and the network; `conun dispute list` lists games, and in code `listDisputes`.",
    ],
    KEY_REUSED: [
      "The idempotency key belongs to a job with another program, other inputs or other settings.",
      "Use a new key for a new job, or the same program and inputs to find the old one.",
    ],
    PIPELINE_STOPPED: [
      "All tasks of a step failed or had no result, or outputs of it are gone, so that the next one cannot begin.",
      "`conun job explain JOB 0 --replay` shows why. Mend the program, or the step's settings, and run the pipeline again: it goes on there.",
    ],
    JOB_NOT_PROVABLE: ["A job judged by votes takes money from its requester alone.", "Let the requester fund it."],
  }),
  ...errorTable(exitCode.verification, {
    EVIDENCE_INVALID: [
      "A bundle of evidence is malformed, or does not show what it says.",
      "Get the bundle again, or make one from the chain: `conun dispute evidence GAME`.",
    ],
    SPEC_MISMATCH: ["A specification does not hash to its job's id.", "An RPC address serves wrong logs: use another."],
  }),
  ...errorTable(exitCode.noMatch, {
    NO_MATCH: [
      "No worker claimed batches in time, or those that did gave them up.",
      "Raise the price or the match timeout, or lower what a task needs; `explain` shows what was tried.",
    ],
    TASKS_UNSOLVED: [
      "Batches ended without an accepted result: their votes had no quorum, or results differed and nobody challenged.",
      "They are not tried again: post the missing tasks anew. `explain` says why of each, and what it cost.",
    ],
  }),
  ...errorTable(exitCode.budget, {
    BUDGET_TOO_SMALL: [
      "The budget does not even hold the worst case of one batch.",
      "Raise the budget to what `estimate` names, or lower step limit, price, replicas or batch size.",
    ],
    PREPAID_TOO_LOW: [
      "The account has less prepaid in the market than is needed.",
      "Deposit more, with `conun prepaid deposit`, or post without `prepaid`.",
    ],
    BALANCE_TOO_LOW: ["The account holds less CON than is needed.", "Send CON to the account that the message names."],
    FEE_CAP_EXCEEDED: [
      "Including a transaction now costs more for each unit of gas than the fee cap allows.",
      "Wait for lower fees, or raise the fee cap.",
    ],
  }),
  ...errorTable(exitCode.timeout, {
    TIMED_OUT: ["The time given for a whole operation is over.", "The job goes on: attach to it, or give more time."],
    EXECUTE_TIMED_OUT: [
      "Claimed batches did not commit to a result in time.",
      "Give more time to execute, or smaller batches; expired claims are taken over by others.",
    ],
    VERIFY_TIMED_OUT: [
      "Results were not revealed or settled in time.",
      "Give more time to verify; the chain's own deadlines still end every batch.",
    ],
  }),
  ...errorTable(exitCode.chain, {
    CHAIN_UNAVAILABLE: [
      "No RPC address answered, after several attempts at each.",
      "Check the addresses and the network connection, or add another RPC address.",
    ],
    NETWORK_UNREACHABLE: [
      "No member of a network answers at an address, and no other member is known from before.",
      "Check the address, which is that of the member's web app, or name another member.",
    ],
    NETWORK_DISPUTED: [
      "What a member says of its network cannot be believed.",
      "Name another member, and tell the members of this.",
    ],
    SUBGRAPH_UNUSABLE: [
      "The subgraph does not answer, lags too far behind, or indexes something else, and nothing but it may be asked.",
      'Check its address, or let the chain answer in its place: `source: "auto"`.',
    ],
    CHAIN_REFUSED: ["The chain's node refused a request.", "Read the cause; another RPC address may accept it."],
    RELAY_REFUSED: [
      "An account has CON and nothing for gas yet, and no member of the network has exchanged some for it.",
      "Reach the network by a member's address, not by another node, and try again.",
    ],
    CONTRACT_REVERTED: [
      "A contract reverted without an error that CONUN knows.",
      "Check that deployment and SDK are of the same version; the cause holds the raw data.",
    ],
    TX_STUCK: [
      "A transaction is not mined although its fee was raised as often as allowed.",
      "It stays watched and may still be mined; raise the fee cap.",
    ],
    TX_DROPPED: [
      "A transaction was given up before it was mined, or what became of it is unknown.",
      "Check the account's transactions, then try again.",
    ],
    TX_STOPPED: [
      "The transaction manager was stopped while a transaction was on its way.",
      "It stays in the store and is taken up at the next start.",
    ],
  }),
  ...errorTable(exitCode.wallet, {
    SIGNER_MISSING: ["Something has to be signed, and there is no signer.", "Connect with a signer or a wallet."],
    WALLET_DECLINED: ["The wallet's owner did not confirm.", "Confirm in the wallet, or cancel the operation."],
    SIGNER_REFUSED: [
      "The external signer does not answer, or does not do what it is asked for.",
      "Check that it runs at this address, holds the account, and is set up for this chain.",
    ],
    SIGNATURE_WRONG: [
      "The external signer signed something else than it was asked to, or with another key.",
      "Look whether the account is right, and whether fees or limits were changed while confirming. If not, do not trust this signer.",
    ],
    WALLET_ELSEWHERE: [
      "The wallet is on another chain than the contracts, and did not switch. Nothing was signed.",
      "Switch the wallet to the chain that the message names, and try again.",
    ],
    GAS_TOO_LOW: [
      "The account cannot pay for gas.",
      "Send some of the chain's own coin to the account that is named; on a network of one's own, CON.",
    ],
    KEY_PUBLIC: [
      "The key is a publicly known development key, and this is not the local chain.",
      "Use a key of your own; anyone can take what is sent to this one.",
    ],
    KEYSTORE_MISSING: ["No keystore is at this path.", "Create one with `conun wallet new`, or name the right file."],
    KEYSTORE_EXISTS: ["A keystore is there already; none is overwritten.", "Choose another path, or move it away."],
    KEYSTORE_INVALID: ["The file is not a version 3 JSON keystore.", "Name a keystore file, or import the key again."],
    KEYSTORE_EXPOSED: ["Others may read or write a file with a secret.", "Run `chmod 600` on the file that is named."],
    PASSWORD_MISSING: [
      "No source gave a password.",
      "Give a password file (--password-file), a systemd credential, or a terminal.",
    ],
    PASSWORD_WRONG: [
      "The password does not open the keystore.",
      "Check the password; a password file may end with one line break and nothing else.",
    ],
  }),
  ...errorTable(exitCode.storage, {
    DISK_FULL: [
      "This machine's disk is full.",
      "Make room: what could not be written is tried again, or run it again.",
    ],
    STORAGE_MISSING: ["Data has to be stored or fetched, and no storage is named.", "Connect with a storage address."],
    HINT_UNREACHABLE: [
      "Workers would not get at the job's data: its manifest URI names no place, or none that serves the manifest to them.",
      "Nothing was posted. Check that the storage service runs and is reached under the addresses that it names.",
    ],
  }),
  ...errorTable(exitCode.program, {
    PROGRAM_UNREADABLE: [
      "The program's bytes cannot be read.",
      "Give the bytes, an http(s) address, or (with the Node entry) a path of an existing file.",
    ],
    ENGINE_MISSING: [
      "The engine of a script's language cannot be fetched.",
      "Connect to the Internet once, or install the engine's package.",
    ],
    PACKAGE_MISSING: ["A package cannot be fetched.", "Connect to the Internet once, or set CONUN_PYPI_INDEX."],
    COMPILE_FAILED: [
      "The sources do not compile.",
      "Mend them where the message says. CONUN_CFLAGS=-IFOLDER names a folder of headers.",
    ],
    CACHE_UNWRITABLE: ["The cache cannot be written.", "Make room on the disk."],
    FILES_UNREADABLE: [
      "A folder that a program is to have with it cannot be packed.",
      "Name a folder of ordinary files.",
    ],
    TASK_TOO_LONG: [
      "A task that was run here did not end within the 2^40 steps that the market allows.",
      "Look for a loop without end. If it only takes long, cut its work into several inputs. To post the other tasks, and have such ones cut off and paid, give `--seconds 300`.",
    ],
    SCRIPT_INVALID: ["A script, or what it imports, cannot be read.", "Mend it where the message says."],
    PROGRAM_REFUSED: [
      "The machine does not run this program.",
      "`conun validate` says for each import or feature how to build it so that it runs.",
    ],
  }),
  ...errorTable(exitCode.detached, {
    DETACHED: ["The caller stopped waiting; a posted job goes on.", "Attach to the job's id to come back."],
  }),
} as const;

/** A code of {@link sdkErrors}. */
export type SdkErrorCode = keyof typeof sdkErrors;
