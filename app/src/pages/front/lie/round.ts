import { inputRegion, outputRoot, toHex } from "@conun/vm";
import { signal } from "@preact/signals";
import landscape from "../../../../../examples/landscape/landscape.wasm?url&no-inline";
import { type Computed, Computer } from "../../../compute/computer.ts";
import { inputFor, LIMITS, mirrored, neighbourOf, TILES } from "../../../core/front/lie.ts";

/** Workers that paint at the same time, at most. */
const MOST_PAINTERS = 4;

/** A tile that was computed again, beside what was handed in for it. */
export interface Verdict {
  readonly tile: number;
  /** Hashes of both. */
  readonly said: string;
  readonly found: string;
  readonly computed: Computed;
}

export const isLie = ({ said, found }: Verdict): boolean => said !== found;

async function fetchProgram(signal: AbortSignal): Promise<Uint8Array> {
  const response = await fetch(landscape, { signal });
  if (!response.ok) throw new TypeError(`${landscape}: ${response.status}`);
  return new Uint8Array(await response.arrayBuffer());
}

/** One picture with one lie in it. Which tile that is, nothing remembers: only computing it again tells. */
export class Round {
  /** What was handed in, by tile. */
  readonly tiles = signal<ReadonlyMap<number, Uint8Array>>(new Map());
  readonly verdicts = signal<readonly Verdict[]>([]);
  /** The tile that is computed again right now. */
  readonly checking = signal<number | undefined>(undefined);
  /** Whether the browser looked for it, not the reader. */
  readonly wasSearched = signal(false);
  readonly failure = signal<unknown>(undefined);
  readonly #over = new AbortController();
  readonly #checker = new Computer();
  #program: Promise<Uint8Array> | undefined;

  /** Paints all tiles, each as the computer would that took it. */
  async paint(): Promise<void> {
    const forged = Math.floor(Math.random() * TILES);
    const count = Math.min(MOST_PAINTERS, navigator.hardwareConcurrency || 1);
    const painters = Array.from({ length: count }, () => new Computer());
    let next = 0;
    const work = async (painter: Computer): Promise<void> => {
      for (let tile = next++; tile < TILES; tile = next++) {
        const { output } = await this.#run(painter, tile === forged ? neighbourOf(tile) : tile);
        this.tiles.value = new Map(this.tiles.value).set(tile, tile === forged ? mirrored(output) : output);
      }
    };
    await Promise.all(painters.map(work)).catch(this.#fail);
    for (const painter of painters) painter.close();
  }

  /** Computes a tile again, and compares. */
  async check(tile: number): Promise<void> {
    const handedIn = this.tiles.value.get(tile);
    if (handedIn === undefined || !this.isOpen(tile) || this.checking.value !== undefined) return;
    this.checking.value = tile;
    try {
      const computed = await this.#run(this.#checker, tile);
      const [said, found] = [toHex(outputRoot(handedIn)), toHex(outputRoot(computed.output))];
      this.verdicts.value = [...this.verdicts.value, { tile, said, found, computed }];
    } catch (error) {
      this.#fail(error);
    }
    this.checking.value = undefined;
  }

  /** Checks one tile after the other, until one is wrong. */
  async search(): Promise<void> {
    this.wasSearched.value = true;
    for (let tile = 0; tile < TILES && this.failure.value === undefined; tile++) await this.check(tile);
  }

  /** Whether there is anything to learn of a tile. */
  isOpen(tile: number): boolean {
    return !this.verdicts.value.some((verdict) => verdict.tile === tile || isLie(verdict));
  }

  close(): void {
    this.#over.abort();
    this.#checker.close();
  }

  async #run(computer: Computer, tile: number): Promise<Computed> {
    const { signal } = this.#over;
    this.#program ??= fetchProgram(signal);
    const id = await computer.load(await this.#program, signal);
    return computer.run(id, inputRegion({ stdin: inputFor(tile) }), LIMITS, signal);
  }

  readonly #fail = (error: unknown): void => {
    this.failure.value = error;
  };
}
