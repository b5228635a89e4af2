import type { Program } from "../program.ts";
import { SYSTEM } from "./systemd-unit.ts";

/** Where the Debian package has `conun-worker-service`, and where `service install --system` writes it. */
export const CALLERS = {
  packaged: "/usr/sbin/conun-worker-service",
  installed: "/usr/local/sbin/conun-worker-service",
} as const;

/** A word that a shell reads as it is. */
const quoted = (word: string): string => `'${word.replaceAll("'", "'\\''")}'`;

/** The script `conun-worker-service`: runs conun-worker as the system's worker does, with its user, folder and password. */
export function callerText({ command }: Program): string {
  const variables = Object.entries(SYSTEM.environment).map(([name, value]) => `  --setenv=${name}=${value} \\`);
  return `#!/bin/sh
# Runs conun-worker as its service does: with its user, its configuration and its key.
set -eu
if [ "$(id -u)" -ne 0 ]; then
  echo "conun-worker-service acts for the system's worker: call it with sudo." >&2
  exit 1
fi
if [ -t 0 ] && [ -t 1 ]; then how=--pty; else how=--pipe; fi
exec systemd-run --quiet --collect --wait "$how" \\
  --property=User=${SYSTEM.user} \\
  --property=WorkingDirectory=${SYSTEM.folder} \\
  --property=LoadCredential=conun-worker:${SYSTEM.password} \\
  --property=EnvironmentFile=-${SYSTEM.variables} \\
${variables.join("\n")}
  ${command.map(quoted).join(" ")} "$@"
`;
}
