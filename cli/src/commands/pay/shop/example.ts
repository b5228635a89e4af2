import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { cliError } from "../../../errors.ts";

const ARTICLE = "first-article.txt";

const EXAMPLE = `name = "The Night Owl"
# Prices are in CON, unless you name a stablecoin and what a CON is worth in it:
# token = "0x..."
# per_con = 0.03

# Articles and films. Paths begin in this file's folder, and stay in it.
[[files]]
id = "article"
title = "Why owls are late"
price = "0.1"
path = "${ARTICLE}"

# Each ticket names one of the doors. Never use an event's id for another one.
[[tickets]]
id = "concert"
title = "Concert, Friday at 8"
price = "2"
seats = 200
doors = ["north", "south"]

# The escrow holds the money for so many days, until you capture it.
[[goods]]
id = "mug"
title = "A mug with an owl"
price = "5"
stock = 20
days = 6
`;

/** Writes a shop's file that works as it is. It replaces nothing. */
export async function writeExample(file: string): Promise<void> {
  try {
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, EXAMPLE, { flag: "wx" });
    await writeFile(join(dirname(file), ARTICLE), "They hunt all night.\n", { flag: "wx" }).catch((error) => {
      if (error.code !== "EEXIST") throw error;
    });
  } catch (cause) {
    const hint = "Choose a new file in a writable folder.";
    throw cliError("USAGE", `No example can be written to ${file}.`, { cause, hint });
  }
}
