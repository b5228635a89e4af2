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
  { name: `GET /v0/results/${JOB}` },
  { name: "GET /v0/group/blocks/INPUTS" },
  { name: `GET /v0/group/results/${JOB}` },
  // A wrong method tells a route that finds nothing (400) from a route that is gone (404).
  { name: `DELETE /v0/results/${JOB}` },
  { name: "DELETE /v0/group/" },
  { name: "DELETE /v0/pins/INPUTS" },
  { name: "GET /nowhere" },
  { name: "DELETE /healthz" },
];
