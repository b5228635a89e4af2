import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { isTold } from "../../core/objection.ts";
import { networks } from "../../data/network.ts";
import { now } from "../../data/now.ts";
import { objections } from "../../data/objections.ts";
import { inOneWindow } from "../../data/one-window.ts";
import { objectionWords as t } from "../../text/objection.ts";
import { account, signer } from "../../wallet/account.ts";
import { hand, wanted } from "./hand.ts";
import { Many } from "./many.tsx";
import { openOnes, playOn } from "./play.ts";
import { tendRewards } from "./reward.ts";
import { isUnlocked } from "./unlocked.ts";

/** Plays what there is, where the account lets it and no other window does. */
async function begin(isWanted: boolean, over: AbortSignal): Promise<void> {
  const play = async (signal: AbortSignal): Promise<void> => {
    hand.value = "here";
    const conun = await signer();
    while (openOnes().length > 0 && !signal.aborted) await playOn(conun, signal);
  };
  const wait = (): void => {
    hand.value = "elsewhere";
  };
  const isReady = await isUnlocked().catch(() => false);
  if (isReady) await inOneWindow("conun objections", isWanted, play, wait, over).catch(() => undefined);
  if (!over.aborted) hand.value = openOnes().length > 0 ? "locked" : "none";
}

/** Everything that the reader objects to, and how it stands; it is played meanwhile. */
export function Objections(): JSX.Element | null {
  const turn = useRef(new AbortController());
  const known = networks.value;
  const network = known.state === "ready" ? known.chosen.id : undefined;
  const address = account.value?.address;
  const isBusy = network !== undefined && openOnes().length > 0;
  useEffect(() => {
    const over = new AbortController();
    turn.current = over;
    hand.value = "none";
    return () => over.abort();
  }, [network, address, wanted.value]);
  useEffect(() => {
    if (isBusy && hand.peek() === "none") void begin(wanted.peek() > 0, turn.current.signal);
  }, [network, address, wanted.value, isBusy]);
  const ended = objections.value.filter(({ end }) => end !== undefined).length;
  useEffect(() => {
    const over = new AbortController();
    if (network !== undefined) void tendRewards(over.signal);
    return () => over.abort();
  }, [network, address, ended]);
  const told = objections.value.filter((one) => isTold(one, now.value));
  if (known.state !== "ready" || told.length === 0) return null;
  return (
    <section aria-label={t.mine}>
      <Many of={told} />
    </section>
  );
}
