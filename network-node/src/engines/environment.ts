import { usableMemory } from "@conun/sdk/internal/node";

/** Settings of geth and CometBFT for which some supported versions have no flag. */
export function engineEnvironment(): Readonly<Record<string, string>> {
  return {
    // geth 1.17 collects garbage twice as often as earlier versions.
    GETH_GOGC: "100",
    // Go lets a heap grow to twice its live data, even on a small machine. Near this soft limit it collects sooner.
    GOMEMLIMIT: String(Math.floor(usableMemory() / 4)),
    // geth 1.17 spends seconds at its start on tables for blobs, which this chain does not carry.
    GETH_CRYPTO_KZG_LAZY: "true",
  };
}
