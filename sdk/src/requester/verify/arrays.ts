/** Reads the arrays of NumPy's .npy and of safetensors files, of untrusted origin, without copying them. */

export interface FloatArray {
  readonly length: number;
  /** The relative distance of neighbouring values, at most. */
  readonly epsilon: number;
  /** Set for a real array of two dimensions. `first` is the index at which this piece of it begins. */
  readonly table: (Table & { readonly first: number }) | undefined;
  at(index: number): number;
}

interface Table {
  readonly rows: number;
  readonly columns: number;
  readonly isByColumn: boolean;
}

export interface ArrayFile {
  /** Names, types and shapes. */
  readonly layout: string;
  readonly metadata: string;
  /** Arrays of types other than floating point are left as bytes. */
  readonly arrays: readonly (FloatArray | Uint8Array)[];
}

/** Where an array is, counted from the end of its file's header. */
interface ArrayRange {
  readonly from: number;
  readonly to: number;
  readonly dtype: unknown;
  readonly isLittle?: boolean;
  readonly shape: unknown;
  readonly isByColumn?: boolean;
}

export interface ArrayIndex extends Omit<ArrayFile, "arrays"> {
  /** Bytes of the header. */
  readonly start: number;
  readonly ranges: readonly ArrayRange[];
}

interface FloatType {
  readonly bytes: number;
  readonly epsilon: number;
  read(view: DataView, offset: number, isLittle: boolean): number;
}

const scratch = new DataView(new ArrayBuffer(4));

function half(bits: number): number {
  const [sign, exponent, fraction] = [bits >> 15 ? -1 : 1, (bits >> 10) & 31, bits & 1023];
  if (exponent === 31) return fraction === 0 ? sign * Number.POSITIVE_INFINITY : Number.NaN;
  return sign * (exponent === 0 ? fraction * 2 ** -24 : (1024 + fraction) * 2 ** (exponent - 25));
}

function brainFloat(bits: number): number {
  scratch.setUint32(0, bits << 16);
  return scratch.getFloat32(0);
}

const FLOAT_TYPES: ReadonlyMap<unknown, FloatType> = new Map<string, FloatType>([
  ["F64", { bytes: 8, epsilon: 2 ** -52, read: (view, at, isLittle) => view.getFloat64(at, isLittle) }],
  ["F32", { bytes: 4, epsilon: 2 ** -23, read: (view, at, isLittle) => view.getFloat32(at, isLittle) }],
  ["F16", { bytes: 2, epsilon: 2 ** -10, read: (view, at, isLittle) => half(view.getUint16(at, isLittle)) }],
  ["BF16", { bytes: 2, epsilon: 2 ** -7, read: (view, at, isLittle) => brainFloat(view.getUint16(at, isLittle)) }],
]);

const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
const decode = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);

function tableOf({ shape, isByColumn = false }: ArrayRange): Table | undefined {
  if (!Array.isArray(shape) || shape.length !== 2 || !shape.every((n) => Number.isInteger(n) && n > 0))
    return undefined;
  return { rows: shape[0], columns: shape[1], isByColumn };
}

/** @param skipped Bytes of the array that precede the data. */
export function arrayOf(data: Uint8Array, range: ArrayRange, skipped = 0): FloatArray | Uint8Array {
  const { dtype, isLittle = true } = range;
  const type = FLOAT_TYPES.get(dtype);
  if (type === undefined || data.length % type.bytes !== 0) return data;
  const view = viewOf(data);
  const table = tableOf(range);
  return {
    length: data.length / type.bytes,
    epsilon: type.epsilon,
    table: table && { ...table, first: skipped / type.bytes },
    at: (i) => type.read(view, i * type.bytes, isLittle),
  };
}

/** Undefined unless the bytes are a well-formed file of either format. */
export function readArrays(bytes: Uint8Array): ArrayFile | undefined {
  const index = indexArrays(bytes, bytes.length);
  const data = bytes.subarray(index?.start);
  return (
    index && { ...index, arrays: index.ranges.map((range) => arrayOf(data.subarray(range.from, range.to), range)) }
  );
}

/** @param head The start of a file, with all of its header. @param fileBytes If it is unknown, the header is believed. */
export const indexArrays = (head: Uint8Array, fileBytes: number | undefined): ArrayIndex | undefined =>
  head.length < 12 ? undefined : (readNpy(head, fileBytes) ?? readSafetensors(head, fileBytes));

function readNpy(bytes: Uint8Array, fileBytes: number | undefined): ArrayIndex | undefined {
  if (bytes[0] !== 0x93 || decode(bytes.subarray(1, 6)) !== "NUMPY") return undefined;
  const view = viewOf(bytes);
  const [from, length] = bytes[6] === 1 ? [10, view.getUint16(8, true)] : [12, view.getUint32(8, true)];
  if (from + length > bytes.length) return undefined;
  const header = decode(bytes.subarray(from, from + length)).trimEnd();
  const start = from + length;
  const [, order, kind, size] = /^\{'descr': '([<>])([fc])(\d+)'/.exec(header) ?? [];
  // A complex number is two floats.
  const type = `F${Number(size) * (kind === "c" ? 4 : 8)}`;
  const shape = (/'shape': \(([\d, ]*)\)/.exec(header)?.[1]?.match(/\d+/g) ?? []).map(Number);
  const range = {
    from: 0,
    to: fileBytes === undefined ? shape.reduce((all, n) => all * n, Number(size ?? 0)) : fileBytes - start,
    dtype: type,
    isLittle: order === "<",
    shape: kind === "f" ? shape : undefined,
    isByColumn: header.includes("'fortran_order': True"),
  };
  return { layout: `${header} ${range.to}`, metadata: "", start, ranges: [range] };
}

function readSafetensors(bytes: Uint8Array, fileBytes: number | undefined): ArrayIndex | undefined {
  const start = 8 + Number(viewOf(bytes).getBigUint64(0, true));
  if (start > bytes.length || bytes[8] !== "{".charCodeAt(0)) return undefined;
  const byName = <T>(object: Record<string, T>): [string, T][] =>
    Object.entries(object).sort(([a], [b]) => (a < b ? -1 : 1));
  try {
    const { __metadata__: metadata, ...header } = JSON.parse(decode(bytes.subarray(8, start)));
    const tensors = byName<{ dtype: unknown; shape: unknown; data_offsets: [number, number] }>(header).map(
      ([name, { dtype, shape, data_offsets: range }]) => ({ name, dtype, shape, from: range[0], to: range[1] }),
    );
    // The format has no gaps and no overlaps, so every byte is compared once.
    let end = 0;
    for (const { from, to } of tensors.toSorted((a, b) => a.from - b.from || a.to - b.to)) {
      if (from !== end || !Number.isInteger(to) || to < from) return undefined;
      end = to;
    }
    if (fileBytes !== undefined && start + end !== fileBytes) return undefined;
    return {
      layout: JSON.stringify(tensors.map(({ name, dtype, shape, from, to }) => [name, dtype, shape, to - from])),
      metadata: JSON.stringify(byName(metadata ?? {})),
      start,
      ranges: tensors,
    };
  } catch {
    return undefined;
  }
}
