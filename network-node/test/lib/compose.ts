import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { parse } from "yaml";
import { guard } from "../../../cli/src/local/guard.ts";
import { locate } from "../../src/engines/find.ts";

interface Service {
  readonly entrypoint: readonly string[];
  readonly command: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
}

/** What CometBFT's image sets. */
const OF_IMAGES = { CMTHOME: "/cometbft" };

/** Runs the commands of a member's compose.yaml in its folder, with this machine's programs in the place of images. */
export function composeUp(cwd: string) {
  const text = readFileSync(join(cwd, "compose.yaml"), "utf8").replaceAll("$$", "$");
  const services = parse(text, { merge: true }).services as Record<string, Service>;
  const programs = [process.execPath, locate("geth"), locate("cometbft")].map((path) => dirname(path as string));
  const PATH = [fileURLToPath(new URL("../../../bin", import.meta.url)), ...programs, process.env.PATH].join(delimiter);
  let log = "";
  const running = Object.entries(services).map(([name, { entrypoint, command, environment }]) => {
    const [program, ...args] = [...entrypoint, ...command] as [string];
    const child = spawn(program, args, { cwd, env: { ...process.env, PATH, ...OF_IMAGES, ...environment } });
    guard(child, "SIGTERM");
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (part) => (log += part));
    return { name, child, ended: once(child, "exit") };
  });
  return {
    log: () => log,
    /** The process of the engine that a service runs just now. */
    engineOf(service: string): number {
      const parent = String(running.find(({ name }) => name === service)?.child.pid);
      return Number(execFileSync("pgrep", ["-x", "-P", parent, service], { encoding: "utf8" }));
    },
    async [Symbol.asyncDispose](): Promise<void> {
      for (const { child, ended } of running.toReversed()) {
        child.kill("SIGTERM");
        await ended;
      }
    },
  };
}
