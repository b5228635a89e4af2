import { userInfo } from "node:os";
import { COMMAND } from "../../../name.ts";
import { argumentText } from "../../../output/words.ts";
import type { StartedService } from "./install.ts";

/** What an administrator needs to know about the service. */
export function serviceLines({ unit, startsAtBoot, isReady }: StartedService, network: string): string[] {
  const lines = startsAtBoot
    ? [`The service ${unit} starts at boot.`]
    : [
        `warning: the service ${unit} runs only while you are logged in. To start it at boot:`,
        `  sudo loginctl enable-linger ${argumentText(userInfo().username)}`,
      ];
  if (!isReady) lines.push(`It still waits for blocks from the other validators: see \`${COMMAND} network status\`.`);
  return [...lines, `To stop and remove it: ${COMMAND} network stop ${network}`];
}
