import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Address } from "@conun/sdk";
import { filePassword, writeKeystore } from "@conun/sdk/node";
import type { Market } from "./market.ts";
import { start } from "./process.ts";
import { PASSWORD_FILE } from "./worker.ts";

/** Cheap to open: the key is worth nothing. */
const SCRYPT_N = 2;

/** What a command came to. */
export interface Ended {
  readonly code: number | string;
  readonly out: string;
  readonly log: string;
}

/** Somebody with a wallet who uses `conun` on a market, with the options that everybody has. */
export class Person {
  readonly address: Address;
  /** Where its commands run. */
  readonly folder: string;
  readonly #network: readonly string[];
  #commands = 0;

  private constructor(folder: string, address: Address, network: readonly string[]) {
    this.folder = folder;
    this.address = address;
    this.#network = network;
  }

  /** @param amount Wei of CON that it has; its coins for gas come besides. */
  static async create(market: Market, name: string, amount: bigint): Promise<Person> {
    const folder = join(market.folder, name);
    mkdirSync(folder);
    const [passwordFile, wallet, deployment] = [PASSWORD_FILE, "wallet.json", "deployment.json"].map((file) =>
      join(folder, file),
    ) as [string, string, string];
    writeFileSync(passwordFile, market.password, { mode: 0o600 });
    writeFileSync(deployment, JSON.stringify(market.deployment));
    const key = await market.account();
    await writeKeystore(wallet, key.privateKey, [filePassword(passwordFile)], { scryptN: SCRYPT_N });
    await market.give(key.address, amount);
    const network = ["--rpc", market.node.url, "--deployment", deployment, "--storage", market.storage.url];
    const owner = ["--wallet", wallet, "--password-file", passwordFile];
    return new Person(folder, key.address as Address, [...network, ...owner]);
  }

  /** Runs a command to its end. @param input What it reads from standard input. */
  async conun(args: readonly string[], input?: string): Promise<Ended> {
    const name = `${args.slice(0, 2).join("-").replaceAll("/", "")}-${++this.#commands}`;
    const program = start("cli/src/main.ts", [...args, ...this.#network], { name, folder: this.folder, input });
    return { code: await program.ended, out: program.out, log: program.log };
  }
}
