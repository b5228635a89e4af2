import type { Hex } from "@conun/vm";
import { useValidatorProof } from "../http/invitations.ts";
import { digestSigner, memberDigest, signerOfDigest } from "../storage/service/member-proof.ts";

/** Seconds for which a proof is reused, and by which its time may differ from the receiver's clock. */
const SECONDS = { reused: 60, valid: 600 } as const;

const digestOf = (to: Hex, time: number): Hex => memberDigest({ to, name: "access", time, body: new Uint8Array() });

/** Has this process identify itself to some validators by signing with a validator's account key. */
export function actAsValidator(key: string, validators: readonly { account: Hex; url: string }[]): void {
  for (const { account, url } of validators) {
    let [time, token] = [0, ""];
    useValidatorProof(url, () => {
      const now = Math.floor(Date.now() / 1000);
      if (Math.abs(now - time) > SECONDS.reused) {
        [time, token] = [now, `validator.${now}.${digestSigner(key)(digestOf(account, now))}`];
      }
      return token;
    });
  }
}

/** Whether a bearer token has the form of a validator's proof, with a current time. */
export function isCurrentProof(token: string): boolean {
  const time = /^validator\.(\d{1,12})\.0x[\da-f]{130}$/.exec(token)?.[1];
  return Math.abs(Number(time) - Date.now() / 1000) <= SECONDS.valid;
}

/** The account that signed a proof for the validator `to`, in lower case. */
export function signerOfProof(token: string, to: Hex): Hex | undefined {
  const [, time, signature = ""] = token.split(".");
  return signerOfDigest(digestOf(to, Number(time)), signature);
}
