// One task that reads 2 GB and writes 2 GB, beside the same four hops with curl, nginx and sha256sum.
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import { membersHere } from "../../network-node/test/lib/network.ts";
import { startCommand } from "../../test/lib/process.ts";
import { round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { GB, randomInput, shell, succeeded, withDesktop } from "./desktop.ts";

const BYTES = 2 * GB;
/** The added byte shifts the data, so the output shares no block with the input. */
const SCRIPT = "echo; cat";

const nginxConfig = (port: number | undefined): string => `
  daemon off; pid nginx.pid; user ${userInfo().username}; events {}
  http {
    access_log off;
    ${["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((kind) => `${kind}_temp_path temp;`).join(" ")}
    server {
      listen 127.0.0.1:${port} ssl; ssl_certificate cert.pem; ssl_certificate_key key.pem;
      root served; dav_methods PUT; client_max_body_size 0;
    }
  }`;
const CERTIFICATE =
  "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=bench -addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out cert.pem";

async function secondsOf(work: () => Promise<unknown>): Promise<number> {
  const began = performance.now();
  await work();
  return (performance.now() - began) / 1000;
}

async function copySeconds({ signal }: BenchContext): Promise<number> {
  await using opened = new AsyncDisposableStack();
  const folder = await mkdtemp(join(tmpdir(), "conun-copy-"));
  opened.defer(() => rm(folder, { recursive: true, force: true }));
  const port = (await membersHere(1))[0]?.port;
  await writeFile(join(folder, "nginx.conf"), nginxConfig(port));
  await shell(`mkdir served; ${CERTIFICATE}`, folder, signal);
  const options = { name: "nginx", folder, env: process.env };
  const nginx = startCommand("nginx", ["-p", folder, "-c", "nginx.conf", "-e", "stderr"], options);
  opened.defer(async () => void (await nginx.end()));
  await shell(randomInput("in", BYTES), folder, signal);
  const curl = `curl -fsS --noproxy '*' --cacert cert.pem https://127.0.0.1:${port}`;
  const hops = (from: string, to: string): string =>
    `sum=$(sha256sum < ${from}); ${curl}/${to} -T ${from}; ${curl}/${to} -o ${to}; test "$sum" = "$(sha256sum < ${to})"`;
  const steps = [hops("in/data", "input"), `(${SCRIPT}) < input > output`, hops("output", "result")];
  return await secondsOf(() => shell(steps.join("\n"), folder, signal));
}

function jobSeconds({ signal, log }: BenchContext): Promise<number> {
  return withDesktop(signal, async ({ folder, map }) => {
    await shell(randomInput("in", BYTES), folder, signal);
    const job = map("in", SCRIPT);
    const seconds = await secondsOf(() => succeeded(job));
    log(job.log);
    await shell(`(${SCRIPT}) < in/data | cmp - in-out/data*`, folder, signal);
    return seconds;
  });
}

export async function transferRows(context: BenchContext): Promise<Row[]> {
  const own = await jobSeconds(context);
  const copy = await copySeconds(context);
  const note = `${own.toFixed(0)} s against ${copy.toFixed(0)} s`;
  return [{ name: "transfer_over_copy", value: round(own / copy), unit: "times", goal: 2, note }];
}
