import type { DeploymentParameters } from "@nomicfoundation/ignition-core";

/** Numbers of the market that governance may change for later jobs; see `IMarketTypes.Terms`. */
export interface TermsParameters {
  readonly requesterFee: number;
  readonly providerFee: number;
  readonly expiryFloor: number;
  readonly expiryRate: number;
  /** Has no effect, but the contracts ask for a value up to 1,000,000. */
  readonly lonelyShare: number;
}

/** Numbers of a chain, fixed at deployment; see `IMarketTypes.ChainParameters`. */
export interface ChainParameters {
  readonly minCommitTimeout: number;
  readonly minWindow: number;
  readonly revealFloor: number;
  readonly fillTimeout: number;
  readonly maxPosting: number;
  readonly lotteryBlocks: number;
}

/** Numbers of the game that judges results, fixed at deployment; see `IDisputeGame.Parameters`. Seconds, and wei. */
export interface GameParameters {
  readonly answerFloor: number;
  readonly gameFloor: number;
  readonly minFee: number;
  readonly maxFee: number;
}

/** Gas by the rules of a chain, fixed at deployment; see `IDisputeGas.GasParameters`. */
export interface GasParameters {
  readonly defence: number;
  readonly open: number;
  readonly divide: number;
  readonly answer: number;
  readonly newWord: number;
  readonly dataByte: number;
}

/** Who is who in a deployment. */
export interface Roles {
  /** Receives the whole supply of CON. */
  readonly holder: string;
  /** Proposes operations to the timelock, and can cancel them. */
  readonly proposer: string;
  /** Can cancel proposed operations. */
  readonly vetoer: string;
  /** Can pause new claims once, for at most 30 days. */
  readonly guardian: string;
  /** Receives all protocol fees. If it is not set, they are shared among treasury, research and rewards. */
  readonly feeReceiver: string;
}

export const ROLES = ["holder", "proposer", "vetoer", "guardian", "feeReceiver"] as const satisfies (keyof Roles)[];

/** Parameters of a deployment, times in seconds: a file `ignition/parameters/<chain>.json5` without its `Conun` level. */
export interface ConunParameters extends Partial<Roles> {
  /** Seconds that an operation waits in the timelock before it can be executed. */
  readonly timelockDelay: number;
  /** Seconds from unstaking until the stake can be withdrawn. */
  readonly unbonding: number;
  /** Seconds that slashed stake stays locked before it is burned or paid as a reward. */
  readonly quarantine: number;
  /**
   * For chains with fast blocks: the seconds that count as one of `lotteryBlocks`, however many blocks are produced. Seeds
   * can then be stored, and `fillTimeout` must be shorter than a million blocks. If it is not set, real blocks count.
   */
  readonly seedTick?: number;
  readonly terms: TermsParameters;
  readonly chainParameters: ChainParameters;
  readonly gameParameters: GameParameters;
  /** What moves of disputes take; measured on the chain if left out. */
  readonly gasParameters?: GasParameters;
  /** Wei for 10^9 steps that research grants pay at most at first; ten times the usual price if left out. */
  readonly highestStepPrice?: bigint;
}

/** The parameters in the form that Ignition takes. */
export function ignitionParameters(parameters: ConunParameters): DeploymentParameters {
  const { terms, chainParameters, gameParameters, gasParameters, ...rest } = parameters;
  const groups = {
    terms: { ...terms },
    chainParameters: { ...chainParameters },
    gameParameters: { ...gameParameters },
    ...(gasParameters === undefined ? {} : { gasParameters: { ...gasParameters } }),
  };
  return { Conun: { ...rest, ...groups } };
}

/** The parameters of a deployment with every role filled in. */
export type FullParameters = ConunParameters & Roles;

/** Gives the roles that the parameters leave out to the deploying account. */
export function withRoles(parameters: ConunParameters, deployer: string): FullParameters {
  const roles = Object.fromEntries(ROLES.map((role) => [role, parameters[role] ?? deployer]));
  return { ...parameters, ...(roles as unknown as Roles) };
}

/** Names of the chains that parameters are kept for, by chain id. */
export const CHAIN_NAMES: ReadonlyMap<number, string> = new Map([
  [31337, "local"],
  [11155111, "sepolia"],
  [84532, "baseSepolia"],
]);
