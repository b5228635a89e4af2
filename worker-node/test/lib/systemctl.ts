/**
 * As much of `systemctl --user` as installs, starts and stops one unit, for tests on machines where systemd does not run:
 * `node systemctl.ts --user start conun-worker.service`. Nobody starts a worker again that has ended.
 */
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { existsSync, mkdirSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

const home = process.env.HOME ?? "";
const name = process.argv.find((word) => word.endsWith(".service")) ?? "";
const unit = join(home, ".config/systemd/user", name);
const idFile = join(home, "systemctl", "invocation");
const pidFile = join(home, "systemctl", "pid");
const [verb = "", ...rest] = process.argv.slice(2).filter((word) => word !== "--user");

/** The words of a value, without quotes. */
const words = (text: string): string[] =>
  [...text.matchAll(/"((?:\\.|[^"\\])*)"|(\S+)/g)].map(
    ([, quoted, plain]) => quoted?.replace(/\\(.)/g, "$1") ?? plain ?? "",
  );
const valuesOf = (key: string): string[] =>
  [...readFileSync(unit, "utf8").matchAll(new RegExp(`^${key}=(.*)$`, "gm"))].map(([, value = ""]) => value);

function runningPid(): number | undefined {
  const pid = existsSync(pidFile) ? Number(readFileSync(pidFile, "utf8")) : 0;
  const stat = `/proc/${pid}/stat`;
  return pid > 0 && existsSync(stat) && !/\) Z /.test(readFileSync(stat, "utf8")) ? pid : undefined;
}

if (verb === "start" && runningPid() === undefined) {
  const [program = "", ...args] = words(valuesOf("ExecStart")[0] ?? "");
  const variables = valuesOf("Environment")
    .flatMap(words)
    .map((pair) => pair.split(/=(.*)/s).slice(0, 2));
  mkdirSync(dirname(pidFile), { recursive: true });
  const log = openSync(join(dirname(pidFile), "log"), "a");
  const env = { ...process.env, ...Object.fromEntries(variables), INVOCATION_ID: randomUUID() };
  writeFileSync(idFile, env.INVOCATION_ID);
  const child = spawn(program, args, { detached: true, stdio: ["ignore", log, log], env });
  writeFileSync(pidFile, String(child.pid));
  child.unref();
} else if (verb === "stop") {
  const pid = runningPid();
  if (pid !== undefined) process.kill(pid, "SIGTERM");
  while (runningPid() !== undefined) await sleep(50);
} else if (verb === "show") {
  const answers: Readonly<Record<string, string>> = {
    FragmentPath: existsSync(unit) ? unit : "",
    ActiveState: runningPid() === undefined ? "inactive" : "active",
    InvocationID: runningPid() === undefined ? "" : readFileSync(idFile, "utf8"),
    UnitFileState: "enabled",
  };
  const property = rest.find((word) => word.startsWith("--property="))?.slice("--property=".length) ?? "";
  process.stdout.write(`${answers[property]}\n`);
}
