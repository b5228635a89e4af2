import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import type { ServerResponse } from "node:http";
import { pipeline } from "node:stream/promises";
import { genesisPath, type MemberFolder } from "../folder/folder.ts";
import { accountOf } from "../folder/keys.ts";
import { LIMITS } from "./limits.ts";

/** The header that names who answers: a newcomer asks two members, and one member may have two addresses. */
export const MEMBER_HEADER = "conun-member";

/** Answers `GET /genesis.json`. @param spend Takes points from the client's allowance. */
export async function sendGenesis(response: ServerResponse, folder: MemberFolder, spend: (points: number) => void) {
  const { size } = await stat(genesisPath(folder));
  spend(size / LIMITS.bytesPerPoint);
  response.setHeader(MEMBER_HEADER, accountOf(folder.keys));
  response.writeHead(200, { "content-type": "application/json", "content-length": size });
  await pipeline(createReadStream(genesisPath(folder)), response);
}
