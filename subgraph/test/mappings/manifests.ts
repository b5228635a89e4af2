import { createHash } from "node:crypto";
import { decodeJobManifest } from "@conun/sdk/storage";
import { type Case, word } from "../lib/cases.ts";
import { deployed, MANIFEST, posted, reading, TIME } from "../lib/story.ts";

const BASE32 = "abcdefghijklmnopqrstuvwxyz234567";

/** The CID of a small file. */
function cidOf(content: string): string {
  const digest = createHash("sha256").update(content).digest("hex");
  // 288 bits and two zeros are 58 digits of five bits.
  const digits = (BigInt(`0x01551220${digest}`) << 2n).toString(32).padStart(58, "0");
  return `b${Array.from(digits, (digit) => BASE32[Number.parseInt(digit, 32)]).join("")}`;
}

const file = { cid: MANIFEST, size: 1 };
const valid = {
  ...{ kind: "conun/job", version: 1, name: "", description: "" },
  ...{ program: file, inputs: file, outputs: { mediaType: "" } },
};
const changed = (change: object): string => JSON.stringify({ ...valid, ...change });

/** What strangers may store in place of a manifest, and what is only unusual. */
const CONTENTS: readonly string[] = [
  ...[200, 201].map((length) => changed({ name: "n".repeat(length) })),
  ...[200, 201].map((length) => changed({ name: "\u{1f600}".repeat(length) })),
  ...[10_000, 10_001].map((length) => changed({ description: "d".repeat(length) })),
  ...[200, 201].map((length) => changed({ outputs: { mediaType: "m".repeat(length) } })),
  ...[0, 2 ** 53 - 1, 2 ** 53, 1e300, 1.5, -1, "1"].map((size) => changed({ program: { ...file, size } })),
  ...[65_536, 65_537].map((length) => changed({ name: "long" }).padEnd(length)),
  ...[{ version: 2 }, { kind: "conun/inputs" }, { name: undefined }, { more: 1 }, { inputs: [] }].map(changed),
  ...[
    { blobs: [file], exclude: [`0x${"ab".repeat(20)}`], envelope: "AA==" },
    { envelope: file },
    { blobs: file },
  ].flatMap((added) => [1, 2, 3].map((version) => changed({ version, ...added }))),
  ...[
    { confidence: 0.9, seal: [["0x0123456789", 7]] },
    { outputs: { mediaType: "", storesFiles: true } },
    { outputs: { mediaType: "", storesFiles: false } },
    { more: 1 },
  ].flatMap((added) => [1, 3, 4].map((version) => changed({ version, ...added }))),
  changed({ version: 2, blobs: [file], more: 1 }),
  changed({ inputs: { ...file, cid: "c".repeat(1000) } }),
  ...["[]", "null", "{", ""],
];

const isManifest = (content: string): boolean => {
  try {
    decodeJobManifest(new TextEncoder().encode(content));
    return true;
  } catch {
    return false;
  }
};

export const manifests: readonly Case[] = [
  {
    name: "a manifest is what the SDK takes for one, and nothing else leaves a trace",
    files: CONTENTS.map((content) => ({ cid: cidOf(content), content })),
    blocks: [
      {
        timestamp: TIME,
        events: [
          ...deployed(),
          ...CONTENTS.map((content, i) =>
            posted({}, { jobId: word("0").slice(0, -2) + String(i + 10), hint: cidOf(content) }),
          ),
        ],
      },
      ...reading(TIME + 1),
    ],
    assertions: [
      {
        query: "{ jobManifests(orderBy: id) { id } }",
        expected: {
          jobManifests: CONTENTS.filter(isManifest)
            .map((content) => ({ id: cidOf(content) }))
            .sort((a, b) => (a.id < b.id ? -1 : 1)),
        },
      },
    ],
  },
];
