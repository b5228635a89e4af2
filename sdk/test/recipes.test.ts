import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { digestOf } from "../src/node/packages/download.ts";
import { fetchFromHub } from "../src/node/packages/hub.ts";
import { fetchFromPypi } from "../src/node/packages/pypi.ts";
import { programOfRecipe } from "../src/node/recipes/build.ts";
import { isBuilt, keepProgram } from "../src/node/recipes/kept.ts";
import { type Recipe, recipeAt, recipes } from "../src/node/recipes/recipe.ts";

const CONTENT = "some weights";
const KNOWN = { file: "right", sha256: digestOf(CONTENT), bytes: CONTENT.length };
const PAGES: Record<string, string> = {
  "/simple/package/": '<a href="../../store/right#sha256=0">right</a>',
  "/store/right": CONTENT,
  "/store/other": CONTENT.toUpperCase(),
  "/store/longer": `${CONTENT}!`,
  "/store/shorter": CONTENT.slice(0, -1),
};
const named = (name: string) => recipes().find((one) => one.name === name) as Recipe;
const errorOf = (work: Promise<unknown>) =>
  work.then(
    () => expect.fail("it has succeeded"),
    (error) => error,
  );
const onHub = (file: string) => ({ repository: "maker/model", revision: "abc", files: [{ ...KNOWN, file }] });

describe("recipes", () => {
  const server = createServer(({ url = "" }, response) => {
    const location = url.replace("/maker/model/resolve/abc/", "/store/");
    if (location !== url) response.writeHead(302, { location }).end();
    else response.writeHead(url in PAGES ? 200 : 404).end(PAGES[url]);
  });
  let folder: string;
  let earlier: (readonly [string, string | undefined])[];

  before(async () => {
    folder = await mkdtemp(join(tmpdir(), "conun-recipes-"));
    await once(server.listen(0, "127.0.0.1"), "listening");
    const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
    const env = {
      HF_ENDPOINT: address,
      CONUN_PYPI_INDEX: `${address}simple`,
      HOME: folder,
      XDG_CACHE_HOME: folder,
      LOCALAPPDATA: folder,
    };
    earlier = Object.keys(env).map((key) => [key, process.env[key]]);
    Object.assign(process.env, env);
  });

  after(async () => {
    for (const [key, value] of earlier) {
      if (value === undefined) delete process.env[key];
      else process.env[key] = value;
    }
    server.close();
    await rm(folder, { recursive: true });
  });

  it("name the key that is wrong", async () => {
    const { files: _, ...right } = named("highs");
    const mistakes = {
      licence: { licence: undefined },
      compile: { compile: "*.c" },
      "sources.0.sha256": { sources: [{ ...right.sources[0], sha256: "abc" }] },
    };
    for (const [key, mistake] of Object.entries(mistakes)) {
      await writeFile(join(folder, "recipe.json"), JSON.stringify({ ...right, ...mistake }));
      expect((await errorOf(recipeAt(folder))).message).to.contain(`${key} is missing or wrong`);
    }
  });

  it("fetch from an index and from a hub, and say how far they are", async () => {
    const shares: number[] = [];
    const following = { onProgress: (_: string, share: number) => shares.push(share) };
    const bytes = new TextEncoder().encode(CONTENT);
    expect(await fetchFromPypi({ ...KNOWN, package: "package" }, following)).to.deep.equal(bytes);
    expect([...(await fetchFromHub(onHub("right"), following))]).to.deep.equal([["right", bytes]]);
    expect(shares).to.deep.equal([1, 1]);
  });

  it("take no other file than that of the digest", async () => {
    const reasons = {
      other: "not the expected file",
      shorter: "not the expected file",
      longer: "longer than",
      none: "answered 404",
    };
    for (const [file, reason] of Object.entries(reasons)) {
      const { code, message } = await errorOf(fetchFromHub(onHub(file), {}));
      expect(code).to.equal("PACKAGE_MISSING");
      expect(message).to.contain(reason);
    }
  });

  it("tell of a file that lacks, or a model that does not come, before they build", async () => {
    expect((await errorOf(programOfRecipe(named("vina"), new Map(), {}))).message).to.contain("needs a receptor");
    expect((await errorOf(programOfRecipe(named("llama"), new Map(), {}))).hint).to.contain("HF_ENDPOINT");
  });

  it("stay built while only what is said of them changes", async () => {
    const recipe = named("highs");
    expect(await isBuilt(recipe)).to.equal(false);
    await keepProgram(recipe, async () => Uint8Array.of(1));
    expect(await isBuilt({ ...recipe, about: "another text" })).to.equal(true);
    expect(await isBuilt({ ...recipe, flags: [] })).to.equal(false);
  });
});
