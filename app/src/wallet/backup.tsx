import type { JSX } from "preact";
import { save } from "../parts/save.ts";
import { pocketWords as t } from "../text/wallet-pocket.ts";
import type { Pocket } from "./pocket.ts";

/** Hands a pocket to the reader as a file, which other wallets read as well. */
const hand = ({ address, keystore }: Pocket): void =>
  save([new Blob([keystore])], `conun-pocket-${address.slice(2, 10).toLowerCase()}.json`);

/** The two ways in which a pocket comes back: words on paper, and a file if a passphrase protects it. */
export function Backup({ words, pocket }: { readonly words: readonly string[]; readonly pocket: Pocket }): JSX.Element {
  return (
    <>
      {words.length === 0 ? (
        <p>{t.noWords}</p>
      ) : (
        <>
          <p>{t.wordsLead}</p>
          <ol class="words" translate={false}>
            {words.map((word, at) => (
              <li key={at}>{word}</li>
            ))}
          </ol>
          <p>
            <strong>{t.wordsSecret}</strong>
          </p>
        </>
      )}
      {pocket.node ? null : (
        <p class="note">
          <button type="button" class="plain" onClick={() => hand(pocket)}>
            {t.saveFile}
          </button>{" "}
          {t.fileNote}
        </p>
      )}
    </>
  );
}
