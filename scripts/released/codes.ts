import { load } from "./checkout.ts";

type Table = Readonly<Record<string, { readonly exit: number }>>;

/** How programs fail: what a process exits with, and each error's code with the exit code that it leads to. */
export interface CodesOffer {
  readonly exits: Readonly<Record<string, number>>;
  readonly errors: Readonly<Record<string, number>>;
}

/** The exit codes and error codes of a checkout. */
export async function codesOf(root: string): Promise<CodesOffer> {
  const { exitCode } = await load<typeof import("../../sdk/src/errors/error.ts")>(root, "sdk/src/errors/error.ts");
  const { contractErrorCode, contractErrors } = await load<typeof import("../../sdk/src/errors/contracts.ts")>(
    root,
    "sdk/src/errors/contracts.ts",
  );
  const { sdkErrors } = await load<typeof import("../../sdk/src/errors/registry.ts")>(
    root,
    "sdk/src/errors/registry.ts",
  );
  const { storageErrors } = await load<typeof import("@conun/sdk/storage")>(root, "sdk/src/storage/errors.ts");
  const { workerErrors } = await load<typeof import("@conun/worker-node/internal")>(root, "worker-node/src/errors.ts");
  const { cliErrors } = await load<typeof import("../../cli/src/errors.ts")>(root, "cli/src/errors.ts");
  const { economyErrors } = await load<typeof import("@conun/sdk/economy")>(root, "sdk/src/economy/errors.ts");
  const { payErrors } = await load<typeof import("@conun/sdk/pay")>(root, "sdk/src/pay/errors.ts");
  const { payNodeErrors } = await load<typeof import("../../pay-node/src/errors.ts")>(root, "pay-node/src/errors.ts");
  const { networkErrors } = await load<typeof import("@conun/network-node/internal")>(
    root,
    "network-node/src/errors.ts",
  );
  const exitsOf = (table: Table, codeOf = (name: string): string => name): [string, number][] =>
    Object.entries(table).map(([name, { exit }]) => [codeOf(name), exit]);
  const errors = [
    ...[sdkErrors, storageErrors, workerErrors, cliErrors, economyErrors, payErrors, payNodeErrors].flatMap((table) =>
      exitsOf(table),
    ),
    // Kept apart: ENGINE_MISSING is also a code of the SDK, with another exit code.
    ...exitsOf(networkErrors, (name) => `network ${name}`),
    ...exitsOf(contractErrors, contractErrorCode),
  ];
  return { exits: exitCode, errors: Object.fromEntries(errors.sort(([a], [b]) => (a < b ? -1 : 1))) };
}
