import { ask, hasTerminal, type Output } from "@conun/cli-kit/internal";
import { ConunError, getGasTariff, getOwnerOf, getTerms } from "@conun/sdk";
import { unbondingSeconds } from "../chain/account.ts";
import { resolversOf } from "../chain/resolvers.ts";
import { costBasisOf } from "../config/cost-basis.ts";
import { rulesOf } from "../idle/rules.ts";
import { type Advice, adviceOn } from "../simulate/advice.ts";
import { pricesOf } from "../simulate/costs.ts";
import { wholeText } from "../simulate/describe.ts";
import { freeTime } from "../simulate/free-time.ts";
import { leastStake, type Recommendation, recommendationOf, withRisk } from "../simulate/recommendation.ts";
import type { FreeTime } from "../simulate/share.ts";
import { keepSpeed, type Speed, speedOf } from "../simulate/speed.ts";
import type { StakeNeeded } from "../simulate/stake.ts";
import { readPastWeek, type SimulatedWeek, weekOf } from "../simulate/week.ts";
import { dayWithoutMarket } from "../simulate/without-market.ts";
import { readWorkload } from "../simulate/workload.ts";
import { readDatabase } from "../store/database.ts";
import { Notes } from "../store/notes.ts";
import { type CommandContext, networkOf, reading } from "./context.ts";
import { offerFleet } from "./home-pc.ts";
import { hasOperator, operatorAddress } from "./operator.ts";

/** What this machine would have earned in the last seven days, and whether to stake. */
export async function simulateCommand(context: CommandContext): Promise<void> {
  const { loaded, out } = context;
  if (await isWithoutNetwork(context)) {
    const speed = await measured(context);
    const { value, text } = dayWithoutMarket(speed, pricesOf(loaded.config, speed.watts));
    return out.result(value, text);
  }
  const { week, advice, recommendation } = await simulate(context, (week) => askWatts(week, out));
  offerFleet(context);
  out.result({ ...week, advice, recommendation }, wholeText(week, advice));
}

/** As on a new machine: nobody has named a network, and no local one ever ran. */
async function isWithoutNetwork({ loaded }: CommandContext): Promise<boolean> {
  if (loaded.values.network !== undefined || loaded.config.rpc.length > 0) return false;
  return networkOf(loaded).then(
    () => false,
    (error: unknown) => error instanceof ConunError && error.code === "NETWORK_UNKNOWN",
  );
}

function measured({ loaded, out, signal }: CommandContext): Promise<Speed> {
  return speedOf(loaded.stateDir, loaded.config.work.cores, signal, () =>
    out.note("Measuring this machine's speed. This takes a few seconds, once."),
  );
}

/** Reads and reckons. @param watts What the machine draws more while it works, where only somebody can say it. */
export async function simulate(
  context: CommandContext,
  watts = async (_: SimulatedWeek): Promise<number | undefined> => undefined,
): Promise<{
  readonly week: SimulatedWeek;
  readonly advice: Advice;
  readonly recommendation: Recommendation | undefined;
  /** The recommendation, or else the least stake that is of use. */
  readonly proposal: StakeNeeded;
}> {
  const { loaded, signal } = context;
  return reading(context, async (client) => {
    const { config, stateDir } = loaded;
    const speed = await measured(context);
    const self = hasOperator(loaded) ? await operatorAddress(loaded) : undefined;
    const past = await readPastWeek(client, signal);
    const resolvers = resolversOf(config.accept.resolvers, client.deployment);
    const { coinsPerCon } = costBasisOf(config, client);
    const tariff = coinsPerCon === undefined ? undefined : await getGasTariff(client, coinsPerCon);
    const options = { config, network: client, tariff, free: readFreeTime(loaded), self, resolvers };
    let week = weekOf(past, { ...options, speed });
    const said = await watts(week);
    if (said !== undefined) {
      const complete = { ...speed, watts: said };
      await keepSpeed(stateDir, complete);
      week = weekOf(past, { ...options, speed: complete });
    }
    const isStaked = self !== undefined && (await getOwnerOf(client, { operator: self, signal })) !== undefined;
    const [{ expiryFloor }, seconds, workload] = await Promise.all([
      getTerms(client, { signal }),
      unbondingSeconds(client, signal),
      readWorkload(client, loaded, signal),
    ]);
    const terms = { expiryFloor, limit: config.stake.riskLimit, unbondingSeconds: seconds, workload };
    const recommendation = recommendationOf(week, terms);
    const proposal = recommendation ?? leastStake(terms);
    const advice = adviceOn({ ...week, stake: proposal }, { isStaked, hasKey: self !== undefined });
    return {
      week,
      recommendation,
      proposal,
      advice: isStaked || recommendation === undefined ? advice : withRisk(advice, recommendation),
    };
  });
}

function readFreeTime({ config, databaseFile }: CommandContext["loaded"]): FreeTime {
  const database = readDatabase(databaseFile);
  try {
    return freeTime(rulesOf(config.run), database && new Notes(database));
  } finally {
    database?.close();
  }
}

/** The watts that somebody at the terminal says, where nothing else tells them and electricity can be taken off with them. */
async function askWatts({ earned, prices }: SimulatedWeek, { live }: Output): Promise<number | undefined> {
  const { watts, perKwh, conPrice } = prices;
  const isUsed = earned > 0n && watts === undefined && perKwh !== undefined && conPrice !== undefined;
  if (!isUsed || !live || !hasTerminal()) return undefined;
  const said = Number(await ask("How many watts more does this machine draw while it works? (Enter to skip)"));
  return said > 0 && Number.isFinite(said) ? said : undefined;
}
