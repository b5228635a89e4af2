import type { Checkpoints } from "./checkpoints/checkpoints.ts";
import type { ExclusionLists } from "./exclusion-lists.ts";
import type { Group } from "./group/group.ts";
import type { Call, RouteParts } from "./http-call.ts";

/** What the routes of the core and of the extensions work with. */
export interface HttpServerOptions extends RouteParts {
  readonly exclusions: ExclusionLists;
  readonly checkpoints: Checkpoints | undefined;
  readonly group: Group | undefined;
}

/** For an extension's route. The server binds all its options to each request, although `Call` names only the core's. */
export const optionsOf = ({ env }: Pick<Call, "env">): HttpServerOptions => env as RouteParts as HttpServerOptions;
