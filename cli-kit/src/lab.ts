import type { NetworkDefinition } from "@conun/sdk/internal/node";
import { withInvitation } from "@conun/sdk/members";

/** Only the wording depends on the answer, so a silent server must not hold a command up for long. */
const PATIENCE_MS = 3_000;

/** Whether a network is a lab. Without an invitation it sends no request; if no validator answers, the invitation decides. */
export async function isLabNetwork({ rpc }: Pick<NetworkDefinition, "rpc">, given: AbortSignal): Promise<boolean> {
  const validators = rpc.filter((url) => withInvitation(url) !== url).map((url) => url.replace(/\/(rpc)?$/, ""));
  if (validators.length === 0) return false;
  const { fetchDirectory, isLab } = await import("@conun/sdk/internal/pools");
  const answered = new AbortController();
  const signal = AbortSignal.any([given, answered.signal, AbortSignal.timeout(PATIENCE_MS)]);
  const answers = validators.map((url) => fetchDirectory([url], { signal }));
  return Promise.any(answers)
    .then(isLab, () => true)
    .finally(() => answered.abort());
}
