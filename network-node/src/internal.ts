// What the other packages of this repository share with this one. Not for users: it can change in any release.
export { tlsIdentityOf } from "./tls/identity.ts";
export { movedWarning } from "./tls/moved.ts";
