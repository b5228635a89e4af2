// Which files of a model's repository are sent. Most repositories hold the same weights in several formats.
import { posix } from "node:path";
import { failure } from "../../../errors/failure.ts";
import type { WantedModel } from "./wanted.ts";

const WEIGHTS = /\.(safetensors|bin|pt|pth|ckpt|h5|keras|msgpack|ot|onnx([._]data\w*)?|gguf|tflite|mlmodel|nemo|pb)$/;
const SAFETENSORS = /(^|\/|pytorch_|open_clip_)model(-\d+-of-\d+)?\.safetensors$/;
const PICKLED = /pytorch_model(-\d+-of-\d+)?\.bin(\.index\.json)?$/;
const FOR_OTHER_LIBRARIES =
  /^(openvino|coreml)\/|^original\/.*\.pth$|(^|\/)(tf|rust|\w*flax)_model[^/]*$|\.(onnx([._]data\w*)?|gguf|tflite)$/;

/**
 * Only known copies of the weights are left out by default, because some libraries silently do without a missing file.
 *
 * @throws ConunError `ARGUMENT_INVALID` for a pattern that matches nothing.
 */
export function selectFiles(paths: readonly string[], { name, patterns }: Omit<WantedModel, "revision">): string[] {
  if (patterns.length === 0) return withoutCopies(paths);
  const matched = patterns.flatMap((pattern) => {
    const expression = new RegExp(`^${pattern.replace(/[.+]/g, "\\$&").replace(/\*+/g, ".*")}$`);
    const found = paths.filter((path) => expression.test(path));
    if (found.length > 0) return found;
    const hint = `Its weights are: ${paths.filter((path) => WEIGHTS.test(path)).join(", ") || "none"}.`;
    throw failure("ARGUMENT_INVALID", `No file of the model ${name} matches ${pattern}.`, { hint });
  });
  return paths.filter((path) => matched.includes(path) || !WEIGHTS.test(path));
}

function withoutCopies(paths: readonly string[]): string[] {
  const safeFolders = new Set(paths.filter((path) => SAFETENSORS.test(path)).map(posix.dirname));
  if (safeFolders.size === 0 && !paths.some((path) => PICKLED.test(path))) return [...paths];
  const isCopy = (path: string): boolean =>
    FOR_OTHER_LIBRARIES.test(path) || (PICKLED.test(path) && safeFolders.has(posix.dirname(path)));
  return paths.filter((path) => !isCopy(path));
}
