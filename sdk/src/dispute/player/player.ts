import { abortable, sleep } from "../../abort.ts";
import { getGasFunds } from "../../client/actions/exchange.ts";
import { contractAddress } from "../../client/address.ts";
import { LOCAL_CHAIN_ID } from "../../client/client.ts";
import { newestBlock } from "../../client/head.ts";
import { signing } from "../../client/write.ts";
import { failure } from "../../errors/failure.ts";
import { chainError } from "../../errors/revert.ts";
import type { AssignmentRef } from "../../protocol/dispute.ts";
import { hasMembers } from "../../protocol/own-chain.ts";
import { type Hex, sameAddress } from "../../protocol/primitives.ts";
import { forgetBlocks, seenBlock } from "../../rpc/newest.ts";
import { MAX_POLLS } from "../../rpc/poll.ts";
import { gasPriceOf, workingCapital } from "../actions/bonds.ts";
import { getMoveGas, resolverGas } from "../actions/gas.ts";
import { getBondCredit } from "../actions/resolver.ts";
import { WITHDRAW_GAS } from "../game/cost.ts";
import { feeWorth } from "../game/game-moves.ts";
import { nextMoves } from "../game/next-moves.ts";
import { cheapestForm } from "../game/packing.ts";
import { type GameMove, MOVE_GAS, type MoveGas, type Play, type Policy } from "../game/play.ts";
import { keyOf } from "../game/words.ts";
import { DisputeReader, type Finding, type Seat, type Sight } from "./dispute-reader.ts";
import { type BookNews, GameBook } from "./game-book.ts";
import { GameKnowledge, replaysAtOnce } from "./knowledge.ts";
import { NextLook } from "./next-look.ts";
import { PlayedGames } from "./played-games.ts";
import type { PlayedGame, PlayerContext, PlayerEvent, PlayerOptions } from "./player-types.ts";
import { retryMs } from "./retry.ts";
import { moveCall, Sender, withdrawCall } from "./sender.ts";
import { Share } from "./share.ts";
import { FallbackRpcs, TraceProvider } from "./trace-provider.ts";

/** The block whose state is looked at. */
interface SeenBlock {
  readonly number: number;
  /** Unix seconds. */
  readonly timestamp: number;
}

/**
 * Plays all games that an account is a side of, on either side, by the rules of {@link nextMoves}; unattended, as long as
 * it runs. It keeps nothing: after a restart it finds its games on the chain, and what it knows in its source. Findings
 * are the caller's, and are told again after a restart.
 *
 * @example
 * const player = new DisputePlayer({ client, source: storageSource(client, storages), onEvent: log });
 * await player.start();
 * player.accuse({ jobId, batch: 0n, slot: 0, turn: 0, wrong: [3n] });
 */
export class DisputePlayer {
  readonly #options: PlayerOptions;
  readonly #context: PlayerContext;
  readonly #book: GameBook;
  readonly #reader: DisputeReader;
  readonly #knowledge: GameKnowledge;
  readonly #provider: TraceProvider;
  readonly #sender: Sender;
  readonly #fallbacks: FallbackRpcs;
  readonly #findings = new Map<string, Finding>();
  /** Findings about which nothing can be done any more, with the block at which that was seen. */
  readonly #past = new Map<string, number>();
  readonly #games: PlayedGames;
  readonly #next: NextLook;
  /** Games that are none of ours, nor about a result that we have to do with. */
  #others: ReadonlySet<Hex> = new Set();
  /** Gas of moves on this chain, once the resolver was asked. */
  #gas: MoveGas = MOVE_GAS;
  #wake = new AbortController();
  #woken = true;
  #head = "";
  /** Looks in a row that showed less of the chain than is known. */
  #short = 0;
  #stopping: AbortController | undefined;
  #running: Promise<void> | undefined;

  /** @throws ConunError `SIGNER_MISSING`, `RESOLVER_MISSING`. */
  constructor(options: PlayerOptions) {
    const { client, source, fromBlock = client.deployment.block } = options;
    const { address: me } = signing(client);
    const resolver = options.resolver ?? contractAddress(client, "disputeGame");
    const share = options.shares === true ? new Share(client.pollingMs) : undefined;
    const context = { client, resolver, me, tell: this.#tell, rouse: this.#rouse, share };
    this.#options = options;
    this.#context = context;
    this.#book = new GameBook(context, fromBlock);
    const { defends = "own", worthOf = (con: bigint) => con, memoryBytes = 2 ** 30 } = options;
    const reader = new DisputeReader(context, this.#book, { defends, worthOf });
    const knowledge = new GameKnowledge(source, memoryBytes);
    const fallbacks = new FallbackRpcs(context, options.mirrors);
    this.#reader = reader;
    this.#knowledge = knowledge;
    this.#fallbacks = fallbacks;
    this.#games = new PlayedGames(context, knowledge);
    this.#next = new NextLook(client.pollingMs);
    this.#provider = new TraceProvider(context, { knowledge, reader, fallbacks }, replaysAtOnce(source));
    this.#sender = new Sender(context);
  }

  /** Begins to play; the first look at the chain need not have succeeded yet. */
  async start(): Promise<void> {
    if (this.#running !== undefined) return;
    this.#stopping = new AbortController();
    this.#running = this.run(this.#stopping.signal);
  }

  /** Ends playing. Transactions that were sent stay with the transaction manager; games stand as they are. */
  async stop(): Promise<void> {
    this.#stopping?.abort(failure("TX_STOPPED", "The player was stopped."));
    await this.#running;
    this.#running = undefined;
  }

  /** Plays until the signal aborts. */
  async run(signal: AbortSignal): Promise<void> {
    for (let failures = 0; !signal.aborted;) {
      this.#wake = new AbortController();
      try {
        await this.#look(signal);
        failures = 0;
      } catch (error) {
        if (signal.aborted) break;
        failures++;
        this.#woken = true;
        const doing = "looking at the chain";
        this.#tell({ type: "trouble", doing, error: chainError(error, "Looking at the chain") });
      }
      await this.#pause(failures, AbortSignal.any([signal, this.#wake.signal])).catch(() => undefined);
    }
    await this.#fallbacks.close();
  }

  /** Something happened that it should see now. */
  wake(): void {
    this.#rouse();
  }

  /** A result is wrong: it is challenged as soon as that is worth it, and time. */
  accuse(finding: Finding): void {
    this.#findings.set(keyOf(finding), finding);
    this.#past.delete(keyOf(finding));
    this.#rouse();
  }

  /** A result is not to be challenged. Games that were begun are played on. */
  acquit(ref: AssignmentRef): void {
    this.#findings.delete(keyOf(ref));
  }

  /** The games that it is a side of, as they were last seen. */
  games(): readonly PlayedGame[] {
    return this.#games.all;
  }

  /** Games that run, and findings that may still be challenged: while there are any, it has something to do. */
  get open(): number {
    const findings = [...this.#findings.keys()].filter((key) => !this.#past.has(key));
    return this.#games.all.filter(({ end }) => end === undefined).length + findings.length;
  }

  /** Whether there is something to do about a result: a game of ours runs, or it may still be challenged. */
  isOpen(ref: AssignmentRef): boolean {
    const key = keyOf(ref);
    return this.isPlaying(ref) || (this.#findings.has(key) && !this.#past.has(key));
  }

  /** Whether a game of ours runs about a result. */
  isPlaying(ref: AssignmentRef): boolean {
    return this.#games.contested.has(keyOf(ref));
  }

  /** A game when it is over. */
  settled(id: Hex, signal?: AbortSignal): Promise<PlayedGame> {
    return this.#games.settled(id, signal);
  }

  /** Keep it: with it as `fromBlock` a player finds its games without reading the chain from the beginning. */
  get resumeBlock(): number {
    return this.#book.resumeBlock;
  }

  /** Wei of the chain's coin that so many challenges at a time take: bonds with room, and the gas of all moves. */
  async workingCapital(games = 1): Promise<bigint> {
    const { client, resolver } = this.#context;
    this.#gas = await getMoveGas(client, { resolver });
    return (await workingCapital(client, { games, resolver, gas: this.#policy.gas })).total;
  }

  get #policy(): Policy {
    return { minProfit: 0n, gas: this.#gas, ...this.#options.policy };
  }

  readonly #tell = (event: PlayerEvent): void => this.#options.onEvent?.(event);

  readonly #rouse = (): void => {
    this.#woken = true;
    this.#wake.abort();
  };

  /** Waits as it was told to, but not past what is due; unless the last look failed, or did not show all that is known. */
  async #pause(failures: number, signal: AbortSignal): Promise<void> {
    const { pause } = this.#options;
    if (pause !== undefined && failures === 0 && this.#short === 0) {
      const over = new AbortController();
      const due = this.#isIdle ? [] : [sleep(this.#next.inMs, over.signal)];
      return abortable(Promise.race([pause(), ...due]), signal).finally(() => over.abort());
    }
    return sleep(retryMs(this.#context.client.pollingMs, failures, this.#findings.size > 0), signal);
  }

  async #look(signal: AbortSignal): Promise<void> {
    const { client } = this.#context;
    const { provider, pollingMs } = client;
    const known = Math.max(seenBlock(provider), this.#sender.block);
    // Whoever woke it may know of something that came after the last look.
    const block = await newestBlock(client, this.#woken ? 0 : pollingMs / 2, signal);
    if (block.number < known) {
      if (++this.#short <= MAX_POLLS) return;
      forgetBlocks(provider, block.number);
      this.#sender.forgetBlock();
    }
    this.#short = 0;
    // Also where no block comes for long it is time to look some day: a node may have kept a move back.
    const isDue = !this.#isIdle && this.#next.isDue(block.timestamp);
    if (block.hash === this.#head && !this.#woken && !isDue) return;
    const woken = this.#woken;
    this.#woken = false;
    const news = await this.#book.read(block, signal);
    if (news === "all") this.#reader.forget();
    if (!this.#isIdle && (woken || this.#concerns(news) || this.#next.isDue(block.timestamp))) {
      const sight = await this.#reader.look(block.number, [...this.#findings.values()], signal);
      const price = await gasPriceOf(client);
      const ended = await this.#games.update(sight, signal);
      if (ended) await this.#takeOut(price, block.number, signal);
      this.#sortOut(sight, block.number, block.timestamp);
      const play = await this.#play(sight, block, price, signal);
      this.#next.plan(play, sight.view.findings, block.timestamp);
      const ours = new Set([...sight.games.values()].map(({ view }) => keyOf(view.game)));
      const others = this.#book.games.filter(({ id, game }) => !sight.games.has(id) && !ours.has(keyOf(game)));
      this.#others = new Set(others.map(({ id }) => id));
    }
    this.#head = block.hash;
  }

  /** Whether there is nothing to play, and nothing to challenge. */
  get #isIdle(): boolean {
    return this.#findings.size === 0 && this.#book.games.every((game) => this.#book.isDone(game));
  }

  #concerns(news: BookNews): boolean {
    return news === "all" || [...news].some((id) => !this.#others.has(id));
  }

  /** Forgets findings that came to nothing more so long ago that no reorganisation brings them back. */
  #sortOut({ view, games }: Sight, block: number, now: number): void {
    const { me } = this.#context;
    for (const { stands, windowEndsAt, wrong, ...ref } of view.findings) {
      const key = keyOf(ref);
      const played = (position: bigint): boolean =>
        [...games.values()].some(({ view: { game, clock } }) => {
          const own = sameAddress(game.challenger, me) && keyOf(game) === key;
          return own && game.position === position && clock.state === "over";
        });
      if (stands && now < windowEndsAt && !wrong.every(played)) {
        this.#past.delete(key);
        continue;
      }
      const since = this.#past.get(key) ?? block;
      this.#past.set(key, since);
      if (!this.#book.isDeep(since)) continue;
      this.#past.delete(key);
      this.#findings.delete(key);
    }
  }

  /** Coins that games left to us: whoever ends a game is paid at once, others are credited. */
  async #takeOut(price: bigint, block: number, signal: AbortSignal): Promise<void> {
    const { client, me, resolver } = this.#context;
    const credit = await getBondCredit(client, { resolver, account: me, signal });
    if (credit <= WITHDRAW_GAS * price) return;
    this.#sender.send(`withdraw/${credit}`, "withdraw", { ...withdrawCall(me), value: 0n }, block, signal);
  }

  async #play(sight: Sight, block: SeenBlock, gasPrice: bigint, signal: AbortSignal): Promise<Play> {
    const { client, me, resolver } = this.#context;
    this.#gas = await getMoveGas(client, { resolver, signal });
    const isQuick = client.chainId === LOCAL_CHAIN_ID || hasMembers(client.deployment);
    const { reserve = 0n, marginSeconds = isQuick ? 3 : 300 } = this.#options;
    const balance = await getGasFunds(client, { address: me, signal });
    const { defends } = sight;
    const own = { defends, knowledge: this.#knowledge.known, funds: balance, reserve, policy: this.#policy };
    const secrets = { challenger: me, defender: me, ...own };
    const play = nextMoves(sight.view, secrets, { now: block.timestamp, margin: marginSeconds, gasPrice });
    const ours = this.#context.share?.ours(play, sight.games, block.timestamp) ?? play;
    this.#games.rest(ours.rests);
    const challenges = ours.moves.filter((move) => "finding" in move);
    const sending = { seenAt: block.number, maxFeePerGas: this.#options.maxFeePerGas };
    for (const jobId of new Set(challenges.map(({ finding }) => finding.jobId))) {
      const ofJob = challenges.filter(({ finding }) => finding.jobId === jobId);
      this.#sender.sendChallenges(await this.#reader.spec(jobId), ofJob, sending, signal);
    }
    for (const move of ours.moves) if ("game" in move) await this.#move(move, sight, block.number, signal);
    this.#provider.provide(ours.needs, sight, signal);
    return ours;
  }

  async #move(move: GameMove, sight: Sight, block: number, signal: AbortSignal): Promise<void> {
    const { client, me, resolver } = this.#context;
    const { game, deed, key } = move;
    const { spec } = sight.games.get(game.id) as Seat;
    const call = moveCall(deed, { game: game.game, segment: game.trail.segment, spec, mover: me });
    const value = deed.kind === "open" ? deed.value : 0n;
    const maxFeePerGas = this.#options.maxFeePerGas ?? feeWorth(game, sight.defends.has(game.id), this.#policy.gas);
    const data = cheapestForm(call.kind, call.data, (await resolverGas(client, { resolver, signal })).dataByte);
    this.#sender.send(key, move, { ...call, data, value, maxFeePerGas }, block, signal);
  }
}
