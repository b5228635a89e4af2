import { delimiter, dirname } from "node:path";

/** The search path of a user: without the programs that this checkout brings, its Node among them. */
export const userPath: string = (process.env.PATH ?? "")
  .split(delimiter)
  .filter((folder) => !/[\\/]node_modules[\\/]/.test(`${folder}/`) && folder !== dirname(process.execPath))
  .join(delimiter);
