import { getBytes, hexlify, Signature, SigningKey } from "ethers";
import { recover } from "tiny-secp256k1";

/**
 * Has ethers recover keys with libsecp256k1, as the hub does. One process plays all devices here, and checks each guarantee
 * twice: in JavaScript that takes longer than all the rest.
 */
export function withQuickCurve(): Disposable {
  const { recoverPublicKey } = SigningKey;
  SigningKey.recoverPublicKey = (digest, signature) => {
    const { r, s, yParity } = Signature.from(signature);
    return hexlify(recover(getBytes(digest), getBytes(r + s.slice(2)), yParity, false) ?? "0x");
  };
  return { [Symbol.dispose]: () => void Object.assign(SigningKey, { recoverPublicKey }) };
}
