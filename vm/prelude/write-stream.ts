import { bytesOf, type Data } from "./bytes.ts";
import { Emitter, type Listener } from "./events.ts";
import { closeSync, openSync, writeSync } from "./files.ts";
import { setImmediate } from "./timers.ts";

type Options = string | { readonly flags?: string; readonly encoding?: string; readonly fd?: number };

/** Writes without a buffer, so a stream that is never ended loses nothing. */
class WriteStream extends Emitter {
  writableEnded = false;
  bytesWritten = 0;
  readonly fd: number;
  private readonly encoding: string;

  constructor(path: string | URL, options: Options) {
    super();
    const { flags = "w", encoding = "utf8", fd } = typeof options === "string" ? { encoding: options } : options;
    this.fd = fd ?? openSync(path, flags);
    this.encoding = encoding;
    setImmediate(() => {
      this.emit("open", this.fd);
      this.emit("ready");
    });
  }

  write(data: Data, encoding?: string | Listener, done?: Listener): boolean {
    if (this.writableEnded) throw new Error("write after end");
    const name = typeof encoding === "string" ? encoding : this.encoding;
    this.bytesWritten += writeSync(this.fd, bytesOf(data, name));
    const callback = typeof encoding === "function" ? encoding : done;
    if (callback) setImmediate(callback);
    return true;
  }

  end(...values: (Data | Listener | undefined)[]): this {
    const [data, encoding] = values.filter((value) => typeof value !== "function");
    if (data !== undefined) this.write(data, encoding as string | undefined);
    if (this.writableEnded) return this;
    this.writableEnded = true;
    closeSync(this.fd);
    setImmediate(() => {
      values.find((value) => typeof value === "function")?.();
      this.emit("finish");
      this.emit("close");
    });
    return this;
  }

  close(done?: Listener): void {
    this.end(done);
  }
}

export const createWriteStream = (path: string | URL, options: Options = {}): object => new WriteStream(path, options);
