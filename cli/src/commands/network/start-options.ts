/** The options of `conun network start`. */
export interface StartOptions {
  readonly workers?: number;
  readonly forgers: number;
  /** False: it runs no index. */
  readonly index: boolean;
  readonly externalEngines?: boolean;
  readonly service?: boolean;
  readonly closed?: boolean;
  readonly trusted?: boolean;
  readonly host?: string;
  readonly port?: number;
}
