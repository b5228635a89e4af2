import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { workerError } from "../../errors.ts";
import { ask } from "../commands.ts";
import { lastErrorOf } from "./last-error.ts";
import { type Definition, GRACE_SECONDS, type Service, startArguments } from "./service.ts";
import { escaped } from "./xml.ts";

const LABEL = "conun-worker";

/** The file to which launchd appends the log. It never rotates it. */
export const launchdLog = (home: string): string => join(home, "Library", "Logs", `${LABEL}.log`);

/** An agent of the user who asks. It runs while that user is logged in. */
export function launchAgent(home: string, notes: string, uid: number): Service {
  const file = join(home, "Library", "LaunchAgents", `${LABEL}.plist`);
  const log = launchdLog(home);
  const domain = `gui/${uid}`;
  const target = `${domain}/${LABEL}`;
  return {
    title: "a launchd agent",
    ofSystem: false,
    noteFile: join(notes, "service.json"),
    log: `tail -f ${log}`,
    check: async () => {
      const { code, err } = await ask(["launchctl", "print", domain]);
      if (code === 0) return;
      throw workerError("SERVICE_UNAVAILABLE", `launchd does not answer: ${err.trim()}`, {
        hint: "Log in at the desktop as this user, not with sudo.",
      });
    },
    current: () => readFile(file, "utf8").catch(() => undefined),
    state: async () => {
      const { code, out } = await ask(["launchctl", "print", target]);
      const state = code === 0 ? (/^\s*state = (.+)$/m.exec(out)?.[1] ?? "loaded") : "not loaded";
      return { running: state === "running", detail: state };
    },
    lastError: () => lastErrorOf(log),
    install: (definition) => [{ write: file, text: plistOf(definition, log), mode: 0o600 }],
    uninstall: () => [{ remove: file }],
    start: () => [
      { run: ["launchctl", "enable", target] },
      // It fails where the agent is loaded already.
      { run: ["launchctl", "bootstrap", domain, file], mayFail: true },
      { run: ["launchctl", "kickstart", target] },
    ],
    stop: () => [{ run: ["launchctl", "bootout", target], mayFail: true }],
  };
}

type Value = string | number | boolean | readonly string[] | { readonly [key: string]: Value };

/** The agent as a property list. */
export function plistOf(definition: Definition, log: string): string {
  const { program, environment, drainSeconds } = definition;
  const agent: Value = {
    Label: LABEL,
    ProgramArguments: [...program.command, ...startArguments(definition)],
    EnvironmentVariables: environment,
    RunAtLoad: true,
    KeepAlive: { SuccessfulExit: false },
    ThrottleInterval: 30,
    ExitTimeOut: drainSeconds + GRACE_SECONDS,
    // "Background" would never get a fast core, nor would its children. The worker itself lowers those that compute.
    ProcessType: "Standard",
    StandardErrorPath: log,
  };
  return `<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE plist PUBLIC "-//Apple//DTD PLIST 1.0//EN" "http://www.apple.com/DTDs/PropertyList-1.0.dtd">
<plist version="1.0">
${element(agent, "")}
</plist>
`;
}

function element(value: Value, indent: string): string {
  if (typeof value === "string") return `${indent}<string>${escaped(value)}</string>`;
  if (typeof value === "number") return `${indent}<integer>${value}</integer>`;
  if (typeof value === "boolean") return `${indent}<${value}/>`;
  const isList = Array.isArray(value);
  const inner = isList
    ? value.map((item: string) => element(item, `${indent}  `))
    : Object.entries(value).flatMap(([key, item]) => [
        `${indent}  <key>${escaped(key)}</key>`,
        element(item as Value, `${indent}  `),
      ]);
  const tag = isList ? "array" : "dict";
  return [`${indent}<${tag}>`, ...inner, `${indent}</${tag}>`].join("\n");
}
