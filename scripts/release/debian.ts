import {
  chmodSync,
  cpSync,
  globSync,
  mkdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { SHIPPED_FOLDER } from "../../network-node/src/engines/find.ts";
import { SESSION_SCRIPT } from "../../worker-node/src/installation/service/session.ts";
import { mustRun } from "../lib/run.ts";
import { at } from "../lib/workspace.ts";

/** What a package says of its program. */
export interface About {
  readonly version: string;
  /** Who makes it, as `package.json` has it: a name, with an address in angle brackets if there is one. */
  readonly author: string;
}

/** What `dpkg` reads first. */
const control = ({ version, author }: About, kib: number): string => `Package: conun
Version: ${version}
Architecture: amd64
Maintainer: ${author}
Installed-Size: ${kib}
Depends: adduser, libc6 (>= 2.28), libgcc-s1, libstdc++6 (>= 8)
Recommends: dbus-user-session
Section: net
Priority: optional
Description: open market for computing power
 conun runs WebAssembly programs on other people's machines and pays for what
 they prove to have computed. conun-worker is the other side: it computes for
 others and is paid for it.
`;

const changelog = ({ version, author }: About, time: string): string => `conun (${version}) unstable; urgency=medium

  * Release ${version}.

 -- ${/<.*>/.test(author) ? author : `${author} <>`}  ${new Date(Number(time) * 1000).toUTCString().replace("GMT", "+0000")}
`;

/** What Debian wants compressed. */
const COMPRESSED = "usr/share/{man/*/*,doc/conun/{changelog,LICENSES-OTHERS}}";

/**
 * Makes the Debian package. Needs `dpkg-deb`.
 *
 * @param folder What the platform linux-x64 got.
 * @param time Seconds since 1970 that its files bear.
 */
export async function makePackage(folder: string, file: string, about: About, time: string): Promise<void> {
  const root = `${folder}-debian`;
  const place = (...path: string[]): string => join(root, ...path);
  const sources = at("scripts", "release", "debian");
  cpSync(join(sources, "files"), root, { recursive: true });
  cpSync(join(sources, "control"), place("DEBIAN"), { recursive: true });
  writeFileSync(place("usr/lib/conun/session"), SESSION_SCRIPT, { mode: 0o755 });
  mkdirSync(place("usr/bin"));
  cpSync(join(folder, "conun"), place("usr/bin/conun"));
  cpSync(join(folder, SHIPPED_FOLDER), place("usr/lib/conun", SHIPPED_FOLDER), { recursive: true });
  symlinkSync("conun", place("usr/bin/conun-worker"));
  symlinkSync("conun.1.gz", place("usr/share/man/man1/conun-worker.1.gz"));
  cpSync(join(folder, "LICENSES-OTHERS"), place("usr/share/doc/conun/LICENSES-OTHERS"));
  writeFileSync(place("usr/share/doc/conun/changelog"), changelog(about, time));
  for (const name of globSync(COMPRESSED, { cwd: root, exclude: ["**/*.gz"] })) {
    writeFileSync(place(`${name}.gz`), gzipSync(readFileSync(place(name)), { level: 9 }));
    rmSync(place(name));
  }
  // A checkout's modes depend on whose it is.
  const all = globSync("**/*", { cwd: root, withFileTypes: true }).filter((entry) => !entry.isSymbolicLink());
  let bytes = 0;
  for (const entry of all) {
    const path = join(entry.parentPath, entry.name);
    const { mode, size } = statSync(path);
    bytes += size;
    chmodSync(path, entry.isDirectory() || (mode & 0o100) !== 0 ? 0o755 : 0o644);
  }
  chmodSync(root, 0o755);
  writeFileSync(place("DEBIAN/control"), control(about, Math.ceil(bytes / 1024)));
  await mustRun("dpkg-deb", ["--root-owner-group", "-Zxz", "-z1", "--build", root, file], {
    env: { SOURCE_DATE_EPOCH: time },
  });
}
