import { FormatError } from "../errors.ts";

/** What is packed with a program. */
export interface Packed {
  /** Files by their path below `/`, with slashes between folders: `data/genome.fa`. */
  readonly files?: ReadonlyMap<string, Uint8Array>;
  /** Arguments that stand in the place of the program's name, before those of the task. */
  readonly args?: readonly string[];
  /** Environment variables. */
  readonly env?: Readonly<Record<string, string>>;
  /**
   * Contents of files that many programs have. They stand first, and the whole fills blocks of 1 MiB: so these, and what
   * follows the image, are the same blocks in storage whatever else is packed.
   */
  readonly lasting?: readonly Uint8Array[];
}

/** Folders that the program can write to: its output, and what goes when it ends. */
const WRITABLE = ["out", "tmp"] as const;

/** The program's streams as files below `/dev`, by their number; the last one is nothing. */
const DEVICES = ["stdin", "stdout", "stderr", "null"] as const;

const RESERVED: ReadonlySet<string> = new Set([...WRITABLE, "dev"]);

/** As in `assembly/files/image.ts`. */
const HEADER_BYTES = 28;
const NODE_BYTES = 24;
const FILE = 0;
const FOLDER = 1;
const MOUNT = 2;
const DEVICE = 3;
const ALIAS = 4;
const LONGEST_NAME = 255;
const BLOCK_BYTES = 2 ** 20;
const MOST_BYTES = 2 ** 30;

interface Folder {
  readonly folders: Map<string, Folder>;
  readonly files: Map<string, Uint8Array>;
}

interface Node {
  readonly kind: number;
  readonly name: Uint8Array;
  /** A file's content, or a folder. */
  readonly content: Uint8Array | Folder | undefined;
  /** Of a mount, or a device, its number. */
  readonly number: number;
}

/** The folder `/dev`. */
const STREAMS: Folder = { folders: new Map(), files: new Map() };

const utf8 = new TextEncoder();

/**
 * The packed data that `assembly/files/` reads: header, nodes folder by folder, each folder's sorted by name, then all
 * names, texts and contents. Equal content stands there once.
 *
 * @throws FormatError If a path cannot be one, or all is too large.
 */
export function packedImage({ files = new Map(), args = [], env = {}, lasting = [] }: Packed): Uint8Array {
  const pieces = new Pieces();
  const root = folderTree(files);
  const header = new Uint32Array(HEADER_BYTES / 4);
  const texts = (list: readonly string[]) => utf8.encode(list.map((text) => `${withoutZero(text)}\0`).join(""));
  const variables = Object.entries(env).map(([name, value]) => `${name}=${value}`);
  const nodes = listNodes(root);
  const nodeBytes = new Uint32Array((nodes.length * NODE_BYTES) / 4);
  pieces.skip(HEADER_BYTES);
  for (const content of lasting) pieces.add(content);
  const nodesAt = pieces.skip(nodeBytes.byteLength);
  const argumentText = texts(args);
  const variableText = texts(variables);
  header.set([args.length, pieces.add(argumentText), argumentText.length]);
  header.set([variables.length, pieces.add(variableText), variableText.length, nodesAt], 3);
  nodes.forEach(({ node, first, count, parent }, index) => {
    const isFile = node.content instanceof Uint8Array;
    const place = isFile ? pieces.add(node.content as Uint8Array) : node.content === undefined ? node.number : first;
    const size = isFile ? (node.content as Uint8Array).length : count;
    nodeBytes.set([node.kind, pieces.add(node.name), node.name.length, place, size, parent], (index * NODE_BYTES) / 4);
  });
  const image = pieces.bytes(lasting.length > 0 ? BLOCK_BYTES : 1);
  const view = new DataView(image.buffer);
  header.forEach((value, index) => {
    view.setUint32(index * 4, value, true);
  });
  nodeBytes.forEach((value, index) => {
    view.setUint32(nodesAt + index * 4, value, true);
  });
  return image;
}

/** Bytes one after another, equal ones once. */
class Pieces {
  private readonly list: { readonly at: number; readonly bytes: Uint8Array }[] = [];
  private readonly small = new Map<string, number>();
  private readonly known = new Map<Uint8Array, number>();
  private length = 0;

  /** Leaves room, and says where. */
  skip(bytes: number): number {
    this.length += bytes;
    return this.length - bytes;
  }

  add(bytes: Uint8Array): number {
    const key = bytes.length <= LONGEST_NAME ? String(bytes) : undefined;
    const known = key === undefined ? this.known.get(bytes) : this.small.get(key);
    if (known !== undefined) return known;
    const at = this.length;
    this.list.push({ at, bytes });
    this.length += bytes.length;
    if (this.length > MOST_BYTES) {
      throw new FormatError(
        "TOO_LARGE",
        "The files have more than 1 GiB.",
        "Split the data, or pass what differs from task to task as input.",
      );
    }
    if (key === undefined) this.known.set(bytes, at);
    else this.small.set(key, at);
    return at;
  }

  bytes(unit: number): Uint8Array<ArrayBuffer> {
    const all = new Uint8Array(unit * Math.ceil(this.length / unit));
    for (const { at, bytes } of this.list) all.set(bytes, at);
    return all;
  }
}

function withoutZero(text: string): string {
  if (!text.includes("\0") && text.isWellFormed()) return text;
  throw new FormatError("BAD_ARGUMENT", "A text holds a zero byte or half a character.", "Pass such data in a file.");
}

function folderTree(files: ReadonlyMap<string, Uint8Array>): Folder {
  const root: Folder = { folders: new Map(), files: new Map() };
  for (const [path, bytes] of files) {
    const names = path.split("/").map((name) => name.normalize("NFC"));
    const last = names.pop() as string;
    checkPath(path, [...names, last]);
    let at = root;
    for (const name of names) {
      if (at.files.has(name)) throw twice(path);
      const next = at.folders.get(name) ?? { folders: new Map(), files: new Map() };
      at.folders.set(name, next);
      at = next;
    }
    if (at.files.has(last) || at.folders.has(last)) throw twice(path);
    at.files.set(last, bytes);
  }
  return root;
}

const twice = (path: string): FormatError =>
  new FormatError("BAD_PATH", `Two files would be ${path}.`, "Give one of them another name.");

function checkPath(path: string, names: readonly string[]): void {
  const bad = (why: string, hint: string) => new FormatError("BAD_PATH", `${JSON.stringify(path)} ${why}.`, hint);
  for (const name of names) {
    if (name === "" || name === "." || name === "..") {
      throw bad("is not a path below the root", "Write it like data/genome.fa, without a slash in front.");
    }
    if (!name.isWellFormed() || name.includes("\0")) throw bad("holds no readable name", "Rename the file.");
    if (utf8.encode(name).length > LONGEST_NAME) throw bad("has a name of more than 255 bytes", "Shorten it.");
  }
  if (RESERVED.has(names[0] as string)) {
    throw bad("lies where the program writes, or finds its streams", "Put it into another folder, for example data/.");
  }
}

interface Listed {
  readonly node: Node;
  first: number;
  count: number;
  readonly parent: number;
}

/** All nodes, the root first; children of a folder one after another, sorted by the bytes of their names. */
function listNodes(root: Folder): Listed[] {
  const list: Listed[] = [
    { node: { kind: FOLDER, name: new Uint8Array(0), content: root, number: 0 }, first: 0, count: 0, parent: 0 },
  ];
  const placed = new Map<Folder, { first: number; count: number }>();
  for (let index = 0; index < list.length; index++) {
    const entry = list[index] as Listed;
    const { content } = entry.node;
    if (content === undefined || content instanceof Uint8Array) continue;
    const known = placed.get(content);
    if (known) {
      Object.assign(entry, known);
      continue;
    }
    const children = content === STREAMS ? numbered(DEVICES, DEVICE) : childrenOf(content);
    if (content === root) children.push(...numbered(WRITABLE, MOUNT), plain("dev", FOLDER, STREAMS));
    children.sort((left, right) => compareBytes(left.name, right.name));
    entry.first = list.length;
    entry.count = children.length;
    placed.set(content, { first: entry.first, count: entry.count });
    for (const node of children) list.push({ node, first: 0, count: 0, parent: index });
  }
  return list;
}

function childrenOf({ folders, files }: Folder): Node[] {
  return [
    ...[...folders].flatMap(([name, folder]) => spellings(name, FOLDER, folder)),
    ...[...files].flatMap(([name, bytes]) => spellings(name, FILE, bytes)),
  ];
}

const plain = (name: string, kind: number, content: Node["content"], number = 0): Node => ({
  kind,
  name: utf8.encode(name),
  content,
  number,
});
const numbered = (names: readonly string[], kind: number): Node[] =>
  names.map((name, number) => plain(name, kind, undefined, number));

/** A node for each way to write its name in Unicode; folders list the composed one only. */
function spellings(name: string, kind: number, content: Node["content"]): Node[] {
  const composed = plain(name, kind, content);
  const other = name.normalize("NFD");
  return other === name ? [composed] : [composed, { ...composed, kind: kind | ALIAS, name: utf8.encode(other) }];
}

function compareBytes(left: Uint8Array, right: Uint8Array): number {
  const common = Math.min(left.length, right.length);
  for (let at = 0; at < common; at++) {
    const difference = (left[at] as number) - (right[at] as number);
    if (difference !== 0) return difference;
  }
  return left.length - right.length;
}
