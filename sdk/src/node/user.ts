import { userInfo } from "node:os";

/** Whom this process runs as, the way `chown` takes it: by name, or by number where the system knows none. */
export function thisUser(): string {
  try {
    return userInfo().username;
  } catch {
    return String(process.getuid?.());
  }
}
