// Code that the commands and the validator share. Not offered to users.

export { count, moneyText, roughAmount, roughCon, roughly, toNumber } from "./amounts.ts";
export { addNetworkOptions, collect, whole } from "./arguments.ts";
export { unpackedAsset } from "./assets.ts";
export { coinName, noteFirstTopUp } from "./coins.ts";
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
export { type AppFile, readApp } from "./http/app-files.ts";
export { isIn, isOwn } from "./http/loopback.ts";
export { cloneRelease, releasedIn } from "./http/release-files.ts";
export { listenerOf, reply, serveRoutes } from "./http/routes.ts";
export { appFiles, placeOf, type ServeAppOptions, serveApp } from "./http/serve-app.ts";
export { listen, type Serving } from "./http/serving.ts";
export { isLabNetwork } from "./lab.ts";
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
  quietUsage,
  runProgram,
  untilAborted,
  usageText,
} from "./run.ts";
export { asTypedHere, SYSTEM_VARIABLE } from "./system-service.ts";
export { type Columns, table } from "./table.ts";
export { parseToml, problemsOf, readToml } from "./toml.ts";
