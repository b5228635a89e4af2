/** Reads what a function of the Python package has answered, as `write_answer` in its remote/task.py writes it. */

/** The line before an answer that has binary data or messages, or comes from a container. It gives the answer's size. */
const HEAD = /^conun-result (\d+)( ~?\d+)*\n/;
const LONGEST_HEAD = 4_096;
const END_OF_VALUE = ',null,""]';

const decoder = new TextDecoder();

function partsOf(json: string): readonly unknown[] {
  try {
    const parts: unknown = JSON.parse(json);
    return Array.isArray(parts) && parts.length === 3 ? parts : [];
  } catch {
    return [];
  }
}

/**
 * The traceback of a function that has raised, or the JSON of its value; undefined for any other output.
 * A value without the head is left alone, because any program may print such a list.
 */
export function pythonAnswerOf(output: Uint8Array, hasFailed: boolean): string | undefined {
  const [head, size] = HEAD.exec(decoder.decode(output.subarray(0, LONGEST_HEAD))) ?? [];
  if (head === undefined && !hasFailed) return undefined;
  const json = decoder.decode(head === undefined ? output : output.subarray(head.length, head.length + Number(size)));
  // The value is cut out, because parsing would round large integers.
  if (!hasFailed) return json.endsWith(END_OF_VALUE) ? json.slice(1, -END_OF_VALUE.length) : undefined;
  const [raised, traceback, printed] = partsOf(json);
  const isAnswer = (raised === null || Array.isArray(raised)) && printed === "";
  return isAnswer && typeof traceback === "string" ? traceback : undefined;
}
