import { userInfo } from "node:os";
import { ask } from "../commands.ts";

/**
 * Has this user's services start at boot and outlive a logout, if the system lets users decide that.
 *
 * @returns Whether they do.
 */
export async function enableLinger(): Promise<boolean> {
  const { out } = await ask(["loginctl", "show-user", String(userInfo().uid), "--property=Linger", "--value"]);
  if (out.trim() === "yes") return true;
  // With a user's name, older versions of systemd ask for an administrator's password.
  const { code } = await ask(["loginctl", "--no-ask-password", "enable-linger"]);
  return code === 0;
}
