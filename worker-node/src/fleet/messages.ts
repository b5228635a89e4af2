import { z } from "zod";
import type { RunRules } from "../idle/rules.ts";
import type { HubPlace } from "./join-code.ts";

const text = z.string().max(200);
const count = z.number().int().nonnegative();

/** What seats say. */
export const seatSaysSchema = z.discriminatedUnion("type", [
  z.object({
    type: z.literal("hello"),
    /** Stays the same over restarts of a machine, also where its disk does not. */
    seat: z.string().regex(/^[0-9a-f]{16}$/),
    /** It is shown in terminals, which obey control characters. */
    name: z
      .string()
      .overwrite((name) => name.replace(/\p{Cc}/gu, " "))
      .trim()
      .min(1)
      .max(60),
    group: text,
    cores: count.max(4096),
  }),
  /** Whether it computes now; comes whenever that changes. */
  z.object({
    type: z.literal("state"),
    hold: z.object({ reason: text, text, until: z.number().optional() }).optional(),
  }),
  /** A task's result; its output follows. */
  z.object({
    type: z.literal("result"),
    task: count,
    kind: z.enum(["halted", "trapped"]),
    code: count,
    steps: z.string().regex(/^\d{1,19}$/),
    seconds: z.number().nonnegative(),
  }),
  /** A task that this machine could not do. */
  z.object({ type: z.literal("failure"), task: count, message: z.string() }),
  /** A task that it hands back, because somebody uses the machine. */
  z.object({ type: z.literal("back"), task: count }),
]);
export type SeatSays = z.output<typeof seatSaysSchema>;
export type Hello = Extract<SeatSays, { type: "hello" }>;
export type SeatHold = NonNullable<Extract<SeatSays, { type: "state" }>["hold"]>;

/** What a seat may do; its group says so. */
export interface SeatPolicy {
  readonly rules: RunRules;
  readonly cores: number | undefined;
  readonly memoryMiB: number;
}

/** What the hub says. */
export type HubSays =
  | { readonly type: "policy"; readonly policy: SeatPolicy }
  /** Its bytes follow, as its author wrote them. */
  | { readonly type: "program"; readonly id: string }
  /** The seat can forget it. */
  | { readonly type: "unload"; readonly id: string }
  /** Its input follows. */
  | {
      readonly type: "task";
      readonly task: number;
      readonly program: string;
      readonly limits: { readonly steps: string; readonly pages: string; readonly outputBytes: string };
      readonly seconds: number;
    }
  | { readonly type: "drop"; readonly task: number }
  /** It computed wrongly, or was let in again. */
  | { readonly type: "out"; readonly isOut: boolean }
  /** The fleet's owner paused it, or has it go on. */
  | { readonly type: "rest"; readonly rests: boolean };
/** Where hubs are that may take over. */
export interface HubNews {
  readonly type: "hubs";
  readonly hubs: readonly HubPlace[];
}
