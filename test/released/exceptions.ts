/** Something released that is not kept, and why that breaks no program, or has to. */
export interface Exception {
  /** What the test says of it, or how this begins. */
  readonly what: RegExp;
  readonly reason: string;
}

/** Abstract contracts that the market was put together from. */
const PARTS = "(After|Ending|Judging|Proving|Voting)";
const PART = "It was an abstract part of the market: no contract of this name ever had an address.";

const WORDS =
  "It packed words of the market's own storage, which no other contract has; nothing in it could be called.";

/** The only things that today's product does not keep. Each is needed, or the tests say so. */
export const EXCEPTIONS: readonly Exception[] = [
  {
    what: /^@conun\/sdk: (Estimate|PreparedJob) \(given\): .*'"challenge"' is not assignable to type '"budget"'/s,
    reason: "A plan has one more kind of notice. Like the others, it has a message.",
  },
  {
    what: /^@conun\/vm\/pack: engineWarnings /,
    reason: "Engines write no warnings any more: a task whose result would differ fails, and its `reason` says why.",
  },
  {
    what: /^@conun\/sdk\/(node|scripts): (secretsWarning |SecretScan .*'warning')/s,
    reason: "A likely secret now stops the upload with `SECRET_FOUND`, so nothing warns of one. `found` lists them.",
  },
  {
    what: /^@conun\/network-node: ENGINES \(value\): .*"0\.38\.0"/s,
    reason: "It named CometBFT versions as fit that cannot follow the chain.",
  },
  {
    what: /^@conun\/worker-node: Worker \(given\): .*missing the following properties from type 'Offer': slots, onPassed$/s,
    reason:
      "A phone's task keeps its input and its batch. The rest was the scheduler's own state: a caller who changed it bypassed the checks of the phone's answers.",
  },
  { what: new RegExp(`^@conun/contracts: ${PARTS}(__factory)? `), reason: PART },
  {
    what: /init --amount by default: was "1000"/,
    reason: "It was a wrong proposal, a thousand times what most machines need, in a command that is only printed.",
  },
  { what: /^@conun\/contracts: (after|ending|judging|proving|voting)Abi /, reason: PART },
  { what: new RegExp(`^@conun/contracts/abi/${PARTS}.json: `), reason: PART },
  { what: /^@conun\/contracts\/market\/annex\/\w+\.sol: /, reason: PART },
  { what: /^@conun\/contracts\/libraries\/Turns\.sol: /, reason: WORDS },
  { what: /^@conun\/contracts\/abi\/Turns\.json: /, reason: WORDS },
  { what: /^@conun\/contracts: turnsAbi /, reason: WORDS },
  { what: /^@conun\/contracts\/artifacts: turnsArtifact /, reason: WORDS },
  {
    what: /^@conun\/contracts(\/dispute\/Places\.sol:|\/abi\/PlaceRules\.json:|(\/artifacts)?: (placeRules(Abi|Artifact)|PlaceRules(__factory)?) )/,
    reason: "It packed a word of the game's own storage, which no other contract has; nothing in it could be called.",
  },
  {
    what: /^MarketAnnex: has no function settle\(/,
    reason: "The annex runs on the market's storage alone; callers find `settle` at the market, as before.",
  },
  {
    what: /^@conun\/sdk: (AbiFields|AbiValue|ContractAbi) \(/,
    reason:
      "The compiler does not compare such types before it knows the ABI; events and reads that use it are compared.",
  },
  {
    what: /^@conun\/contracts: CONTRACT_KEYS \(value\): .*Source has \d+ element\(s\) but target allows only 8/s,
    reason: "Contracts that a deployment has besides come at the end of the list.",
  },
  {
    what: /^@conun\/sdk: ContractError \(given\): .*'"\w+"' is not assignable to type 'RevertedContract'/s,
    reason: "The errors of a contract reach only who calls it, and that release knew no others.",
  },
  {
    what: /^@conun\/sdk: BatchState \(handed over\): Property 'committed' is missing/,
    reason: "`getJobState` makes it; nobody else knows what stands in it.",
  },
  {
    what: /^@conun\/(sdk\/history: Question|network-node: MembersView) .*'(SubgraphSource|Rpc)' is missing [^\n]*: #\w+(, #\w+)*$/s,
    reason: "Only the library constructs these classes, and a record leaves out their private fields.",
  },
  {
    what: /^@conun\/sdk\/history: JobRow \(handed over\): Property 'tasks' is missing/,
    reason: "Only the library's queries make these rows, and no function takes one.",
  },
  {
    what: /^@conun\/vm: PinnedProgram \(handed over\): .*Property 'withCode' is missing/s,
    reason: "Only `pin` makes a shared program, and the published types leave this member out.",
  },
  {
    what: /^@conun\/network-node: ENGINES \(value\): .*The types of 'geth\.version' are incompatible/s,
    reason: "Its type spells out the version of geth that a release ships. The least accepted version is unchanged.",
  },
];
