import type { PasswordSource } from "@conun/sdk/internal/node";
import { credentialPassword, filePassword } from "@conun/sdk/node";

/**
 * Passwords that nobody has to be asked for.
 *
 * @param file The file that holds it, if one is named.
 * @param credential Name of the systemd credential that may hold it.
 */
export function storedPasswords(file: string | undefined, credential?: string): PasswordSource[] {
  return [
    ...(file === undefined ? [] : [filePassword(file)]),
    ...(credential === undefined ? [] : [credentialPassword(credential)]),
  ];
}
