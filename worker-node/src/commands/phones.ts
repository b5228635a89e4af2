import { workerError } from "../errors.ts";
import { SeatBooks } from "../fleet/books.ts";
import { TOKEN } from "../phones/crew.ts";
import { phoneText } from "../phones/describe.ts";
import { invitation } from "../phones/invitation.ts";
import { writeStatus } from "../services/status/status-file.ts";
import { Notes } from "../store/notes.ts";
import type { CommandContext } from "./context.ts";
import { editJournal } from "./edit-journal.ts";
import { localState } from "./status.ts";

const HOW = "No phone computes for this worker. Start it with `conun-worker start --phones`.";

/** The phones of the crew, and how one more joins. */
export async function phonesCommand(context: CommandContext, options: { readonly forget?: boolean }): Promise<void> {
  const { running, status } = await localState(context);
  if (options.forget) {
    await forget(context, running);
    if (status !== undefined) writeStatus(context.loaded.stateDir, { ...status, phones: undefined });
    return;
  }
  const crew = status?.phones?.crew ?? [];
  const address = running ? status?.phones?.address : undefined;
  const parts = crew.map((one) => phoneText(one, Date.now() / 1000));
  if (address !== undefined) parts.push(invitation(address));
  context.out.result({ running, address, phones: crew }, parts.length === 0 ? HOW : parts.join("\n\n"));
}

/** For a code that others have seen, and for phones that were dropped and are sound again. */
async function forget(context: CommandContext, running: boolean): Promise<void> {
  if (running) throw workerError("WORKER_LOCKED", "The worker is running, so its phones cannot be removed.");
  await editJournal(context, (database) => {
    new SeatBooks(database).forgetPhones();
    new Notes(database).set(TOKEN, null);
  });
  context.out.result({ forgotten: true }, "All phones were removed. The next start shows a new code.");
}
