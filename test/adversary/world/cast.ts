import type { Address } from "../../../sdk/src/protocol/primitives.ts";
import { addressOf } from "./accounts.ts";
import { Board } from "./board.ts";
import { Scene } from "./scene.ts";
import type { Setting } from "./setting.ts";
import type { Stage } from "./stage.ts";

/** What all parts of one episode share. */
export interface Cast {
  readonly stage: Stage;
  readonly setting: Setting;
  readonly scene: Scene;
  readonly board: Board;
  /** Its members, and the fresh names that they have used. */
  readonly coalition: Set<Address>;
}

export function castOf(stage: Stage, setting: Setting): Cast {
  const scene = new Scene(stage.evm, stage.contracts, stage.history);
  const coalition = new Set(setting.coalition.map(addressOf));
  return { stage, setting, scene, board: new Board(scene, coalition), coalition };
}
