import type { Client } from "@conun/sdk";
import type { PayTable, PayTableOptions } from "@conun/sdk/internal/pay";
import { readPayTable } from "@conun/sdk/pay";
import { TableError } from "@conun/sdk/tables";
import { cliError } from "../../../errors.ts";
import { refuseTable } from "../../job/inputs/csv-refusal.ts";
import { requireEncoding } from "../../job/inputs/encoding.ts";
import { textLines, textName } from "../../job/inputs/text.ts";
import { openText } from "../../job/inputs/text-file.ts";
import { contractsOf } from "../../receiver.ts";

export interface TableOptions extends Omit<PayTableOptions, "token" | "refused"> {
  readonly encoding?: string;
  /** False: none are sent. */
  readonly messages?: boolean;
}

/** Reads the table that a command names. Throws as `readPayTable`, and CliError where it is no table. */
export async function readTableFile(
  client: Client,
  name: string,
  { encoding, messages, ...options }: TableOptions & Pick<PayTableOptions, "token">,
  signal: AbortSignal,
): Promise<PayTable> {
  if (/\.(xls[xmb]?|ods|numbers)$/i.test(name)) {
    throw cliError("USAGE", `${name} is a spreadsheet file, not CSV.`, {
      hint: 'Save it as "CSV UTF-8", and give that file.',
    });
  }
  if (encoding !== undefined) requireEncoding(encoding);
  const text = await openText(name, signal);
  try {
    return await readPayTable(client, () => textLines(text.path, { name, encoding, signal }), {
      ...options,
      ...(messages === false && { messageColumn: false }),
      refused: contractsOf(client.deployment).map(([, address]) => address),
    });
  } catch (error) {
    if (error instanceof TableError && error.problem.kind === "empty") {
      throw cliError("INPUTS_EMPTY", `${textName(name)} has no payments.`, {
        hint: "Give a CSV file with the header address,amount and one row for each payment.",
      });
    }
    return refuseTable(textName(name), error);
  } finally {
    await text.close();
  }
}
