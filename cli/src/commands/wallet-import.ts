import { ConunError, failure } from "@conun/sdk";
import { decodeText } from "@conun/sdk/internal";
import type { PasswordSource } from "@conun/sdk/internal/node";
import { assertKeyAllowed, isDevelopmentKey, unlockKeystoreText, writeKeystore } from "@conun/sdk/node";
import { HDNodeWallet, Wallet } from "ethers";
import { networkOf } from "../connect.ts";
import { cliError } from "../errors.ts";
import { readStandardInput } from "../files.ts";
import type { Context } from "../globals.ts";
import { askedPassword, atTerminal, newPasswordSources, storedPasswords } from "../password.ts";
import { isLocal, showWallet } from "./wallet.ts";

/** A key that was read, and where the password of its new wallet may come from. */
interface Imported {
  readonly key: { readonly privateKey: string; readonly address: string };
  readonly password: readonly PasswordSource[];
}

/**
 * `conun wallet import`: reads a private key, a mnemonic or the keystore of another wallet from standard input and writes
 * the key, encrypted.
 */
export async function walletImport(context: Context): Promise<void> {
  const text = process.stdin.isTTY
    ? ((await atTerminal(context, (ask) => ask("Private key, mnemonic or keystore"))) ?? "")
    : decodeText(await readStandardInput(context.signal), "Standard input");
  const { key, password } = (await fromKeystore(context, text)) ?? {
    key: keyOf(text.trim()),
    password: newPasswordSources(context),
  };
  if (isDevelopmentKey(key.address) && !(await isLocal(context))) {
    assertKeyAllowed(key.address, (await networkOf(context)).deployment.chainId);
  }
  showWallet(context, await writeKeystore(context.config.walletFile, key.privateKey, password));
}

/**
 * The key of a keystore, which keeps its password unless one for the new wallet is stored. The password may stand in a line
 * of its own before the keystore.
 */
async function fromKeystore(context: Context, text: string): Promise<Imported | undefined> {
  const [line = "", ...rest] = text.split(/\r?\n/);
  const given = { text: rest.join("\n"), passwords: [async () => line] };
  const alone = { text, passwords: [...storedPasswords(context), askedPassword(context, "Password of the keystore")] };
  for (const { text, passwords } of [alone, given]) {
    const opened = await firstThatOpens(text, passwords);
    if (opened !== undefined) {
      return { key: opened.key, password: [...storedPasswords(context), async () => opened.password] };
    }
  }
  return undefined;
}

/** Opens a keystore by the first password that does; undefined if the text is none. */
async function firstThatOpens(
  text: string,
  passwords: readonly PasswordSource[],
): Promise<{ readonly key: Wallet; readonly password: string } | undefined> {
  const hint = "Put its password in a line before it: `cat password.txt keystore.json | conun wallet import`.";
  let last = failure("PASSWORD_MISSING", "No password was given for the keystore.", { hint });
  for (const source of passwords) {
    let password = "";
    try {
      const key = await unlockKeystoreText(text, [async () => (password = (await source()) ?? "")]);
      return key && { key, password };
    } catch (error) {
      if (!(error instanceof ConunError) || !["PASSWORD_WRONG", "PASSWORD_MISSING"].includes(error.code)) throw error;
      if (error.code === "PASSWORD_WRONG") last = failure(error.code, error.message, { hint });
    }
  }
  throw last;
}

/** Errors never hold what was read: it is a secret. */
function keyOf(secret: string): Imported["key"] {
  const words = secret.split(/\s+/);
  try {
    if (words.length > 1) return HDNodeWallet.fromPhrase(words.join(" "));
    return new Wallet(secret.startsWith("0x") ? secret : `0x${secret}`);
  } catch {
    throw cliError("USAGE", "The input is not a private key, a mnemonic or a version 3 JSON keystore.", {
      hint: "A private key has 64 hexadecimal digits, a mnemonic 12 to 24 English words; a keystore is a JSON file.",
    });
  }
}
