import { getPayToken, type Order, type PayToken, readOrder } from "@conun/sdk/pay";
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { webAddress } from "../../core/pay.ts";
import { chainClient } from "../../data/client.ts";
import { chooseNetwork, network, networks } from "../../data/network.ts";
import { type Held, purseFor } from "../../data/pay/purses.ts";
import { useQuery } from "../../data/query.ts";
import { offerFor } from "../../features/pay/hub.tsx";
import { Problem } from "../../features/pay/task.tsx";
import { Answer } from "../../parts/answer.tsx";
import { purseWords as t } from "../../text/pay/purse.ts";
import { Act } from "../../wallet/act.tsx";
import { Bill } from "./bill.tsx";
import { fill, GetCon } from "./fill.tsx";
import { Paying } from "./paying.tsx";

function OtherChain({ chainId }: Order): JSX.Element {
  const known = networks.value;
  const other = known.state === "ready" ? known.networks.find((one) => one.chainId === chainId) : undefined;
  if (other === undefined) return <p class="notice trouble">{t.otherChain(chainId)}</p>;
  return (
    <button type="button" class="button" onClick={() => chooseNetwork(other.id)}>
      {t.toNetwork(other.name)}
    </button>
  );
}

/** An order for which there is no purse yet. */
function FirstOrder({ order, hub }: { readonly order: Order; readonly hub: string | undefined }): JSX.Element {
  const token = useQuery(
    `token ${order.token}`,
    async (signal): Promise<PayToken> => getPayToken(await chainClient(), order.token, { signal }),
  );
  const start = async (): Promise<void> => fill([await offerFor(order.hub, order.token, hub)], order.amount);
  return (
    <>
      <Answer of={token}>{(known) => <Bill order={order} token={known} />}</Answer>
      <p>{t.noPurse}</p>
      <Act label={t.fillFirst} run={start} />
      <GetCon />
    </>
  );
}

/** The order of a link. Its `back` is where a shop wants its customer afterwards. */
export function OrderToPay({
  query,
  all,
}: {
  readonly query: URLSearchParams;
  readonly all: readonly Held[];
}): JSX.Element {
  const { order, error } = useMemo((): { order?: Order; error?: unknown } => {
    try {
      return { order: readOrder(query.get("order") ?? "") };
    } catch (error) {
      return { error };
    }
  }, []);
  if (order === undefined) return <Problem error={error} />;
  if (order.chainId !== network().chainId) return <OtherChain {...order} />;
  const held = purseFor(all, order);
  if (held === undefined) return <FirstOrder order={order} hub={query.get("hub") ?? undefined} />;
  return <Paying order={order} held={held} back={webAddress(query.get("back"))} />;
}
