import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { theme } from "../../browser/theme.ts";
import { SEEDS, type Seed, seedAt, seedSize } from "../../core/compute.ts";
import { markOf } from "../../core/mark.ts";

/** Milliseconds in which a new task finds its place. */
const OPENING_MS = 900;
const GAP = 0.86;

interface Look {
  /** Lightness of the colours, and the colour of what is to come. */
  readonly light: string;
  readonly empty: string;
}

/** @param moved From 0 to 1: how far the last seed has come. */
function draw(canvas: HTMLCanvasElement, seeds: readonly Seed[], moved: number, { light, empty }: Look): void {
  const pen = canvas.getContext("2d");
  const side = Math.round(canvas.clientWidth * devicePixelRatio);
  if (pen === null || side === 0) return;
  canvas.width = canvas.height = side;
  pen.translate(side / 2, side / 2);
  const room = side / 2 / Math.sqrt(SEEDS);
  const last = seeds.length - 1;
  const newest = seeds[last]?.number ?? 0;
  for (let after = 0; after < SEEDS; after++) {
    const seed = seeds[last - after];
    const { x, y } = seedAt(newest - after, Math.max(0, after + moved - 1));
    const size = seed === undefined ? 0.13 : seedSize(seed.seconds) * (after === 0 ? moved : 1);
    pen.fillStyle = seed === undefined ? empty : `hsl(${markOf(seed.job).hue} ${light})`;
    pen.beginPath();
    pen.arc(x * (side / 2 - room), y * (side / 2 - room), room * GAP * size, 0, 2 * Math.PI);
    pen.fill();
  }
}

export interface FlowerProps {
  readonly seeds: readonly Seed[];
  /** The picture in words. */
  readonly label: string;
  /** For a dark room. */
  readonly dim?: boolean;
}

/** Work that was done: every piece is a seed, born in the middle, and pushes the earlier ones outwards. */
export function Flower({ seeds, label, dim = false }: FlowerProps): JSX.Element {
  const canvas = useRef<HTMLCanvasElement>(null);
  const light = dim ? "35% 30%" : theme.value === "dark" ? "48% 62%" : "52% 42%";
  useEffect(() => {
    const element = canvas.current;
    if (element === null) return;
    const look = { light, empty: dim ? "#181c19" : getComputedStyle(element).getPropertyValue("--line") };
    const still = matchMedia("(prefers-reduced-motion: reduce)").matches;
    let frame = 0;
    let began: number | undefined;
    let moved = 0;
    const step = (time: number): void => {
      began ??= time;
      const part = still ? 1 : Math.min(1, (time - began) / OPENING_MS);
      moved = 1 - (1 - part) ** 3;
      draw(element, seeds, moved, look);
      if (part < 1) frame = requestAnimationFrame(step);
    };
    frame = requestAnimationFrame(step);
    const sizes = new ResizeObserver(() => draw(element, seeds, moved, look));
    sizes.observe(element);
    return () => {
      cancelAnimationFrame(frame);
      sizes.disconnect();
    };
  }, [seeds, dim, light]);
  return <canvas ref={canvas} class="flower" role="img" aria-label={label} />;
}
