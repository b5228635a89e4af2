import type { Address } from "@conun/sdk";
import type { Purchase, Quote, Sale } from "@conun/sdk/economy";
import type { Asset, SignedPermit } from "@conun/sdk/internal/economy";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { remembered } from "../../browser/remembered.ts";
import { dollars, parseAmount, shortAmount } from "../../core/amounts.ts";
import { day, shortCon } from "../../core/format.ts";
import { readQuote, type SaleNow } from "../../data/economy/sale.ts";
import { Con } from "../../parts/amount.tsx";
import { messageOf } from "../../parts/message.ts";
import { sale as t } from "../../text/economy/sale.ts";
import { language } from "../../text/language.ts";
import { account } from "../../wallet/account.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";
import { Exact } from "../../wallet/exact.tsx";
import { Brackets } from "./brackets.tsx";
import { type Found, useFound } from "./found.ts";
import { Amount, Choice, held } from "./inputs.tsx";
import { Mine } from "./mine.tsx";
import { Permit } from "./permit.tsx";
import "./sale.css";

const MEMORY = "permit";

interface BuyProps {
  readonly of: SaleNow;
  readonly purchase: Purchase | undefined;
  readonly reload: () => void;
}

/** What an amount buys, and buying it: anybody can look, who has a permit can buy. */
export function Buy({ of: { sale, now }, purchase, reload }: BuyProps): JSX.Element {
  const text = useSignal(remembered.get(MEMORY) ?? "");
  const typed = useSignal("");
  const chosen = useSignal<string>(sale.assets[0]?.address ?? "");
  const asset = sale.assets.find(({ address }) => address === chosen.value) ?? sale.assets[0];
  const permit = useFound(text.value === "" ? undefined : text.value, async () => {
    const signed = (await import("@conun/sdk/economy")).parseSalePermit(text.value);
    remembered.set(MEMORY, text.value);
    return signed;
  });
  const signed = permit !== undefined && "data" in permit ? permit.data : undefined;
  const amount = asset && parseAmount(typed.value, asset.decimals);
  const isOpen = sale.status === "open";
  const key = asset && amount ? `${asset.address} ${amount} ${signed?.signature} ${purchase?.usd}` : undefined;
  const quote = useFound(key, (signal) =>
    readQuote({ asset: (asset as Asset).address, amount: amount ?? 0n, sale }, signed, signal),
  );
  const adding = quote !== undefined && "data" in quote ? quote.data.usd : 0n;
  const isMine = signed?.permit.buyer.toLowerCase() === account.value?.address.toLowerCase();
  return (
    <>
      <Brackets prices={sale.prices} before={purchase?.usd ?? 0n} adding={adding} />
      <div class="buy">
        <div class="pay">
          <Amount label={t.amount} of={typed} decimals={asset?.decimals} />
          <Choice
            label={t.asset}
            options={sale.assets.map(({ address, symbol }) => [address, symbol])}
            {...held(chosen)}
          />
        </div>
        <div role="status">
          <Quoted of={quote} asset={asset} amount={amount ?? 0n} />
        </div>
        {!isOpen ? null : (
          <Mine note={t.buyNote}>
            {(address) => (
              <>
                <Permit {...{ text, sale, purchase, address, now }} found={permit} />
                {quote !== undefined && "data" in quote && signed !== undefined && isMine && asset !== undefined ? (
                  <Act
                    label={t.act}
                    run={() => buy({ sale, signed, asset, quoted: quote.data, address })}
                    done={() => {
                      typed.value = "";
                      reload();
                    }}
                  />
                ) : null}
              </>
            )}
          </Mine>
        )}
      </div>
    </>
  );
}

interface QuotedProps {
  readonly of: Found<Quote>;
  readonly asset: Asset | undefined;
  readonly amount: bigint;
}

function Quoted({ of, asset, amount }: QuotedProps): JSX.Element {
  if (amount === 0n || asset === undefined) return <p class="note">{t.noAmount}</p>;
  if (of === undefined) return <p class="note">…</p>;
  if ("error" in of) {
    const { message, hint } = messageOf(of.error);
    return (
      <p class="wrong">
        {message} {hint}
      </p>
    );
  }
  const { con, usd, taken } = of.data;
  const { symbol, decimals } = asset;
  return (
    <>
      <p class="get">
        {t.youGet}{" "}
        <strong>
          <Con wei={con} bare />
        </strong>{" "}
        {t.forDollars(dollars(usd, language.value))}
      </p>
      {taken === amount ? null : (
        <p class="note">{t.less(`${shortAmount(taken, decimals, language.value)} ${symbol}`)}</p>
      )}
    </>
  );
}

interface Order {
  readonly sale: Sale;
  readonly signed: SignedPermit;
  readonly asset: Asset;
  readonly quoted: Quote;
  readonly address: Address;
}

/** Says what is taken, what comes back and from when, and buys for that price or one per cent more at most. */
function buy({ sale, signed, asset, quoted: { con, taken } }: Order): Promise<unknown> {
  const lines = [
    [t.pay, <Exact key="pay" amount={taken} of={asset} />],
    [t.get, <Con key="get" wei={con} bare />],
    [t.from, t.atLatest(day(sale.claimableFrom, language.value))],
    [t.missed, t.allBack],
  ] as const;
  const title = t.buyTitle(`${shortCon(con, language.value)} CON`);
  return approve({ title, lines, note: t.getLeast, act: t.act }, async ({ client }) => {
    const economy = await import("@conun/sdk/economy");
    return economy.buy(client, {
      ...{ ...signed, asset: asset.address, amount: taken },
      minCon: economy.leastCon(con),
    });
  });
}
