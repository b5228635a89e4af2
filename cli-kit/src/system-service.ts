/** Is set wherever conun-worker runs as the system's worker: in its service, and by `conun-worker-service`. */
export const SYSTEM_VARIABLE = "CONUN_WORKER_OF_SYSTEM";

/** Commands about this machine's worker. The owner's, and `join`, are typed elsewhere. */
const OWN =
  /(?<![\w/-])conun-worker (?=(init|doctor|containers|finish|status|why|earnings|simulate|pause|resume|fleet|phones|page|alert-test|stake (setup|show))\b)/g;

/** Advice as it has to be typed here: a plain `conun-worker` would be the caller's own worker, with another key. */
export function asTypedHere(text: string, env: NodeJS.ProcessEnv = process.env): string {
  if (!env[SYSTEM_VARIABLE]) return text;
  return text
    .replace(OWN, "sudo conun-worker-service ")
    .replace(/(?<![\w/-])conun-worker start\b(?! -)/g, "sudo systemctl start conun-worker");
}
