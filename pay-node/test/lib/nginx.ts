import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { at } from "../../../scripts/lib/workspace.ts";
import { startCommand } from "../../../test/lib/process.ts";
import { until } from "../../../test/lib/until.ts";

const NGINX = "/usr/sbin/nginx";
/** The servers of the shipped file, in its order, with the ports that it forwards to. */
const SERVERS = { node: 8600, fleet: 8560, storage: 8550, run: 8402, hub: 8403, shop: 8404 };
type Name = keyof typeof SERVERS;

export const itWithNginx = existsSync(NGINX) ? it : it.skip;

async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, "127.0.0.1"));
  await Promise.all(servers.map((server) => once(server, "listening")));
  const ports = servers.map((server) => (server.address() as { port: number }).port);
  await Promise.all(servers.map((server) => once(server.close(), "close")));
  return ports;
}

/**
 * Starts nginx on loopback with the shipped configuration, changed only in addresses and the certificate's path. Each
 * server that is named gets a plain port, and all share one for TLS. `plain` leads to `run` with nginx's defaults.
 */
export async function startNginx(upstreams: Partial<Record<Name, string>>) {
  const prefix = mkdtempSync(join(tmpdir(), "conun-nginx-"));
  const names = Object.keys(upstreams) as Name[];
  const [tlsPort, plainPort, ...ports] = await freePorts(2 + names.length);
  const shipped = (path: string) => readFileSync(at(`deploy/nginx/${path}`), "utf8");
  const [head, ...blocks] = shipped("conun.conf").split(/^(?=server \{)/m);
  const servers = names.map((name, index) =>
    (blocks.find((block) => block.includes(`server_name ${name}.example.org;`)) as string)
      .replace("listen 443 ssl;", `listen 127.0.0.1:${tlsPort} ssl;`)
      .replace("listen [::]:443 ssl;", `listen 127.0.0.1:${ports[index]};`)
      .replace(`http://127.0.0.1:${SERVERS[name]};`, `${upstreams[name]};`),
  );
  if (servers.some((block, index) => !block.includes(`proxy_pass ${upstreams[names[index] as Name]};`))) {
    throw new Error("The shipped configuration forwards to other ports than the default ones.");
  }
  const plain =
    upstreams.run && `server { listen 127.0.0.1:${plainPort}; location / { proxy_pass ${upstreams.run}; } }`;
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((one) => `${one}_temp_path ${one};`);
  mkdirSync(join(prefix, "snippets"));
  const snippet = "snippets/conun-proxy.conf";
  writeFileSync(join(prefix, snippet), shipped(snippet).replaceAll("/etc/ssl/conun", prefix));
  writeFileSync(
    join(prefix, "nginx.conf"),
    `daemon off; master_process off; pid nginx.pid; error_log stderr; events {}
     http { access_log off; ${temporary.join(" ")}\n${head}${servers.join("")}\n${plain ?? ""} }`,
  );
  const certificate =
    "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout privkey.pem -out fullchain.pem -subj /CN=*.example.org";
  execFileSync("openssl", certificate.split(" "), { cwd: prefix, stdio: "pipe" });
  const args = ["-p", prefix, "-c", join(prefix, "nginx.conf"), "-e", "stderr"];
  const nginx = startCommand(NGINX, args, { name: "nginx", folder: prefix, env: {} });
  await until("nginx", () => existsSync(join(prefix, "nginx.pid")), { seconds: 20, context: () => nginx.log });
  return {
    ...(Object.fromEntries(names.map((name, i) => [name, `http://127.0.0.1:${ports[i]}`])) as Record<Name, string>),
    plain: `http://127.0.0.1:${plainPort}`,
    tls: { host: "127.0.0.1", port: tlsPort, ca: readFileSync(join(prefix, "fullchain.pem")) },
    async [Symbol.asyncDispose]() {
      await nginx.end("SIGTERM");
      rmSync(prefix, { recursive: true });
    },
  };
}
