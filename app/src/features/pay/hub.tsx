import type { Address } from "@conun/sdk";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useId } from "preact/hooks";
import { remembered } from "../../browser/remembered.ts";
import { webAddress } from "../../core/pay.ts";
import { network } from "../../data/network.ts";
import { type HubChoice, readHub } from "../../data/pay/hub.ts";
import { payWords as t } from "../../text/pay/shared.ts";
import { Field } from "../../wallet/field.tsx";
import { Form } from "../../wallet/form.tsx";
import { ask, type ModalProps } from "../../wallet/modal.tsx";
import { tokenName } from "./money.tsx";
import { inPayWords, said } from "./task.tsx";

const memory = (): string => `hub ${network().id}`;

/** The network's hub, else the one that was entered last. */
export const usualHub = (): string | undefined => network().pay?.hub ?? remembered.get(memory());

async function offersOf(text: string): Promise<HubChoice[]> {
  if (webAddress(text.trim()) === undefined) throw said(t.hubWrong);
  const offers = await inPayWords(readHub(text.trim()));
  if (offers.length === 0) throw said(t.hubElsewhere);
  return offers;
}

/** Asks for a hub's address, and gives what it offers. Throws Closed. */
export const askHub = (): Promise<HubChoice[]> =>
  ask(function Hub({ answer, close }: ModalProps<HubChoice[]>): JSX.Element {
    const typed = useSignal(usualHub() ?? "");
    const run = async (): Promise<void> => {
      const offers = await offersOf(typed.value);
      remembered.set(memory(), typed.value.trim());
      answer(offers);
    };
    return (
      <Form title={t.whichHub} act={t.next} run={run} close={close}>
        <Field label={t.hubAddress} note={t.hubNote} value={typed.value} onInput={(text) => (typed.value = text)} />
      </Form>
    );
  });

/** What the network's hub offers; the reader is asked where it names none. */
export function usualOffers(): Promise<HubChoice[]> {
  const named = network().pay?.hub;
  return named === undefined ? askHub() : offersOf(named);
}

/** The offer for an order or a purse. An address in a link is a stranger's word, until the hub there has said who it is. */
export async function offerFor(hub: Address, token: Address, url: string | undefined): Promise<HubChoice> {
  const offers = await (url === undefined ? usualOffers() : offersOf(url));
  const found = offers.find((one) => one.address === hub && one.token.address.toLowerCase() === token.toLowerCase());
  if (found === undefined) throw said(t.hubOther);
  return found;
}

export interface TokenFieldProps {
  readonly offers: readonly HubChoice[];
  readonly chosen: HubChoice;
  readonly onChoice: (offer: HubChoice) => void;
}

/** Which of a hub's tokens, where it has several. */
export function TokenField({ offers, chosen, onChoice }: TokenFieldProps): JSX.Element | null {
  const id = useId();
  if (offers.length < 2) return null;
  return (
    <div class="field">
      <label for={id}>{t.token}</label>
      <select
        id={id}
        value={offers.indexOf(chosen)}
        onChange={(event) => onChoice(offers[event.currentTarget.selectedIndex] ?? chosen)}
      >
        {offers.map(({ token }, at) => (
          <option key={token.address} value={at}>
            {tokenName(token)}
          </option>
        ))}
      </select>
    </div>
  );
}
