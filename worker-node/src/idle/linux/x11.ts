/// <reference path="./x11-package.d.ts" />
import { access } from "node:fs/promises";
import { createClient, type XClient, type XDisplay } from "x11";
import { requireExt, type ScreenSaver } from "x11/lib/ext/screen-saver.js";
import type { Presence, PresenceSource } from "../reading.ts";

/** What it takes to ask an X server. */
interface Connection {
  readonly client: XClient;
  readonly root: number;
  readonly saver: ScreenSaver;
  readonly atoms: { readonly active: number; readonly state: number; readonly fullScreen: number };
}

/** Asks an X server how long its keyboard and pointer were left alone, and whether the window in front fills the screen. */
export class X11Source implements PresenceSource {
  readonly #display: string;
  #connection: Promise<Connection> | undefined;
  /** From the first byte on: one that is never answered has to be ended too. */
  #client: XClient | undefined;

  /** @param display As in the variable `DISPLAY`. */
  constructor(display: string) {
    this.#display = display;
  }

  async read(): Promise<Presence | undefined> {
    try {
      this.#connection ??= this.#connect();
      const { client, root, saver, atoms } = await this.#connection;
      const info = await asked<{ readonly idle: number }>((done) => saver.QueryInfo(root, done));
      const window = (await longsOf(client, root, atoms.active))[0] ?? 0;
      // A window may go between two questions: then it fills nothing.
      const state = window === 0 ? [] : await longsOf(client, window, atoms.state).catch(() => []);
      return { inputIdle: info.idle / 1000, fullScreen: state.includes(atoms.fullScreen) };
    } catch {
      this.close();
      return undefined;
    }
  }

  close(): void {
    this.#client?.stream?.destroy();
    this.#client = undefined;
    this.#connection = undefined;
  }

  async #connect(): Promise<Connection> {
    // Without its socket the package would try a TCP port, behind which a display of another machine may be.
    await access(`/tmp/.X11-unix/X${Number.parseInt(this.#display.slice(1), 10)}`);
    const display = await asked<XDisplay>((done) => {
      const client = createClient({ display: this.#display }, done);
      const over = () => this.#client === client && this.close();
      this.#client = client.on("error", over).on("end", over);
    });
    const { client } = display;
    // The package keeps one table for all connections, and a server that starts anew gives other numbers.
    client.atoms = {};
    const atom = (name: string) => asked<number>((done) => client.InternAtom(false, name, done));
    return {
      client,
      root: display.screen[0].root,
      saver: await asked<ScreenSaver>((done) => requireExt(display, done)),
      atoms: {
        active: await atom("_NET_ACTIVE_WINDOW"),
        state: await atom("_NET_WM_STATE"),
        fullScreen: await atom("_NET_WM_STATE_FULLSCREEN"),
      },
    };
  }
}

const TIMEOUT_MS = 2000;

type Done<T> = (error: unknown, value: T) => void;

/** A connection that ends answers nothing of what was asked: without a limit whoever came back would wait for ever. */
function asked<T>(ask: (done: Done<T>) => void): Promise<T> {
  const { promise, resolve, reject } = Promise.withResolvers<T>();
  const timer = setTimeout(() => reject(new Error("the X server does not answer")), TIMEOUT_MS);
  ask((error, value) => (error ? reject(error) : resolve(value)));
  return promise.finally(() => clearTimeout(timer));
}

const ANY_TYPE = 0;
const MOST_LONGS = 64;

/** A window's property as numbers; empty if it has none. */
async function longsOf(client: XClient, window: number, property: number): Promise<readonly number[]> {
  const ask = (done: Done<{ readonly data: Buffer }>) =>
    client.GetProperty(0, window, property, ANY_TYPE, 0, MOST_LONGS, done);
  const { data } = await asked(ask);
  return Array.from({ length: Math.floor(data.length / 4) }, (_, i) => data.readUInt32LE(i * 4));
}
