import { defaultPaths } from "../config/paths.ts";
import type { Config } from "../config/schema.ts";
import { Groups } from "../fleet/groups.ts";
import { type Check, fail, ok } from "./check.ts";

const PATIENCE_MS = 5_000;

/** Whether the groups of a fleet can be read. */
export function groupsCheck({ fleet }: Config): Check {
  return {
    name: "fleet",
    async run() {
      if (!fleet.enabled) return [];
      const groups = new Groups(fleet.file ?? defaultPaths().fleet);
      groups.read();
      if (groups.problem === undefined) return [ok("fleet", "fleet.toml can be read")];
      return [fail("fleet", groups.problem, "Correct the file; a running coordinator reloads it immediately.")];
    },
  };
}

/** Whether hubs that share their journal reach it from here. */
export function hubsCheck({ store }: Config): Check {
  return {
    name: "hubs",
    async run() {
      if (store.postgres === undefined) return [];
      const { openPostgres, sayWhy } = await import("../store/shared/postgres.ts");
      const postgres = openPostgres(store.postgres, PATIENCE_MS);
      try {
        await postgres.ask("SELECT 1", []);
        return [ok("hubs", "PostgreSQL answers")];
      } catch (error) {
        const todo = "Check store.postgres, and the password in PGPASSWORD or ~/.pgpass.";
        return [fail("hubs", `PostgreSQL: ${sayWhy(error)}`, todo)];
      } finally {
        await postgres.close();
      }
    },
  };
}
