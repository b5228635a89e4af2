/** Reads binary files that are arrays of numbers: `.npy` files, and little-endian arrays without a header. */

interface Cell {
  readonly bytes: number;
  read(view: DataView, at: number): number;
  /** Whether data of this type could well have the value. Other types and compressed data soon give one that it could not. */
  isUsual(value: number): boolean;
}

const isZeroOrBetween =
  (least: number, most: number) =>
  (value: number): boolean =>
    value === 0 || !Number.isFinite(value) || (Math.abs(value) > least && Math.abs(value) < most);

/** By numpy's names, in the order in which they are tried on a file without a header. */
const CELLS: Readonly<Record<string, Cell>> = {
  f8: { bytes: 8, read: (view, at) => view.getFloat64(at, true), isUsual: isZeroOrBetween(1e-20, 1e15) },
  i8: { bytes: 8, read: (view, at) => Number(view.getBigInt64(at, true)), isUsual: isZeroOrBetween(0, 2 ** 32) },
  i4: { bytes: 4, read: (view, at) => view.getInt32(at, true), isUsual: isZeroOrBetween(0, 2 ** 24) },
  f4: { bytes: 4, read: (view, at) => view.getFloat32(at, true), isUsual: isZeroOrBetween(1e-9, 1e12) },
};
/** The start of a `.npy` file, up to the end of its header. */
const NPY_HEADER = /^.NUMPY.{4,6}\{'descr': '<(\w+)'[^\n]*\n/s;
const NPY_HEADER_BYTES = 1_024;

function numbersOf(bytes: Uint8Array, cell: Cell): number[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  return Array.from({ length: Math.floor(bytes.length / cell.bytes) }, (_, at) => cell.read(view, at * cell.bytes));
}

function npyNumbers(file: Uint8Array): number[] | undefined {
  const [header = "", type = ""] = NPY_HEADER.exec(String.fromCharCode(...file.subarray(0, NPY_HEADER_BYTES))) ?? [];
  const cell = Object.hasOwn(CELLS, type) ? CELLS[type] : undefined;
  return cell && numbersOf(file.subarray(header.length), cell);
}

/** What reads the numbers of a file, judged by some versions of it. Undefined unless all of them are arrays of one type. */
export function arrayReader(versions: readonly Uint8Array[]): ((file: Uint8Array) => number[]) | undefined {
  if (versions.every((file) => npyNumbers(file) !== undefined)) return (file) => npyNumbers(file) ?? [];
  const cell = Object.values(CELLS).find((one) =>
    versions.every((file) => file.length % one.bytes === 0 && numbersOf(file, one).every(one.isUsual)),
  );
  return cell && ((file) => numbersOf(file, cell));
}
