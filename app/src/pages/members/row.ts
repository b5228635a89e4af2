import type { NetworkMember } from "@conun/sdk/internal";
import type { State } from "../../core/members/state.ts";
import type { Sighting } from "../../data/members.ts";
import { language } from "../../text/language.ts";

/** A member as map and table show it. */
export interface Row extends NetworkMember {
  readonly state: State | "asking";
  readonly seen: Sighting | undefined;
  readonly isUsed: boolean;
  readonly isContradicted: boolean;
}

export const nameOf = ({ name, url }: Row): string => name.trim() || new URL(url).host;

export const countryOf = ({ country }: Row): string =>
  (country && new Intl.DisplayNames(language.value, { type: "region" }).of(country)) || "–";
