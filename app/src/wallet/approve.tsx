import type { Conun } from "@conun/sdk";
import { useSignal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { Trouble } from "../parts/answer.tsx";
import { Coin } from "../parts/coin.tsx";
import { messageOf } from "../parts/message.ts";
import { common } from "../text/common.ts";
import { walletWords as t } from "../text/wallet.ts";
import { account, Closed, signer } from "./account.ts";
import type { Broken, Success } from "./attempt.ts";
import { inWords } from "./failure.ts";
import { ask, HEADING, type ModalProps } from "./modal.tsx";
import { useSameAccount } from "./same-account.ts";
import { type Gas, type Line, Terms } from "./terms.tsx";
import { prepareNews, tell } from "./told.tsx";
import { Transaction } from "./transaction.tsx";

/** What the reader agrees to. */
export interface Approval {
  /** What happens, as a sentence or the beginning of one: "Send 5 CON". */
  readonly title: string;
  /** Who gets what, what comes back when: all that somebody would want to know before agreeing. */
  readonly lines: readonly Line[];
  readonly note?: ComponentChildren;
  /** What the button says. */
  readonly act: string;
  /** Gas that it takes, roughly; that of a transaction of CONUN if left out. */
  readonly gas?: Gas;
}

/** One transaction of CONUN, roughly: new words of storage, and gas beside them. */
const TYPICAL = { words: 3n, gas: 235_000n } as const;

/** Gas of some transactions of CONUN, roughly. */
export function typicalGas(transactions: number): (conun: Conun) => Promise<bigint> {
  return async ({ client }) => {
    const { getWordGas } = await import("@conun/sdk");
    return BigInt(transactions) * (TYPICAL.gas + TYPICAL.words * (await getWordGas(client)));
  };
}

/** Says why there is nobody to sign. */
async function explain(error: unknown): Promise<never> {
  if (error instanceof Closed) throw error;
  return ask<never>(({ close }) => (
    <>
      <h2 id={HEADING}>{t.noAccount}</h2>
      <Trouble error={inWords(error)} />
      <div class="actions">
        <button type="button" class="button" onClick={close}>
          {common.close}
        </button>
      </div>
    </>
  ));
}

interface DialogProps<T> extends ModalProps<Success<T>> {
  readonly approval: Approval;
  readonly conun: Conun;
  readonly run: (onSent: () => void) => Promise<Success<T>>;
}

function Dialog<T>({ approval, conun, run, answer, close }: DialogProps<T>): JSX.Element {
  const { title, lines, note, act, gas = typicalGas(1) } = approval;
  const step = useSignal<"asking" | "running" | "sent">("asking");
  const failed = useSignal<Broken | undefined>(undefined);
  useSameAccount(close, step.value === "asking" && failed.value === undefined);
  const start = async (): Promise<void> => {
    failed.value = undefined;
    step.value = "running";
    try {
      const done = await run(() => {
        step.value = "sent";
      });
      answer(done);
    } catch (error) {
      failed.value = error as Broken;
      step.value = "asking";
    }
  };
  // Another try would be a second transaction, and nothing can cancel the first.
  const mayArrive = failed.value?.outcome === "perhapsSent";
  const working = account.value?.kind === "browser" ? t.confirmIn(account.value.name) : t.working;
  const said = { asking: failed.value && t[failed.value.outcome], running: working, sent: t.onItsWay }[step.value];
  return (
    <>
      <h2 id={HEADING}>{title}</h2>
      <Terms lines={lines} conun={conun} gas={gas} />
      {note === undefined ? null : <p class="note">{note}</p>}
      {failed.value === undefined ? null : <Trouble error={failed.value.cause} />}
      <div role="status">{said === undefined ? null : <p>{said}</p>}</div>
      <div class="actions">
        {mayArrive ? null : (
          <button type="button" class="button" disabled={step.value !== "asking"} onClick={() => void start()}>
            {failed.value === undefined ? act : common.retry}
          </button>
        )}
        <button type="button" class="button quiet" onClick={close}>
          {step.value === "asking" && !mayArrive ? common.cancel : common.close}
        </button>
      </div>
    </>
  );
}

/**
 * Shows in words what will be signed, lets the reader agree, runs it, and tells how it went and what became of the money.
 * Everything that moves money goes through here.
 *
 * @param run Reads from the chain what it rests on, then signs. Run again if it fails and the reader wants that.
 * @throws Closed if the reader closes it without that it succeeded: all that there is to say was said.
 *
 * @example
 * await unlessClosed(
 *   approve({ title: t.send, lines: [[t.amount, <Con wei={amount} />]], act: t.send }, async ({ client }) => {
 *     const { transfer } = await import("@conun/sdk");
 *     return transfer(client, { to, amount });
 *   }),
 * );
 */
export async function approve<T>(approval: Approval, run: (conun: Conun) => Promise<T>): Promise<T> {
  const conun = await signer().catch(explain);
  const { attempt } = await import("./attempt.ts");
  prepareNews();
  let running: Promise<Success<T>> | undefined;
  const start = (onSent: () => void): Promise<Success<T>> => {
    const started = attempt(conun, run, onSent);
    running = started;
    started.catch(() => {
      running = undefined;
    });
    return started;
  };
  const done = await ask<Success<T>>((modal) => (
    <Dialog {...modal} approval={approval} conun={conun} run={start} />
  )).catch((closed: unknown) => {
    // Closed while it runs: it goes on, and how it ends is told beside the page.
    if (running === undefined) throw closed;
    return running.catch(tellFailure);
  });
  tell(
    <>
      {t.done(approval.title)}{" "}
      {done.fee === 0n ? null : (
        <small>
          {t.fee}: <Coin wei={done.fee} />
        </small>
      )}
      {done.hash === undefined ? null : <Transaction hash={done.hash} from={conun.address} />}
    </>,
  );
  return done.result;
}

function tellFailure(broken: Broken): never {
  tell(`${messageOf(broken.cause).message} ${t[broken.outcome]}`);
  throw new Closed();
}
