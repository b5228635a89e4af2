/** Reads what jobs are called, also those of other users and machines. */
import type { Client, Job } from "@conun/sdk";
import { Families } from "@conun/sdk/internal/status";
import { networkOf } from "../../connect.ts";
import type { Context } from "../../globals.ts";

export type JobNames = Pick<Families, "nameOf" | "nameOfStream">;

export async function jobNames(context: Context, client: Client): Promise<JobNames> {
  return new Families(client, (await networkOf(context)).storage ?? []);
}

export const postingOf = ({ id: jobId, spec, hint }: Job): Parameters<JobNames["nameOf"]>[0] => ({ jobId, spec, hint });
