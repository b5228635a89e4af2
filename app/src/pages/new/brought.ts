import type { Brought } from "../../core/new-draft.ts";

const natural = new Intl.Collator("en", { numeric: true });

/** Without version history, results folders and what systems leave behind in folders; `file2` stands before `file10`. */
async function tidy(files: readonly Brought[]): Promise<readonly Brought[]> {
  const { withoutLeftOut } = await import("../../core/new-left-out.ts");
  return withoutLeftOut(files).sort((a, b) => natural.compare(a.path, b.path) || (a.path < b.path ? -1 : 1));
}

/** Files of a chosen folder by their paths in it; others by their names. */
export function chosenFiles(list: FileList | null): Promise<readonly Brought[]> {
  return tidy(
    [...(list ?? [])].map((file) => ({
      path: file.webkitRelativePath.split("/").slice(1).join("/") || file.name,
      content: file,
    })),
  );
}

async function filesBelow(entry: FileSystemEntry, below: string): Promise<Brought[]> {
  if (entry.isFile) {
    const content = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
    return [{ path: below + entry.name, content }];
  }
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  const found: Brought[] = [];
  for (;;) {
    // A folder is told in parts, until one is empty.
    const part = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (part.length === 0) return found;
    for (const one of part) found.push(...(await filesBelow(one, `${below}${entry.name}/`)));
  }
}

export interface Dropped {
  readonly files: readonly Brought[];
  /** Whether it was a folder, or several things. */
  readonly isMany: boolean;
}

/** What was dropped on the page. One folder stands for what is in it. */
export async function droppedFiles(data: DataTransfer): Promise<Dropped> {
  // Both lists are empty once the event is over.
  const plain = [...data.files].map((content) => ({ path: content.name, content }));
  const entries = [...data.items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  if (entries.length === 0) return { files: await tidy(plain), isMany: plain.length > 1 };
  const found = (await Promise.all(entries.map((entry) => filesBelow(entry, "")))).flat();
  const [only] = entries;
  const isFolder = entries.length === 1 && only?.isDirectory === true;
  const files = isFolder
    ? found.map(({ path, content }) => ({ path: path.slice(only.name.length + 1), content }))
    : found;
  return { files: await tidy(files), isMany: isFolder || entries.length > 1 };
}
