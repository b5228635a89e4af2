import { inputRegion } from "@conun/vm";
import landscape from "../../../../examples/landscape/landscape.wasm?url&no-inline";
import { Computer } from "../../compute/computer.ts";
import { inputFor, LIMITS, TILES } from "../../core/front/lie.ts";

const SECONDS = 2;
/** Cores that are measured at most: each takes a copy of the machine. */
const MOST_CORES = 16;

/**
 * Steps a second of one core while so many work at once. They paint the front page's landscape, and send nothing.
 *
 * @throws ComputerError if this browser cannot compute, and the signal's reason.
 */
export async function measureCore(cores: number, signal: AbortSignal): Promise<number> {
  const response = await fetch(landscape, { signal });
  if (!response.ok) throw new TypeError(`${landscape}: ${response.status}`);
  const program = new Uint8Array(await response.arrayBuffer());
  const computers = Array.from({ length: Math.min(cores, MOST_CORES) }, () => new Computer());
  const speedOf = async (computer: Computer): Promise<number> => {
    const id = await computer.load(program, signal);
    const paint = (tile: number) => computer.run(id, inputRegion({ stdin: inputFor(tile % TILES) }), LIMITS, signal);
    // The first task runs on code that the browser has not made fast yet.
    await paint(0);
    let [steps, seconds] = [0, 0];
    for (let tile = 0; seconds < SECONDS; tile++) {
      const result = await paint(tile);
      steps += Number(result.steps);
      seconds += result.seconds;
    }
    return steps / seconds;
  };
  try {
    const speeds = await Promise.all(computers.map(speedOf));
    return speeds.reduce((sum, speed) => sum + speed, 0) / speeds.length;
  } finally {
    for (const computer of computers) computer.close();
  }
}
