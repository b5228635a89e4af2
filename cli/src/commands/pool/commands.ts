import type { Actions } from "@conun/cli-kit/internal";
import type { Command } from "commander";
import type { Context } from "../../globals.ts";
import { addresses, addressIn } from "../job/options.ts";

const POOL = "the pool's number, or the name of the network's pool or of one that you manage";
const OWNERS = "addresses of stake owners";

const members = (text: string, before: readonly string[] = []): readonly string[] => [
  ...before,
  text.startsWith("0x") ? addressIn(text) : text.normalize(),
];

const managing = () => import("./manage.ts");
const showing = () => import("./show.ts");

/** `conun pool`: groups of workers to which jobs can be restricted. */
export function addPoolCommands(program: Command, act: Actions<Context>): void {
  const pool = program.command("pool").description("manage worker pools; only members can claim a pool's jobs");
  pool
    .command("create")
    .description("create a pool that you manage")
    .argument("<name>", "1 to 32 lowercase letters, digits and hyphens, starting with a letter")
    .action(act(async () => (await managing()).poolCreate));
  pool
    .command("add")
    .description("add members; all workers of an owner can then claim the pool's jobs")
    .argument("<pool>", POOL)
    .argument("<owners...>", OWNERS, addresses)
    .action(act(async () => (await managing()).poolAdd));
  pool
    .command("remove")
    .description("remove members, or leave a pool; batches that they hold are finished and paid")
    .argument("<pool>", POOL)
    .argument("<owners...>", `${OWNERS}, or names of the network's machines, which lose their access at once`, members)
    .action(act(async () => (await managing()).poolRemove));
  pool
    .command("list")
    .description("list the network's pools")
    .option("--manager <address>", "only the pools that this account manages", addressIn)
    .option("--member <address>", "only the pools of this stake owner", addressIn)
    .action(act(async () => (await showing()).poolList));
  pool
    .command("show")
    .description("show a pool's members and their workers, with containers and GPUs")
    .argument("<pool>", POOL)
    .action(act(async () => (await showing()).poolShow));
  pool
    .command("offer")
    .description("offer a pool's management to another account")
    .argument("<pool>", POOL)
    .argument("[manager]", "address of the new manager; omit it to withdraw the offer", addressIn)
    .action(act(async () => (await managing()).poolOffer));
  pool
    .command("accept")
    .description("take over the management of a pool that was offered to you")
    .argument("<pool>", "the pool's number")
    .action(act(async () => (await managing()).poolAccept));
}
