import { NORTH, PLACES, SOUTH } from "./world.ts";

/** Pixels from the map's upper left corner. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** Where a mark stands, and the place of its country. */
export interface Spot extends Point {
  readonly home: Point;
}

/** A degree of latitude is drawn longer than one of longitude: shapes are true at 34°, near where most people live. */
const STRETCH = 1.2;

export const heightOf = (width: number): number => (width * STRETCH * (NORTH - SOUTH)) / 360;

const places = new Map(
  Array.from(PLACES.matchAll(/(\w\w) (-?\d+) (-?\d+)/g), ([, code, north, east]) => [
    code,
    { x: (Number(east) + 180) / 360, y: (NORTH - Math.max(SOUTH, Number(north))) / (NORTH - SOUTH) },
  ]),
);

/** A point, and then rings around it without end. */
function* around({ x, y }: Point, step: number): Generator<Point, never> {
  yield { x, y };
  for (let ring = 1; ; ring++) {
    for (let turn = 0; turn < 6 * ring; turn++) {
      const angle = (turn * Math.PI) / (3 * ring);
      yield { x: x + ring * step * Math.cos(angle), y: y + ring * step * Math.sin(angle) };
    }
  }
}

/**
 * A spot for each mark: inside the map, as near to its country as the earlier ones leave room.
 *
 * @param size Pixels that a mark takes.
 * @returns Undefined for what is no country, and where the map is full.
 */
export function spotsOf(countries: readonly string[], width: number, size: number): (Spot | undefined)[] {
  const height = heightOf(width);
  const taken: Point[] = [];
  const apart = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);
  const isFree = (point: Point): boolean =>
    Math.min(point.x, point.y, width - point.x, height - point.y) >= size / 2 &&
    taken.every((other) => apart(point, other) >= size);
  return countries.map((country) => {
    const place = places.get(country);
    if (place === undefined) return undefined;
    const home = { x: place.x * width, y: place.y * height };
    // A little more than half a mark, so that rounding does not cost a ring.
    const points = around(home, size * 0.51);
    for (let point = points.next().value; apart(point, home) < width; point = points.next().value) {
      if (!isFree(point)) continue;
      taken.push(point);
      return { ...point, home };
    }
    return undefined;
  });
}
