import { once } from "node:events";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { expect } from "chai";
import { httpTransport } from "../src/rpc/http.ts";

const PIN_PATH = `/tls-${"A".repeat(43)}`;
const echo = ({ id, params }) => ({ id, result: params[0] });

describe("reads that go to a validator together", () => {
  let server: ReturnType<typeof createServer>;
  let bodies = [];
  let respond: (body, response) => void;

  beforeEach(async () => {
    bodies = [];
    respond = (body, response) =>
      response.end(JSON.stringify(Array.isArray(body) ? body.map(echo).reverse() : echo(body)));
    server = createServer(async (request, response) => {
      bodies.push(await json(request));
      respond(bodies.at(-1), response);
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
  });
  afterEach(() => server.close().closeAllConnections());

  function connect(path = PIN_PATH) {
    const { ask } = httpTransport(`http://127.0.0.1:${server.address().port}${path}`, 30_000);
    return (method, value, signal = new AbortController().signal) =>
      ask({ id: 7, jsonrpc: "2.0", method, params: [value] }, signal).catch((error) => error);
  }
  const sizes = () => bodies.map((body) => body.length ?? "alone").sort();

  it("get their own answers, in whatever order those come", async () => {
    const ask = connect();
    const values = Array.from({ length: 20 }, (_, index) => `value ${index}`);
    const answers = await Promise.all(values.map((value) => ask("eth_call", value)));
    expect(answers).to.deep.equal(values.map((result) => ({ id: 7, result })));
    expect(sizes()).to.deep.equal([16, 4]);
  });

  it("include no transaction or log query, and other nodes get no batch", async () => {
    const [ask, askOther] = [connect(), connect("/")];
    const methods = ["eth_sendRawTransaction", "eth_getLogs", "eth_call"];
    await Promise.all([
      ...methods.map((method) => ask(method, "a")),
      askOther("eth_call", "b"),
      askOther("eth_call", "c"),
    ]);
    expect(sizes()).to.deep.equal(Array(5).fill("alone"));
  });

  it("fail one by one", async () => {
    const [ask, reverted] = [connect(), { code: 3, message: "execution reverted" }];
    respond = ([first, second], response) =>
      response.end(JSON.stringify([echo(first), null, { id: second.id, error: reverted }]));
    const [first, second, third] = await Promise.all(["a", "b", "c"].map((value) => ask("eth_call", value)));
    expect([first.result, second.error, third.meaning]).to.deep.equal(["a", reverted, "unanswered"]);
  });

  it("all get a refusal of the whole request", async () => {
    const ask = connect();
    respond = (_, response) => response.writeHead(429, { "retry-after": "2" }).end();
    const errors = await Promise.all(["a", "b"].map((value) => ask("eth_call", value)));
    expect(errors.map(({ waitMs }) => waitMs)).to.deep.equal([2000, 2000]);
  });

  it("go on while one of their callers waits", async () => {
    const [ask, answer, stop] = [connect(), respond, new AbortController()];
    respond = (...request) => {
      stop.abort("stopped");
      setImmediate(answer, ...request);
    };
    const answers = await Promise.all([ask("eth_call", "a", stop.signal), ask("eth_call", "b")]);
    expect(answers).to.deep.equal(["stopped", { id: 7, result: "b" }]);
  });

  it("end their request once no caller waits", async () => {
    const [ask, stop, closed] = [connect(), new AbortController(), Promise.withResolvers()];
    respond = (_, response) => {
      response.once("close", closed.resolve);
      stop.abort("stopped");
    };
    const answers = await Promise.all(["a", "b"].map((value) => ask("eth_call", value, stop.signal)));
    expect(answers).to.deep.equal(["stopped", "stopped"]);
    await closed.promise;
  });
});
