/** What objections rest on: amounts are wei of the chain's own coin, the others gas of one game. */
export interface Situation {
  /** Results that can be objected to. */
  readonly wrong: number;
  readonly held: bigint;
  readonly bond: bigint;
  /** Of a unit of gas. */
  readonly price: bigint;
  readonly own: bigint;
  readonly theirs: bigint;
  readonly pledging: bigint;
}

export interface ObjectionTerms {
  /** As many as the account can play to their end. */
  readonly games: number;
  /** What it has to hold for one. */
  readonly needed: bigint;
  /** What is gone at most if all are won: its own fees, and those of the other side, which come out of its bond. */
  readonly cost: bigint;
}

export function termsOf({ wrong, held, bond, price, own, theirs, pledging }: Situation): ObjectionTerms {
  const fees = (own + pledging) * price;
  const needed = bond + fees;
  const games = needed * BigInt(wrong) <= held ? wrong : Number(held / needed);
  const answers = theirs * price < bond ? theirs * price : bond;
  return { games, needed, cost: (fees + answers) * BigInt(games) };
}
