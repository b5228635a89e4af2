import type { UsageReport } from "@conun/sdk/internal";
import { fetchWithCredentials, threadHoursOf, weiOfThreadMicros } from "@conun/sdk/internal";
import { isCurrentProof, reachableMembers, signerOfProof } from "@conun/sdk/members";
import type { ACCESS_REFUSALS } from "@conun/sdk/protocol";
import { GPU_THREADS } from "@conun/sdk/runtimes";
import pLimit from "p-limit";
import { dataPath, type MemberFolder } from "../folder/folder.ts";
import type { OwnDeployment } from "../folder/genesis.ts";
import { accountOf } from "../folder/keys.ts";
import { LIMITS } from "../gateway/limits.ts";
import type { Roster } from "../member/roster.ts";
import { STATEMENT_SPANS_FILE, StatementSpans } from "../scheduler/statement-spans.ts";
import type { Usage } from "../scheduler/table.ts";
import { Admission } from "./admission.ts";
import { Ledger, type Machine, stateOf, totalOf, type User } from "./ledger.ts";
import { dayOf, type Period, periodOf, startOf } from "./periods.ts";
import { type Ask, readLedger } from "./read-ledger.ts";
import { hashOfSecret } from "./records.ts";
import { TimeUsage } from "./time-usage.ts";
import { UPLOADS_PATH, Uploads } from "./uploads.ts";

export interface AccessOptions {
  readonly folder: MemberFolder;
  readonly roster: Pick<Roster, "seats">;
  /** Calls this validator's geth. */
  readonly ask: Ask;
  /** The newest block and the deployment at that block; undefined while the chain is down or catching up. */
  readonly newest: () => Promise<{ head: number; deployment: OwnDeployment } | undefined>;
  readonly now?: () => number;
}

/** What a request has presented: the hash of an invitation's secret, a validator's proof, or nothing. */
export interface Credential {
  readonly hash?: string;
  readonly signer?: string | undefined;
}

/** What a credential is worth at the moment. */
export interface Standing {
  readonly user?: User;
  /** If the secret is that of one of the user's machines. */
  readonly machine?: Machine | undefined;
  readonly isValidator?: true;
  readonly refusal?: keyof typeof ACCESS_REFUSALS;
}

/** Blocks for which a former validator's node stays admitted: the consensus still needs its votes for two. */
const PEER_GRACE_BLOCKS = 10;
const MAX_PROOFS = 1_000;
const EXCHANGE_MS = 3_000;

/** What the directory and the usage report need of the lab's scheduler. */
interface Scheduling {
  readonly host: { readonly url: string } | undefined;
  readonly isOpen: boolean;
  usageOf(user: string, period: Period): Usage;
  announceDirectory(): void;
}

/** Who may use this validator, and what each user has used. */
export class Access {
  readonly ledger: Ledger;
  readonly admission: Admission;
  readonly uploads: Uploads;
  readonly time: TimeUsage;
  readonly statements: StatementSpans;
  readonly ask: Ask;
  readonly now: () => number;
  deployment: OwnDeployment;
  /** Set if this validator has a scheduler, whose table holds the usage of its jobs. */
  scheduler: Scheduling | undefined;
  /** False from the start until the ledger has reached the head: the network may have been closed meanwhile. */
  wasRead = false;
  readonly #options: AccessOptions;
  readonly #self: ReturnType<typeof accountOf>;
  readonly #inTurn = pLimit(1);
  /** Signers by proof, because recovering one takes milliseconds. */
  readonly #signers = new Map<string, string | undefined>();
  /** By validator: the day of the last exchange of upload counts. */
  readonly #exchanged = new Map<string, number>();
  #savedAt: number;

  constructor(options: AccessOptions) {
    this.#options = options;
    this.#self = accountOf(options.folder.keys);
    this.ask = options.ask;
    this.now = options.now ?? Date.now;
    this.deployment = options.folder.genesis.deployment;
    this.ledger = new Ledger(options.folder);
    this.admission = new Admission(options.folder);
    this.uploads = new Uploads(options.folder, this.#self);
    this.time = new TimeUsage(options.folder, this.ledger, this.ask);
    this.statements = new StatementSpans(dataPath(options.folder, STATEMENT_SPANS_FILE), this.ask);
    this.#savedAt = this.ledger.state.next;
  }

  get isClosed(): boolean {
    return this.ledger.state.closed;
  }

  /** Reads the blocks that are new. @returns False while the chain is down or catching up. */
  sync(): Promise<boolean> {
    return this.#inTurn(async () => {
      const newest = await this.#options.newest();
      if (newest === undefined) return false;
      this.deployment = newest.deployment;
      const { lastPosting } = this.ledger.state;
      const isChanged = await readLedger(this.ledger, this.ask, newest.deployment, newest.head);
      if (isChanged || this.ledger.state.lastPosting !== lastPosting) this.scheduler?.announceDirectory();
      this.admission.noteSecrets(this.ledger.state.hashes.keys());
      this.wasRead = true;
      const { next } = this.ledger.state;
      if ((this.#notePeers() && this.isClosed) || isChanged || next - this.#savedAt >= LIMITS.logBlocks) {
        this.#savedAt = next;
        await this.ledger.save();
      }
      return true;
    });
  }

  /** @param onRecovery Called if a signature has to be checked. */
  credentialOf(token: string | undefined, onRecovery: () => void): Credential {
    if (token === undefined) return {};
    if (!isCurrentProof(token)) return { hash: hashOfSecret(token) };
    if (!this.#signers.has(token)) {
      onRecovery();
      if (this.#signers.size >= MAX_PROOFS) this.#signers.clear();
      this.#signers.set(token, signerOfProof(token, this.#self));
    }
    return { signer: this.#signers.get(token) };
  }

  standingOf({ hash, signer }: Credential): Standing {
    const accounts =
      signer === undefined ? [] : [this.#self, ...this.#options.roster.seats.map((seat) => seat.account)];
    if (accounts.some((account) => account.toLowerCase() === signer)) return { isValidator: true };
    if (hash === undefined) return { refusal: "missing" };
    const user = this.ledger.state.hashes.get(hash);
    if (user === undefined) return { refusal: "unknown" };
    const isIts = (machine: Machine): boolean => machine.hash === hash && machine.removedUnder === undefined;
    const machine = user.hash === hash ? undefined : this.ledger.state.machines.values().find(isIts);
    const state = user.hash === hash || machine !== undefined ? stateOf(user, this.now()) : "revoked";
    return state === "active" ? { user, machine } : { refusal: state };
  }

  /** Whether a CometBFT node may be connected, and thereby read the chain. */
  admitsPeer(id: string): boolean {
    const { closed, peers, next, users } = this.ledger.state;
    if (this.#peerIds().includes(id)) return true;
    if (this.admission.isPending) return false;
    if (!closed) return true;
    const last = peers.get(id);
    if (last === null || (last !== undefined && next <= last + PEER_GRACE_BLOCKS)) return true;
    return [...users.values()].some((user) => user.follower === id && stateOf(user, this.now()) === "active");
  }

  /** Fetches the other validators' upload counts, and saves all. One that does not answer is asked next time. */
  async exchangeUploads(): Promise<void> {
    const others = reachableMembers(this.#options.roster.seats).filter(({ account }) => account !== this.#self);
    const fetching = others.map(async ({ account, url }) => {
      const today = dayOf(this.now());
      const response = await fetchWithCredentials(
        `${url}${UPLOADS_PATH}?from=${(this.#exchanged.get(account) ?? 1) - 1}`,
        {
          redirect: "error",
          signal: AbortSignal.timeout(EXCHANGE_MS),
        },
      );
      this.uploads.merge(await response.json());
      this.#exchanged.set(account, today);
    });
    await Promise.allSettled(fetching);
    await this.uploads.save(this.now());
  }

  /** The wei of a user's compute quota that a period has used. */
  computeUsedBy(user: User, period: Period): bigint {
    return totalOf(user, "compute", period) + weiOfThreadMicros(this.scheduler?.usageOf(user.name, period).micros ?? 0);
  }

  /** @param month A time in the month to report, in place of each user's current period. */
  report(users: Iterable<User>, month?: number): UsageReport {
    const rows = Array.from(users, (user) => {
      const { name, expires, per, compute, storage, outputs = null, stake } = user;
      const period = month === undefined ? periodOf(per, this.now()) : periodOf("month", month);
      const { bytes, outputBytes } = this.uploads.totalOf(name, period);
      const { micros = 0, gpuMicros = 0, jobs = 0 } = this.scheduler?.usageOf(name, period) ?? {};
      const time = this.time.totalOf(name, period);
      const hoursOf = (us: number): number => threadHoursOf(weiOfThreadMicros(us));
      return {
        ...{ name, state: stateOf(user, this.now()) },
        expires: expires === null ? null : new Date(expires * 1000).toISOString(),
        ...{ per, from: startOf(period.from), until: startOf(period.until) },
        ...{ computeUsed: String(this.computeUsedBy(user, period)), computeQuota: compute },
        jobs: Number(totalOf(user, "jobs", period)) + jobs,
        ...{ uploadedBytes: bytes, storageQuota: storage, outputBytes, outputQuota: outputs, stake },
        ...(user.machines !== undefined && { machines: user.machines }),
        ...(user.isAdministrator && { isAdministrator: true as const }),
        time: time && {
          ...time,
          threadHours: time.threadHours + hoursOf(Math.max(0, micros - GPU_THREADS * gpuMicros)),
          gpuHours: time.gpuHours + hoursOf(gpuMicros),
        },
      };
    });
    return { closed: this.isClosed, block: this.ledger.state.next - 1, users: rows };
  }

  #peerIds(): string[] {
    return this.#options.roster.seats.map(({ consensusPeer }) => consensusPeer.split("@")[0] as string);
  }

  /** @returns Whether a validator has come or gone. */
  #notePeers(): boolean {
    const { peers, next } = this.ledger.state;
    const current = this.#peerIds();
    const come = current.filter((id) => peers.get(id) !== null);
    const gone = [...peers].filter(([id, last]) => last === null && !current.includes(id));
    for (const id of come) peers.set(id, null);
    for (const [id] of gone) peers.set(id, next);
    return come.length + gone.length > 0;
  }
}
