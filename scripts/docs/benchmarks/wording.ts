/** Phrases in the units and notes of saved results, with the manual's terms for them. Applied in this order. */
const TERMS: readonly (readonly [phrase: string | RegExp, term: string])[] = [
  [/^x |^times (?=a |its )/g, "× "],
  [/^(x|times)$/g, "×"],
  [/^a second$/g, "per second"],
  ["a loop on all cores", "a local loop on all cores"],
  ["its time at home", "its local run time"],
  ["a loop at home", "a local loop"],
  ["computed while measuring", "computed locally while sizing the job"],
  [/a worker's came after ([\d.]+) times/g, "a worker's result took $1 times the local run time"],
  ["with a window of", "with a challenge window of"],
  [/\blies\b/g, "wrong results"],
  ["tasks drawn", "tasks checked"],
  [/\bseat(s?)\b/g, "node$1"],
  ["of the hub, at most", "of the coordinator, at most"],
  ["tills", "POS terminals"],
  ["a purse's first, of CON, with its permit", "a channel's first deposit, in CON, with a permit"],
  ["a network of one's own; what its four members are asked, all together", "total over four validators"],
  ["one game in which the other side thinks", "while it waits for the other side's move"],
  ["the dearest form of each", "the most expensive form of each instruction"],
  ["writing the books has left", "remain from setting up the pins"],
  ["by exact: a transaction for each", "with the `exact` scheme: one transaction each"],
  ["a batch run", "to compute a batch"],
  ["a batch looked at", "to verify one"],
  ["one result stands until its window ends", "one revealed result"],
  ["monte_carlo, backtest, groups", "Monte Carlo, backtest and grouping"],
  ["most for memory_init: all in two leaves", "highest for `memory.init` across two leaves"],
  ["median of 5 turns", "median of 5 runs"],
  ["by the clock", "of wall-clock time"],
];

/** A unit or a note of a saved result, as the page shows it. */
export const inStandardTerms = (text: string): string =>
  TERMS.reduce((result, [phrase, term]) => result.replaceAll(phrase, term), text);
