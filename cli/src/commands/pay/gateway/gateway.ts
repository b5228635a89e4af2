import { join } from "node:path";
import { roughAmount, untilAborted } from "@conun/cli-kit/internal";
import { startGateway } from "@conun/pay-node";
import type { Earnings } from "@conun/pay-node/internal";
import { address, type NamedProgram } from "@conun/sdk";
import { conunPaths } from "@conun/sdk/node";
import { formatAmount } from "@conun/sdk/pay";
import { connectionOf } from "../../../connect.ts";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { primesPath } from "../../../installed.ts";
import { pairs } from "../../../output/output.ts";
import { readProgram } from "../../program/source.ts";

interface Options {
  readonly program?: readonly string[];
  readonly sentPrograms: boolean;
  /** Per cent. */
  readonly margin: number;
  readonly stablecoin?: readonly string[];
  readonly check?: number;
  readonly confidence?: number;
  readonly maxCoins?: bigint;
  readonly capacity: number;
  readonly url?: string;
  readonly trustedProxy?: readonly string[];
  readonly host: string;
  readonly port: number;
  readonly dataDir?: string;
}

const TELL_MS = 60_000;

/** `conun gateway`: sells computing until it is interrupted. */
export async function gatewayCommand(context: Context, options: Options): Promise<void> {
  const { out, signal } = context;
  if (context.dryRun) throw cliError("USAGE", "A gateway has no dry run: it posts jobs for anyone who pays.");
  const stablecoins = (options.stablecoin ?? []).map(stablecoinOf);
  const programs = await programsOf(context, options.program ?? [`primes=${primesPath()}`]);
  const gateway = await startGateway({
    ...options,
    trustedProxies: options.trustedProxy,
    connection: await connectionOf(context, { signer: "required" }),
    dataDir: options.dataDir ?? join(conunPaths().data, "gateway"),
    margin: options.margin / 100,
    programs,
    stablecoins,
    onError: (error) => out.error(error),
  });
  let told = "";
  const tell = (): void => {
    const text = earningsText(gateway.earnings());
    if (text !== told) out.note(text);
    told = text;
  };
  const timer = setInterval(tell, TELL_MS);
  try {
    const { url, address: account } = gateway;
    const names = Object.keys(programs);
    const tokens = gateway.earnings().tokens.map(({ token }) => token);
    const rows = [
      ["gateway", url],
      ["account", account],
      ["programs", names.join(", ")],
      ["accepts", tokens.map(({ symbol }) => symbol).join(", ")],
    ] as const;
    out.result({ ok: true, url, address: account, programs: names, tokens }, pairs(rows));
    tell();
    await untilAborted(signal);
    out.note("stopping: running requests are completed or refunded");
  } finally {
    clearInterval(timer);
    await gateway.stop();
  }
  tell();
}

function earningsText({ tokens, gas, settled, open, earned }: Earnings): string {
  const sales = tokens.reduce((sum, one) => sum + one.sales, 0);
  const taken = tokens.map(({ token, amount }) => `${formatAmount(amount, token)} ${token.symbol}`).join(" and ");
  const jobs = `${settled.jobs} settled jobs cost ${roughAmount(settled.spent)} CON, ${open.jobs} are open`;
  return `earned ${roughAmount(earned)} CON: ${sales} sales brought ${taken}; ${jobs}; gas cost ${roughAmount(gas)} native tokens`;
}

function stablecoinOf(text: string) {
  const [, at, rate] = /^(0x[0-9a-f]{40})(?:=(\d+(?:\.\d+)?))?$/i.exec(text) ?? [];
  if (at === undefined) throw cliError("USAGE", `--stablecoin: "${text}" is not of the form ADDRESS or ADDRESS=0.03.`);
  return { address: address(at, "--stablecoin"), perCon: rate === undefined ? undefined : Number(rate) };
}

async function programsOf(context: Context, given: readonly string[]): Promise<Record<string, NamedProgram>> {
  const programs = new Map<string, NamedProgram>();
  for (const text of given) {
    const [, name, file] = /^([^=]+)=(.+)$/.exec(text) ?? [];
    if (name === undefined || file === undefined)
      throw cliError("USAGE", `--program: "${text}" is not of the form NAME=FILE.`);
    if (programs.has(name)) throw cliError("USAGE", `--program: two programs are named ${name}.`);
    programs.set(name, await readProgram(context, file));
  }
  return Object.fromEntries(programs);
}
