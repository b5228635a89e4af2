import { readdir } from "node:fs/promises";

/** Empty for what is no folder. */
export async function wheelsIn(folder: string): Promise<string[]> {
  const names = await readdir(folder).catch(() => []);
  return names.filter((name) => name.endsWith(".whl")).sort();
}
