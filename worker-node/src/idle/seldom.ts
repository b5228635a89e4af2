/** A little under a second, so that a worker that looks once a second gets a new answer each time. */
const KEEP_MS = 900;

/** Asks a costly question about once a second, however often the worker looks for its owner. */
export function seldom<Given, Answer>(ask: (given: Given) => Promise<Answer>): (given: Given) => Promise<Answer> {
  let last: { readonly answer: Answer; readonly at: number } | undefined;
  return async (given) => {
    if (last === undefined || performance.now() >= last.at + KEEP_MS) {
      last = { answer: await ask(given), at: performance.now() };
    }
    return last.answer;
  };
}
