import { publicLink } from "./links.ts";
import { titleOf } from "./vote.ts";

/** What went into a project and out of it, in wei. */
export interface Flow {
  readonly donated: bigint;
  readonly granted: bigint;
  /** Put into budgets of its jobs. */
  readonly sponsored: bigint;
}

export const NO_FLOW: Flow = { donated: 0n, granted: 0n, sponsored: 0n };

/** How a project says what it is: a name, more about it, and a page to read, where it names one. */
export interface About {
  readonly name: string;
  readonly more: string;
  readonly link: string | undefined;
}

/** A project's text as people read it; where it is an address alone, its host is the name. */
export function aboutOf(text: string): About {
  const { title: name, rest: more } = titleOf(text);
  const link = text.split(/\s+/).flatMap((word) => publicLink(word) ?? [])[0];
  return { name: link !== undefined && publicLink(name) === link ? nameOfPage(link) : name, more, link };
}

const nameOfPage = (link: string): string => {
  const { hostname, pathname } = new URL(link);
  return hostname.replace(/^www\./, "") + (pathname === "/" ? "" : pathname);
};
