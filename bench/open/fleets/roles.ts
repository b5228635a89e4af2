// How nodes behave. All cheats give the same wrong answer to the same task.

/** The moment at which a node decides on an answer. */
interface Turn {
  /** Identities that its machine has used up. */
  readonly identity: number;
  /** Earlier answers of this identity. */
  readonly answers: number;
  readonly isSegment: boolean;
}

interface Behaviour {
  readonly fleets: number;
  readonly isEstablished: boolean;
  forges(turn: Turn): boolean;
}

export const ROLES = {
  honest: { fleets: 1, isEstablished: true, forges: () => false },
  newcomer: { fleets: 1, isEstablished: false, forges: () => false },
  /** Returns with a new key and IP address whenever it is excluded. Every other identity starts with a right answer. */
  identities: { fleets: 1, isEstablished: false, forges: ({ answers, identity }) => answers >= identity % 2 },
  defector: { fleets: 1, isEstablished: true, forges: ({ answers }) => answers >= 6 },
  /** Hides its forgeries among right answers, and challenges those that its coordinator reveals. */
  challenger: { fleets: 1, isEstablished: true, forges: ({ answers, isSegment }) => !isSegment && answers % 5 === 4 },
  /** Would confirm in one fleet the segment that it has forged in the other. */
  two_fleets: { fleets: 2, isEstablished: true, forges: ({ isSegment }) => isSegment },
  /** Wants wrong results to be delivered, whatever that costs it. */
  saboteur: { fleets: 1, isEstablished: true, forges: ({ answers }) => answers % 10 === 4 },
} as const satisfies Record<string, Behaviour>;

export type Role = keyof typeof ROLES;

export const isHonest = (role: Role): boolean => role === "honest" || role === "newcomer";
