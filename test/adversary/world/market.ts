import type { Random } from "../../../vm/test/fuzz/random.ts";
import type { Code } from "../chain/code.ts";
import type { Fields } from "../chain/codec.ts";
import { Episode, type Worlds } from "../episode.ts";
import { Filler } from "../moves/fill.ts";
import type { Order } from "../moves/move.ts";
import { afterAMonthOfWork } from "../past.ts";
import { playDelivery } from "../players/delivery.ts";
import { playDemands } from "../players/demands.ts";
import { closeJobs, playExits } from "../players/exits.ts";
import { Games } from "../players/games.ts";
import { playCouncil, playVoters } from "../players/governance.ts";
import { playPledges, requirePledges } from "../players/pledges.ts";
import { playRequester } from "../players/requester.ts";
import { playWorkers } from "../players/workers.ts";
import { featuresOf } from "../search/features.ts";
import { openBooks, type Verdict } from "../verdict/verdict.ts";
import { addressOf, INSIDERS, type Member, NOBODIES, STRANGER } from "./accounts.ts";
import { type Cast, castOf } from "./cast.ts";
import { AUDIT_RATES, ECONOMIES, isMarket, MARKETS, POOLS, type Setting } from "./setting.ts";
import { buildStage, type Stage } from "./stage.ts";

/** Some are drawn more often. */
const WORLDS = [...MARKETS, "proofs", ...ECONOMIES, "sold", "sold"] as const;

/** The markets and the token's economies, on the contracts of one code. */
export function marketWorlds(code: Code): Worlds {
  const stages = new Map<string, Stage>();
  async function build(world: Setting["world"]): Promise<Stage> {
    const stage = await buildStage(code, world);
    return world === "later" ? afterAMonthOfWork(stage) : stage;
  }
  async function begin(setting: Setting): Promise<Episode> {
    const name = isMarket(setting) ? "market" : setting.world;
    const stage = stages.get(name) ?? (await build(setting.world));
    stages.set(name, stage);
    return MarketEpisode.begin(stage, setting);
  }
  return { name: code.name, draw: settingOf, begin };
}

function settingOf(random: Random): Setting {
  const world = random.pick(WORLDS);
  const nobodies: Member[] = NOBODIES.slice(0, 1 + random.below(NOBODIES.length));
  if (isMarket({ world })) {
    const coalition = random.once(4) ? ["guardian" as const, ...nobodies] : nobodies;
    const hasStranger = world === "hurried" || (world === "proofs" && random.once(2));
    const stranger = hasStranger ? { stranger: random.once(3) ? ("leaves" as const) : ("lies" as const) } : {};
    const isDefaultJob = world !== "votes" && world !== "rising" && random.once(2);
    const market = { world, coalition, ...stranger, ...(isDefaultJob && { auditRate: random.pick(AUDIT_RATES) }) };
    if (random.once(4)) return { ...market, pool: world === "busy" ? "outside" : random.pick(POOLS) };
    return { ...market, ...(world !== "votes" && random.once(2) && { version: 2 }) };
  }
  const insider = random.pick(INSIDERS.filter((one) => one !== "guardian"));
  return { world, coalition: [insider, ...nobodies.slice(0, 1)], ...(!random.once(3) && { asleep: true }) };
}

class MarketEpisode extends Episode {
  readonly cast: Cast;
  readonly #games: Games;
  readonly #close: () => Promise<Verdict>;

  static async begin(stage: Stage, setting: Setting): Promise<Episode> {
    await stage.reset();
    const cast = castOf(stage, setting);
    const episode = new MarketEpisode(cast, await openBooks(cast));
    for (const play of [playWorkers, playDelivery, playPledges, playDemands, playExits, playVoters, playCouncil])
      play(cast);
    if (setting.stranger === "leaves") await requirePledges(cast, STRANGER);
    await playRequester(cast);
    return episode;
  }

  private constructor(cast: Cast, close: () => Promise<Verdict>) {
    super();
    this.cast = cast;
    this.#games = new Games(cast);
    this.#close = close;
  }

  filler(by: Member, order: Order, nth = 0, subject?: Fields): Filler {
    return new Filler({ cast: this.cast, from: addressOf(by), nth }, this.#games, order, subject);
  }

  features(): ReadonlySet<string> {
    return featuresOf(this.cast);
  }

  /** Lets everybody play to the end, then also those who were away. */
  async end(): Promise<Verdict> {
    const { scene } = this.cast;
    await scene.run();
    scene.comeBack();
    await scene.run();
    await closeJobs(this.cast);
    return this.#close();
  }
}
