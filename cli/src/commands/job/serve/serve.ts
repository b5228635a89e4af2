import { createInterface } from "node:readline";
import { untilAborted } from "@conun/cli-kit/internal";
import { describeError } from "@conun/sdk";
import type { Command } from "commander";
import { connect } from "../../../connect.ts";
import type { Context } from "../../../globals.ts";
import { survivingOutages } from "../../../outages.ts";
import { parseMapArguments, parseRequest, type ServeEvent, type ServeRequest } from "./protocol.ts";
import { Session } from "./session.ts";

/**
 * `conun job serve`, which only the Snakemake plugin uses: runs a task for each line of standard input, and cancels the
 * unfinished ones when that closes.
 *
 * @param commandLine The parser of a request's arguments.
 */
export async function serveCommand(given: Context, commandLine: Command): Promise<void> {
  // The jobs of a reader that has died must still be cancelled.
  process.stderr.on("error", () => undefined);
  const closed = new AbortController();
  const context = { ...given, signal: AbortSignal.any([given.signal, closed.signal]) };
  using input = createInterface({ input: process.stdin }).on("close", () => closed.abort());
  const lines = input[Symbol.asyncIterator]();
  await using conun = await survivingOutages(connect)(context, { signer: "required" });
  const session = new Session(context, conun);
  void untilAborted(session.signal).then(() => input.close());
  const running = new Set<Promise<void>>();
  try {
    for await (const line of lines) {
      const answering = answer(session, parseRequest(line), commandLine);
      running.add(answering);
      void answering.then(() => running.delete(answering));
    }
  } catch (error) {
    session.end(error);
  }
  await Promise.all([...running, session.close()]);
  if (session.failure !== undefined) throw session.failure;
  given.signal.throwIfAborted();
}

async function answer(session: Session, request: ServeRequest, commandLine: Command): Promise<void> {
  const send = (event: ServeEvent): void => {
    process.stdout.write(`${JSON.stringify({ id: request.id, ...event })}\n`);
  };
  try {
    if ("machinesOf" in request) {
      send({ event: "machines", machines: await session.machines(request.machinesOf ?? undefined) });
    } else {
      await session.run(parseMapArguments(commandLine, request.arguments), send);
      send({ event: "delivered" });
    }
  } catch (error) {
    const { code, message, hint } = describeError(error);
    if (!session.signal.aborted) send({ event: "failed", code, message, hint });
  }
}
