// What each platform's executable is made of, beside our own code.
import { NODE_PACKAGES } from "../../worker-node/src/launch/node-packages.ts";

/** A program in a package on npm. */
export interface Piece {
  readonly package: string;
  readonly integrity: string;
  readonly file: string;
}

/** A system for which an executable is made. */
export interface Platform {
  readonly name: "linux-x64" | "win-x64" | "darwin-arm64";
  readonly node: Piece;
  readonly anvil: Piece;
  /** The addon through which the worker calls Windows, and the package that has its licence. */
  readonly koffi?: { readonly addon: Piece; readonly licence: Piece };
}

/**
 * Node for a platform. All of one major version read the same blob.
 *
 * @param version The one that the hash belongs to. The type check fails once the launcher names another.
 */
function nodeFor<Name extends keyof typeof NODE_PACKAGES>(
  platform: Name,
  version: (typeof NODE_PACKAGES)[Name]["version"],
  integrity: string,
): Piece {
  const { name, file } = NODE_PACKAGES[platform];
  return { package: `${name}@${version}`, integrity, file };
}

export const PLATFORMS: readonly [Platform, ...Platform[]] = [
  {
    name: "linux-x64",
    node: nodeFor(
      "linux-x64",
      "26.15.1",
      "sha512-82fwYN3CqtVzekJVN9X42nvUc15qwR7kfgT0+njmxH/edUbwyqicOE+8pZ0CMxFqb1lZRi6kUjpoN7JQ5fkmLQ==",
    ),
    anvil: {
      package: "@foundry-rs/anvil-linux-amd64@1.7.1",
      integrity: "sha512-+XmShybEaxfCrr0OUUZwYEy2OnYZt5pHH9TzBtLv3+VrK0O/ANuNSVEahqNhKHlgX7GRJ59383ofNhxkRWIYTg==",
      file: "bin/anvil",
    },
  },
  {
    name: "win-x64",
    node: nodeFor(
      "win32-x64",
      "26.15.0",
      "sha512-XeXugBYBWhPL0sp1CVGZC69td/Lx6y+XFA2Z/YNA1WqFuTNSwS5097YkK0TavOG62xp4T4uZSg/2GS9nnVU2ZA==",
    ),
    anvil: {
      package: "@foundry-rs/anvil-win32-amd64@1.7.1",
      integrity: "sha512-IeuBcmQ+AQKUxXA77czSVIfpST+KLBdXaL71JlK/h6e0DoP2CYnmVZn8WE/fuQfjAU2zaWw7PDXmq1kedbIUGA==",
      file: "bin/anvil.exe",
    },
    koffi: {
      addon: {
        package: "@koromix/koffi-win32-x64@3.5.1",
        integrity: "sha512-bQum9wgEKRQKlMSRdbt2AMFO14SJLgOqKiJUdoQLwQXu1Qx9nbj8lAVezayDk68ZbSSI+CyXLQYp0PD2OI06yg==",
        file: "win32_x64/koffi.node",
      },
      licence: {
        package: "koffi@3.5.1",
        integrity: "sha512-pCmXjnf0KQWd0b6mUwQiN0Rgf5DBqKiCDHa/zxNDFuQIOTg42GZPSXNohER/kvwZNFKxLXmFZz4Frv74VsYOkg==",
        file: "LICENSE.txt",
      },
    },
  },
  {
    name: "darwin-arm64",
    node: nodeFor(
      "darwin-arm64",
      "26.15.0",
      "sha512-oTps+hjJT01y18CUZHzFKz+jd25e1PCuSvu6FX1KHfqLE2vvUhzo/6OI6afOQ+VFwhTLh6x1h4drt16/BD6ttw==",
    ),
    anvil: {
      package: "@foundry-rs/anvil-darwin-arm64@1.7.1",
      integrity: "sha512-JNeu3+A3f/npXLn8SR8EahVcqE7BpO9VQZMcPvSIy27/RNc1GsoEBvSLR99aSvt8sGKWAgNg/EzrtjAPq6mxcA==",
      file: "bin/anvil",
    },
  },
];
