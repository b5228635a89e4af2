import type { CommandContext } from "../../commands/context.ts";
import { fleetCommand } from "../../commands/fleet.ts";
import { keepPassword } from "../../commands/service-password.ts";
import { stakeGas } from "../../commands/stake-gas.ts";
import { setAnyway } from "../../idle/anyway.ts";
import { announceIntent, clearIntent } from "../../idle/intent.ts";
import { endPause, setPause } from "../../idle/pause.ts";
import type { Outcome, Step } from "../owner-view.ts";
import { noteProgress, type Progress } from "../progress.ts";
import type { ActName, Asked } from "../requests.ts";
import { begin } from "./begin.ts";
import { join, leave } from "./join.ts";
import { plan } from "./plan.ts";
import { prices } from "./prices.ts";
import { listenAt, newCode, start, stop } from "./run.ts";
import { saveSettings } from "./settings.ts";
import { faucet, stake, takeOut } from "./stake.ts";
import { backup, importWallet, nameWallet, newWallet } from "./wallet.ts";

/** Something that the owner can ask for. */
export interface Act<Name extends ActName> {
  /** Where it is offered. Elsewhere it is refused: a tab that was left open does nothing a second time. */
  readonly at: readonly Step["name"][] | ((step: Step) => boolean);
  /** Whether what the chain said before still holds afterwards. */
  readonly isLocal?: true;
  run(context: CommandContext, asked: Asked<Name>): Promise<Omit<Outcome, "done"> | undefined> | Promise<void>;
}

const ANYWAY_MS = 3_600_000;
const OFFERS = ["money", "stake", "consent"] as const;
const RUNS = ["run", "seat"] as const;

const notes =
  (changes: Progress) =>
  ({ loaded }: CommandContext) =>
    noteProgress(loaded.stateDir, changes);

function mayGoBack(step: Step): boolean {
  if (step.name === "run") return step.mayChange;
  return "offer" in step ? !step.offer.changes : ["connect", "prices", "wallet", "plan"].includes(step.name);
}

export const ACTS: { readonly [Name in ActName]: Act<Name> } = {
  begin: { at: ["begin"], run: begin },
  back: { at: mayGoBack, run: notes({ beginsAgain: true, owner: undefined }) },
  staysOn: { at: ["begin", "plan", "run", ...OFFERS], isLocal: true, run: notes({ staysOn: true }) },
  prices: { at: ["prices"], run: prices },
  unlock: { at: ["unlock"], run: async ({ loaded }, { password }) => void (await keepPassword(loaded, password)) },
  newWallet: { at: ["wallet"], run: newWallet },
  importWallet: { at: ["wallet"], run: importWallet },
  nameWallet: { at: ["wallet"], run: nameWallet },
  backup: { at: ["backup", "run"], isLocal: true, run: backup },
  backedUp: { at: ["backup"], isLocal: true, run: notes({ needsBackup: undefined }) },
  plan: { at: ["plan", "run", ...OFFERS], isLocal: true, run: plan },
  dropPlan: { at: OFFERS, isLocal: true, run: notes({ plan: undefined }) },
  faucet: { at: ["money"], run: faucet },
  stake: { at: ["stake"], run: stake },
  gas: {
    at: (step) => step.name === "run" && step.funds?.refill === "wallet",
    run: (context, { password }) => stakeGas(context, undefined, { walletPassword: password }),
  },
  takeOut: { at: (step) => step.name === "run" && step.funds?.hasWallet === true, run: takeOut },
  start: { at: RUNS, isLocal: true, run: start },
  stop: { at: RUNS, isLocal: true, run: stop },
  pause: { at: RUNS, isLocal: true, run: ({ loaded }) => setPause(loaded.stateDir, {}) },
  finish: { at: ["run"], isLocal: true, run: async ({ loaded }) => announceIntent(loaded.stateDir, "finish") },
  resume: {
    ...{ at: RUNS, isLocal: true },
    run: async ({ loaded }) => {
      clearIntent(loaded.stateDir, "finish");
      endPause(loaded.stateDir, Date.now());
    },
  },
  computeNow: {
    ...{ at: (step) => step.name === "run" || (step.name === "seat" && step.publicNode !== undefined), isLocal: true },
    run: ({ loaded }, { on }) => setAnyway(loaded.stateDir, on ? Date.now() + ANYWAY_MS : undefined),
  },
  settings: { at: (step) => "settings" in step && step.settings !== undefined, isLocal: true, run: saveSettings },
  // Posting takes much of the SDK that nothing else here does.
  practise: { at: ["run"], isLocal: true, run: async (context) => (await import("./practise.ts")).practise(context) },
  newCode: { at: (step) => step.name === "run" && step.cafe?.line !== undefined, isLocal: true, run: newCode },
  listenAt: { at: (step) => step.name === "run" && step.cafe !== undefined, isLocal: true, run: listenAt },
  admit: { at: ["run"], isLocal: true, run: (context, { seat }) => fleetCommand(context, { days: 1, admit: seat }) },
  join: { at: (step) => step.name === "seat" || (step.name === "begin" && step.maySit), run: join },
  leave: { at: ["seat"], run: leave },
};
