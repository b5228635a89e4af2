import { getBytes, hexlify, Signature, SigningKey } from "ethers";

let installed: Promise<void> | undefined;

/**
 * Has ethers sign and recover with libsecp256k1 in this process, which is three to five times as fast as its JavaScript.
 * Only commands call this: the library reads a WebAssembly file, which would break the bundles of the SDK's users.
 */
export function useFastCurve(): Promise<void> {
  installed ??= install();
  return installed;
}

async function install(): Promise<void> {
  const curve = await import("tiny-secp256k1");
  const { computePublicKey, recoverPublicKey } = SigningKey;
  const { sign } = SigningKey.prototype;

  SigningKey.computePublicKey = (key, isCompressed) =>
    attempt(() => hexOf(curve.pointFromScalar(getBytes(key), isCompressed === true))) ??
    computePublicKey(key, isCompressed);

  SigningKey.recoverPublicKey = (digest, signature) =>
    attempt(() => {
      const { r, s, yParity } = Signature.from(signature);
      return hexOf(curve.recover(getBytes(digest), getBytes(r + s.slice(2)), yParity, false));
    }) ?? recoverPublicKey(digest, signature);

  SigningKey.prototype.sign = function (this: SigningKey, digest) {
    const signed = attempt(() => curve.signRecoverable(getBytes(digest), getBytes(this.privateKey)));
    if (signed === undefined) return sign.call(this, digest);
    return Signature.from(hexlify(Uint8Array.of(...signed.signature, 27 + signed.recoveryId)));
  };
}

const hexOf = (point: Uint8Array | null): string | undefined => (point === null ? undefined : hexlify(point));

/** Whatever the library refuses is left to ethers, so that callers get its results and errors. */
function attempt<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}
