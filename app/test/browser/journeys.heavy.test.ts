import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { type AppFile, readApp } from "@conun/cli-kit/internal";
import { expect } from "chai";
import type { Network } from "../../src/data/network.ts";
import { barriers } from "../lib/axe.ts";
import { postFirstJob } from "../lib/first-job.ts";
import { hasBrowser, openStage, visit } from "../lib/stage.ts";

/** Where a gateway has it. */
const FOLDER = "/ipfs/bafybeigdyrzt5sfp7udm7hu76uh7y26nf3efuylqabf3oclgtqy55fbzdi/";
/** What a network can do without. */
const ECONOMY = ["sale", "vaults", "splitter", "rewards", "research", "treasury", "governor", "votes", "veto"] as const;
const PLACES = ["economy", "economy/sale", "economy/research", "economy/treasury", "economy/votes", "economy/vote/1"];

/** Serves files from a folder as they are, as any web server does. */
async function serveFolder(files: ReadonlyMap<string, AppFile>, networks: () => string) {
  const server = createServer(({ url = "" }, response) => {
    const path = url.startsWith(FOLDER) ? url.slice(FOLDER.length) || "index.html" : "";
    const own = path === "networks.json" ? { type: "application/json", body: networks() } : files.get(path);
    response.writeHead(own === undefined ? 404 : 200, { "content-type": own?.type ?? "text/plain" }).end(own?.body);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const stop = (): void => {
    server.close();
    server.closeAllConnections();
  };
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${FOLDER}`, [Symbol.dispose]: stop };
}

describe("the web app on one local network", function () {
  this.timeout(180_000);

  before(function () {
    if (!hasBrowser) this.skip();
  });

  it("takes a first job from a fresh profile to its final result", async () => postFirstJob(await openStage(), "en"));

  it("works as a folder of files below any path, and shows what networks.json says, edited at any time", async () => {
    const stage = await openStage();
    const { networks } = (await (await fetch(`${stage.url}networks.json`)).json()) as { readonly networks: Network[] };
    const [whole] = networks as [Network];
    const deployment = { ...whole.deployment, ...Object.fromEntries(ECONOMY.map((key) => [key, undefined])) };
    let listed: readonly Network[] = [];
    using folder = await serveFolder((await readApp()) ?? new Map(), () => JSON.stringify({ networks: listed }));
    const { page, errors } = await visit(folder.url, { width: 360 });
    await page.getByRole("heading", { name: "No network is set up here." }).waitFor();
    expect(await barriers(page)).to.deep.equal([]);

    listed = [{ ...whole, price: { USD: 1_000 } }];
    await page.getByRole("button", { name: "Try again" }).click();
    await page.getByRole("link", { name: "Post work" }).first().click();
    await page.locator(".new-post > .button:enabled").waitFor();
    await page.locator(".costs .worth", { hasText: "≈ $" }).first().waitFor();
    await page.waitForFunction(() => navigator.serviceWorker.ready.then(({ active }) => active?.state === "activated"));

    listed = [{ ...whole, id: "plain", name: "Work alone", deployment }, whole];
    await page.reload();
    await page.getByLabel("Network").selectOption("Work alone");
    for (const place of PLACES) {
      await page.goto(`${folder.url}#/${place}`);
      await page.getByText("This feature is not available on this network.").first().waitFor();
      expect(await page.locator("h1").count(), place).to.equal(1);
      expect(await barriers(page), place).to.deep.equal([]);
    }
    expect(errors).to.deep.equal([]);
  });
});
