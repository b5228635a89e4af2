import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, rmSync, statfsSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const MIB = 2 ** 20;
/** Enough for a journal and its outputs. */
const SIZE_MIB = 48;
const FILLER = "filler";

/** A small disk for a folder, which can be filled. */
export class Disk {
  readonly #folder: string;

  private constructor(folder: string) {
    this.#folder = folder;
  }

  /** Undefined where nothing can be mounted. */
  static mount(folder: string, sizeMib = SIZE_MIB): Disk | undefined {
    mkdirSync(folder, { recursive: true });
    const { status } = spawnSync("mount", ["-t", "tmpfs", "-o", `size=${sizeMib}m,mode=700`, "tmpfs", folder]);
    return status === 0 ? new Disk(folder) : undefined;
  }

  fill(): void {
    const { bavail, bsize } = statfsSync(this.#folder);
    const free = Number(bavail) * Number(bsize);
    try {
      writeFileSync(join(this.#folder, FILLER), Buffer.alloc(Math.min(free + MIB, SIZE_MIB * MIB)));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "ENOSPC") throw error;
    }
  }

  /** Changes its size so that this much is free. */
  leave(mib: number): void {
    const { blocks, bavail, bsize } = statfsSync(this.#folder);
    execFileSync("mount", ["-o", `remount,size=${(blocks - bavail) * bsize + mib * MIB}`, this.#folder]);
  }

  free(): void {
    rmSync(join(this.#folder, FILLER), { force: true });
  }

  unmount(): void {
    spawnSync("umount", ["-l", this.#folder]);
  }
}
