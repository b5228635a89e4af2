// Debian's docker-registry on loopback, with a login. `.ci/run tools` unpacks it.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { hostEnvironment } from "../../sdk/src/node/packages/conda-environment.ts";
import { runTool } from "../../sdk/src/node/packages/tools.ts";
import { until } from "./until.ts";

/** The password is "secret". */
const USERS = "ada:$2b$04$MKdDkfF6854nppFwRmb22ufZp4eKvlQw9mbM2ulpntHFym1VkDQM.";

/** @param folder For its data, and for the login: give it as DOCKER_CONFIG. */
export async function startRegistry(folder: string) {
  const config = {
    version: "0.1",
    storage: { filesystem: { rootdirectory: folder } },
    http: { addr: "127.0.0.1:0" },
    auth: { htpasswd: { realm: "test", path: join(folder, "users") } },
  };
  await writeFile(join(folder, "users"), USERS);
  await writeFile(join(folder, "registry.yml"), JSON.stringify(config));
  const program = join(await hostEnvironment("crane", "0.21", {}), "bin", "crane");
  const server = spawn("docker-registry", ["serve", join(folder, "registry.yml")], {
    stdio: ["ignore", "ignore", "pipe"],
  });
  await once(server, "spawn");
  const ended = once(server, "close");
  let host = "";
  server.stderr.on("data", (text) => {
    host ||= /listening on ([\d.:]+)/.exec(text)?.[1] ?? "";
  });
  await until("the registry listens", () => host !== "");
  await writeFile(join(folder, "config.json"), JSON.stringify({ auths: { [host]: { auth: btoa("ada:secret") } } }));
  const crane = async (...args: string[]): Promise<string> =>
    (await runTool(program, args, { env: { DOCKER_CONFIG: folder }, failed: { message: "crane failed." } })).trim();
  const stop = async (): Promise<void> => {
    server.kill();
    await ended;
  };
  return { host, crane, stop };
}
