import { randomBytes, randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Wallet } from "ethers";
import { hashFile } from "../../sdk/src/node/files/describe.ts";

/** As much of a client as transfers use: they sign, and never ask the chain. */
export function accountClient() {
  const signer = Wallet.createRandom();
  return { signer, address: signer.address, owner: signer.address.toLowerCase(), tx: {} };
}

/** Writes random files of these sizes. */
export async function localFiles(folder, sizes, options = {}) {
  const files = [];
  for (const size of sizes) {
    const path = join(folder, randomUUID());
    writeFileSync(path, randomBytes(size));
    files.push({ path, file: await hashFile(path, options) });
  }
  return files;
}
