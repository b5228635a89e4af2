/** What a page gets: the parts of its address that stand for `:name`. */
export type PageParameters = Readonly<Record<string, string>>;

/** A part of an address in words; as it stands where it was never made from any. */
function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

/** The parameters of a path, if it is one of the pattern's. */
export function match(pattern: string, path: string): PageParameters | undefined {
  const wanted = pattern.split("/");
  const given = path.split("/");
  if (wanted.length !== given.length) return undefined;
  const found: Record<string, string> = {};
  for (const [at, part] of wanted.entries()) {
    const value = given[at] ?? "";
    if (part.startsWith(":") && value !== "") found[part.slice(1)] = decoded(value);
    else if (part !== value) return undefined;
  }
  return found;
}
