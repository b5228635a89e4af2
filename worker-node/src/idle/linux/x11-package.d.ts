/** The part of the package `x11` that is used here; it brings no types. */
declare module "x11" {
  import type { EventEmitter } from "node:events";
  import type { Duplex } from "node:stream";

  type Done<T> = (error: unknown, value: T) => void;

  export interface XClient extends EventEmitter {
    /** Once there is a connection. */
    readonly stream?: Duplex;
    /** Numbers of names, for which the server is not asked again. */
    atoms: Record<string, number>;
    InternAtom(onlyIfExists: boolean, name: string, done: Done<number>): void;
    GetProperty(
      remove: number,
      window: number,
      name: number,
      type: number,
      offset: number,
      length: number,
      done: Done<{ readonly data: Buffer }>,
    ): void;
  }

  export interface XDisplay {
    readonly client: XClient;
    readonly screen: readonly [{ readonly root: number }];
  }

  export function createClient(options: { readonly display: string }, done: Done<XDisplay>): XClient;
}

declare module "x11/lib/ext/screen-saver.js" {
  import type { XDisplay } from "x11";

  export interface ScreenSaver {
    QueryInfo(window: number, done: (error: unknown, info: { readonly idle: number }) => void): void;
  }

  export function requireExt(display: XDisplay, done: (error: unknown, extension: ScreenSaver) => void): void;
}
