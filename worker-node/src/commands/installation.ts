import type { Command } from "commander";
import { whole } from "../cli/arguments.ts";
import type { Actions } from "../cli/run.ts";
import type { CommandContext } from "./context.ts";

const services = () => import("./service.ts");

/** Adds the commands that run the worker in the background, and replace it. */
export function addInstallation(program: Command, act: Actions<CommandContext>): void {
  const service = program
    .command("service")
    .description("the worker in the background: started with the system or at your login, and again when it fails");
  const ofSystem = (command: Command): Command => command.option("--system", "the system's worker, not yours");
  service
    .command("install")
    .description("make a service of this system that runs the worker, and start it")
    .option("--system", "for a server: a service of the system, with a user, a configuration and a key of its own")
    .option("--dry-run", "show what would be written and run")
    .option("--drain-seconds <n>", "time to finish or give back what is claimed when it stops", whole(0, 86_400), 30)
    .action(act(async () => (await services()).serviceInstall));
  ofSystem(service.command("uninstall"))
    .description("stop the service and remove it; configuration, keys and journal stay")
    .action(act(async () => (await services()).serviceUninstall));
  service
    .command("status")
    .description("which services there are, whether they run, and how to read their logs")
    .action(act(async () => (await services()).serviceStatus));
  ofSystem(service.command("start"))
    .description("start the service, if it was stopped")
    .action(act(async () => (await services()).serviceStart));
  ofSystem(service.command("stop"))
    .description("stop the service until you start it again; the worker finishes or gives back what it holds")
    .action(act(async () => (await services()).serviceStop));
  service
    .command("run")
    .description("what the service runs on Windows: the worker, again when it fails, with its log in a file")
    .option(
      "--alone",
      "as the machine's page runs it without a service: by this configuration, with its log in the state folder",
    )
    .option("--until-closed", "run it once, until standard input is closed")
    .action(act(async () => (await import("./service-run.ts")).serviceRun));
  program
    .command("update")
    .description("replace this program by another version; if that does not work, the one before comes back")
    .argument("[archive]", "archive of a release, with its SHA256SUMS beside it: a file, or an https address")
    .option("--back", "return to the version before the last update")
    .option("--sha256 <digest>", "digest of the archive, if you know it from its author")
    .option("--signed-by <file>", "public ed25519 key in PEM: take only what its owner signed, in SHA256SUMS.sig")
    .option("--wait <seconds>", "how long the new version has until it works", whole(10, 86_400), 120)
    .action(act(async () => (await import("./update.ts")).updateCommand));
}
