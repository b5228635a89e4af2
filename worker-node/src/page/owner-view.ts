// What the page shows to the machine's owner alone. Amounts in CON or coins, times in Unix seconds.
import type { PriceKind } from "../commands/price-questions.ts";
import type { Exposure } from "../strategy/exposure.ts";
import type { ActName } from "./requests.ts";
import type { SettingsForm } from "./settings-form.ts";

/** What the last week says of staking: it would have paid, there was no work for this machine, or it would have cost. */
export type Verdict = "pays" | "no-work" | "costs";

/** Stake that is about to be given to this machine. */
export interface Offer {
  readonly con: string;
  readonly verdict: Verdict;
  readonly exposure: Exposure<number>;
  /** Whether it changes stake that is there. */
  readonly changes: boolean;
  readonly playMoney: boolean;
}

/** What has to be sent somewhere, to the digit. */
export interface Wanted {
  readonly to: string;
  readonly con: string | undefined;
  readonly coins: string | undefined;
}

/** Where the owner's CON are. */
export interface Funds {
  readonly owner: string;
  /** Whether the owner's key is on this machine. */
  readonly hasWallet: boolean;
  readonly wallet: number;
  /** Earned, and not in the wallet yet. */
  readonly credit: number;
  /** What this machine works with. */
  readonly staked: number;
  /** Taken from this machine, and still held by its results. */
  readonly bound: number;
  /** Staked, and given to no machine. */
  readonly free: number;
  readonly leaving: readonly { readonly con: number; readonly readyAt: number; readonly isReady: boolean }[];
  readonly exposure: Exposure<number>;
  readonly playMoney: boolean;
  /** Where the operator needs more for gas: `wallet` if the owner's CON pay for that. */
  readonly refill: Wanted | "wallet" | undefined;
}

/** What a worker that is off leaves unguarded. */
export interface AtRisk {
  readonly con: number;
  /** A time that is past means at once. */
  readonly backBy: number;
  /** From when on it can be off, if it takes no new work; undefined while that is not known. */
  readonly safeAt?: number | undefined;
}

export interface RunStep {
  readonly name: "run";
  readonly running: boolean;
  readonly withMachine: boolean;
  /** Whether the network is this machine's own one to try things on. */
  readonly isLocal: boolean;
  /** Whether nothing keeps it from choosing another network. */
  readonly mayChange: boolean;
  /** Whether the page has staked for it within a day. */
  readonly isNew: boolean;
  /** Whether it was started since. */
  readonly hasRun: boolean;
  readonly paused: boolean;
  /** Whether it takes no new work, so that the machine can be switched off. */
  readonly finishing?: boolean | undefined;
  /** Set if it has a schedule: whether that holds it back now, and until when it computes all the same. */
  readonly rests: { readonly isNow: boolean; readonly anywayUntil: number | undefined } | undefined;
  /** Undefined while they cannot be changed. */
  readonly settings: SettingsForm | undefined;
  /** The names of the jobs that it is working on. */
  readonly jobs: readonly string[];
  /** If it stops now, or since it has. */
  readonly atRisk: AtRisk | undefined;
  /** Results that wait for their pay. */
  readonly unpaid: number;
  /** Whether the local network should be given something to do. */
  readonly wantsPractice: boolean;
  /** Undefined while the chain cannot be read. */
  readonly funds: Funds | undefined;
  readonly cafe: Cafe | undefined;
  /** The web app by whose address the network was named. */
  readonly app: string | undefined;
  /** Set on a machine that has joined with an invitation: its stake and pay are the network's business. */
  readonly lab?: { readonly host: string } | undefined;
}

/** An address of this machine, and who gets at it: itself, a private network, or perhaps everybody. */
export interface HubAddress {
  readonly host: string;
  readonly reach: "own" | "private" | "public";
}

/** A machine with seats. */
export interface Cafe {
  /** With this seats join; there is one while the worker runs. */
  readonly line: string | undefined;
  /** Where it listens for them. */
  readonly address: HubAddress;
  /** Where else it could. */
  readonly others: readonly HubAddress[];
}

export interface SeatStep {
  readonly name: "seat";
  readonly hub: string;
  readonly running: boolean;
  readonly withMachine: boolean;
  readonly paused: boolean;
  /** What it does, by a code and in the worker's own words. */
  readonly state: { readonly code: string; readonly text: string } | undefined;
  /** Set if the coordinator is a public one. */
  readonly publicNode?: PublicNode | undefined;
  /** Undefined in a private fleet, whose coordinator sets them. */
  readonly settings: SettingsForm | undefined;
}

/** The configuration is invalid. */
export interface MistakeStep {
  readonly name: "mistake";
  /** Names the file and the key or line. */
  readonly problem: string;
  /** Set if the worker is off although results depend on it. */
  readonly atRisk: AtRisk | undefined;
  /** Undefined if the file is not TOML. */
  readonly settings: SettingsForm | undefined;
}

/** A node of a public fleet, which is paid at a key of its own. */
export interface PublicNode {
  /** Its coordinator. */
  readonly url: string;
  /** Undefined if its key cannot be read. */
  readonly address: string | undefined;
  /** Holds the key. */
  readonly keyFolder: string;
  /** Set if it has a schedule, with the time until which it computes all the same. */
  readonly rests: { readonly anywayUntil: number | undefined } | undefined;
  /** Undefined until the coordinator has sent its first statement. */
  readonly account: NodeAccount | undefined;
}

/** What this machine would have had of a public fleet in the last hour. */
export interface ExpectedPay {
  readonly hourlyCon: number;
  readonly busyPercent: number;
}

/** What the owner reads before joining a public fleet. An estimate is undefined if the fleet has had no such nodes. */
export interface FleetTerms extends Pick<NodeAccount, "sharePercent" | "holdBackPercent" | "holdBackDays"> {
  readonly url: string;
  /** Until a new node's first task, while the fleet has work. */
  readonly waitSeconds: number | undefined;
  readonly firstDay: ExpectedPay | undefined;
  readonly later: ExpectedPay | undefined;
}

/** A public coordinator's terms, and its last statement. */
export interface NodeAccount {
  readonly at: number;
  readonly sharePercent: number;
  readonly holdBackPercent: number;
  readonly holdBackDays: number;
  /** Waits for the market's payment, and is not part of `earned`. */
  readonly pending: number;
  readonly earned: number;
  readonly heldBack: number;
  readonly due: number;
  readonly paid: number;
  readonly isExcluded: boolean;
  readonly isPayoutBlocked: boolean;
}

/** Where the owner stands, on the way from nothing to a machine that earns. */
export type Step =
  | { readonly name: "begin"; readonly network: string; readonly role: "machine" | "cafe"; readonly maySit: boolean }
  | { readonly name: "unlock" | "backup" | "plan" }
  | { readonly name: "connect"; readonly failure: Failure | undefined }
  | PricesStep
  | { readonly name: "wallet"; readonly found: string | undefined }
  | { readonly name: "money"; readonly offer: Offer; readonly wanted: Wanted; readonly faucet: string | undefined }
  | { readonly name: "stake"; readonly offer: Offer; readonly gas: number; readonly paysInCon: boolean }
  | {
      readonly name: "consent";
      readonly offer: Offer;
      readonly commands: readonly string[];
    }
  | MistakeStep
  | RunStep
  | SeatStep;

export interface PricesStep {
  readonly name: "prices";
  readonly asks: readonly PriceKind[];
  /** One of which the answers have to be in; any if there is none. */
  readonly currencies: readonly string[];
}

/** An error, to be told by its code. */
export interface Failure {
  readonly code: string;
  readonly message: string;
  readonly hint: string;
  /** What was asked for; the same code may need other advice there. */
  readonly act?: ActName;
}

export interface OwnerView {
  readonly step: Step;
  /** Public fleets that this machine no longer works for. */
  readonly leftFleets: readonly PublicNode[];
  /** What is being done, whichever tab has asked for it. */
  readonly doing: ActName | undefined;
  /** Why the last thing that was asked for was not done. */
  readonly failure: Failure | undefined;
}

/** How an act ended. */
export interface Outcome {
  readonly done: boolean;
  /** Something to save. */
  readonly file?: { readonly name: string; readonly text: string };
  /** Set instead of joining a public fleet, until the owner accepts them. */
  readonly terms?: FleetTerms;
}
