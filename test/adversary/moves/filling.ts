import type { Fields } from "../chain/codec.ts";
import { type Call, flat, type Scene } from "../world/scene.ts";
import type { Order } from "./move.ts";

/** What an event or a waiting call offers to be about, the oldest first. */
export const subjectsOf = (scene: Scene, name: string): Fields[] =>
  name === "waiting"
    ? scene.waiting.map(({ args }) => flat(args))
    : (scene.events.get(name) ?? []).map((one) => one.about);

/** What is known with the event that an order names. */
export const subjectOf = (scene: Scene, { about, back = 0 }: Order): Fields =>
  (about ? subjectsOf(scene, about).at(-1 - back) : {}) ?? {};

/** Makes the call of an order, and notes which choices it had. */
export abstract class Filling {
  /** What the order could have named, by the paths of parameters. */
  readonly choices = new Map<string, readonly string[]>();
  /** Whether the function takes calls to make later, and the event has none. */
  wantsOrder = false;
  protected readonly order: Order;

  constructor(order: Order) {
    this.order = order;
  }

  /** @throws Misfit where no call can be made of it. */
  abstract call(): Promise<Call>;

  protected choose(path: string, names: readonly string[]): string {
    this.choices.set(path, names);
    const name = this.order.args?.[path];
    return name !== undefined && names.includes(name) ? name : (names[0] as string);
  }
}
