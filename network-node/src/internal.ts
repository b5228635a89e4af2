// What the other packages of this repository share with this one. Not for users: it can change in any release.

export { directoriesFor } from "./access/administration.ts";
export { admitAll, awaitsAdmission, backupTimeOf } from "./access/admission.ts";
export { isPersonsName, newInvitation, revocationOf, usualStake, usualTerms } from "./access/invitations.ts";
export { holdsEverything } from "./backup/save.ts";
export { STORAGE_FOLDER } from "./backup/storage-files.ts";
export { askOwnStatus } from "./health/survey.ts";
export { actAsFolder } from "./member/client.ts";
export { requirePorts } from "./member/ports.ts";
export { isSoleValidator } from "./member/roster.ts";
export { browserFingerprint } from "./tls/identity.ts";
export { movedWarning } from "./tls/moved.ts";
