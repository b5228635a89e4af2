const raw = (array) => Buffer.from(array.buffer);

export function npy(descr, array, shape = `(${array.length},)`, order = "False") {
  const header = Buffer.from(
    `{'descr': '${descr}', 'fortran_order': ${order}, 'shape': ${shape}, }`.padEnd(117).concat("\n"),
  );
  return Buffer.concat([
    Buffer.from("\x93NUMPY\x01\x00", "latin1"),
    raw(Uint16Array.of(header.length)),
    header,
    raw(array),
  ]);
}

export function safetensors(tensors, metadata = {}) {
  let end = 0;
  const entries = tensors.map(([name, dtype, array, shape = [array.length]]) => {
    end += array.byteLength;
    return [name, { dtype, shape, data_offsets: [end - array.byteLength, end] }];
  });
  const header = Buffer.from(JSON.stringify({ __metadata__: metadata, ...Object.fromEntries(entries) }));
  return Buffer.concat([
    raw(BigUint64Array.of(BigInt(header.length))),
    header,
    ...tensors.map(([, , array]) => raw(array)),
  ]);
}
