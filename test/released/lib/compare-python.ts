import type { PythonOffer, PythonParameter } from "../../../scripts/released/python.ts";
import { changed } from "./compare.ts";

/** Names that are gone or of another kind, lost base classes, and signatures that refuse or reinterpret an old call. */
export function changedPython(was: PythonOffer, today: PythonOffer): string[] {
  return Object.entries(was).flatMap(([name, { parameters = [], ...rest }]) => {
    const now = today[name];
    if (now === undefined) return [`${name}: is gone`];
    return [...changed(name, rest, now), ...changedParameters(name, parameters, now.parameters ?? [])];
  });
}

function changedParameters(name: string, was: readonly PythonParameter[], today: readonly PythonParameter[]): string[] {
  const matches = was.map((old, position) => today.find((now, at) => accepts(now, old, at === position)));
  const kept = was.flatMap((old, position) => {
    const now = matches[position];
    if (now === undefined) return [`${name}(${old.name}): is gone or has moved`];
    return old.default === undefined ? [] : changed(`${name}(${old.name}) by default`, old.default, now.default);
  });
  const required = today.filter(
    (now) => !matches.includes(now) && now.default === undefined && !now.kind.startsWith("VAR_"),
  );
  return [...kept, ...required.map((now) => `${name}(${now.name}): is newly required`)];
}

/** Whether a parameter receives the argument in every way in which the old one could be passed. */
function accepts(now: PythonParameter, old: PythonParameter, isSamePosition: boolean): boolean {
  if (old.kind.startsWith("VAR_")) return now.kind === old.kind && (isSamePosition || old.kind === "VAR_KEYWORD");
  if (now.kind !== old.kind && now.kind !== "POSITIONAL_OR_KEYWORD") return false;
  return (isSamePosition || old.kind === "KEYWORD_ONLY") && (now.name === old.name || old.kind === "POSITIONAL_ONLY");
}
