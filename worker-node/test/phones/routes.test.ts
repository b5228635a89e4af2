import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { PROTOCOL_HEADERS } from "@conun/sdk/internal";
import { expect } from "chai";
import { WorkerError } from "../../src/errors.ts";
import { isNear, lanAddress, nearAddresses, withoutSecrets } from "../../src/phones/address.ts";
import { phoneRoutes } from "../../src/phones/routes.ts";
import { servePhones } from "../../src/phones/serve.ts";
import { taskOf } from "../../src/runtime/execute.ts";
import { crewOf } from "../lib/phones.ts";
import { jobOf } from "../lib/samples.ts";

const TOKEN = "the-code";
const job = jobOf({ taskCount: 40n, batchSize: 40 });

describe("what phones ask their worker", () => {
  const { signal } = new AbortController();
  const outcome = { kind: "halted", code: 0, steps: 12n, output: Uint8Array.of(7) } as const;
  // The worker's own core is stuck in its first task until the test lets it go on. It checks answers at once.
  const ownTasks = Promise.withResolvers<typeof outcome>();
  const { computer, crew, own } = crewOf(async () => outcome, { token: TOKEN });
  own.run = async ({ index }) => ({ outcome: index < 4n ? await ownTasks.promise : outcome, seconds: 1 });
  let server: Server;
  let url: string;

  const ask = (path: string, options: RequestInit = {}, token = TOKEN) =>
    fetch(`${url}phones/${path}`, { ...options, headers: { ...PROTOCOL_HEADERS, authorization: `Bearer ${token}` } });
  const join = (body: unknown, token?: string) => ask("join", { method: "POST", body: JSON.stringify(body) }, token);
  const report = (answers: readonly unknown[], pile = 0, outputs: readonly Uint8Array<ArrayBuffer>[] = []) => {
    const form = new FormData();
    form.set("report", JSON.stringify({ pile, answers }));
    for (const output of outputs) form.append("output", new Blob([output]));
    return { method: "POST", body: form };
  };

  before(async () => {
    const route = await phoneRoutes(crew);
    server = createServer(
      (request, response) =>
        void (route(request, response, new URL(`http://worker${request.url}`)) || response.writeHead(404).end()),
    );
    await once(server.listen(0, "127.0.0.1"), "listening");
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  });

  after(() => {
    server.close();
    server.closeAllConnections();
  });

  it("gives nothing to whoever has not got the code", async () => {
    for (const path of ["join", "tasks?phone=1", "program?id=1", "leave?phone=1"]) {
      expect((await ask(path, { method: "POST", body: "{}" }, "another")).status, path).to.equal(401);
    }
    expect((await fetch(`${url}phones/join`)).status).to.equal(401);
    expect((await fetch(`${url}index.html`)).status).to.equal(404);
  });

  it("gives nothing to a page of another release", async () => {
    for (const path of ["join", "tasks?phone=1"]) {
      const headers = { authorization: `Bearer ${TOKEN}` };
      const response = await fetch(`${url}phones/${path}`, { method: "POST", body: "{}", headers });
      expect(response.status, path).to.equal(426);
      expect((await response.json()).message).to.include("Upgrade CONUN on this page: it has protocol 1");
    }
  });

  it("hands out tasks with their inputs and program, and takes the answers", async () => {
    const { phone } = (await (await join({ name: "iPhone", memoryBytes: 2 ** 29 })).json()) as { phone: string };
    const tasks = Array.from({ length: 40 }, (_, i) =>
      taskOf(job, job.spec.programId as never, { index: BigInt(i), input: Uint8Array.of(i), timeoutSeconds: 1 }),
    );
    const program = Uint8Array.of(0, 97, 115, 109);
    const work = { job, batch: 0n, program, pay: () => 1n };
    const waiting = ask(`tasks?phone=${phone}`, report([]));
    const running = computer.run({ tasks, work, signal, taskSeconds: 1 });
    const form = await (await waiting).formData();
    const { pile, tasks: given } = JSON.parse(String(form.get("tasks")));
    const inputs = form.getAll("input") as File[];
    expect(given).to.have.length(inputs.length).and.greaterThan(1);
    expect(given[0]).to.deep.include({ job: job.id, program: job.spec.programId });
    expect([...(await (inputs[0] as File).bytes())]).to.deep.equal([39]);
    const got = await (await ask(`program?id=${job.spec.programId}`)).bytes();
    expect([...got]).to.deep.equal([...program]);
    const answer = { task: 0, kind: "halted", code: 0, steps: "12", seconds: 1 };
    const next = await (await ask(`tasks?phone=${phone}`, report([answer], pile, [Uint8Array.of(7)]))).formData();
    expect(JSON.parse(String(next.get("tasks"))).me).to.include({ name: "iPhone", tasks: 1, here: true });
    expect((await ask(`leave?phone=${phone}`, { method: "POST" })).status).to.equal(204);
    expect(crew.statusOf(phone)).to.include({ here: false });
    ownTasks.resolve(outcome);
    expect((await running).outcomes).to.have.length(40);
    expect(crew.statusOf(phone)).to.include({ awaited: "1" });
  });

  it("says so where it cannot read what it gets, or does not know the phone", async () => {
    expect((await join({ name: "", memoryBytes: -1 })).status).to.equal(400);
    expect((await join("nonsense")).status).to.equal(400);
    const { phone } = (await (await join({ name: "A", memoryBytes: 1 })).json()) as { phone: string };
    expect((await ask(`tasks?phone=${phone}`, { method: "POST", body: "nonsense" })).status).to.equal(400);
    const lacking = { task: 0, kind: "halted", code: 0, steps: "12", seconds: 1 };
    expect((await ask(`tasks?phone=${phone}`, report([lacking]))).status).to.equal(400);
    expect((await ask("tasks?phone=nobody", report([]))).status).to.equal(410);
    expect((await ask("program?id=0x00")).status).to.equal(404);
  });
});

describe("where phones reach a worker", () => {
  it("is this machine or a local network, and tells nobody a key", async () => {
    for (const near of ["127.0.0.1", "localhost", "::1", "10.1.2.3", "172.20.0.1", "192.168.0.12", "fd00::1"]) {
      expect(isNear(near), near).to.equal(true);
    }
    for (const far of ["0.0.0.0", "::", "8.8.8.8", "172.32.0.1", "example.org", "2001:db8::1"]) {
      expect(isNear(far), far).to.equal(false);
    }
    const interfaces = {
      lo: [{ address: "127.0.0.1" }],
      eth0: [{ address: "192.168.1.5" }, { address: "203.0.113.9" }],
    };
    expect(nearAddresses(interfaces as never)).to.deep.equal(["192.168.1.5"]);
    const docker0 = [{ address: "172.17.0.1" }];
    expect(lanAddress({ docker0, ...interfaces } as never)).to.equal("192.168.1.5");
    expect(lanAddress({ lo: interfaces.lo, eth0: [{ address: "169.254.3.4" }] } as never)).to.equal(undefined);
    const endpoints = [
      "https://rpc.example",
      "https://rpc.example/v3/key",
      "https://me:key@rpc.example",
      "wss://a.example/?k=1",
    ];
    expect(withoutSecrets(endpoints)).to.deep.equal(["https://rpc.example"]);
  });

  it("is refused where the internet could reach it", async () => {
    const open = { enabled: true, host: "0.0.0.0", port: 0, risk: 0n, url: undefined };
    const error = await servePhones({} as never, open, {} as never).catch((thrown: unknown) => thrown);
    expect(error).to.be.instanceOf(WorkerError).with.property("code", "CONFIG_INVALID");
  });
});
