import type { Deployment } from "@conun/contracts";
import { parseDeployment } from "@conun/contracts/internal";
import type { Address } from "@conun/sdk";
import { z } from "zod";
import type { Seat } from "./seat.ts";

/** A deployment with the contracts of a network of one's own. */
export type OwnDeployment = Deployment & Readonly<Record<"members" | "exchange", Address>>;

/** How a network begins, in genesis.json: the same for all members, and public. */
export interface Genesis {
  readonly version: 1;
  readonly name: string;
  /** Whether it begins closed. Validators can change that later. */
  readonly closed?: boolean | undefined;
  readonly deployment: OwnDeployment;
  readonly founders: readonly Seat[];
  /** Signed transactions that are the first of the chain: they make its contracts, and give out its CON. */
  readonly transactions: readonly string[];
  /** The engines' own files. */
  readonly execution: { readonly gasLimit: string } & Readonly<Record<string, unknown>>;
  readonly consensus: Readonly<Record<string, unknown>>;
}

/** It names files, and stands in commands. */
export const NETWORK_NAME = /^[a-z][a-z0-9-]{0,31}$/;

const text = z.string();
const address = text.regex(/^0x[0-9a-fA-F]{40}$/).transform((value) => value as Address);

export const seatSchema: z.ZodType<Seat> = z.object({
  account: address,
  key: text,
  name: text,
  country: text,
  url: text,
  consensusPeer: text,
  executionPeer: text,
});

export const genesisSchema: z.ZodType<Genesis> = z.object({
  version: z.literal(1),
  name: text,
  closed: z.boolean().optional(),
  deployment: z
    .looseObject({ members: address, exchange: address })
    .transform((value) => parseDeployment(value) as OwnDeployment),
  founders: z.array(seatSchema),
  transactions: z.array(text),
  execution: z.looseObject({ gasLimit: text }),
  consensus: z.looseObject({}),
});
