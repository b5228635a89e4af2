import { id, toBeHex } from "ethers";
import { pickOf } from "../../../sdk/src/dispute/game/midpoints.ts";
import { NO_SEGMENT } from "../../../sdk/src/dispute/game/words.ts";
import type { AbiParameter } from "../../../sdk/src/protocol/abi/types.ts";
import { backupAttempt } from "../../../sdk/src/protocol/backups.ts";
import type { AssignmentRef } from "../../../sdk/src/protocol/dispute.ts";
import { nextAttempt } from "../../../sdk/src/protocol/filling.ts";
import type { JobSpec } from "../../../sdk/src/protocol/market.ts";
import type { Address, Hex, JobId } from "../../../sdk/src/protocol/primitives.ts";
import { type Fields, fits, Misfit, shapeOf } from "../chain/codec.ts";
import type { Games } from "../players/games.ts";
import { budgetOf, KINDS, type Kind, plannedJob } from "../players/requester.ts";
import { WAYS, type Way } from "../world/board.ts";
import { COIN } from "../world/prices.ts";
import type { Call } from "../world/scene.ts";
import { Filling, subjectOf } from "./filling.ts";
import type { Order } from "./move.ts";
import { type Asker, poolOf } from "./pools.ts";

/** The fields of a job that its author chooses; the others say what is computed, and are the same in all jobs. */
const CHOSEN =
  /^(programId|budget|taskFee|m..StepPrice|rampSeconds|replicas|maxReplicas|onNoQuorum|bond|auditRate|commitTimeout|challengeWindow|postingDeadline|callback|extension)$/;

const ACCOUNT = { name: "account", type: "address" };

/** Fills calls in the worlds of the market and its economy. */
export class Filler extends Filling {
  readonly #asker: Asker;
  readonly #games: Games;
  /** What the event says, and the arguments that are chosen so far. */
  readonly #known: Record<string, unknown>;

  constructor(asker: Asker, games: Games, order: Order, subject?: Fields) {
    super(order);
    this.#asker = asker;
    this.#games = games;
    const { scene, board } = asker.cast;
    const about = subject ?? subjectOf(scene, order);
    const job = board.jobs.get(about.jobId as Hex) ?? [...board.jobs.values()].find(({ spec }) => spec === about.spec);
    // Claims are made anew, of their parts.
    this.#known = { ...(job && { jobId: job.jobId, spec: job.spec }), ...about, claims: undefined };
    if (typeof about.description === "string") this.#known.descriptionHash = id(about.description);
  }

  /** @throws Misfit where no call can be made of it. */
  async call(): Promise<Call> {
    const { cast, from } = this.#asker;
    const name = this.order.call;
    if (!cast.scene.has(name)) throw new Misfit(`There is no ${name}.`);
    const { inputs, stateMutability, contract } = cast.scene.contracts.function(name);
    if (inputs.some(({ name }) => /^(calldatas|payloads?|data)$/.test(name))) await this.#takeOrder();
    const args = this.#fields(inputs, "");
    const value = stateMutability === "payable" ? await this.#coins(contract) : 0n;
    return { from, name, args, value, data: cast.scene.contracts.calldata(name, args) };
  }

  async #takeOrder(): Promise<void> {
    const { order } = this.order;
    this.wantsOrder = this.#known.calldatas === undefined;
    this.#known.payloads ??= this.#known.calldatas;
    if (order === undefined) return;
    const { name, data } = await new Filler(this.#asker, this.#games, order).call();
    const target = this.#asker.cast.scene.contracts.function(name).address;
    const lists = { targets: [target], values: [0n], calldatas: [data], payloads: [data] };
    Object.assign(this.#known, { target, value: 0n, data, payload: data }, lists);
  }

  /** Nothing, a coin, or what one of the contract's views says. */
  async #coins(contract: string): Promise<bigint> {
    const { scene } = this.#asker.cast;
    const views = [...scene.contracts.functions.values()].filter(
      (view) => view.contract === contract && view.inputs.length === 0 && /Bond|Pay|Price/.test(view.name),
    );
    const name = this.choose("value", [...views.map((view) => view.name), "nothing", "a coin"]);
    if (name === "nothing" || name === "a coin") return name === "nothing" ? 0n : COIN;
    return scene.read<bigint>(`${contract}.${name}`);
  }

  #fields(parameters: readonly AbiParameter[], prefix: string): Fields {
    const fields: Record<string, unknown> = {};
    for (const [i, parameter] of parameters.entries()) {
      const { name } = parameter;
      fields[name || i] = this.#known[name] = this.#value(parameter, prefix + name);
    }
    return fields;
  }

  #value(parameter: AbiParameter, path: string): unknown {
    const { name, components } = parameter;
    const known = this.#known[name.replace(/_$/, "")];
    const { element, length = 1 } = shapeOf(parameter);
    if (element !== undefined) {
      if (Array.isArray(known)) return known;
      const one = { ...element, name: name === "batches" ? "batch" : name.replace(/s$/, "") };
      return Array(length).fill(this.#value(one, path));
    }
    if (name === "spec") return this.#spec(components ?? []);
    if (name === "commitment") return this.#commitment();
    if (name === "segment") return this.#games.trail(this.#known.id).segment ?? NO_SEGMENT;
    if (name === "choice") return this.#pick();
    if (components !== undefined) return this.#fields(components, `${path}.`);
    const open = path.startsWith("claims.") || !fits(parameter, known) ? this.#open(name) : undefined;
    return this.#plain(parameter, path, open ?? (fits(parameter, known) ? known : undefined));
  }

  /** A slot of the batch that nobody holds or that a backup can take, if it can be the event's; or the next turn at the slot. */
  #open(name: string): number | undefined {
    const { scene, board } = this.#asker.cast;
    const job = board.jobs.get(this.#known.jobId as Hex);
    const batch = job?.batches[Number(this.#known.batch)];
    if (job === undefined || batch === undefined) return undefined;
    const turnAt = (slot: number): number | undefined =>
      nextAttempt(batch, slot, scene.now) ?? (slot === 0 ? backupAttempt(job.spec, batch, scene.now)?.turn : undefined);
    if (name === "turn") return turnAt(Number(this.#known.slot));
    if (name !== "slot") return undefined;
    const slots = [Number(this.#known.slot ?? 0), ...Array(batch.slots + 1).keys()];
    return slots.find((slot) => turnAt(slot) !== undefined);
  }

  /** Out of its pool, or another field of the event. */
  #plain(parameter: AbiParameter, path: string, usual: unknown): unknown {
    const pool = poolOf(parameter);
    const isId = /id$|project/i.test(parameter.name);
    const others = isId ? Object.keys(this.#known).filter((name) => /id$/i.test(name)) : [];
    const names = [
      ...(usual === undefined ? [] : ["usual"]),
      ...Object.keys(pool),
      ...others.map((one) => `its ${one}`),
    ];
    const name = this.choose(path, names);
    return name === "usual" ? usual : name.startsWith("its ") ? this.#known[name.slice(4)] : pool[name]?.(this.#asker);
  }

  /** The event's job, or a new one: as the SDK plans it, but for the fields that are named. */
  #spec(fields: readonly AbiParameter[]): unknown {
    if (this.#known.spec !== undefined) return this.#known.spec;
    const spec: Record<string, unknown> = {
      ...plannedJob(this.#asker.cast, this.#asker.from, this.choose("spec", KINDS) as Kind),
      salt: toBeHex(this.#asker.cast.board.jobs.size + this.#asker.nth, 32),
    };
    for (const field of fields.filter(({ name }) => CHOSEN.test(name))) {
      const value = this.#plain(field, `spec.${field.name}`, spec[field.name]);
      if (!fits(field, value)) throw new Misfit(`${field.name} is out of range.`);
      spec[field.name] = typeof spec[field.name] === "number" ? Number(value) : value;
    }
    // Its budget goes by its prices, unless that is named too.
    const isPlanned = spec.budget !== 0n && (this.order.args?.["spec.budget"] ?? "usual") === "usual";
    return isPlanned ? { ...spec, budget: budgetOf(this.#asker.cast, spec as unknown as JobSpec) } : spec;
  }

  #commitment(): unknown {
    const { cast, from } = this.#asker;
    const { jobId, batch, slot, turn = 0 } = this.#known as Partial<AssignmentRef>;
    const seen = this.#known.commitment === undefined ? [] : ["seen"];
    const way = this.choose("commitment", [...WAYS, ...seen]);
    if (way === "seen") return this.#known.commitment;
    if (!cast.board.jobs.has(jobId as Hex) || batch === undefined) throw new Misfit("There is no such batch.");
    const ref = { jobId: jobId as JobId, batch, slot: Number(slot ?? 0), turn: Number(turn) };
    if (!this.order.call.startsWith("market.pledge")) return cast.board.seal(from, ref, way as Way);
    return cast.board.pledge(this.#plain(ACCOUNT, "account", undefined) as Address, ref, way as Way);
  }

  #pick(): unknown {
    const { midpoints, segment } = this.#games.trail(this.#known.id);
    if (midpoints === undefined || segment === undefined) throw new Misfit("There is nothing to pick.");
    return pickOf(midpoints, segment, this.choose("choice", ["first", "last"]) === "first" ? 0 : midpoints.length);
  }
}
