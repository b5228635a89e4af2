const text = (value: unknown): string => JSON.stringify(value) ?? "nothing";

/** What today's value lacks of a released one, or says otherwise; more than that is fine. Lists must be the same. */
export function changed(name: string, was: unknown, today: unknown): string[] {
  if (typeof was !== "object" || was === null || Array.isArray(was)) {
    return text(was) === text(today) ? [] : [`${name}: was ${text(was)}, is ${text(today)}`];
  }
  if (typeof today !== "object" || today === null) return [`${name}: was ${text(was)}, is ${text(today)}`];
  return Object.entries(was).flatMap(([key, value]) =>
    changed(`${name}.${key}`, value, (today as Record<string, unknown>)[key]),
  );
}
