import { createHash } from "node:crypto";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as artifacts from "@conun/contracts/internal/artifacts";
import {
  artifactOf,
  type ConunParameters,
  economyModule,
  moduleFor,
  parametersOf,
} from "@conun/contracts/internal/deploy";
import type { Artifact, IgnitionModule } from "@nomicfoundation/ignition-core";
import JSON5 from "json5";
import { compiled, folderOf } from "./commit.ts";

const NETWORK = "baseSepolia";

/** The contracts that are searched, and how they are deployed. */
export interface Code {
  /** Another one for other contracts. */
  readonly name: string;
  readonly parameters: ConunParameters;
  readonly marketModule: IgnitionModule;
  readonly economyModule: IgnitionModule;
  artifact(contractName: string): Promise<Artifact>;
  /** The ABIs, together, of all that can be deployed of a folder of `contracts/`. */
  abiOf(folder: string): Promise<unknown[]>;
}

type Deploying = { readonly moduleFor: typeof moduleFor; readonly economyModule: typeof economyModule };

const deployed = (from: Deploying, parameters: ConunParameters) => ({
  parameters,
  marketModule: from.moduleFor(parameters),
  economyModule: from.economyModule,
});

/** The contracts of a commit; those of the working tree if none is named. */
export async function codeOf(commit?: string): Promise<Code> {
  if (commit === undefined) {
    const code = deployed({ moduleFor, economyModule }, parametersOf[NETWORK]);
    const hash = createHash("sha256").update(JSON.stringify(code.parameters));
    // Who makes the blocks of a network of one's own is no part of the market, and neither are payments.
    const all = (Object.values(artifacts) as unknown as Artifact[]).filter(
      (one) => !/\/(network|pay)\//.test(one.sourceName),
    );
    for (const { bytecode } of all) hash.update(bytecode);
    const name = `tree-${hash.digest("hex").slice(0, 8)}`;
    const abiOf = async (part: string) => all.flatMap((one) => (one.sourceName.includes(`/${part}/`) ? one.abi : []));
    return { ...code, name, abiOf, artifact: async (contractName) => artifactOf(contractName) };
  }
  const folder = folderOf(commit);
  const files = ["module", "economy"].map((file) => import(join(folder, `contracts/src/deploy/${file}.ts`)));
  const from = Object.assign({}, ...(await Promise.all(files))) as Deploying;
  const text = readFileSync(join(folder, `ignition/parameters/${NETWORK}.json5`), "utf8");
  const { Conun } = JSON5.parse<{ Conun: ConunParameters }>(text);
  const artifact = (contractName: string) => compiled(folder, contractName);
  const abiOf = async (part: string) => {
    const sources = globSync(`${folder}/contracts/${part}/*.sol`).sort();
    const names = sources.flatMap((file) => /^contract (\w+)/m.exec(readFileSync(file, "utf8"))?.[1] ?? []);
    return (await Promise.all(names.map(artifact))).flatMap(({ abi }) => abi);
  };
  return { ...deployed(from, Conun), name: commit, artifact, abiOf };
}
