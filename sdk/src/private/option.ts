import { failure } from "../errors/failure.ts";

/**
 * Whether options ask for a private job. Values such as 1 or null are refused, because a wrong guess would publish data.
 *
 * @throws ConunError `ARGUMENT_INVALID`.
 */
export function checkPrivateOption(options: object): boolean {
  const { private: value = false } = options as { private?: unknown };
  if (typeof value !== "boolean") throw failure("ARGUMENT_INVALID", "private: use true or false.");
  return value;
}
