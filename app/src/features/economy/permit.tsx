import type { Address } from "@conun/sdk";
import type { Purchase, Sale } from "@conun/sdk/economy";
import type { SignedPermit } from "@conun/sdk/internal/economy";
import type { Signal } from "@preact/signals";
import type { JSX } from "preact";
import { useId } from "preact/hooks";
import { dollars } from "../../core/amounts.ts";
import { trialPermit } from "../../data/economy/sale.ts";
import { network } from "../../data/network.ts";
import { Account } from "../../parts/account.tsx";
import { messageOf } from "../../parts/message.ts";
import { sale as t } from "../../text/economy/sale.ts";
import { language } from "../../text/language.ts";
import { Act } from "../../wallet/act.tsx";
import type { Found } from "./found.ts";
import { held, Text } from "./inputs.tsx";
import "./sale.css";

interface PermitProps {
  /** What the buyer was given, as text. */
  readonly text: Signal<string>;
  readonly found: Found<SignedPermit>;
  readonly sale: Sale;
  readonly purchase: Purchase | undefined;
  readonly address: Address;
  readonly now: number;
}

/** Takes the permit that a buyer was given, or says what it still allows. */
export function Permit({ text, found, sale, purchase, address, now }: PermitProps): JSX.Element {
  const file = useId();
  if (found !== undefined && "data" in found) {
    const { limitUsd, buyer, until } = found.data.permit;
    const spent = purchase?.usd ?? 0n;
    const usd = (amount: bigint): string => dollars(amount, language.value);
    const isOther = buyer.toLowerCase() !== address.toLowerCase();
    return (
      <div class="field">
        <span class="label">{t.permit}</span>
        {isOther ? (
          <p class="wrong">
            {t.permitOther} <Account address={buyer} />
          </p>
        ) : until < now ? (
          <p class="wrong">{t.permitOver}</p>
        ) : (
          <p class="note">{t.limit(usd(limitUsd > spent ? limitUsd - spent : 0n), usd(limitUsd))}</p>
        )}
        <p class="note">
          <button
            type="button"
            class="plain"
            onClick={() => {
              text.value = "";
            }}
          >
            {t.another}
          </button>
        </p>
      </div>
    );
  }
  const choose = async (chosen: File | undefined): Promise<void> => {
    if (chosen !== undefined) text.value = await chosen.text();
  };
  return (
    <fieldset class="permit">
      <legend>{t.permit}</legend>
      <p class="note">{t.permitNote}</p>
      <Text label={t.permitText} rows={3} {...held(text)} />
      {found === undefined ? null : <p class="wrong">{messageOf(found.error).message}</p>}
      <p class="field">
        <label for={file}>{t.permitFile}</label>
        <input
          id={file}
          type="file"
          accept=".json,.txt"
          onChange={(event) => void choose(event.currentTarget.files?.[0])}
        />
      </p>
      {network().faucet !== "local" ? null : (
        <p>
          <Act
            kind="button quiet small"
            label={t.permitTrial}
            run={async () => {
              text.value = await trialPermit(address, sale);
            }}
          />{" "}
          <span class="note">{t.permitTrialNote}</span>
        </p>
      )}
    </fieldset>
  );
}
