/** What systems leave behind in folders. */
const JUNK = /^(\.DS_Store|Thumbs\.db|desktop\.ini|\._.*|__pycache__|\.conun-results)$/i;

/** In a work tree or a submodule, `.git` is a file. `.conun-kept` has the earlier versions of files that tasks replaced. */
export const VERSION_HISTORY = String.raw`\.(conun-kept|git|hg|svn|jj|bzr|sl|pijul|dvc|fslckout)|_darcs|_FOSSIL_`;
const HISTORY_NAME = new RegExp(`^(${VERSION_HISTORY})$`);

export const isVersionHistory = (name: string): boolean => HISTORY_NAME.test(name);

/** Whether an entry of this name shows that its folder holds the results of a job. */
export const isResultsMarker = (name: string): boolean => /^(\.conun-results|NOT-FINAL-[0-9a-f]{8}\.txt)$/.test(name);

/** Whether a file or folder of this name does not belong to what people mean to pack. */
export const isJunk = (name: string): boolean => JUNK.test(name) || isVersionHistory(name);

/** Bytes of files that a program can bring: with them it has 640 MiB at most. */
export const MOST_PACKED_BYTES = 600 * 2 ** 20;

/** Files by the paths at which a program finds them: below `/data`. */
export const withData = (files: ReadonlyMap<string, Uint8Array>): Map<string, Uint8Array> =>
  new Map([...files].map(([path, content]) => [`data/${path}`, content]));
