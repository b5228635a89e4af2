import { errorTable, exitCode } from "./error.ts";

/** Every code that the SDK itself throws, with when it happens and what to do. Errors of contracts are in `contracts.ts`. */
export const sdkErrors = {
  ...errorTable(exitCode.unexpected, {
    UNEXPECTED: [
      "An internal error occurred: a bug in CONUN or one of its dependencies.",
      "Run it again; if it happens again, report it with the causes that are printed.",
    ],
  }),
  ...errorTable(exitCode.usage, {
    ARGUMENT_INVALID: ["An argument is missing, malformed or out of range.", "Correct the argument that is named."],
    SECRET_FOUND: [
      "A file, source or input that the job would upload probably holds a secret.",
      "Leave it out with `--exclude-files`, or send it on purpose with `--allow-secret`.",
    ],
    AMOUNT_INVALID: [
      "The text is not a CON amount, or has more than 18 decimals.",
      'Write amounts of CON like "1.5", without commas.',
    ],
    NETWORK_UNKNOWN: [
      "No network of this name is defined.",
      "Give a validator's URL, define the name in networks.json in the configuration folder, or give RPC URLs and a deployment.",
    ],
    NETWORK_CHANGED: [
      "The address now serves a different network.",
      "Ask its validators whether they recreated it; until then use another validator's URL.",
    ],
    DEPLOYMENT_UNKNOWN: [
      "CONUN's contracts on this chain are not known.",
      "Give a deployment: chain id, block, and the addresses of token, registry, market and seed.",
    ],
    DEPLOYMENT_MISMATCH: [
      "The chain that answered is not the one of the deployment, or has no contract at the market's address.",
      "Check that RPC addresses and deployment belong to the same chain.",
    ],
    MARKET_OUTDATED: [
      "The market is too old for new jobs and claims. Its jobs can still be read, settled and refunded.",
      "Ask the network's validators to run `conun network upgrade` when its open jobs have ended, or use another network.",
    ],
    MACHINE_UNKNOWN: [
      "The deployment has no one-step verifier.",
      "Use a network whose deployment has one, or give a deployment file with its address as `machine`.",
    ],
    RESOLVER_MISSING: [
      "The deployment has no dispute resolver, and none was given.",
      "Name the resolver by its address, or use a network whose deployment has one as `disputeGame`.",
    ],
    CONFIG_INVALID: ["A configuration file is unreadable, or holds wrong values.", "Correct the file that is named."],
    JOB_UNKNOWN: ["No job of this id was posted on this chain's market.", "Check the id and the network."],
    POOL_UNKNOWN: [
      "No pool has this number, or the signer manages no pool of this name.",
      "`conun pool list` shows the pools. Refer to another manager's pool by its number.",
    ],
    POOLS_UNSUPPORTED: [
      "The market is of version 1, which has no worker pools.",
      "Ask the network's validators to run `conun network upgrade`, or use another network.",
    ],
    POOL_UNFIT: [
      "No worker of the pool can run the job, so nothing was paid.",
      "Ask for less, add members, or have an owner turn containers on or repair them with `conun-worker doctor`. `conun status` and `conun pool show` list what the workers offer, such as memory and mounts.",
    ],
    TRIAL_FAILED: [
      "A container job was cancelled, because its first tasks all failed.",
      "Fix the program or raise the limit that the message names. `--allow-failures` (`trial: false`) runs all tasks anyway.",
    ],
    RUNTIME_MISSING: [
      "This machine cannot run the job's program.",
      "Install Podman to run container tasks here. A failed task's standard error comes with its result.",
    ],
    GAME_UNKNOWN: [
      "This resolver has no dispute with this id.",
      "Check the id and the network; list disputes with `conun dispute list` or `listDisputes`.",
    ],
    KEY_REUSED: [
      "The idempotency key belongs to a job with another program, other inputs or other settings.",
      "Use a new key for a new job, or the same program and inputs to find the old one.",
    ],
    PIPELINE_STOPPED: [
      "A step has no usable outputs (they failed, are lost, unchecked or unfinished), so the next step cannot start.",
      "`conun job explain JOB 0 --replay` shows why. Fix the program or the step's settings, and rerun the pipeline: it resumes at that step.",
    ],
    JOB_NOT_PROVABLE: [
      "The job has no fraud proofs. Only its requester can fund it, and container and private jobs cannot be audited or challenged.",
      "Let the requester fund it.",
    ],
  }),
  ...errorTable(exitCode.verification, {
    RESULTS_UNVERIFIED: [
      "Two members of a pool gave different results, and there was no third opinion.",
      "Do not rely on these results. Add a member to the pool or install Podman here, and run `conun job get JOB --out FOLDER` to replace them. If only rounding differs, raise --tolerance.",
    ],
    ENVELOPE_INVALID: [
      "A private job's envelope is malformed or belongs to another job, or the job names a resolver or no pool.",
      "Workers refuse such a job. Post it again, without changing the specification that was prepared.",
    ],
    EVIDENCE_INVALID: [
      "The evidence bundle is malformed, or does not prove its claim.",
      "Get the bundle again, or make one from the chain: `conun dispute evidence GAME`.",
    ],
    SEGMENT_FORGED: [
      "A job of a long run does not continue its checkpoints on the terms of the first job.",
      "Do not trust this relay. Cancel the run to get the rest of its budget back, and post it again.",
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
      "They are not retried: post the missing tasks again. `explain` shows each one's cause and cost.",
    ],
  }),
  ...errorTable(exitCode.budget, {
    RUN_OUT_OF_BUDGET: [
      "A lab's job or a run of long tasks is paused, because its budget or gas does not cover the next work.",
      "Add to its budget with `conun job fund`; it goes on from its checkpoints.",
    ],
    BUDGET_TOO_SMALL: [
      "The budget does not cover the worst case of one batch.",
      "Raise the budget to what `estimate` names, or lower step limit, price, replicas or batch size.",
    ],
    PREPAID_TOO_LOW: [
      "The account has less prepaid in the market than is needed.",
      "Deposit more, with `conun prepaid deposit`, or post without `prepaid`.",
    ],
    BALANCE_TOO_LOW: ["The account holds less CON than is needed.", "Send CON to the account that the message names."],
    FEE_CAP_EXCEEDED: ["The current gas price is above the fee cap.", "Wait for lower fees, or raise the fee cap."],
  }),
  ...errorTable(exitCode.timeout, {
    TIMED_OUT: ["The operation timed out.", "The job continues: attach to it, or allow more time."],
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
      "No validator answers at the address, and no other validator is known.",
      "Check the URL (that of the validator's web app), or use another validator.",
    ],
    NETWORK_DISPUTED: [
      "A validator's description of its network is not credible.",
      "Use another validator, and tell the operators.",
    ],
    INVITATION_REFUSED: [
      "The network is closed, and the invitation is missing, unknown, expired or revoked.",
      "Ask the network's administrator for an invitation, and give it to `conun login` or `conun-worker join`.",
    ],
    QUOTA_EXCEEDED: [
      "The invitation's compute quota or its other terms do not allow this.",
      "`conun network usage` shows your quotas. The network's administrator can change them.",
    ],
    SUBGRAPH_UNUSABLE: [
      "The subgraph is unreachable, lags too far behind or indexes something else, and fallback is disabled.",
      'Check its URL, or allow fallback to the chain: `source: "auto"`.',
    ],
    CHAIN_REFUSED: ["The chain's node refused a request.", "Read the cause; another RPC address may accept it."],
    RELAY_REFUSED: [
      "The account has CON but no gas balance yet, and no validator has exchanged any for it.",
      "Connect through a validator's URL, not another node, and try again.",
    ],
    CONTRACT_REVERTED: [
      "A contract reverted without an error that CONUN knows.",
      "Check that deployment and SDK are of the same version; the cause holds the raw data.",
    ],
    TX_STUCK: [
      "The transaction is still not mined after the maximum number of fee increases.",
      "It stays watched and may still be mined; raise the fee cap.",
    ],
    TX_DROPPED: [
      "The transaction was dropped before it was mined, or its outcome is unknown.",
      "Check the account's transactions, then try again.",
    ],
    TX_STOPPED: [
      "The transaction manager was stopped while a transaction was pending.",
      "It stays in the store and is resumed at the next start.",
    ],
  }),
  ...errorTable(exitCode.wallet, {
    SIGNER_MISSING: ["Something has to be signed, and there is no signer.", "Connect with a signer or a wallet."],
    WALLET_DECLINED: ["The wallet's owner did not confirm.", "Confirm in the wallet, or cancel the operation."],
    SIGNER_REFUSED: [
      "The external signer does not respond, or refused the request.",
      "Check that it runs at this address, holds the account, and is set up for this chain.",
    ],
    JOB_PRIVATE: ["The job is private, and this account has no key for it.", "Use the wallet that posted the job."],
    ENCRYPTION_KEY_UNAVAILABLE: [
      "No key for private jobs can be derived from this signer.",
      "Use an account with a private key, and a signer that gives the same signature each time.",
    ],
    RUN_KEY_INVALID: [
      "The key of a long run cannot be derived, or is not the one that the run was started with.",
      "Use the wallet that started the run. For a contract account, or a signer whose signatures vary, pass the same secret as `key` each time.",
    ],
    SIGNATURE_WRONG: [
      "The external signer signed different data, or used another key.",
      "Check the account, and whether fees or limits were changed while confirming. If not, do not trust this signer.",
    ],
    WALLET_ELSEWHERE: [
      "The wallet is on another chain than the contracts, and did not switch. Nothing was signed.",
      "Switch the wallet to the chain that the message names, and try again.",
    ],
    GAS_TOO_LOW: [
      "The account cannot pay for gas.",
      "Send the native token (gas) to the named account; on a private network, send CON.",
    ],
    KEY_PUBLIC: [
      "The key is a publicly known development key, and this is not the local chain.",
      "Use a key of your own; anyone can take what is sent to this one.",
    ],
    KEYSTORE_MISSING: ["No keystore is at this path.", "Create one with `conun wallet new`, or name the right file."],
    KEYSTORE_EXISTS: ["A keystore already exists; it is not overwritten.", "Choose another path, or move it away."],
    KEYSTORE_INVALID: ["The file is not a version 3 JSON keystore.", "Name a keystore file, or import the key again."],
    KEYSTORE_EXPOSED: ["A secret file is accessible to other users.", "Run `chmod 600` on the file that is named."],
    PASSWORD_MISSING: [
      "No password was provided.",
      "Give a password file (--password-file), a systemd credential, or a terminal.",
    ],
    PASSWORD_WRONG: [
      "The password does not open the keystore.",
      "Check the password; a password file may end with one line break and nothing else.",
    ],
  }),
  ...errorTable(exitCode.storage, {
    DISK_FULL: ["This machine's disk is full.", "Free disk space. Failed writes are retried, or run it again."],
    STORAGE_MISSING: ["Data has to be stored or fetched, and no storage is named.", "Connect with a storage address."],
    HINT_UNREACHABLE: [
      "Workers could not fetch the job's data: its manifest URI lists no provider that serves them the manifest.",
      "Nothing was posted. Check that the storage service is running and reachable at its advertised addresses.",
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
      "Fix the errors in the message. CONUN_CFLAGS=-IFOLDER adds a folder of headers.",
    ],
    CACHE_UNWRITABLE: ["The cache cannot be written.", "Free disk space."],
    IMAGE_INVALID: [
      "A container image is unreadable, damaged or over a limit.",
      "Save it again with `podman save --format oci-archive -o FILE IMAGE`, or `skopeo copy docker://IMAGE oci:FOLDER`.",
    ],
    IMAGE_BUILD_FAILED: [
      "The image of a script or an environment cannot be built.",
      "Check the names and versions of the packages. PyPI packages need a wheel for Linux.",
    ],
    FILES_UNREADABLE: ["A folder bundled with the program cannot be packed.", "Name a folder of ordinary files."],
    TASK_TOO_LONG: [
      "A task that was run here did not end within the 2^40 steps that the market allows.",
      "Look for an infinite loop. If the task is just long, post it with `conun job run` or `job map` and a `--budget`: it then runs with checkpoints for as long as the budget lasts. A pipeline's step needs `checkpoints = true`. Quorum jobs, research projects, `--prepaid` and `--batch-size` above 1 have no checkpoints. To have such tasks cut off and paid instead, pass `--seconds 300`.",
    ],
    STATE_TOO_LARGE: [
      "A long task's memory, input and output do not fit into a checkpoint of 254 MiB.",
      "Let the task use less memory, or split it into several inputs. A task of at most 2^40 steps can run with `--no-checkpoints`.",
    ],
    REQUIREMENTS_UNMET: [
      "A Python script's requirements cannot be packed with it.",
      "Each package needs a pure-Python wheel on your index: native code and source distributions cannot be used. For native code, run the script in a pool with --native (native=True).",
    ],
    SCRIPT_INVALID: ["A script, or what it imports, cannot be read.", "Fix the error in the message."],
    PROGRAM_REFUSED: [
      "The machine does not run this program.",
      "`conun validate` explains how to fix each unsupported import or feature.",
    ],
  }),
  ...errorTable(exitCode.detached, {
    TASK_CONTINUES: [
      "A task has saved a checkpoint, and has no result yet.",
      "Follow the first job of its run with `conun job get`.",
    ],
    DETACHED: ["The caller stopped waiting; the job continues.", "Attach to the job's id to come back."],
  }),
} as const;

/** A code of {@link sdkErrors}. */
export type SdkErrorCode = keyof typeof sdkErrors;
