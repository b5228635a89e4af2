import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { workerError } from "../../errors.ts";
import { ask } from "../commands.ts";
import type { Program } from "../program.ts";
import { keeperFiles } from "./keeper-files.ts";
import { lastErrorOf } from "./last-error.ts";
import type { Service } from "./service.ts";
import { escaped } from "./xml.ts";

/** That of programs which a user starts: the worker has deadlines, and itself lowers the processes that compute. */
const NORMAL_PRIORITY = 5;

const TASK = "conun-worker";

/** A task at the logon of the user who asks. A service of Windows could not see whether somebody uses the machine. */
export function logonTask(notes: string): Service {
  const files = keeperFiles(notes);
  const xml = join(notes, "service.xml");
  return {
    title: "a task of the Task Scheduler, at your logon",
    ofSystem: false,
    noteFile: join(notes, "service.json"),
    log: `powershell Get-Content -Wait -Tail 20 '${files.log}'`,
    check: async () => {
      const { code, err } = await ask(["schtasks", "/query", "/fo", "csv", "/nh"]);
      if (code !== 0) throw workerError("SERVICE_UNAVAILABLE", `The Task Scheduler does not answer: ${err.trim()}`);
    },
    current: async () => {
      const { code, out } = await ask(["schtasks", "/query", "/tn", TASK, "/xml"]);
      return code === 0 ? out : undefined;
    },
    state: async () => {
      const running = isAlive(files.pid);
      return { running, detail: running ? "running" : "not running" };
    },
    lastError: () => lastErrorOf(files.log),
    install: ({ program }) => [
      // The Task Scheduler reads UTF-16.
      { write: xml, text: `\ufeff${taskOf(program, userOf())}`, encoding: "utf16le" },
      { run: ["schtasks", "/create", "/f", "/tn", TASK, "/xml", xml] },
    ],
    uninstall: () => [{ run: ["schtasks", "/delete", "/f", "/tn", TASK], mayFail: true }, { remove: xml }],
    start: () => [{ remove: files.stop }, { run: ["schtasks", "/run", "/tn", TASK] }],
    stop: () => [{ write: files.stop, text: "" }],
  };
}

function userOf(): string {
  const { USERDOMAIN = "", USERNAME = "" } = process.env;
  return USERDOMAIN === "" ? USERNAME : `${USERDOMAIN}\\${USERNAME}`;
}

function isAlive(pidFile: string): boolean {
  if (!existsSync(pidFile)) return false;
  try {
    return process.kill(Number(readFileSync(pidFile, "utf8")), 0);
  } catch {
    return false;
  }
}

/** The task as the Task Scheduler takes it. */
export function taskOf({ command }: Program, user: string): string {
  // It gives the worker a console that nobody sees: a task that is hidden still opens a window.
  const words = ["--headless", ...command.map((word) => `"${word}"`), "service", "run"];
  return `<?xml version="1.0" encoding="UTF-16"?>
<Task version="1.2" xmlns="http://schemas.microsoft.com/windows/2004/02/mit/task">
  <RegistrationInfo>
    <Description>CONUN worker: computes for others while you are logged on.</Description>
  </RegistrationInfo>
  <Triggers>
    <LogonTrigger>
      <Enabled>true</Enabled>
      <UserId>${escaped(user)}</UserId>
    </LogonTrigger>
  </Triggers>
  <Principals>
    <Principal id="Author">
      <UserId>${escaped(user)}</UserId>
      <LogonType>InteractiveToken</LogonType>
      <RunLevel>LeastPrivilege</RunLevel>
    </Principal>
  </Principals>
  <Settings>
    <MultipleInstancesPolicy>IgnoreNew</MultipleInstancesPolicy>
    <DisallowStartIfOnBatteries>false</DisallowStartIfOnBatteries>
    <StopIfGoingOnBatteries>false</StopIfGoingOnBatteries>
    <Hidden>true</Hidden>
    <ExecutionTimeLimit>PT0S</ExecutionTimeLimit>
    <Priority>${NORMAL_PRIORITY}</Priority>
    <RestartOnFailure>
      <Interval>PT1M</Interval>
      <Count>255</Count>
    </RestartOnFailure>
  </Settings>
  <Actions Context="Author">
    <Exec>
      <Command>conhost.exe</Command>
      <Arguments>${escaped(words.join(" "))}</Arguments>
    </Exec>
  </Actions>
</Task>
`;
}
