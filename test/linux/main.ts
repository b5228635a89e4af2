// Checks rootless containers and the services of worker and validator in an emulated Debian, through logouts and
// reboots: `pnpm test:linux [--grep TEXT]`. It needs root, QEMU, mmdebstrap and the packages of `release:build`.
import { run } from "../../scripts/lib/run.ts";
import { bin } from "../../scripts/lib/workspace.ts";

process.exitCode = (await run(bin("mocha"), ["test/linux/*.check.ts", ...process.argv.slice(2)], { echo: true })).code;
