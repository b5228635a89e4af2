// Code that the commands and the validator share. Not offered to users.
export { unpackedAsset } from "./assets.ts";
export { noteFirstTopUp } from "./coins.ts";
export { type AppFile, readApp } from "./http/app-files.ts";
export { isAskedAsOwn, isIn, isOwn } from "./http/loopback.ts";
export { cloneRelease, releasedIn } from "./http/release-files.ts";
export { listenerOf, reply, serveRoutes } from "./http/routes.ts";
export { appFiles, placeOf, type ServeAppOptions, serveApp } from "./http/serve-app.ts";
export { listen, type Serving } from "./http/serving.ts";
export { isLabNetwork } from "./lab.ts";
