// What the other packages of this repository share with this one. Not for users: it can change in any release.

export { directoriesFor } from "./access/administration.ts";
export { isPersonsName, newInvitation, revocationOf, usualStake, usualTerms } from "./access/invitations.ts";
export { askOwnStatus } from "./health/survey.ts";
export { actAsFolder } from "./member/client.ts";
export { requirePorts } from "./member/ports.ts";
export { browserFingerprint } from "./tls/identity.ts";
export { movedWarning } from "./tls/moved.ts";
