import type { JSX } from "preact";
import { loadNetworks, networks } from "../data/network.ts";
import { Loading } from "../parts/answer.tsx";
import { common as t } from "../text/common.ts";

/** In place of every page while it is not known which network to look at. */
export function MissingNetwork(): JSX.Element {
  const known = networks.value;
  if (known.state !== "missing") return <Loading lines={6} />;
  return (
    <div class="notice empty">
      <h1>{known.isClosed ? t.closedNetwork : t.noNetwork}</h1>
      <p>{known.isClosed ? t.closedNetworkHint : t.noNetworkHint}</p>
      {known.reason === "" ? null : <p class="note">{known.reason}</p>}
      <button type="button" class="button" onClick={() => void loadNetworks()}>
        {t.retry}
      </button>
    </div>
  );
}
