import { mkdir, readFile, writeFile } from "node:fs/promises";
import { testImage } from "../../../test/lib/podman.ts";
import { conun as inThisProcess } from "./cli.ts";
import { type DevNetwork, endOf, startDev } from "./network.ts";

/** A local network whose workers run real containers, for the suite around the call. Needs Podman. */
export function onContainerNetwork(forgers: number) {
  let network: DevNetwork;
  let image: string;
  const conun = (...args: string[]) => endOf(network.start("src/main.ts", args));
  /** For commands that are repeated until something happens: starting a process costs more than they do. */
  const poll = (...args: string[]) =>
    inThisProcess(args, { CONUN_CONFIG_DIR: network.path("config"), CONUN_DATA_DIR: network.path("data") });
  const read = (...parts: string[]) => readFile(network.path(...parts), "utf8");
  const folderOf = async (name: string, files: Record<string, string>) => {
    await mkdir(network.path(name), { recursive: true });
    for (const [file, text] of Object.entries(files)) await writeFile(network.path(name, file), text);
    return network.path(name);
  };

  before(async () => {
    network = await startDev(2, forgers, ["--containers"]);
    image = await testImage(network.path("image"));
  });
  after(() => network?.stop());

  const path = (...parts: string[]) => network.path(...parts);
  return { conun, poll, read, folderOf, path, image: () => image, network: () => network };
}
