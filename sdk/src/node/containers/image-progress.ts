// How far the loading of an image is, in the words that status reports show.
import { statSync } from "node:fs";
import { join } from "node:path";
import { totalSize } from "../../sizes.ts";
import { blobPath, type Descriptor } from "../images/image.ts";

/** Each change is a new report of the worker, and a new line in the requester's log. */
const PERCENT_STEP = 10;

export const WAITING = "waiting for another image";

const sizeText = (layers: readonly Descriptor[]): string => `${Math.ceil(totalSize(layers) / 2 ** 20)} MiB`;

const bytesIn = (file: string): number | undefined => statSync(file, { throwIfNoEntry: false })?.size;

export function describeDownload(layout: string, layers: readonly Descriptor[]): string {
  const fetched = layers.reduce((sum, { digest, size }) => {
    const file = join(layout, blobPath(digest));
    return sum + Math.min(size, bytesIn(`${file}.partial`) ?? bytesIn(file) ?? 0);
  }, 0);
  const percent = (100 * fetched) / Math.max(1, totalSize(layers));
  return `downloaded ${Math.floor(percent / PERCENT_STEP) * PERCENT_STEP}% of ${sizeText(layers)}`;
}

export const describeUnpacking = (layers: readonly Descriptor[]): string => `unpacking ${sizeText(layers)}`;
