import { shortLine } from "../short-text.ts";
import type { Obstacle } from "./messages.ts";

/** The most characters of a machine's or the server's words that a message quotes. */
export const MAX_DETAIL = 600;

const OBSTACLES: Readonly<Record<Obstacle, string>> = {
  quota: "its next task's time limit is more than is left of its user's quota",
  storage: "unfetched results fill its user's storage quota; `conun job storage` lists and frees them",
  machine: "no machine can run its next task now",
  room: "storage or a quota is full, so finished outputs wait on their machines; `conun job storage` frees room",
};

export function describeObstacle(obstacle: Obstacle, detail: string | undefined): string {
  const why = obstacle !== "machine" || detail === undefined ? "" : ` (${shortLine(detail, MAX_DETAIL)})`;
  return `the job waits, because ${OBSTACLES[obstacle]}${why}`;
}
