import { ratesOf } from "@conun/sdk/protocol";
import { useSignal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { href } from "../../browser/place.ts";
import { LAUNCHERS, type System } from "../../core/earn/launchers.ts";
import { isOwnNetwork } from "../../core/front/showcase.ts";
import { moneyOf } from "../../core/money.ts";
import { network, networks } from "../../data/network.ts";
import { common } from "../../text/common.ts";
import { earnWords as t } from "../../text/earn.ts";
import { Commands } from "./commands.tsx";
import { Download } from "./download.tsx";

const SYSTEMS = Object.keys(LAUNCHERS) as System[];

function Step({ title, children }: { readonly title: string; readonly children: ComponentChildren }): JSX.Element {
  return (
    <li>
      <h3>{title}</h3>
      {children}
    </li>
  );
}

/** Where a worker reads all about the network that is looked at: at this app's own address. */
function addressOf(id: string): string {
  const known = networks.value;
  const url = new URL(".", location.href);
  if (known.state === "ready" && known.networks.length > 1) url.searchParams.set("network", id);
  return url.href;
}

/** From a computer that has nothing of CONUN to its first CON, without a terminal. @param own The reader's system. */
export function Steps({ title, own }: { readonly title: string; readonly own: System | undefined }): JSX.Element {
  const chosen = useSignal(own ?? "win-x64");
  const system = chosen.value;
  const isOwn = isOwnNetwork(network());
  const { playMoney } = ratesOf(network().chainId, moneyOf(network()));
  return (
    <section class="begin">
      <h2>{title}</h2>
      <ol>
        <Step title={t.getTitle}>
          <Download system={system} />
          <p class="note systems">
            {t.otherSystems}
            {SYSTEMS.filter((one) => one !== system).map((one) => (
              <button
                key={one}
                type="button"
                class="plain"
                onClick={() => {
                  chosen.value = one;
                }}
              >
                {t[one]}
              </button>
            ))}
          </p>
        </Step>
        <Step title={t.openTitle}>
          <p>
            {t[`open ${system}`](LAUNCHERS[system])} {t.window}
          </p>
          <p class="note">{t[`warning ${system}`]}</p>
        </Step>
        <Step title={t.addressTitle}>
          <p>{t.address}</p>
          <Commands lines={[addressOf(network().id)]} />
          {isOwn ? <p class="note">{t.addressLocal}</p> : null}
        </Step>
        <Step title={t.stakeTitle}>
          <p>
            {t.keys} {playMoney ? t.playMoney : t.realMoney} {t.stake}
          </p>
          <p class="note">{t.cafe}</p>
        </Step>
        <Step title={t.firstTitle}>
          <p>
            {t.first} {isOwn ? t.practice : null}
          </p>
          {playMoney && !isOwn ? (
            <p>
              {t.postOne} <a href={href("/new")}>{common.post}</a>
            </p>
          ) : null}
        </Step>
      </ol>
    </section>
  );
}
