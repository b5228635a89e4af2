import type { Output } from "@conun/cli-kit/internal";
import { describeError } from "@conun/sdk";
import pTimeout from "p-timeout";
import type { CommandContext } from "../commands/context.ts";
import { hasOperator } from "../commands/operator.ts";
import { passwordBeside } from "../commands/service-password.ts";
import { loadAgain } from "../config/load.ts";
import { workerError } from "../errors.ts";
import { Access } from "./access.ts";
import { ACTS, type Act } from "./acts/acts.ts";
import type { OwnerSide } from "./owner-routes.ts";
import type { Failure, Outcome, OwnerView, Step } from "./owner-view.ts";
import { leftFleetsOf } from "./public-node.ts";
import type { ActName, OwnerRequest } from "./requests.ts";
import { readStanding } from "./standing.ts";
import { type Heard, mistakeStep, stepOf } from "./step.ts";

/** How long what the chain said is good for: while somebody waits for money, and later. */
const GOOD_MS = { settingUp: 2_000, running: 8_000 } as const;
/** How long a view waits for the chain, and the chain may take. */
const CHAIN_MS = { view: 2_500, most: 30_000 } as const;

/** The owner's side of the page: tells where the owner stands, and does one thing at a time. */
export class Desk implements OwnerSide {
  readonly access: Access;
  #given: CommandContext;
  #step: Step | undefined;
  #doing: ActName | undefined;
  #failure: Failure | undefined;
  #heard: Heard = {};
  #heardAt = 0;
  #hearing: Promise<void> | undefined;

  constructor(context: CommandContext) {
    this.#given = context;
    this.access = new Access(context.loaded.stateDir);
  }

  /** With the configuration as it is now. While that is invalid, it has the last valid one, and the view has the error. */
  get context(): CommandContext {
    this.#reload();
    return this.#given;
  }

  /** What is wrong with the configuration; undefined while it is valid. */
  get mistake(): string | undefined {
    return this.#reload();
  }

  #reload(): string | undefined {
    try {
      this.#given = { ...this.#given, loaded: loadAgain(this.#given.loaded) };
      return undefined;
    } catch (error) {
      return describeError(error).message;
    }
  }

  async view(): Promise<OwnerView> {
    // Halfway through an act, files and chain tell of steps that nobody should be led to.
    if (this.#doing === undefined || this.#step === undefined) {
      const step = await this.#stepNow(CHAIN_MS.view);
      if (this.#doing === undefined || this.#step === undefined) this.#step = step;
    }
    const step = this.#step;
    const leftFleets = await leftFleetsOf(this.#given.loaded, step.name === "seat" ? step.hub : undefined);
    return { step, leftFleets, doing: this.#doing, failure: this.#failure };
  }

  act(request: OwnerRequest): Promise<Outcome> | undefined {
    if (this.#doing !== undefined) return undefined;
    this.#doing = request.act;
    this.#failure = undefined;
    return this.#run(request)
      .catch((error: unknown) => {
        this.#failure = { ...failureOf(error), act: request.act };
        return { done: false };
      })
      .finally(() => {
        this.#doing = undefined;
      });
  }

  async #run(request: OwnerRequest): Promise<Outcome> {
    const { at, isLocal, run } = ACTS[request.act] as Act<ActName>;
    const step = await this.#stepNow(isLocal && this.#step?.name === "run" ? 0 : CHAIN_MS.most);
    if (!(typeof at === "function" ? at(step) : at.includes(step.name))) {
      throw workerError("STEP_PAST", `"${request.act}" is not offered at "${step.name}".`);
    }
    this.#step = step;
    try {
      const more = await run(step.name === "mistake" ? this.context : this.#acting(), request);
      if (request.act === "begin") this.#followConfiguredNetwork();
      return { done: true, ...more };
    } finally {
      // A machine may have joined although its start has failed.
      if (request.act === "join" && hasOperator(this.#given.loaded)) this.#followConfiguredNetwork();
      if (!isLocal) [this.#heard, this.#heardAt, this.#hearing] = [{}, 0, undefined];
    }
  }

  /** From now on the file says which network it is, and not the page's `--network`. */
  #followConfiguredNetwork(): void {
    this.#given = { ...this.#given, loaded: loadAgain(this.#given.loaded, { network: undefined }) };
  }

  /** Commands run with it ask nothing at the terminal behind the page: the owner has agreed, and passwords are given. */
  #acting(): CommandContext {
    const { loaded, out, signal } = this.context;
    const { signer, password_file: file = passwordBeside(loaded) } = loaded.config.key;
    const quiet: Output = { ...out, live: false, note: () => undefined, result: () => undefined };
    return {
      loaded: signer ? loaded : loadAgain(loaded, { "key.password_file": file }),
      out: quiet,
      yes: true,
      signal,
    };
  }

  async #stepNow(patienceMs: number): Promise<Step> {
    try {
      const { mistake } = this;
      if (mistake !== undefined) return await mistakeStep(this.context, mistake);
      const context = this.#acting();
      return await stepOf(context, () => this.#hear(context, patienceMs));
    } catch (error) {
      return { name: "connect", failure: failureOf(error) };
    }
  }

  async #hear(context: CommandContext, patienceMs: number): Promise<Heard> {
    const good = this.#step?.name === "run" ? GOOD_MS.running : GOOD_MS.settingUp;
    if (this.#hearing === undefined && Date.now() - this.#heardAt > good) {
      const signal = AbortSignal.any([context.signal, AbortSignal.timeout(CHAIN_MS.most)]);
      const hearing: Promise<void> = readStanding({ ...context, signal })
        .then(
          (standing): Heard => ({ standing }),
          (error: unknown): Heard => ({ failure: failureOf(error) }),
        )
        .then((heard) => {
          // What was asked before an act ended is of no use.
          if (this.#hearing === hearing) [this.#heard, this.#heardAt, this.#hearing] = [heard, Date.now(), undefined];
        });
      this.#hearing = hearing;
    }
    if (this.#hearing) await pTimeout(this.#hearing, { milliseconds: Math.max(1, patienceMs), message: false });
    return this.#heard;
  }
}

function failureOf(error: unknown): Failure {
  const { code, message, hint, causes } = describeError(error);
  // A worker that did not start has said why in its log.
  const said = code === "SERVICE_FAILED" ? /^error ([A-Z_]+):/.exec(causes[0] ?? "")?.[1] : undefined;
  return { code: said ?? code, message: [message, ...causes].join(" "), hint };
}
