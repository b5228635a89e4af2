import type { CONTRACT_KEYS, ECONOMY_KEYS } from "@conun/contracts/internal";
import * as contracts from "@conun/contracts/internal";
import type { Happening } from "@conun/sdk/history";
import { expect } from "chai";
import { CHOICES, STRUCTS } from "../../sdk/src/history/subgraph/parameters.ts";
import { DISPUTE_ENUMS } from "../../sdk/src/protocol/dispute.ts";
import { kindOf } from "../src/core/events/kinds.ts";
import { fill, nameOf, sentenceOf } from "../src/core/events/sentence.ts";
import { sentenceKey } from "../src/core/events/variant.ts";
import { events } from "../src/text/events.ts";
import { moreEvents } from "../src/text/events-more.ts";
import { LANGUAGES, language } from "../src/text/language.ts";

interface AbiItem {
  readonly type: string;
  readonly name?: string;
  readonly inputs?: readonly Parameter[];
}

interface Parameter {
  readonly name: string;
  readonly type: string;
  readonly internalType?: string;
  readonly components?: readonly Parameter[];
}

/** The ABI of each contract that a deployment has. */
const ABIS = {
  token: contracts.conunTokenAbi,
  seed: contracts.blockHashSeedAbi,
  timelock: contracts.conunTimelockAbi,
  registry: contracts.workerRegistryAbi,
  annex: contracts.marketAnnexAbi,
  market: contracts.jobMarketAbi,
  machine: contracts.machineAbi,
  disputeGame: contracts.disputeGameAbi,
  treasury: contracts.treasuryAbi,
  splitter: contracts.feeSplitterAbi,
  research: contracts.researchFundAbi,
  rewards: contracts.rewardDistributorAbi,
  sale: contracts.tokenSaleAbi,
  votes: contracts.conunVotesAbi,
  governor: contracts.conunGovernorAbi,
  veto: contracts.vetoAbi,
  vault: contracts.vestingVaultAbi,
} as const satisfies Record<(typeof CONTRACT_KEYS | typeof ECONOMY_KEYS)[number] | "vault", readonly unknown[]>;

const NOBODY = `0x${"0".repeat(40)}`;
const SOMEBODY = `0x${"ab".repeat(20)}`;
const ENUMS: Readonly<Record<string, readonly string[]>> = {
  "enum IDisputeGame.Ending": DISPUTE_ENUMS.Ending,
  "enum IDemands.DemandEnding": DISPUTE_ENUMS.DemandEnding,
  "enum IDemands.DemandKind": DISPUTE_ENUMS.DemandKind,
};
const ROLES = ["b09aa5ae", "d8aa0f31", "fd643c72", "00000000"].map((start) => `0x${start.padEnd(64, "0")}`);

/** Values that a field can have, as far as they could make a difference. */
function valuesOf({ name, type, internalType = type, components = [] }: Parameter): readonly unknown[] {
  if (type.endsWith("]")) return [[SOMEBODY, SOMEBODY]];
  if (type === "tuple") return [Object.fromEntries(components.map((one) => [one.name, valuesOf(one)[0]]))];
  if (name === "role") return ROLES;
  if (ENUMS[internalType] !== undefined) return ENUMS[internalType];
  if (type === "address") return [SOMEBODY, NOBODY, `0x${"cd".repeat(20)}`];
  if (type === "bool") return [true, false];
  if (type === "string") return ["# A title\n\nand more"];
  if (type.startsWith("bytes")) return [`0x${"12".repeat(32)}`];
  return [1n, 0n, 2n, 2n ** 256n - 1n].filter((value) => type !== "uint8" || value < 256n);
}

/** An event in every way that could need a sentence of its own: each field in turn has each of its values. */
function* ways(contract: string, name: string, inputs: readonly Parameter[]): Generator<Happening> {
  const place = { contract, name, address: SOMEBODY, block: 1, time: 1, transaction: "0x1", logIndex: 0 };
  const usual = Object.fromEntries(inputs.map((input) => [input.name, valuesOf(input)[0]]));
  yield { ...place, values: usual };
  for (const input of inputs)
    for (const value of valuesOf(input)) {
      const values = { ...usual, [input.name]: value };
      yield { ...place, values };
      if (name.startsWith("Role")) yield { ...place, values: { ...values, account: NOBODY } };
    }
}

const all: Happening[] = Object.entries(ABIS).flatMap(([contract, abi]) =>
  (abi as readonly AbiItem[]).flatMap((item) =>
    item.type === "event" ? [...ways(contract, item.name ?? "", item.inputs ?? [])] : [],
  ),
);
const wordsIn = (code: "en" | "ko"): Record<string, string | undefined> => {
  language.value = code;
  return Object.fromEntries(
    [...Object.keys(events), ...Object.keys(moreEvents)].map((key) => [
      key,
      (events as Record<string, string>)[key] ?? (moreEvents as Record<string, string>)[key],
    ]),
  );
};

describe("events in words", () => {
  // Test files share a process, and others expect English.
  afterEach(() => {
    language.value = "en";
  });

  it("there are contracts with events", () => {
    expect(new Set(all.map(({ name }) => name)).size).to.be.greaterThan(100);
  });

  for (const { code, name } of LANGUAGES) {
    it(`every event of every contract has a sentence in ${name}, whatever its values`, () => {
      const words = wordsIn(code);
      for (const event of all) {
        const key = sentenceKey(event);
        const pieces = sentenceOf(event, words, code);
        expect(pieces, `${event.contract} ${key}`).to.not.equal(undefined);
        const text = pieces?.map((piece) => (typeof piece === "string" ? piece : piece.kind)).join("");
        expect(text, key)
          .to.match(/[.?]$/)
          .and.not.match(/undefined|NaN|\[object|\{/);
      }
    });
  }

  it("both languages say who, what and how much", () => {
    const [en, ko] = [wordsIn("en"), wordsIn("ko")];
    const places = (text = ""): readonly string[] => [...text.matchAll(/\{[^}]+\}/g)].map(([place]) => place).sort();
    for (const key of Object.keys(en)) expect(places(ko[key]), key).to.deep.equal(places(en[key]));
  });

  it("no sentence names a field that its event has not got, and none is left over", () => {
    const words = wordsIn("en");
    const used = new Set<string>();
    for (const event of all) {
      const key = sentenceKey(event);
      used.add(key).add(`${key}+`);
      for (const [, path = ""] of (words[key] ?? "").matchAll(/\{\w+ ([\w.]+)/g)) {
        // Not in the event: whose stake it is that a result rests on is found out by its number.
        if (path === "owner" && "allotmentId" in event.values) continue;
        const value = path.split(".").reduce<unknown>((at, part) => Object(at)[part], event.values);
        expect(value, `${key}: ${path}`).to.not.equal(undefined);
      }
    }
    const sentences = Object.keys(words).filter((key) => /^[A-Z]/.test(key));
    expect(sentences.filter((key) => !used.has(key))).to.deep.equal([]);
  });

  it("every event belongs to a kind", () => {
    expect(all.filter(({ name }) => kindOf(name) === undefined).map(({ name }) => name)).to.deep.equal([]);
  });

  it("fields are where a subgraph's lists are looked into, and choices have their names", () => {
    const inputs = new Map(
      Object.values(ABIS).flatMap((abi) =>
        (abi as readonly AbiItem[]).flatMap((item) =>
          item.type === "event" ? [[item.name ?? "", item.inputs ?? []] as const] : [],
        ),
      ),
    );
    for (const [name, structs] of Object.entries(STRUCTS))
      for (const [field, places] of Object.entries(structs)) {
        const parts = inputs.get(name)?.find((one) => one.name === field)?.components ?? [];
        for (const [part, at] of Object.entries(places)) expect(parts[at]?.name, `${name}.${field}`).to.equal(part);
      }
    for (const [name, choices] of Object.entries(CHOICES))
      for (const [field, names] of Object.entries(choices)) {
        const type = inputs.get(name)?.find((one) => one.name === field)?.internalType ?? "";
        expect(names, `${name}.${field}`).to.deep.equal(ENUMS[type]);
      }
  });

  it("amounts of events that are told together are added up", () => {
    const paid = {
      contract: "market",
      name: "AssignmentPaid",
      address: SOMEBODY,
      block: 1,
      time: 1,
      transaction: "0x1",
    };
    const two = [5n, "7"].map((earned, logIndex) => ({ ...paid, logIndex, values: { earned, owner: SOMEBODY } }));
    const pieces = fill("{who owner}: {con earned} for {n #}", two, "en");
    expect(pieces).to.deep.equal([{ kind: "who", address: SOMEBODY }, ": ", { kind: "con", wei: 12n }, " for ", "2"]);
  });

  it("a job without a name is called by its number, in every language", () => {
    const place = { contract: "market", name: "JobClosed", address: SOMEBODY, block: 1, time: 1, transaction: "0x1" };
    const values = { jobId: `0x${"ab".repeat(32)}`, by: SOMEBODY, freed: 1n };
    for (const { code } of LANGUAGES) {
      const words = wordsIn(code);
      for (const job of [undefined, "", " \n"]) {
        const pieces = sentenceOf({ ...place, logIndex: 0, values, job }, words, code) ?? [];
        const told = pieces.flatMap((one) =>
          typeof one !== "string" && one.kind === "job" ? nameOf(one, words, {}) : [],
        );
        expect(told.join(), `${code}, ${JSON.stringify(job)}`).to.match(/0xabab/);
      }
    }
  });
});
