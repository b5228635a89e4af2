import { SYSTEM_VARIABLE } from "@conun/cli-kit/internal";
import type { Words } from "../commands.ts";
import { type Definition, GRACE_SECONDS, startArguments } from "./service.ts";

/** Where the system's own worker keeps everything, and the password of its key. */
export const SYSTEM = {
  user: "conun",
  folder: "/var/lib/conun",
  password: "/etc/conun/operator-password",
  /** The administrator's own variables, such as a proxy. It need not exist. */
  variables: "/etc/default/conun-worker",
  environment: { CONUN_CONFIG_DIR: "/var/lib/conun", CONUN_DATA_DIR: "/var/lib/conun", [SYSTEM_VARIABLE]: "1" },
} as const;

/** The unit's text. */
export function unitOf(definition: Definition, ofSystem: boolean): string {
  const { program, environment, drainSeconds } = definition;
  return `${[
    "# Made by `conun-worker service install`. For settings of your own:",
    `# systemctl ${ofSystem ? "" : "--user "}edit conun-worker`,
    "[Unit]",
    "Description=CONUN worker",
    ...(ofSystem ? ["Wants=network-online.target", "After=network-online.target"] : []),
    "",
    "[Service]",
    "Type=exec",
    ...execLines([...program.command, ...startArguments(definition)], environment),
    ...(ofSystem ? OWN_USER : []),
    "# The signal is for the worker alone: tasks finish, or are given back.",
    "KillMode=mixed",
    `TimeoutStopSec=${drainSeconds + GRACE_SECONDS}`,
    "Restart=on-failure",
    "RestartSec=5",
    "# A configuration or key that does not serve will not serve a moment later.",
    "RestartPreventExitStatus=2 10",
    "# Other programs go first. Within the service, what has a deadline goes before the tasks, which the worker lowers.",
    "CPUWeight=1",
    "IOSchedulingPriority=7",
    "",
    "[Install]",
    `WantedBy=${ofSystem ? "multi-user.target" : "default.target"}`,
  ].join("\n")}\n`;
}

const OWN_USER = [
  `User=${SYSTEM.user}`,
  `WorkingDirectory=${SYSTEM.folder}`,
  `LoadCredential=conun-worker:${SYSTEM.password}`,
  `EnvironmentFile=-${SYSTEM.variables}`,
  "ProtectSystem=full",
  "PrivateTmp=yes",
];

/** The lines of a unit that give its command and its variables. */
export function execLines([file, ...args]: Words, environment: Readonly<Record<string, string>>): string[] {
  return [
    `ExecStart=${[quoted(file), ...args.map(quotedArgument)].join(" ")}`,
    ...Object.entries(environment).map(([name, value]) => `Environment=${quoted(`${name}=${value}`)}`),
  ];
}

/** A word that systemd reads as it is. */
function quoted(word: string): string {
  const escaped = word.replace(/[\\"]/g, "\\$&").replaceAll("\n", "\\n").replaceAll("%", "%%");
  return /^[\w@%+=:,./-]+$/.test(escaped) ? escaped : `"${escaped}"`;
}

/** In arguments of a command, but not in its name, a dollar begins a variable. */
const quotedArgument = (word: string): string => quoted(word.replaceAll("$", "$$$$"));
