/** The clock readings of progress bars. See docs/reference/verification.md, "Dates and times". */

const DURATION = String.raw`\d{1,4}(?::\d\d){1,2}`;
/** The elapsed time, the remaining time and the rate, as in `[00:03<00:01, 3.21it/s`. */
const TQDM_TIMES = new RegExp(
  String.raw`(?<=\| \S{1,30} \[|\dit \[)${DURATION}(?:<(?:${DURATION}|\?))?, {1,5}(?:\?|[\d.]{1,12})(?:\w{1,20}/s|s/\w{1,20})(?=[,\]])`,
  "g",
);
/** As in `3s 12ms/step`, where the first time may be bold. */
const KERAS_TIMES = new RegExp(
  String.raw`(?<=[ m])(?:\d{1,6}s|${DURATION})(?:\x1b\[0m)?(?: -)? \d{1,6}[mu]?s/step\b`,
  "g",
);
/** How far a bar has come, as in ` 30%|###       | 3/10 [`. Its width depends on that of the times. */
const POSITION =
  /(?:[ \d]{2}\d%\|[ #\d▏▎▍▌▋▊▉█]{1,500}\| ([\d.]{1,12}[kMGT]?)(?=\/)|(\d{1,12})(?=it))(?=\S{1,30} \[<time>)/;

/**
 * tqdm draws a bar again after a certain time, so runs differ in how often and at which positions. Every label, such as a loss, is
 * kept, and so is the position that stays visible.
 */
function withoutRedrawing(line: string): string {
  if (!POSITION.test(line)) return line;
  const drawings = line.split(/\r(?!$)/);
  // Spaces erase the end of a longer drawing.
  const labels = drawings.map((drawing) => drawing.replace(POSITION, "<bar>").trimEnd());
  const changes = labels.filter((label, index) => label !== labels[index + 1] || !POSITION.test(drawings[index] ?? ""));
  const [, ofTotal, withoutTotal] = POSITION.exec(drawings.at(-1) ?? "") ?? [];
  return [...changes, ofTotal ?? withoutTotal].join("\r");
}

/** Replaces the times and rates of tqdm and Keras with one fixed word. */
export function maskProgressBars(text: string): string {
  const masked = text.includes("s/step") ? text.replace(KERAS_TIMES, "<time>") : text;
  const bars = masked.includes("\r") ? masked.replace(TQDM_TIMES, "<time>") : masked;
  return bars === masked ? masked : bars.split("\n").map(withoutRedrawing).join("\n");
}
