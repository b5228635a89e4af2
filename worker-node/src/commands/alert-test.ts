import { hostname } from "node:os";
import { describeError } from "@conun/sdk";
import { channelsOf, deliver } from "../alerts/deliver.ts";
import { workerError } from "../errors.ts";
import type { CommandContext } from "./context.ts";

/** Sends an alert by all ways of the configuration, and says which of them work. */
export async function alertTestCommand({ loaded, out, signal }: CommandContext): Promise<void> {
  const { alerts } = loaded.config;
  const channels = channelsOf(alerts);
  if (channels.length === 0) throw workerError("ALERTS_UNSET", "No alert channel is configured.");
  const text = `CONUN on ${hostname()}: This is a test. Alerts that need your attention will arrive here.`;
  const failed = await Promise.all(
    channels.map((channel) =>
      deliver(channel, alerts, text, signal).then(
        () => [],
        (error: unknown) => [describeError(error).message],
      ),
    ),
  );
  const problems = failed.flat();
  if (problems.length > 0) throw workerError("ALERT_UNDELIVERED", `Not delivered: ${problems.join("; ")}.`);
  out.result({ delivered: channels }, `Delivered by ${channels.join(" and ")}. Check that it arrived.`);
}
