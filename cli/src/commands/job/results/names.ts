/** The names at the top of a results folder, by which a listing of inputs also recognises one. */
import { join } from "node:path";

export const RECORD_FOLDER = ".conun-results";
export const NUMBERED_RESULT = /^\d+\.out$/;

/** Folders of results that had to make way. */
export const EARLIER = /^earlier-\d+$/;

/** Folder with the standard error of failed container tasks. It is hidden, so that it never becomes an input. */
export const LOGS = ".stderr";

/** Name of the table that stands beside outputs named after their inputs. */
export const INDEX = "index.csv";

/** Where the output for an input goes: to the same name, but for that of the table. */
export function outputName(input: string): string {
  return input.toLowerCase() === INDEX ? `${input}.out` : input;
}

/** The name of a task's file or folder. @param input Its input file, if results are named after those. */
export function resultName(index: number, tasks: number, input: string | undefined): string {
  const digits = String(Math.max(0, tasks - 1)).length;
  return input === undefined ? `${String(index).padStart(digits, "0")}.out` : outputName(input);
}

export const logPath = (folder: string, index: number): string => join(folder, LOGS, `${index}.txt`);

export const markName = (jobId: string): string => `NOT-FINAL-${jobId.slice(2, 10)}.txt`;

export const isMark = (name: string): boolean => /^NOT-FINAL-[0-9a-f]{8}\.txt$/.test(name);
