// What a test does to a Windows session, and sees of it. It shares no code with the worker.
const koffi = require("./koffi.node");

/** Wine reads six arguments of each system call, so that calls with fewer would leave Koffi's stack. */
function library(name) {
  const loaded = koffi.load(`${name}.dll`);
  return {
    func(declaration) {
      const call = loaded.func(declaration.replace(/\)$/, ", int, int, int, int, int)"));
      return (...args) => call(...args, 0, 0, 0, 0, 0);
    },
  };
}

const [kernel, user, advapi, ntdll] = ["kernel32", "user32", "advapi32", "ntdll"].map(library);
const querySystem = ntdll.func("int NtQuerySystemInformation(int, void *, uint32, void *)");
const createProcess = kernel.func(
  "int CreateProcessW(str16, str16, void *, void *, int, uint32, void *, str16, void *, void *)",
);
const mouseEvent = user.func("void mouse_event(uint32, int, int, uint32, intptr_t)");
const createWindow = user.func(
  "intptr_t CreateWindowExW(uint32, str16, str16, uint32, int, int, int, int, intptr_t, intptr_t, intptr_t, intptr_t)",
);
const toForeground = user.func("int SetForegroundWindow(intptr_t)");
const destroyWindow = user.func("int DestroyWindow(intptr_t)");
const metric = user.func("int GetSystemMetrics(int)");
const getValue = advapi.func("int RegGetValueW(intptr_t, str16, str16, uint32, void *, void *, void *)");

const wide = (buffer) => buffer.toString("utf16le").split("\0")[0];
const WS_POPUP_VISIBLE = 0x90000000;
const CREATE_NEW_CONSOLE = 0x10;
const HKEY_CURRENT_USER = -0x7fffffff;
let game;

exports.processes = () => {
  const list = Buffer.alloc(2 ** 20);
  if (querySystem(5, list, list.length, null) !== 0) throw new Error("There is no list of processes.");
  const found = [];
  for (let at = 0, next = -1; next !== 0; at += next) {
    next = list.readUInt32LE(at);
    const nameAt = Number(list.readBigUInt64LE(at + 64) - koffi.address(list));
    found.push({
      pid: list.readUInt32LE(at + 80),
      parent: list.readUInt32LE(at + 88),
      name: list.readUInt16LE(at + 56) === 0 ? "" : wide(list.subarray(nameAt, nameAt + 520)),
      cpuMs: Number(list.readBigUInt64LE(at + 40) + list.readBigUInt64LE(at + 48)) / 10_000,
    });
  }
  return found;
};

exports.priority = (pid) => require("node:os").getPriority(pid);

exports.kill = (pid) => process.kill(pid);

exports.moveMouse = () => mouseEvent(1, 5, 5, 0, 0);

exports.openGame = () => {
  game = createWindow(0, "STATIC", "A game", WS_POPUP_VISIBLE, 0, 0, metric(0), metric(1), 0, 0, 0, 0);
  return toForeground(game) !== 0;
};

exports.closeGame = () => destroyWindow(game);

exports.registryText = (key, name) => {
  const [text, bytes] = [Buffer.alloc(4096), Buffer.alloc(4)];
  bytes.writeUInt32LE(text.length);
  return getValue(HKEY_CURRENT_USER, key, name, 2, null, text, bytes) === 0 ? wide(text) : undefined;
};

/** Starts a command line as Explorer does: in a console of its own. */
exports.doubleClick = (line) => {
  const [startup, started] = [Buffer.alloc(104), Buffer.alloc(24)];
  startup.writeUInt32LE(startup.length);
  if (!createProcess(null, line, null, null, 0, CREATE_NEW_CONSOLE, null, null, startup, started)) {
    throw new Error(`${line} did not start`);
  }
  return started.readUInt32LE(16);
};
