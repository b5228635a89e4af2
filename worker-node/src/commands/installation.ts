import { type Actions, whole } from "@conun/cli-kit/internal";
import type { Command } from "commander";
import type { BareContext, CommandContext } from "./context.ts";

const services = () => import("./service.ts");

/** Adds the commands that run the worker in the background, and replace it. */
export function addInstallation(program: Command, act: Actions<CommandContext>, actBare: Actions<BareContext>): void {
  const service = program
    .command("service")
    .description("run the worker as a background service that starts at boot or login and restarts on failure");
  const ofSystem = (command: Command): Command =>
    command.option("--system", "use the system-wide service instead of your user's");
  service
    .command("install")
    .description("install the worker as a service and start it")
    .option("--system", "for servers: install a system-wide service with its own user, configuration and key")
    .option("--dry-run", "show what would be written and run")
    .option(
      "--drain-seconds <n>",
      "time allowed on shutdown to finish or release claimed batches",
      whole(0, 86_400),
      30,
    )
    .action(act(async () => (await services()).serviceInstall));
  ofSystem(service.command("uninstall"))
    .description("stop and remove the service; keeps the configuration, keys and journal")
    .action(act(async () => (await services()).serviceUninstall));
  service
    .command("status")
    .description("list the installed services, their state and how to read their logs")
    .action(act(async () => (await services()).serviceStatus));
  ofSystem(service.command("start"))
    .description("start the service, if it was stopped")
    .action(act(async () => (await services()).serviceStart));
  ofSystem(service.command("stop"))
    .description("stop the service until you start it again; the worker finishes or releases its batches")
    .action(act(async () => (await services()).serviceStop));
  service
    .command("run")
    .description("what Windows starts at login: run the worker, restart it on failure and log to a file")
    .option(
      "--alone",
      "run without a service, as the setup page does: use this configuration and log to the state directory",
    )
    .option("--until-closed", "run it once, until standard input is closed")
    .action(act(async () => (await import("./service-run.ts")).serviceRun));
  program
    .command("update")
    .description("update to another version, and roll back if it fails")
    .argument("[archive]", "release archive (file or https URL), with its SHA256SUMS beside it")
    .option("--back", "roll back the last update")
    .option("--sha256 <digest>", "expected SHA-256 digest of the archive")
    .option("--signed-by <file>", "ed25519 public key in PEM format; require its signature in SHA256SUMS.sig")
    .option("--wait <seconds>", "time allowed for the new version to become ready", whole(10, 86_400), 120)
    .action(act(async () => (await import("./update.ts")).updateCommand));
  program
    .command("uninstall")
    .description("on Windows: stop the worker, and remove its service and the installed program; keeps the keys")
    .action(actBare(async () => (await import("./uninstall.ts")).uninstallCommand));
}
