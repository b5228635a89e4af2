import { confirm, hasTerminal } from "@conun/cli-kit/internal";
import type { EngineName } from "@conun/network-node/internal";
import {
  checkEngines,
  ENGINES,
  type Engines,
  findEngines,
  installEngine,
  requireGo,
} from "@conun/network-node/internal";
import type { Context } from "../../globals.ts";
import { pairs } from "../../output/output.ts";

const COST = "This takes about 10 minutes on two cores, and 3 GB in Go's caches.";

const listOf = (names: readonly EngineName[]): string =>
  names.map((name) => `${name} ${ENGINES[name].version}`).join(" and ");

/** The engines that are missing or unfit, after saying why. Throws if Go cannot build them. */
async function neededEngines({ out }: Context): Promise<EngineName[]> {
  const needed = (await checkEngines()).flatMap((engine) => ("problem" in engine ? [engine] : []));
  for (const { problem } of needed) out.note(problem);
  const names = needed.map(({ name }) => name);
  if (names.length > 0) await requireGo(names);
  return names;
}

async function install({ out, signal }: Context, names: readonly EngineName[]): Promise<void> {
  for (const name of names) {
    out.note(`building ${listOf([name])} with \`go install\`; this takes several minutes`);
    await installEngine(name, signal);
  }
}

/** Finds geth and CometBFT. If one is missing or unfit, it offers to install it; `--yes` accepts. */
export async function requireEngines(context: Context): Promise<Engines> {
  const { yes, dryRun, signal } = context;
  try {
    return await findEngines();
  } catch (error) {
    if (dryRun || !(yes || hasTerminal())) throw error;
    const names = await neededEngines(context);
    if (!yes && !(await confirm(`Build ${listOf(names)} into your cache? ${COST}`, true, { signal }))) throw error;
    await install(context, names);
    return findEngines();
  }
}

/** `conun network install-engines` */
export async function installEnginesCommand(context: Context): Promise<void> {
  const { out, dryRun } = context;
  const names = await neededEngines(context);
  if (dryRun && names.length > 0) return out.result({ ok: true, dryRun, names }, `would build ${listOf(names)}`);
  await install(context, names);
  const engines = await findEngines();
  out.result({ ok: true, installed: names, engines }, pairs(Object.entries(engines)));
}
