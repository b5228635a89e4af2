import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { go, place } from "../../browser/place.ts";
import { remembered } from "../../browser/remembered.ts";
import { Paired } from "./paired/paired.tsx";

/** With a worker's code this device computes for it; without one people are led on to "Earn". */
export default function Compute(): JSX.Element | null {
  const token = place.value.query.get("join") ?? remembered.get("join");
  useEffect(() => {
    if (token) remembered.set("join", token);
    else go("/earn", {}, true);
  }, [token]);
  return token ? <Paired key={token} token={token} /> : null;
}
