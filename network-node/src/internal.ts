// What the other packages of this repository share with this one. Not for users: it can change in any release.

export { decide, directoryFor, newSecretPair, reportFor } from "./access/administration.ts";
export { admitAll, awaitsAdmission, backupTimeOf } from "./access/admission.ts";
export { isPersonsName, newInvitation, revocationOf, usualStake, usualTerms } from "./access/invitations.ts";
export { type AccessRecord, type Terms, USER_NAME } from "./access/records.ts";
export { type Kind, kindOf } from "./backup/archive.ts";
export { hasChain } from "./backup/chain-files.ts";
export { isRestored, restoreBackup, restoreSnapshot } from "./backup/restore.ts";
export { holdsEverything, saveArchive } from "./backup/save.ts";
export { STORAGE_FOLDER } from "./backup/storage-files.ts";
export { checkEngines, ENGINES, type EngineName, type Engines, findEngines, howToGet, locate } from "./engines/find.ts";
export { installEngine, requireGo } from "./engines/install.ts";
export { NetworkError, networkErrors } from "./errors.ts";
export { chooseFolder, foldersNamed } from "./folder/choose.ts";
export { findFolders, type MemberFolder, openFolder } from "./folder/folder.ts";
export type { Genesis, OwnDeployment } from "./folder/genesis.ts";
export { accountOf } from "./folder/keys.ts";
export type { Seat } from "./folder/seat.ts";
export { PORTS_OF_A_MEMBER, type Settings, type SettingsInput, urlOf } from "./folder/settings.ts";
export { checkChainId, checkFounders, checkName } from "./founding/checks.ts";
export { foundNetwork } from "./founding/found.ts";
export { announceNewcomer, learnNetwork, newcomerOf, writeNewcomer } from "./founding/join.ts";
export type { Status } from "./health/status.ts";
export { askOwnStatus, type Surveyed, surveyFromEndpoints, surveyFromFolder } from "./health/survey.ts";
export type { Logger } from "./log.ts";
export { actAsFolder, connectMember } from "./member/client.ts";
export type { StartIndex } from "./member/index-part.ts";
export { type Member, startMember } from "./member/member.ts";
export { requirePorts } from "./member/ports.ts";
export { isSoleValidator } from "./member/roster.ts";
export { currentDeployment } from "./member/upgrades.ts";
export { type Takeover, verifyTakeover } from "./takeover/allot.ts";
export { checkChain } from "./takeover/check-chain.ts";
export { checkGenesis } from "./takeover/check-genesis.ts";
export { formatTakeover, MOST_FILE_BYTES, parseTakeover } from "./takeover/file.ts";
export { type MakeOptions, makeTakeover } from "./takeover/make/make.ts";
export { FOUNDERS_COINS, payerOfCoins } from "./takeover/plan.ts";
export { browserFingerprint } from "./tls/identity.ts";
export { movedWarning } from "./tls/moved.ts";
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
