import { z } from "zod";
import { SETTING_KEYS } from "./settings-form.ts";

const password = z.string().min(1).max(1024);
const line = z.string().trim().min(1).max(2048);
const plain = <Name extends string>(name: Name) => z.strictObject({ act: z.literal(name) });

/** All that the owner can ask for on the page. */
export const ownerRequest = z.discriminatedUnion("act", [
  plain("begin").extend({ role: z.enum(["machine", "cafe"]), network: line }),
  plain("back"),
  plain("staysOn"),
  plain("prices").extend({ answers: z.partialRecord(z.enum(["con", "coin", "kwh"]), line) }),
  plain("unlock").extend({ password }),
  plain("newWallet").extend({ password }),
  plain("importWallet").extend({ keystore: z.string().max(8192), password }),
  plain("nameWallet").extend({ address: line }),
  plain("backup"),
  plain("backedUp"),
  plain("plan").extend({ con: line.optional() }),
  plain("dropPlan"),
  plain("faucet"),
  plain("stake").extend({ password }),
  plain("gas").extend({ password }),
  plain("takeOut").extend({ password }),
  plain("start").extend({ withMachine: z.boolean() }),
  plain("stop"),
  plain("pause"),
  plain("finish"),
  plain("resume"),
  plain("computeNow").extend({ on: z.boolean() }),
  plain("settings").extend({ changes: z.partialRecord(z.enum(SETTING_KEYS), z.string().max(1024)) }),
  plain("practise"),
  plain("newCode"),
  plain("listenAt").extend({ host: line }),
  plain("admit").extend({ seat: line }),
  plain("join").extend({ line, withMachine: z.boolean(), acceptsTerms: z.boolean().optional() }),
  plain("leave"),
]);

export type OwnerRequest = z.infer<typeof ownerRequest>;
export type ActName = OwnerRequest["act"];
export type Asked<Name extends ActName> = Extract<OwnerRequest, { act: Name }>;
