import { deepEqual, equal, ok, rejects } from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { openPayStore } from "../../src/node/pay-store.ts";
import { MemoryPayStore, Purse } from "../../src/pay/index.ts";

/** Counts in a store for ever, and says each number once it is stored. */
const COUNTER = `
  const { openPayStore } = await import(${JSON.stringify(import.meta.resolve("../../src/node/pay-store.ts"))});
  const store = await openPayStore(process.argv[1]);
  for (let count; ; await new Promise((resolve) => process.stdout.write(count + " ", () => setTimeout(resolve, 5)))) {
    await store.update(["a"], ([was = 0]) => ({ a: (count = String(Number(was) + 1)), b: count }));
  }`;

describe("stores of purses and tills", function () {
  this.timeout(120_000);
  let folder: string;
  before(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-pay-store-"));
  });
  after(() => rmSync(folder, { recursive: true, force: true }));

  it("list by key, and write all or nothing", async () => {
    using file = await openPayStore(join(folder, "new", "one"));
    for (const store of [new MemoryPayStore(), file]) {
      await store.update([], () => ({ c: "3", a: "1", d: "4", b: "2" }));
      const failed = new Error("no");
      const fail = () => {
        throw failed;
      };
      await rejects(store.update(["a"], fail), failed);
      await store.update(["a", "z"], (values) => ({ b: JSON.stringify(values) }));
      deepEqual(await store.list({ from: "a", to: "d", limit: 2 }), ["1", '["1",null]']);
      deepEqual(await store.list({ from: "c", to: "d", limit: 5, reverse: true }), ["3"]);
      deepEqual(await store.list({ from: "", to: "z", limit: 2, reverse: true }), ["4", "3"]);
    }
  });

  it("in a file lose nothing to two processes that are killed", async () => {
    const path = join(folder, "shared");
    const told = await Promise.all(
      [0, 1].map(async () => {
        const child = spawn(process.execPath, [
          "--conditions=conun-source",
          "--input-type=module",
          "-e",
          COUNTER,
          path,
        ]);
        let out = "";
        child.stdout.on("data", (part) => {
          out += part;
          if (out.split(" ").length > 40) child.kill("SIGKILL");
        });
        await once(child, "close");
        return out.trim().split(" ").map(Number);
      }),
    ).then((both) => both.flat());
    ok(told.length >= 80);
    equal(new Set(told).size, told.length);
    using store = await openPayStore(path);
    ok(Number(await store.get("a")) >= Math.max(...told));
    equal(await store.get("a"), await store.get("b"));
  });

  it("are refused where they are something else, or newer", async () => {
    writeFileSync(join(folder, "text"), "no store at all ".repeat(100), { mode: 0o600 });
    await rejects(openPayStore(join(folder, "text")), { code: "PAY_STORE_UNUSABLE" });
    const store = new MemoryPayStore();
    await store.update([], () => ({ purse: '{"format":2}' }));
    await rejects(Purse.load({ store }), { code: "PAY_STORE_UNUSABLE" });
  });

  it("are all that a browser has to bring", async () => {
    const { metafile } = await build({
      stdin: {
        contents: 'export { Purse, Till } from "./index.ts";',
        resolveDir: fileURLToPath(new URL("../../src/pay/", import.meta.url)),
      },
      ...{ bundle: true, write: false, metafile: true, external: ["ethers"], conditions: ["conun-source"] },
      platform: "browser",
      format: "esm",
      logLevel: "silent", // a Node built-in makes it fail
    });
    deepEqual(
      Object.keys(metafile.inputs).filter((path) => /viem|@x402|sdk\/src\/node\//.test(path)),
      [],
    );
  });
});
