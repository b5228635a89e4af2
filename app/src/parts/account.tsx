import type { JSX } from "preact";
import { href } from "../browser/place.ts";
import { shortHex } from "../core/format.ts";
import { markOf } from "../core/mark.ts";
import { nameOf, networks } from "../data/network.ts";

/** The picture of an address; it says nothing that the text beside it does not. */
export function Mark({ address }: { readonly address: string }): JSX.Element {
  const { hue, cells } = markOf(address);
  const squares = cells.map((filled, at) => (filled ? `M${at % 5} ${Math.floor(at / 5)}h1v1h-1z` : ""));
  return (
    <svg class="mark" viewBox="0 0 5 5" aria-hidden="true" style={{ "--hue": hue }}>
      <path d={squares.join("")} />
    </svg>
  );
}

/** An account: its picture and its name or short address, leading to what it did on the market. */
export function Account({ address }: { readonly address: string }): JSX.Element {
  const name = nameOf(address);
  const known = networks.value;
  // A closed network has no pages of accounts.
  const Tag = known.state === "ready" && known.chosen.closed ? "span" : "a";
  return (
    <Tag class="account" {...(Tag === "a" && { href: href(`/account/${address}`) })} title={address}>
      <Mark address={address} />
      {name === undefined ? <code>{shortHex(address)}</code> : <bdi>{name}</bdi>}
    </Tag>
  );
}
