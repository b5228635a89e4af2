// Records a commit's public interfaces as an archive in test/released: `pnpm released:take COMMIT [CHECKOUT]`. See
// docs/contributing/compatibility.md.
import { realpathSync } from "node:fs";
import { main } from "./lib/main.ts";
import { at, PACKAGES } from "./lib/workspace.ts";
import { nameOfCommit, withCheckout } from "./released/checkout.ts";
import { OFFERS } from "./released/offer.ts";
import { RECORD_ENDING, type ReleaseRecord, writeRecord } from "./released/record.ts";
import { Release } from "./released/release.ts";
import { typesOf } from "./released/types/types.ts";

/** The files of a release: one for each kind of thing, and the declarations of each package. */
async function take(root: string): Promise<ReleaseRecord> {
  const { files, exports, declarations } = typesOf(root, PACKAGES);
  const values: [string, unknown][] = [["exports", { files, modules: exports }]];
  for (const [name, offerOf] of Object.entries(OFFERS)) values.push([name, await offerOf(root)]);
  return new Map([
    ...values.map(([name, value]) => [`${name}.json`, `${JSON.stringify(value, undefined, 2)}\n`] as const),
    ...Object.entries(declarations).map(([name, text]) => [`types/${name}.d.ts`, text] as const),
  ]);
}

await main(async () => {
  const [commit, checkout, ...more] = process.argv.slice(2);
  if (commit === undefined || more.length > 0)
    throw new Error("Name one commit: `npx -y pnpm@12 released:take COMMIT [CHECKOUT]`");
  const name = await nameOfCommit(commit);
  const file = `test/released/${name}${RECORD_ENDING}`;
  if (checkout !== undefined && new Release(checkout).commit !== name) throw new Error(`${checkout} is not at ${name}`);
  process.stdout.write(`Recording ${name}. This takes a few minutes.\n`);
  const record = await (checkout === undefined ? withCheckout(name, take) : take(realpathSync(checkout)));
  await writeRecord(at(file), record);
  process.stdout.write(`${file} holds what it offers.\n`);
});
