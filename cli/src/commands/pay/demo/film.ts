import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { createPayer } from "@conun/pay-node";
import { con } from "@conun/sdk";
import { conText } from "../../../output/output.ts";
import { fundsOf, type Scene } from "./cast.ts";
import { FILM } from "./web-shop.ts";

const [FROM, LENGTH] = [3_000_000, 100_000];

const bytesOf = async (answer: Response): Promise<Buffer> => Buffer.from(await answer.arrayBuffer());

export const film: Scene = async ({ shop, folder, clientOf, signal, say }) => {
  const [viewer, original] = await Promise.all([clientOf("viewer"), readFile(join(folder, FILM.path))]);
  const [link, price] = [shop.links[FILM.id] as string, con(FILM.price)];
  const unpaid = await fetch(link, { signal });
  await unpaid.body?.cancel();
  say(`Hana's player asks for "${FILM.title}", and the shop answers ${unpaid.status}`);

  const before = await fundsOf(viewer);
  const payer = await createPayer({ client: viewer, dataDir: join(folder, "viewer"), max: price });
  const paid = await payer.fetch(link, { signal });
  const whole = await bytesOf(paid);
  say(`it pays by x402 and gets ${paid.status}, with ${whole.length / 1e6} MB`);

  const headers = { range: `bytes=${FROM}-${FROM + LENGTH - 1}` };
  const sought = await fetch(paid.headers.get("content-location") ?? link, { headers, signal });
  const part = await bytesOf(sought);
  await payer.refund(`${shop.url}/refund`, { signal });
  const cost = before - (await fundsOf(viewer));
  say(`she skips ahead: ${sought.status}, ${sought.headers.get("content-range")}; all of it cost her ${conText(cost)}`);
  return [
    { what: "the film was refused without a payment", holds: unpaid.status === 402 },
    { what: "the whole film arrived", holds: whole.equals(original) },
    { what: "the requested range arrived", holds: part.equals(original.subarray(FROM, FROM + LENGTH)) },
    { what: "the film was paid once", holds: cost === price },
  ];
};
