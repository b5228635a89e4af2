import { existsSync } from "node:fs";
import { userInfo } from "node:os";
import type { Service } from "../installation/service/service.ts";

const lingers = (): boolean => existsSync(`/var/lib/systemd/linger/${userInfo().username}`);

/** When a service starts by itself. */
export function startsBy({ ofSystem }: Service): string {
  return ofSystem || (process.platform === "linux" && lingers())
    ? "it starts with the system"
    : "it runs while you are logged in";
}

/** What one does after installing a service. */
export function nextSteps(service: Service, running: boolean): readonly string[] {
  const { ofSystem, log } = service;
  const worker = ofSystem ? "sudo conun-worker-service" : "conun-worker";
  const begin = ofSystem ? SYSTEM_SETUP : ["  conun-worker service start"];
  const first = running ? [`  ${worker} status`] : begin;
  const lasting =
    ofSystem || process.platform !== "linux" || lingers()
      ? []
      : [LINGER, `  sudo loginctl enable-linger ${userInfo().username}`];
  return ["Next:", ...first, `  ${log}`, ...lasting];
}

const LINGER = "To run it from boot, and after you log out:";

const SYSTEM_SETUP = [
  "  sudo conun-worker-service init --network NAME --owner 0xYOURS",
  "  sudo conun-worker-service doctor",
  "  sudo systemctl start conun-worker",
];
