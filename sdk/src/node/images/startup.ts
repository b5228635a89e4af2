import { DRIVER_CHECK } from "./cuda.ts";
import { DEFAULT_PATH, type LocalImage } from "./image.ts";
import { SITE } from "./pypi.ts";
import { configOf } from "./read.ts";

export const STARTUP_FOLDER = "/opt/conun";
/** As an entry of a layer. */
export const SITE_CUSTOMIZE: string = `${STARTUP_FOLDER.slice(1)}/sitecustomize.py`;

/** The base's variables, and those that the upper layers need. */
export async function variablesOf(base: LocalImage, added: readonly string[]): Promise<string[]> {
  const inherited = (await configOf(base.config)).config?.Env ?? [];
  const given = Object.fromEntries([...inherited, ...added].map((one) => one.split(/=(.*)/s, 2)));
  const variables = {
    USER: "nobody",
    PYTHONUTF8: "1",
    // Sets of strings must iterate in the same order in a task and in its spot check.
    PYTHONHASHSEED: "0",
    ...given,
    PATH: `${SITE}/bin:${given.PATH ?? DEFAULT_PATH}`,
    PYTHONPATH: [STARTUP_FOLDER, SITE, given.PYTHONPATH].filter(Boolean).join(":"),
  };
  return Object.entries(variables).map((pair) => pair.join("="));
}

/**
 * The image's `sitecustomize`, which Python runs before the script. It gives the script what it has in WebAssembly: a seeded
 * `random`, and bare file names that are read from /data and written to /out.
 *
 * The working folder is /out, where links stand for the entries of /data, so native libraries find them too. Before Python
 * writes at or below a link, the link is replaced.
 */
export const STARTUP: string = `import os, site, sys

MAX_LINKS = 4096


def link_entries(source, target):
    for name in os.listdir(source):
        if not os.path.lexists(f"{target}/{name}"):
            os.symlink(f"{source}/{name}", f"{target}/{name}")


def replace_links(path, keeps_content):
    place = "/out"
    for name in path.split("/")[2:]:
        place += "/" + name
        source = os.readlink(place) if os.path.islink(place) else ""
        if not (source + "/").startswith("/data/"):
            continue
        os.unlink(place)
        if os.path.isdir(source):
            if place != path:
                os.mkdir(place)
                link_entries(source, place)
        elif keeps_content:
            import shutil
            shutil.copyfile(source, place)


def before_writing(event, args):
    if event == "os.mkdir" or (event == "open" and args[2] & (os.O_WRONLY | os.O_RDWR)):
        if not isinstance(args[0], int):
            path = os.path.abspath(os.fsdecode(args[0]))
            if event == "os.mkdir":
                path += "/."
            if path.startswith("/out/"):
                replace_links(path, event == "os.mkdir" or not args[2] & os.O_TRUNC)


${DRIVER_CHECK}

site.addsitedir("${SITE}")
has_links = os.path.isdir("/data") and len(os.listdir("/data")) <= MAX_LINKS
# Processes that the script starts inherit this variable.
if "CONUN_STARTED" not in os.environ:
    os.environ["CONUN_STARTED"] = "1"
    cuda = os.environ.get("CONUN_CUDA", "").split(".")[0]
    if cuda.isdecimal() and os.path.exists("/dev/nvidiactl"):
        require_driver(int(cuda))
    import random
    random.seed(os.environ.get("CONUN_SEED"))
    if has_links:
        link_entries("/data", "/out")
        if not os.path.lexists("/out/data"):
            os.symlink("/data", "/out/data")
if has_links:
    sys.addaudithook(before_writing)
`;
