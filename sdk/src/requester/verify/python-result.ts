/** Reads the output of a task of the Python package, of untrusted origin. See docs/design/python-results.md. */

const MARK = "conun-result ";
const decode = (bytes: Uint8Array): string => new TextDecoder("latin1").decode(bytes);

export const isPythonResult = (output: Uint8Array): boolean => decode(output.subarray(0, MARK.length)) === MARK;

/**
 * The answer's JSON and its binary sections, without the messages. A duration is given as its length alone.
 * Undefined for any other output.
 */
export function checkedSections(output: Uint8Array): [Uint8Array, ...(Uint8Array | number)[]] | undefined {
  let start = isPythonResult(output) ? output.indexOf(0x0a) + 1 : 0;
  if (start === 0) return undefined;
  const sections: (Uint8Array | number)[] = [];
  for (const word of decode(output.subarray(MARK.length, start - 1)).split(" ")) {
    const size = Number(/^~?(\d{1,10})$/.exec(word)?.[1]);
    if (!(start + size <= output.length)) return undefined;
    sections.push(word.startsWith("~") ? size : output.subarray(start, start + size));
    start += size;
  }
  const [answer, ...rest] = sections;
  return answer instanceof Uint8Array ? [answer, ...rest] : undefined;
}
