// Recognises a container task that has failed because it has no network. Libraries blame the user's connection instead.

/** Earlier lines may be warnings of a program that went on, and failed for another reason. */
const SEARCHED_BYTES = 2_000;

/** What glibc, musl, curl, wget, Node, Java and Hugging Face's libraries say. python/src/conun/errors.py has those of Python. */
const SIGNS = [
  /Name or service not known|Temporary failure in name resolution|Name does not resolve|[Nn]etwork is unreachable/,
  /(?:Could not|Couldn't|unable to) resolve host|wget: bad address|getaddrinfo (?:ENOTFOUND|EAI_AGAIN)|UnknownHostException/,
  /OfflineModeIsEnabled|LocalEntryNotFoundError|couldn't connect to 'https:\/\/huggingface\.co/,
];

/** What to tell the user; undefined if the end of this log shows no attempt to reach a network. */
export function missingNetwork(log: Uint8Array | undefined): string | undefined {
  const end = new TextDecoder().decode(log?.subarray(-SEARCHED_BYTES));
  if (!SIGNS.some((sign) => sign.test(end))) return undefined;
  return "It tried to use the network, and tasks have none. Send models from Hugging Face with --models, and other files with --files.";
}
