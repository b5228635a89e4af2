import type { ComponentChildren, JSX } from "preact";
import { useMemo } from "preact/hooks";
import { SEEDS } from "../../core/compute.ts";
import { wholeNumber } from "../../core/format.ts";
import type { Result } from "../../core/front/market.ts";
import { coreSeconds } from "../../core/speed.ts";
import { market } from "../../data/front.ts";
import { network } from "../../data/network.ts";
import { useQuery } from "../../data/query.ts";
import { Copy } from "../../parts/copy.tsx";
import { Page } from "../../parts/page.tsx";
import { computeWords as t } from "../../text/compute.ts";
import { language } from "../../text/language.ts";
import { CheckOne } from "../front/check-any.tsx";
import { Flower } from "./flower.tsx";
import { Yield } from "./yield.tsx";

function Commands({ lines }: { readonly lines: readonly string[] }): JSX.Element {
  return (
    <div class="commands">
      <pre>{lines.join("\n")}</pre>
      <Copy text={lines.join("\n")} />
    </div>
  );
}

function Way({ title, children }: { readonly title: string; readonly children: ComponentChildren }): JSX.Element {
  return (
    <section>
      <h2>{title}</h2>
      {children}
    </section>
  );
}

/** From a computer that has nothing of CONUN to one that works on the network that is looked at. */
function Steps(): JSX.Element {
  const { id, source, faucet, rpc, storage, subgraph, deployment } = network();
  return (
    <ol>
      <li>
        <p>
          {t.getIt} {source === undefined ? t.noSource : null}
        </p>
        <Commands lines={[`git clone ${source ?? "ADDRESS"} conun && cd conun`, 'export PATH="$PWD/bin:$PATH"']} />
      </li>
      <li>
        {faucet === "local" ? null : (
          <p>
            {t.tellNetwork}{" "}
            <Copy text={JSON.stringify({ [id]: { rpc, storage, subgraph, deployment } })} label={t.copyNetwork} />
          </p>
        )}
        <p>{t.setUp}</p>
        <Commands lines={["conun wallet new", `conun-worker init --network ${id}`, "conun-worker simulate"]} />
      </li>
      <li>
        <p>{t.stakeIt}</p>
        <Commands lines={["conun-worker stake setup 1000", "conun-worker start"]} />
      </li>
    </ol>
  );
}

const MARKET_MS = 15_000;
const NONE: readonly Result[] = [];

/** What all computers of the market did last, as every device shows its own work. */
function Everybody({ results }: { readonly results: readonly Result[] }): JSX.Element {
  const seeds = useMemo(
    () => results.map(({ job, steps }, at) => ({ number: at + 1, job, seconds: coreSeconds(steps) })),
    [results],
  );
  return (
    <figure class="everybody">
      <Flower seeds={seeds} label={t.picture(wholeNumber(Math.min(SEEDS, seeds.length), language.value))} />
      <figcaption class="note">{t.pictureNote}</figcaption>
    </figure>
  );
}

/** How people earn, for those who came without a worker's code. */
export function Ways(): JSX.Element {
  const results = useQuery("market", market, { every: MARKET_MS }).known.value.data?.results ?? NONE;
  return (
    <Page title={t.waysTitle} lead={t.waysLead}>
      <Everybody results={results} />
      <div class="ways">
        <Way title={t.computerTitle}>
          <p>{t.computerText}</p>
          <Yield />
          <Steps />
        </Way>
        <Way title={t.phonesTitle}>
          <p>{t.phonesText}</p>
          <Commands lines={["conun-worker start --phones lan"]} />
          <p class="note">{t.phonesNote}</p>
        </Way>
        <Way title={t.guestsTitle}>
          <p>{t.guestsText}</p>
          <CheckOne results={results} />
          <p class="note">{t.guestsNote}</p>
        </Way>
      </div>
    </Page>
  );
}
