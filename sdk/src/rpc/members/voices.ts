import { steadyNow } from "../../steady-time.ts";
import type { Meaning } from "../answers.ts";
import { Endpoint } from "../endpoint.ts";
import { EndpointError, type RpcAnswer, type RpcPayload } from "../transport.ts";

/** Milliseconds after which the next member is asked beside one that has not answered. */
const SLOW_MS = 500;
/** Milliseconds for which a second answer is waited for, once all are asked. Logs may take their time. */
const SECOND_MS = 3_000;
/** Delays that differ by less are the same: nobody changes members for nothing. */
const DELAY_STEP_MS = 20;

/** A member's RPC address. */
export class Voice extends Endpoint {
  /** Of its last answer to a question that is no work. */
  delayMs = Number.POSITIVE_INFINITY;
  /** It has failed, was slow, or is behind: it is asked last, until a look finds it well. */
  isTroubled = false;
  /** It was waited for in vain: nobody waits for it again before it has answered. */
  isMute = false;
  /** Questions that it has not answered yet. */
  open = 0;
  /** What two others have contradicted; it is not asked any more. */
  lied: string | undefined;
}

/** Those that are believed, in the order in which they are asked. */
export function inOrder(voices: readonly Voice[]): Voice[] {
  const rank = ({ isMute, isTroubled, delayMs }: Voice): number =>
    (isMute ? 2e6 : isTroubled ? 1e6 : 0) + Math.min(1e5, Math.floor(delayMs / DELAY_STEP_MS));
  return voices.filter(({ lied }) => lied === undefined).sort((a, b) => rank(a) - rank(b));
}

/** What members have made of a question. */
export interface Hearing {
  /** In the order in which they came. */
  readonly answers: Map<Voice, RpcAnswer>;
  /** Why others gave none. */
  readonly silences: Meaning[];
}

/**
 * Asks two members at once, and the next one for each that fails or is slow, or while the answers are not enough.
 *
 * @throws The signal's reason.
 */
export function hear(
  voices: readonly Voice[],
  payload: RpcPayload,
  isEnough: (answers: readonly RpcAnswer[]) => boolean,
  signal: AbortSignal,
): Promise<Hearing> {
  const { promise, resolve, reject } = Promise.withResolvers<Hearing>();
  const { answers, silences }: Hearing = { answers: new Map(), silences: [] };
  const [queue, open, slow] = [[...voices], new Set<Voice>(), new Set<Voice>()];
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isOver = false;

  const end = (): void => {
    isOver = true;
    for (const voice of slow) voice.isTroubled ||= open.has(voice);
    resolve({ answers: new Map(answers), silences: [...silences, ...[...open].map((): Meaning => "unanswered")] });
  };
  const ask = async (voice: Voice): Promise<void> => {
    open.add(voice);
    voice.open++;
    try {
      answers.set(voice, await voice.ask(payload, signal));
      voice.isMute = false;
    } catch (error) {
      if (!(error instanceof EndpointError)) throw error;
      voice.failed(error, steadyNow());
      voice.isTroubled ||= error.meaning !== "behind" && error.meaning !== "pruned";
      silences.push(error.meaning);
    } finally {
      open.delete(voice);
      voice.open--;
    }
  };
  const step = (): void => {
    clearTimeout(timer);
    if (isOver) return;
    if (isEnough([...answers.values()])) end();
    else goOn();
  };
  const goOn = (): void => {
    const hopes = (): number => [...open].filter((voice) => !slow.has(voice) && !voice.isMute).length;
    while (queue.length > 0 && hopes() < Math.max(1, 2 - answers.size)) {
      const voice = queue.shift() as Voice;
      // One open question is enough to hear that it is back.
      if (!voice.isMute || voice.open === 0 || hopes() + answers.size === 0) ask(voice).then(step, fail);
    }
    if (queue.length > 0) timer = setTimeout(late, SLOW_MS);
    else if ([...open].every(({ isMute }) => isMute && answers.size > 0)) end();
    else if (answers.size > 0 && payload.method !== "eth_getLogs") timer = setTimeout(giveUp, SECOND_MS);
  };
  const late = (): void => {
    for (const voice of open) slow.add(voice);
    step();
  };
  const giveUp = (): void => {
    for (const voice of open) voice.isMute = true;
    end();
  };
  const fail = (error: unknown): void => {
    clearTimeout(timer);
    isOver = true;
    reject(error);
  };
  step();
  return promise;
}
