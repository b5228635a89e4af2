/** What the two commands, `conun` and `conun-worker`, have in common. */

export { isAskedAsOwn, isNear, isOwn } from "../phones/address.ts";
export { listen, type Serving } from "../serving.ts";
export { readApp } from "../web/app-files.ts";
export { cloneRelease, releasedIn } from "../web/release-files.ts";
export { appFiles, placeOf, serveApp } from "../web/serve-app.ts";
export { defaultTaskSeconds, refusedByDefault } from "./acceptance.ts";
export { count, roughAmount, roughCon } from "./amounts.ts";
export { addNetworkOptions, collect, whole } from "./arguments.ts";
export { coinName, topUpText } from "./coins.ts";
export { listOf, overlay, readConfigFile, readVariables } from "./config.ts";
export { commandErrors, configInvalid, errorsOf, Farewell, withHint, writeFailure } from "./errors.ts";
export { addExamples } from "./examples.ts";
export { describePrices, describeSource, describeStanding, withoutCursor } from "./history.ts";
export { configuredNetwork, noticesTo, withClient } from "./network.ts";
export { conText, duration, type Output, pairs, processOutput, type Row, timeText, toJson } from "./output.ts";
export { storedPasswords } from "./passwords.ts";
export { qrText } from "./qr.ts";
export { ask, askHidden, confirm, hasTerminal } from "./questions.ts";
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
export { deposit, employ, raiseCap } from "./stake.ts";
export { type Columns, table } from "./table.ts";
export { problemsOf, readToml } from "./toml.ts";
