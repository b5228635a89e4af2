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

/** Node for a platform. All of one major version read the same blob. */
function nodeFor(platform: keyof typeof NODE_PACKAGES, integrity: string): Piece {
  const { name, version, file } = NODE_PACKAGES[platform];
  return { package: `${name}@${version}`, integrity, file };
}

export const PLATFORMS: readonly [Platform, ...Platform[]] = [
  {
    name: "linux-x64",
    node: nodeFor(
      "linux-x64",
      "sha512-3nULszZ5X0fciYpG0t6TrdApJzAn8+FlINP6OiMX7V8HrvpATPN936U1LlReOJriLRa4e8yEqQBYCnLyPNAs7Q==",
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
      "sha512-0ddSuAi9KnmYzfjJwKfFUO5YfljMVfa9smiGRQXmp5QGhm8KXk7xbqkFNeaPXVaL6sfZ5oGfCD7q8wWY/TnypA==",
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
      "sha512-/9D8Op93sfa1q9PjAKZVya0q20GAtl9+3StVlnN6+mN0ogKKc0uPLIyuZUmsO8Gg12a7GVTkrXaipSoSp+vHNw==",
    ),
    anvil: {
      package: "@foundry-rs/anvil-darwin-arm64@1.7.1",
      integrity: "sha512-JNeu3+A3f/npXLn8SR8EahVcqE7BpO9VQZMcPvSIy27/RNc1GsoEBvSLR99aSvt8sGKWAgNg/EzrtjAPq6mxcA==",
      file: "bin/anvil",
    },
  },
];
