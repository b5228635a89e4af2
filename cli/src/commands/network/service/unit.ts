// The systemd unit of a validator.
import { execLines, type Words } from "@conun/worker-node/internal";

export interface ValidatorUnit {
  readonly network: string;
  /** Absolute path of the validator's folder, or of the folder that contains several. */
  readonly path: string;
  readonly command: Words;
  readonly environment: Readonly<Record<string, string>>;
  readonly ofSystem: boolean;
  /** The id or the host name of the only machine on which it may run. */
  readonly machine: string;
}

/** Each of the two engines has a minute to write its state. */
const STOP_SECONDS = 150;

export const unitNameOf = (network: string): string => `conun-validator-${network}`;

export function unitText({ network, path, command, environment, ofSystem, machine }: ValidatorUnit): string {
  return `${[
    "# Written by `conun network start --service`, which replaces it. For your own settings:",
    `# systemctl ${ofSystem ? "" : "--user "}edit ${unitNameOf(network)}`,
    `# Folder: ${JSON.stringify(path)}`,
    "[Unit]",
    `Description=CONUN validator of ${network}`,
    ...(ofSystem ? ["Wants=network-online.target", "After=network-online.target remote-fs.target"] : []),
    "# A shared home folder or a cloned disk must not start a second validator with the same keys.",
    `ConditionHost=${machine}`,
    "StartLimitIntervalSec=0",
    "",
    "[Service]",
    "Type=exec",
    ...execLines(command, environment),
    "NoNewPrivileges=yes",
    "# The validator stops its engines in order.",
    "KillMode=mixed",
    `TimeoutStopSec=${STOP_SECONDS}`,
    "# It also restarts one that the kernel killed for lack of memory.",
    "OOMPolicy=continue",
    "Restart=always",
    "RestartSec=5",
    "",
    "[Install]",
    `WantedBy=${ofSystem ? "multi-user.target" : "default.target"}`,
  ].join("\n")}\n`;
}

/** The folder that a unit runs; undefined if somebody else wrote the unit. */
export function folderInUnit(text: string): string | undefined {
  const quoted = /^# Folder: (".*")$/m.exec(text)?.[1];
  return quoted === undefined ? undefined : JSON.parse(quoted);
}
