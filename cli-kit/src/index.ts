/** Command-line code that `conun`, `conun-worker` and the servers share. */

export { count, moneyText, roughAmount, roughCon, roughly, toNumber } from "./amounts.ts";
export { addNetworkOptions, collect, whole } from "./arguments.ts";
export { coinName, topUpText } from "./coins.ts";
export {
  type Environment,
  listOf,
  overlay,
  readConfigFile,
  readVariables,
  type Settings,
  variableOf,
} from "./config.ts";
export { commandErrors, configInvalid, errorsOf, Farewell, withHint, writeFailure } from "./errors.ts";
export { addExamples } from "./examples.ts";
export { describePrices, describeSource, describeStanding, withoutCursor } from "./history.ts";
export { configuredNetwork, noticesTo, withClient } from "./network.ts";
export {
  conText,
  duration,
  type Output,
  type OutputFormat,
  pairs,
  processOutput,
  type Row,
  stakeAmount,
  timeText,
  toJson,
} from "./output.ts";
export { storedPasswords } from "./passwords.ts";
export { bar, blocks, dayText, HOUR_AXIS, hoursByDay } from "./picture.ts";
export { qrText } from "./qr.ts";
export { ask, askHidden, confirm, hasTerminal, terminalPassword } from "./questions.ts";
export {
  type Actions,
  actions,
  commandLine,
  everyCommand,
  HELP,
  quietUsage,
  runProgram,
  untilAborted,
  usageText,
} from "./run.ts";
export { asTypedHere, SYSTEM_VARIABLE } from "./system-service.ts";
export { type Columns, table } from "./table.ts";
export { parseToml, problemsOf, readToml } from "./toml.ts";
