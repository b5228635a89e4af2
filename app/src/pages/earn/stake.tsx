import { reservedStake, stakeToReserve, type TypicalBatch } from "@conun/sdk/internal";
import { getTypicalBatch } from "@conun/sdk/internal/request";
import type { JSX } from "preact";
import { reader } from "../../data/conun.ts";
import { useQuery } from "../../data/query.ts";
import { Con } from "../../parts/amount.tsx";
import { Answer } from "../../parts/answer.tsx";
import { yieldWords as t } from "../../text/earn-yield.ts";

const readBatch = async (signal: AbortSignal): Promise<TypicalBatch> =>
  getTypicalBatch((await reader()).client, signal);

/** The stake that so many threads need for constant work, by the rule of `conun-worker simulate`. */
export function Stake({ threads }: { readonly threads: number }): JSX.Element {
  const typical = useQuery("typical-batch", readBatch);
  return (
    <Answer of={typical} lines={1}>
      {(batch) => (
        <p class="note">
          {t.stake} <Con wei={stakeToReserve(reservedStake(batch, threads))} />
        </p>
      )}
    </Answer>
  );
}
