// `join --service`: the worker is set up, and then runs as a service that starts at boot.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { type Settings, SYSTEM_VARIABLE } from "@conun/cli-kit/internal";
import { containersCheck } from "../doctor/containers.ts";
import { workerError } from "../errors.ts";
import { DEBIAN_UNIT, thisProgram } from "../installation/program.ts";
import { requireReachable } from "../installation/reach.ts";
import { CALLERS } from "../installation/service/caller.ts";
import { enableLinger } from "../installation/service/linger.ts";
import { serviceFor } from "../installation/service/services.ts";
import { SYSTEM } from "../installation/service/systemd-unit.ts";
import { perform } from "../installation/step.ts";
import type { CommandContext } from "./context.ts";
import { define, serviceInstall, startAndReport, stopForRestart } from "./service.ts";

const DISPLAY_MANAGER = "/etc/systemd/system/display-manager.service";

interface Joining {
  readonly invitation: string;
  /** The options of `join`, as they are typed. */
  readonly flags: readonly string[];
  readonly drainSeconds: number;
  /** Sets up the worker of this process's user. @returns The context with its configuration. */
  join(settings: Settings): Promise<CommandContext>;
}

/** With sudo, it is the system's worker. Otherwise it is the caller's. */
export async function joinAsService(context: CommandContext, joining: Joining): Promise<void> {
  const isLinux = process.platform === "linux";
  if (process.env[SYSTEM_VARIABLE]) {
    await setUp(context, joining);
    context.out.result({ running: false }, "Start it with: sudo systemctl enable --now conun-worker");
  } else if (isLinux && process.getuid?.() === 0) await joinAsSystem(context, joining);
  else {
    const service = serviceFor({});
    requireReachable(thisProgram(), false);
    await service.check();
    const joined = await setUp(context, joining);
    if (isLinux) await enableLinger();
    await stopForRestart(joined, service);
    await serviceInstall(joined, { drainSeconds: joining.drainSeconds });
  }
}

/** Nobody reads a service's log, so this also says what keeps it from computing. */
async function setUp({ loaded, out }: CommandContext, { join }: Joining): Promise<CommandContext> {
  // Under sudo or SSH, no variable shows that people sit at this machine.
  const isNewDesktop = loaded.values.run?.mode === undefined && existsSync(DISPLAY_MANAGER);
  const joined = await join(isNewDesktop ? { "run.mode": "auto" } : {});
  if (joined.loaded.config.run.mode === "auto") {
    out.note(
      `It computes only while nobody uses this machine. To change that, set mode = "always" in ${joined.loaded.file}.`,
    );
  }
  for (const { name, level, detail, todo } of await containersCheck(joined.loaded, false).run()) {
    if (level !== "ok") out.note(`Warning: the check of ${name} failed: ${detail}\n${todo}`);
  }
  return joined;
}

async function joinAsSystem(context: CommandContext, joining: Joining): Promise<void> {
  const { file, flags = {} } = context.loaded.sources;
  if (file !== undefined || Object.values(flags).some((value) => value !== undefined)) {
    throw workerError("USAGE", "The system's worker has its own key and configuration, which options cannot change.", {
      hint: "Join without them, and then edit the file that `sudo conun-worker-service doctor` names.",
    });
  }
  const service = serviceFor({ system: true });
  const isPackaged = existsSync(DEBIAN_UNIT);
  await service.check();
  if (!isPackaged) {
    const program = thisProgram();
    requireReachable(program, true);
    await define(context, service, { program, environment: SYSTEM.environment, drainSeconds: joining.drainSeconds });
  }
  await setUpThrough(isPackaged ? CALLERS.packaged : CALLERS.installed, joining, context.signal);
  await perform([{ run: ["systemctl", "enable", "conun-worker.service"] }]);
  await stopForRestart(context, service);
  await startAndReport(context, service);
}

/** Repeats this command as the system worker's account. */
async function setUpThrough(caller: string, { invitation, flags }: Joining, signal: AbortSignal): Promise<void> {
  const child = spawn(caller, ["join", "--service", ...flags], {
    env: { PATH: process.env.PATH },
    stdio: ["pipe", "ignore", "inherit"],
    signal,
  });
  child.stdin.on("error", () => undefined).end(`${invitation}\n`);
  const [code] = await once(child, "exit");
  if (code === 0) return;
  throw workerError("SERVICE_FAILED", "The system's worker has not joined.", {
    hint: `Correct the error above, and run this command again. Variables such as NODE_EXTRA_CA_CERTS go in ${SYSTEM.variables}.`,
  });
}
