import { deepEqual, equal, match, ok, rejects, throws } from "node:assert/strict";
import { Door, MemoryPayStore, readTicket, signTicket, ticketKeyOf } from "../../../src/pay/index.ts";

const [SECRET, OTHER] = [`0x${"11".repeat(32)}`, `0x${"22".repeat(32)}`] as const;
const key = ticketKeyOf(SECRET);
const ticket = { event: "concert", seat: 17, door: "north" };
const code = signTicket(ticket, SECRET);
const doorOf = (door = "north", event = "concert") => new Door({ store: new MemoryPayStore(), key, event, door });

describe("a ticket", () => {
  it("is short, and is read in either case", () => {
    match(code, /^[A-Z0-9]{110,135}$/);
    deepEqual(readTicket(` ${code.toLowerCase()}\r`, key), ticket);
    const longest = { event: "e".repeat(32), seat: 999_999_999, door: "d".repeat(32) };
    for (const one of [longest, { event: "e", seat: 1, door: "d" }])
      deepEqual(readTicket(signTicket(one, SECRET), key), one);
    throws(() => signTicket({ ...ticket, door: "a b" }, SECRET), { code: "ARGUMENT_INVALID" });
  });

  it("is none with a sign changed or missing, or by another key", () => {
    for (let at = 0; at < code.length; at += 7) {
      equal(readTicket(code.slice(0, at) + (code[at] === "7" ? "8" : "7") + code.slice(at + 1), key), undefined);
    }
    for (const text of ["", "CT", code.slice(0, -1), `${code}0`, signTicket(ticket, OTHER), "CT".padEnd(1e6, "Z")]) {
      equal(readTicket(text, key), undefined);
    }
  });
});

describe("a door", () => {
  it("lets a ticket in once, however it is spelt, and only its own", async () => {
    const door = doorOf();
    const [first, second] = await Promise.all([door.admit(code), door.admit(code.toLowerCase())]);
    deepEqual(first, { verdict: "admitted", ticket });
    ok(second.verdict === "used" && second.at <= Date.now());
    equal((await doorOf("south").admit(code)).verdict, "other-door");
    equal((await doorOf("north", "opera").admit(code)).verdict, "other-event");
  });

  it("refuses the refunded tickets of its event, by its shop's list alone", async () => {
    const door = doorOf();
    await rejects(door.refuse({ format: 1, key: ticketKeyOf(OTHER), tickets: [] }), { code: "ARGUMENT_INVALID" });
    equal(await door.refuse({ format: 1, key, tickets: [ticket, { event: "opera", seat: 18 }] }), 1);
    equal((await door.admit(code)).verdict, "refunded");
    equal((await door.admit(signTicket({ ...ticket, seat: 18 }, SECRET))).verdict, "admitted");
  });
});
