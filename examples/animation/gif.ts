/** Bytes before the first picture of a file: size, and 256 colours. */
const HEAD = 13 + 768;
/** Says that an animation begins anew when it is over. */
const FOREVER = Buffer.from("\x21\xff\x0bNETSCAPE2.0\x03\x01\x00\x00\x00", "latin1");
/** Bytes of a picture before its data: how long it is shown, where it stands, how it is compressed. */
const PICTURE = 8 + 10 + 1;

/** Puts an animation together from its frames, GIF files of one size with the same 256 colours, one behind another. */
export function animate(frames: Uint8Array): Uint8Array {
  const parts: Uint8Array[] = [frames.subarray(0, HEAD), FOREVER];
  for (let start = 0; start < frames.length;) {
    let end = start + HEAD + PICTURE;
    // Data comes in blocks, each behind its length; one without any is the last.
    for (let length = frames[end]; length; length = frames[end]) end += 1 + length;
    parts.push(frames.subarray(start + HEAD, end + 1));
    start = end + 2;
  }
  return Buffer.concat([...parts, Buffer.from(";")]);
}
