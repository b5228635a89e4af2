// Runs on Windows' Node under Wine, and starts programs for a test: Node there cannot use the pipes of Linux. It takes
// its orders from a port of the loopback address, as lines of JSON.
const { spawn } = require("node:child_process");
const { connect } = require("node:net");
const { createInterface } = require("node:readline");

const socket = connect(Number(process.argv[2]), "127.0.0.1").on("close", () => process.exit());
const send = (message) => socket.write(`${JSON.stringify(message)}\n`);
const children = new Map();

function start({ id, file, args, cwd, env, input, verbatim }) {
  const child = spawn(file, args, { cwd, env: { ...process.env, ...env }, windowsVerbatimArguments: verbatim });
  children.set(id, child);
  child.stdin.on("error", () => {}).end(input);
  for (const stream of ["stdout", "stderr"]) {
    child[stream].setEncoding("utf8").on("data", (text) => send({ id, stream, text }));
  }
  child.on("spawn", () => send({ id, pid: child.pid }));
  child.on("error", ({ message }) => send({ id, stream: "stderr", text: message }));
  // A program in the background may keep the pipes open.
  child.on("exit", (code) => setTimeout(() => send({ id, code: code ?? 1 }), 1000));
  child.on("close", (code) => send({ id, code: code ?? 1 }));
}

async function ask({ id, probe, args }) {
  try {
    send({ id, value: await require("./probes.cjs")[probe](...args) });
  } catch (error) {
    send({ id, error: error.stack });
  }
}

createInterface({ input: socket }).on("line", (line) => {
  const order = JSON.parse(line);
  if (order.file !== undefined) start(order);
  else if (order.probe !== undefined) void ask(order);
  else children.get(order.id)?.kill();
});
