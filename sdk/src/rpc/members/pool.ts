import { sleep } from "../../abort.ts";
import { JOIN_METHOD, PROFILE_METHOD, STOP_METHOD } from "../../access/methods.ts";
import { backoffDelay } from "../../backoff.ts";
import { failure } from "../../errors/failure.ts";
import { ALLOWANCE_METHOD } from "../../protocol/access.ts";
import { RELAY_METHOD } from "../../protocol/relay.ts";
import { steadyNow } from "../../steady-time.ts";
import type { EndpointHealth } from "../endpoint.ts";
import { type MemberNotice, RpcPool, type RpcPoolOptions, withoutSecrets } from "../pool.ts";
import type { RpcAnswer, RpcPayload } from "../transport.ts";
import { kindOf, pinning } from "./questions.ts";
import { agreed, contradicts, isClaim, isYes, middle, repeated } from "./verdicts.ts";
import { type Hearing, hear, inOrder, Voice } from "./voices.ts";

const HEAD: RpcPayload = { id: 0, jsonrpc: "2.0", method: "eth_blockNumber", params: [] };
/** Blocks that a member may be behind two others. */
const LAG = 2;
/** Rounds in which a second member is waited for that lacks a block, or asks for patience. */
const ROUNDS_BEHIND = 12;
/** Milliseconds before the same is said again. */
const QUIET_MS = 60_000;

type Enough = (answers: readonly RpcAnswer[]) => boolean;
const two: Enough = ({ length }) => length >= 2;
const sameOrThree: Enough = (answers) => answers.length >= 3 || repeated(answers) !== undefined;
const valuesOf = ({ answers }: Hearing): RpcAnswer[] => [...answers.values()];

/**
 * The members of a network of one's own as one RPC address. The two nearest are asked at once, and what they both say counts;
 * where they differ a third one decides, and whom two contradict is left out. See docs/design/network.md.
 */
export class MemberPool extends RpcPool {
  protected override endpoints: readonly Voice[];
  readonly #said = new Map<string, number>();
  #lookedAt = Number.NEGATIVE_INFINITY;

  constructor(urls: readonly string[], options: RpcPoolOptions = {}) {
    super(urls, options);
    this.endpoints = [...new Set(urls)].map((url) => new Voice(url, this.options));
  }

  override health(): readonly EndpointHealth[] {
    const preferred = inOrder(this.endpoints).slice(0, 2);
    return this.endpoints.map((voice) => {
      const { lied, isMute, isTroubled } = voice;
      const health = voice.health(steadyNow());
      return lied === undefined
        ? { ...health, ok: health.ok && !isMute && !isTroubled, isPreferred: preferred.includes(voice) }
        : { ...health, ok: false, lied };
    });
  }

  /** Takes in that members have come and gone. The last address stays in any case. */
  change(added: readonly string[], removed: readonly string[]): void {
    const fresh = added.filter((url) => this.endpoints.every((voice) => voice.url !== url));
    const kept = this.endpoints.filter(({ url }) => !removed.includes(url));
    const now = [...kept, ...fresh.map((url) => new Voice(url, this.options))];
    if (inOrder(now).length > 0) this.endpoints = now;
  }

  override async ask(payload: RpcPayload): Promise<RpcAnswer> {
    // Of two members that sent the same permit, one would pay for a transaction that fails. Two would both send CON.
    if (
      this.endpoints.length === 1 ||
      [RELAY_METHOD, ALLOWANCE_METHOD, JOIN_METHOD, PROFILE_METHOD, STOP_METHOD].includes(payload.method)
    )
      return super.ask(payload);
    if (steadyNow() - this.#lookedAt > this.options.checkEveryMs) this.#look();
    if (payload.method === HEAD.method) return { id: payload.id, result: await this.#head() };
    const kind = kindOf(payload);
    if (kind === "guess") return middle(valuesOf(await this.#hear(payload, sameOrThree)));
    if (kind === "pool") return this.#either(payload);
    const pinned = pinning(payload);
    if (pinned === undefined) return this.confirmed(payload);
    // Mostly both are at the same block.
    const answers = valuesOf(await this.#hear(payload, two));
    return (answers.length === 1 ? answers[0] : repeated(answers)) ?? this.confirmed(pinned(await this.#head()));
  }

  /**
   * What two members say of a given block.
   *
   * @param mayBeAlone Whether one is believed where no other answers.
   */
  async confirmed(payload: RpcPayload, mayBeAlone = true): Promise<RpcAnswer> {
    const isEnough: Enough = (answers) => (answers.length < 3 ? repeated : agreed)(answers) !== undefined;
    const heard = await this.#hear(payload, isEnough);
    const answers = valuesOf(heard);
    const isAlone = answers.length === 1 && (mayBeAlone || this.endpoints.length === 1);
    const truth = isAlone ? answers[0] : (agreed(answers) ?? answers.find((answer) => !isClaim(answer)));
    if (truth === undefined) {
      const who = [...heard.answers.keys()].map(({ url }) => withoutSecrets(url)).join(" and ");
      throw failure("CHAIN_UNAVAILABLE", `No other validator confirms ${who}'s answer to ${payload.method}.`, {
        hint: "One of the two is dishonest or faulty: tell the validators, and try again when a third one answers.",
        details: { method: payload.method, meaning: "down" },
      });
    }
    for (const [voice, answer] of heard.answers) {
      if (answer === truth || voice.lied !== undefined || !contradicts(answer, truth)) continue;
      voice.lied = `answered ${payload.method} unlike two other validators`;
      this.#say("lied", voice, `${voice.lied}, and is not asked any more`);
    }
    return truth;
  }

  /** The newest block that two members have, in hexadecimal. */
  async #head(): Promise<string> {
    const { answers } = await this.#hear(HEAD, sameOrThree);
    const asked = [...answers.keys()];
    const head = asked.length === 1 ? asked[0]?.head : this.#commonHead();
    if (!Number.isSafeInteger(head)) throw this.unavailable(HEAD.method, "unanswered");
    for (const voice of asked) this.#isBehind(voice);
    return `0x${head?.toString(16)}`;
  }

  /** The second highest that was told: one liar neither raises it, nor holds it back. */
  #commonHead(): number | undefined {
    const heads = inOrder(this.endpoints).flatMap(({ head = Number.NaN }) =>
      Number.isSafeInteger(head) ? [head] : [],
    );
    return heads.sort((a, b) => b - a)[1];
  }

  #isBehind(voice: Voice): boolean {
    const lag = (this.#commonHead() ?? 0) - (voice.head || 0);
    if (lag <= LAG) return false;
    voice.isTroubled = true;
    this.#say("behind", voice, `is ${lag} blocks behind two other validators; using those instead`);
    return true;
  }

  /** A transaction goes to two members, so that none can keep it back. */
  async #either(payload: RpcPayload): Promise<RpcAnswer> {
    const heard = await this.#hear(payload, two);
    const answers = valuesOf(heard);
    const yes = answers.find(isYes);
    // One that did not answer may have it: what the others say of it then is no refusal.
    if (yes === undefined && payload.method === "eth_sendRawTransaction" && heard.silences.includes("unanswered")) {
      throw this.unavailable(payload.method, "unanswered");
    }
    return yes ?? (answers[0] as RpcAnswer);
  }

  /** Gives one answer at least, and one alone only where no other member is to be had. Throws `CHAIN_UNAVAILABLE`. */
  async #hear(payload: RpcPayload, isEnough: Enough): Promise<Hearing> {
    const { rounds, backoffMs } = this.options;
    const { signal } = this.closed;
    const isLogs = payload.method === "eth_getLogs";
    for (let round = 1, waits = 1; ;) {
      const now = steadyNow();
      if (isLogs) for (const voice of this.endpoints) void voice.retryLogs(now, signal);
      const believed = inOrder(this.endpoints).filter((voice) => !isLogs || voice.tellsLogs(now));
      if (believed.length === 0) throw this.unavailable(payload.method, "logless");
      const willing = believed.filter(({ toldUntil }) => toldUntil <= now);
      const heard = await hear(willing, payload, isEnough, signal);
      const [first, second] = heard.answers.keys();
      if (isLogs && first !== undefined) this.logsFrom = first;
      if (second !== undefined) return heard;
      const isLimited = willing.length < believed.length || heard.silences.includes("limited");
      const later = isLimited ? "limited" : heard.silences.find((meaning) => meaning === "behind");
      if (first !== undefined && later === undefined) {
        if (believed.length > 1)
          this.#say("alone", first, "is the only validator that answers: its answers are unchecked");
        return heard;
      }
      const isOver = later === undefined ? ++round > rounds : ++waits > ROUNDS_BEHIND;
      const isUnsure = heard.silences.includes("unanswered") || (first !== undefined && kindOf(payload) === "pool");
      if (isOver) throw this.unavailable(payload.method, isUnsure ? "unanswered" : (later ?? heard.silences.at(-1)));
      await sleep(later === undefined ? backoffDelay(round - 2, backoffMs) : backoffMs, signal);
    }
  }

  /** Measures how far each member is, and how it is; nobody waits for that. */
  #look(): void {
    const began = steadyNow();
    this.#lookedAt = began;
    for (const voice of inOrder(this.endpoints)) {
      const measured = ({ answers }: Hearing): void => {
        if (answers.size === 0) return;
        voice.delayMs = steadyNow() - began;
        voice.isTroubled = this.#isBehind(voice);
      };
      hear([voice], HEAD, two, this.closed.signal).then(measured, () => undefined);
    }
  }

  #say(kind: MemberNotice["kind"], { url }: Voice, what: string): void {
    const [key, now] = [`${kind} ${url}`, steadyNow()];
    if (now < (this.#said.get(key) ?? Number.NEGATIVE_INFINITY) + QUIET_MS) return;
    this.#said.set(key, now);
    this.options.onNotice?.({ kind, url, message: `${withoutSecrets(url)} ${what}.` });
  }
}
