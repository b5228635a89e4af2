export { decide, newSecretPair, reportFor } from "./access/administration.ts";
export { type AccessRecord, type Terms, USER_NAME } from "./access/records.ts";
export { type Kind, kindOf } from "./backup/archive.ts";
export { hasChain } from "./backup/chain-files.ts";
export { isRestored, restoreBackup, restoreSnapshot } from "./backup/restore.ts";
export { saveArchive } from "./backup/save.ts";
export { checkEngines, ENGINES, type EngineName, type Engines, findEngines, howToGet, locate } from "./engines/find.ts";
export { installEngine, requireGo } from "./engines/install.ts";
export { NetworkError, networkErrors } from "./errors.ts";
export { chooseFolder, foldersNamed } from "./folder/choose.ts";
export { findFolders, type MemberFolder, openFolder } from "./folder/folder.ts";
export type { Genesis, OwnDeployment } from "./folder/genesis.ts";
export { accountOf } from "./folder/keys.ts";
export type { Seat } from "./folder/seat.ts";
export { PORTS_OF_A_MEMBER, type Settings, type SettingsInput, USUAL_PORT, urlOf } from "./folder/settings.ts";
export { checkChainId, checkFounders, checkName } from "./founding/checks.ts";
export { type FoundingOptions, foundNetwork } from "./founding/found.ts";
export { announceNewcomer, learnNetwork, newcomerOf, writeNewcomer } from "./founding/join.ts";
export type { Status } from "./health/status.ts";
export { type Surveyed, surveyFromEndpoints, surveyFromFolder } from "./health/survey.ts";
export type { Logger } from "./log.ts";
export { connectMember } from "./member/client.ts";
export type { StartIndex } from "./member/index-part.ts";
export { type Member, type MemberOptions, startMember } from "./member/member.ts";
export { currentDeployment } from "./member/upgrades.ts";
export { type Potted, type Takeover, verifyTakeover } from "./takeover/allot.ts";
export { checkChain } from "./takeover/check-chain.ts";
export { checkGenesis } from "./takeover/check-genesis.ts";
export { formatTakeover, MOST_FILE_BYTES, parseTakeover, type TakeoverFile } from "./takeover/file.ts";
export { type Made, type MakeOptions, makeTakeover } from "./takeover/make/make.ts";
export { FOUNDERS_COINS, payerOfCoins } from "./takeover/plan.ts";
export { type Agenda, readAgenda } from "./votes/agenda.ts";
export { hasPassed, MembersView, sendToMembers, type Tally } from "./votes/contract.ts";
export {
  effectsOf,
  isSameMotion,
  type Motion,
  marketMotion,
  motionOf,
  paymentMotion,
  upgradeIn,
  upgradeMotion,
} from "./votes/motion.ts";
