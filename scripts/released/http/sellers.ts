// The two servers that sell over x402: the compute gateway and the shop.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Payer } from "@conun/pay-node";
import type { LocalNetwork } from "./network.ts";
import { post, type Responses, Transcript } from "./transcript.ts";

const payNodeOf = ({ release }: LocalNetwork): Promise<typeof import("@conun/pay-node")> =>
  release.module("pay-node/src/index.ts");

async function payerOf(network: LocalNetwork): Promise<Payer> {
  const { createPayer } = await payNodeOf(network);
  return createPayer({
    client: await network.connect("customer"),
    dataDir: join(network.home, "payer"),
    max: 10n ** 19n,
  });
}

export async function gatewayResponses(network: LocalNetwork): Promise<Responses> {
  // Which kinds of spot check a receipt counts is random.
  const transcript = new Transcript(network.gateway, /\.checked\./);
  const payer = await payerOf(network);
  for (const path of ["/", "/refund", "/run", "/nowhere"]) await transcript.ask(path);
  for (const [path, inputs] of Object.entries({ "/run": { input: "10" }, "/map": { inputs: ["10", "100"] } })) {
    const request = post({ program: "primes", steps: 1_000_000, ...inputs });
    await transcript.ask(path, post({}), `${path} malformed`);
    await transcript.ask(path, request, `${path} unpaid`);
    await transcript.add(`POST ${path}`, await payer.fetch(network.gateway + path, request));
  }
  return transcript.responses;
}

export async function shopResponses(network: LocalNetwork): Promise<Responses> {
  const { home, rpc, deployment, hub, app } = network;
  const { startShop } = await payNodeOf(network);
  const office = join(home, "office.json");
  writeFileSync(join(home, "article.txt"), "Owls");
  const shop = await startShop({
    connection: { rpc, deployment, signer: network.signer("shop") },
    dataDir: join(home, "shop"),
    folder: home,
    office,
    purses: { hub, app },
    catalogue: {
      name: "Shop",
      files: [{ id: "article", title: "Article", price: "1", path: "article.txt" }],
      tickets: [{ id: "ticket", title: "Ticket", price: "1", seats: 3 }],
      goods: [{ id: "mug", title: "Mug", price: "1", stock: 3, days: 2 }],
    },
  });
  try {
    const transcript = new Transcript(shop.url);
    const payer = await payerOf(network);
    const buy = async (item: string): Promise<Response> =>
      transcript.add(`GET /buy/${item} paid`, await payer.fetch(`${shop.url}/buy/${item}`));
    for (const path of ["/", "/buy/ticket", "/buy/nothing", "/bought/nothing", "/refund", "/nowhere"])
      await transcript.ask(path);
    for (const path of ["/", "/buy/ticket"])
      await transcript.ask(path, { headers: { accept: "text/html" } }, `${path} in a browser`);
    await buy("article");
    const ticket = await (await buy("ticket")).json();
    const mug = await (await buy("mug")).json();
    for (const part of ["", "/state", "/qr.gif"]) await transcript.ask(ticket.link + part, {}, `/bought/PASS${part}`);
    await transcript.ask("/buy/ticket", { method: "POST" });

    const { url, secret } = JSON.parse(readFileSync(office, "utf8"));
    const calls = { list: [true], capture: [mug.number], void: [mug.number], refund: [mug.number], refunded: [] };
    for (const [name, args] of Object.entries(calls)) {
      await transcript.ask(`${url}/${name}`, post(args, { authorization: `Bearer ${secret}` }), `office /${name}`);
    }
    return transcript.responses;
  } finally {
    await shop.stop();
  }
}
