import { Wallet } from "ethers";

/** A request to a storage service. */
export interface ServiceRequest {
  /** Method and path, and what else makes it another request. `INPUTS` and `MANIFEST` stand for the CIDs below. */
  readonly name: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

const JOB = `0x${"0b".repeat(32)}`;
/** A block that no service holds. */
const ABSENT = "bafkreigh2akiscaildcqabsyg3dfr6chu3fgpregiymsck7e7aqa4s52zy";

/** CIDs of the two objects that are stored. Programs write CIDs down: the same content has the same one in every release. */
export const CIDS: Readonly<Record<string, string>> = {
  INPUTS: "bafkreiav6uidh5le2uxnrkzlvnk2jwqize4v3hdnaleplkmg44k6yes7ti",
  MANIFEST: "bafkreifbheolslhrlyr4lulzqhyi3gs56aorfgzfkt7knc7ejp3mdzhrxi",
};
/** Where a job's inputs are: an index of one chunk. */
export const INPUTS = JSON.stringify({
  kind: "conun/inputs",
  version: 1,
  taskCount: 3,
  chunkTasks: 4,
  chunks: [{ cid: ABSENT, size: 100, root: `0x${"0e".repeat(32)}` }],
});
const MANIFEST = JSON.stringify({
  kind: "conun/job",
  version: 1,
  name: "",
  description: "",
  program: { cid: ABSENT, size: 100 },
  inputs: { cid: CIDS.INPUTS, size: INPUTS.length },
  outputs: { mediaType: "text/plain" },
});
const EXPECTED = {
  chainId: 31337,
  market: `0x${"0a".repeat(20)}`,
  manifest: CIDS.MANIFEST,
  taskCount: 3,
  batchSize: 2,
  outputBytes: 100,
  ends: 4_000_000_000,
  until: 4_000_000_000,
};
/** Signs requests. The signed texts are spelled out here, because clients of every release must be able to send them. */
const SIGNER = new Wallet(`0x${"0d".repeat(32)}`);
const ACCOUNT = SIGNER.address.toLowerCase();
const FILES = [{ cid: CIDS.INPUTS, size: INPUTS.length }];
/** An upload of one block of five bytes. */
const BLOCKS = "\x05\0\0\0hello";

/** In the order in which they are sent; each stands for a line of the table in docs/reference/storage.md, or for a refusal. */
export const REQUESTS: readonly ServiceRequest[] = [
  { name: "GET /healthz" },
  { name: "GET /v0/status" },
  { name: "POST /v0/objects?until=4000000000", body: INPUTS },
  { name: "POST /v0/objects", body: MANIFEST },
  { name: "GET /v0/objects/INPUTS" },
  { name: "POST /v0/objects?until=soon", body: INPUTS },
  { name: "GET /ipfs/INPUTS" },
  { name: "HEAD /ipfs/INPUTS" },
  { name: "GET /ipfs/INPUTS Range: bytes=5-9", headers: { range: "bytes=5-9" } },
  { name: "GET /ipfs/INPUTS Range: bytes=9999-", headers: { range: "bytes=9999-" } },
  { name: "GET /ipfs/INPUTS?format=raw" },
  { name: "GET /ipfs/INPUTS Accept: application/vnd.ipld.raw", headers: { accept: "application/vnd.ipld.raw" } },
  { name: `GET /ipfs/${ABSENT} Cache-Control: only-if-cached`, headers: { "cache-control": "only-if-cached" } },
  { name: `GET /ipfs/${ABSENT}` },
  { name: "GET /ipfs/nonsense" },
  { name: "PUT /v0/blocks/INPUTS", body: INPUTS },
  { name: "PUT /v0/blocks/INPUTS?pin=true&until=4000000000", body: INPUTS },
  { name: "PUT /v0/blocks/INPUTS of other bytes", body: "forged" },
  { name: "PUT /v0/pins/INPUTS", body: JSON.stringify({ until: 4_000_000_000, providers: [], timeout: 1000 }) },
  { name: "PUT /v0/pins/INPUTS of an unknown field", body: JSON.stringify({ forever: true }) },
  { name: `PUT /v0/jobs/${JOB} of MANIFEST`, body: JSON.stringify(EXPECTED) },
  { name: `GET /v0/jobs/${JOB}` },
  { name: `GET /v0/jobs/${JOB.replaceAll("0b", "0c")}` },
  { name: `PUT /v0/jobs/${JOB}/outputs/0/0/0/INPUTS unsigned`, body: INPUTS },
  { name: "GET /v0/outputs/INPUTS that is no bundle" },
  { name: "POST /v0/inputs malformed", body: "{}" },
  { name: "POST /v0/checkpoints malformed", body: "{}" },
  {
    name: "POST /v0/checkpoints of what is no bundle",
    body: JSON.stringify({ bundle: CIDS.INPUTS, position: 0, until: 4_000_000_000 }),
  },
  { name: `PUT /v0/runs/${JOB} without a relay`, body: JSON.stringify({ key: JOB, fromBlock: 0 }) },
  { name: `GET /v0/runs/${JOB} without a relay` },
  { name: "GET /v0/runs/nonsense" },
  { name: "POST /v0/peers/INPUTS", body: JSON.stringify({ port: 4001 }) },
  { name: "POST /v0/peers/INPUTS from a second port", body: JSON.stringify({ port: 4002 }) },
  { name: "POST /v0/peers/INPUTS malformed", body: "{}" },
  { name: `PUT /v0/receipts/${JOB}/0/INPUTS malformed`, body: "{}" },
  { name: "POST /v0/files/missing", body: JSON.stringify({ files: [{ cid: ABSENT, size: 100 }] }) },
  { name: "POST /v0/files/room?bytes=100" },
  { name: `POST /v0/files/room?bytes=${2 ** 50}` },
  { name: `POST /v0/uploads?owner=${ACCOUNT}&job=uploads`, body: BLOCKS },
  { name: `POST /v0/holds?owner=${ACCOUNT}&job=${JOB}`, body: JSON.stringify({ files: FILES, until: 4_000_000_000 }) },
  { name: `GET /v0/holds?owner=${ACCOUNT}` },
  { name: `POST /v0/files/free?owner=${ACCOUNT} unsigned`, body: JSON.stringify({ jobs: [JOB], time: 0 }) },
  { name: `GET /v0/stops/${JOB}/${ACCOUNT} before the request` },
  {
    name: `PUT /v0/stops/${JOB}/${ACCOUNT}`,
    body: JSON.stringify({ signature: SIGNER.signMessageSync(`CONUN stop 1 ${JOB}`) }),
  },
  { name: `GET /v0/stops/${JOB}/${ACCOUNT}` },
  { name: `GET /v0/logs/${JOB} without a chain` },
  { name: `POST /v0/logs/${JOB} without a chain`, body: "{}" },
  { name: `GET /v0/mailbox/${JOB}/leases without a chain` },
  { name: `POST /v0/mailbox/${JOB}/leases without a chain`, body: "{}" },
  { name: `GET /v0/mailbox/${JOB}/results without a chain` },
  { name: `POST /v0/mailbox/${JOB}/closing without a chain`, body: "{}" },
  { name: `GET /v0/mailbox/${JOB}/messages without a chain` },
  { name: `POST /v0/mailbox/${JOB}/messages without a chain`, body: "{}" },
  { name: "GET /v0/group/releases?after=0" },
  { name: `GET /v0/results/${JOB}` },
  { name: "GET /v0/group/blocks/INPUTS" },
  { name: `GET /v0/group/results/${JOB}` },
  // A wrong method tells a route that finds nothing (400) from a route that is gone (404).
  { name: `DELETE /v0/results/${JOB}` },
  { name: `DELETE /v0/logs/${JOB}` },
  { name: `DELETE /v0/mailbox/${JOB}/leases` },
  { name: "DELETE /v0/group/" },
  { name: "DELETE /v0/pins/INPUTS" },
  { name: "GET /nowhere" },
  { name: "DELETE /healthz" },
];

/** Requests that are valid only for a short time. @param nonce From `GET /v0/heartbeats`. @param time Unix seconds. */
export function timedRequests(nonce: string, time: number): ServiceRequest[] {
  const heartbeat = (text: string, more: object = {}): string =>
    JSON.stringify({ operator: ACCOUNT, nonce, signature: SIGNER.signMessageSync(text), ...more });
  return [
    { name: "POST /v0/heartbeats", body: heartbeat(`CONUN heartbeat 1 ${nonce}`) },
    { name: "POST /v0/heartbeats?report", body: heartbeat(`CONUN heartbeat 1 ${nonce} idle`, { report: "idle" }) },
    { name: `GET /v0/heartbeats?operators=${ACCOUNT}&reports` },
    {
      name: `POST /v0/files/free?owner=${ACCOUNT}`,
      headers: { "x-conun-signature": SIGNER.signMessageSync(`CONUN free 1 ${time} ${JOB}`) },
      body: JSON.stringify({ jobs: [JOB], time }),
    },
  ];
}
