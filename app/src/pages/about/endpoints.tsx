import type { JSX } from "preact";
import { duration } from "../../core/format.ts";
import { checkHealth, endpointsOf, type Health } from "../../data/health.ts";
import { OLD, source } from "../../data/history.ts";
import { network } from "../../data/network.ts";
import { now } from "../../data/now.ts";
import { useQuery } from "../../data/query.ts";
import { Section } from "../../parts/page.tsx";
import { When } from "../../parts/time.tsx";
import { aboutWords as t } from "../../text/about.ts";
import { language } from "../../text/language.ts";

const EVERY_MS = 30_000;

function stateOf(health: Health | undefined): string {
  if (health === undefined) return t.checking;
  if (health.took === undefined) return t.silent;
  const took = duration(health.took / 1000, language.value);
  const age = health.time === undefined ? 0 : now.value - health.time;
  return age < OLD ? t.answers(took) : t.behind(took, duration(age, language.value));
}

/** Whom this app asks, how they are doing, and how old what it shows is. */
export function Endpoints(): JSX.Element {
  const chosen = network();
  const { data } = useQuery("health", (signal) => checkHealth(chosen, signal), { every: EVERY_MS }).known.value;
  const from = source.value;
  return (
    <Section title={t.network} note={t.networkNote}>
      <table class="table">
        <thead>
          <tr>
            <th>{t.endpoint}</th>
            <th>{t.kind}</th>
            <th>{t.state}</th>
          </tr>
        </thead>
        <tbody>
          {endpointsOf(chosen).map(({ kind, url }) => {
            const health = data?.find((one) => one.url === url);
            const isWell = health === undefined || health.took !== undefined;
            return (
              <tr key={url}>
                <td data-name={t.endpoint}>{new URL(url).host}</td>
                <td data-name={t.kind}>{t[kind]}</td>
                <td data-name={t.state} class={isWell ? "" : "ill"}>
                  {stateOf(health)}
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
      <p class="note sources">
        {chosen.subgraph === undefined || from?.from === "chain" ? t.fromChain : t.fromSubgraph}{" "}
        {from === undefined ? null : (
          <>
            {t.asOf}: <When time={from.time} />.
          </>
        )}{" "}
        {t.chain(String(chosen.chainId))}.
      </p>
    </Section>
  );
}
