/** Recognizes files and values that probably hold secrets, and refuses to upload them. */
import { failure } from "../errors/failure.ts";
import { VERSION_HISTORY } from "./files.ts";

/** How much of the start of a file is searched. */
export const SCANNED_BYTES = 64 * 1024;
/** Findings that a message lists. */
const LISTED = 10;
/** The name of the tasks' values and arguments, in findings and in `allowSecret`. */
export const INPUTS = "inputs";

export interface SecretOptions {
  /**
   * Files and folders that are uploaded although they seem to hold secrets, such as `["tests/key.pem"]`. The name `inputs` stands
   * for the tasks' values and arguments. Any other likely secret fails with `SECRET_FOUND`, in private jobs too.
   */
  readonly allowSecret?: string | readonly string[] | undefined;
}

/** The patterns of an option, whose strings may each hold several, separated by commas. */
export const patternsIn = (option: string | readonly string[] = []): string[] =>
  [option].flat().flatMap((text) => text.split(",").map((pattern) => pattern.trim()));

export type SecretKind =
  | "version history"
  | "credentials folder"
  | "credentials file"
  | "environment file"
  | "private key"
  | "keystore"
  | "command history"
  | "AWS key"
  | "access token"
  | "API key";

/** A file or folder that probably holds a secret. */
export interface LikelySecret {
  readonly path: string;
  readonly kind: SecretKind;
}

/** @param content Also required of a file's content, if that is known: many files of such a name hold only settings. */
type PathRule = readonly [pattern: RegExp, kind: SecretKind, content?: RegExp];

/** A setting whose name suggests a secret and whose value is no variable, or a URL with a password. */
const SECRET_SETTING =
  /(token|secret|passw(or)?d|pass|pwd|key|auth|credentials?|_pat)[ \t]*=[ \t]*["']?[^\s"'$]|:\/\/[^\s/:@]+:[^\s/@$]+@/i;

/** Matched against a path with `/` between names. The path up to the end of the match is reported, so a folder counts once. */
const BY_PATH: readonly PathRule[] = [
  // git-annex and DVC keep data files there, and link to them.
  [new RegExp(`(^|/)(${VERSION_HISTORY})(?=/(?!annex/|cache/))`), "version history"],
  [/(^|\/)\.(ssh|gnupg|aws|azure|kube|password-store|config\/gcloud)(?=\/)/, "credentials folder"],
  [/(^|\/)\.env(\.[^/]+)?(?<!\.(example|sample|template|dist|defaults))$/i, "environment file", /\S/],
  [/(^|\/)(\.envrc|[^/]+(?<!example|sample|template)\.env)$/i, "environment file", SECRET_SETTING],
  [/(^|\/)(id_(rsa|dsa|ecdsa|ed25519)(_sk)?|priv_validator_key\.json|nodekey|[^/]+\.ppk)$/i, "private key"],
  [/(^|\/)(UTC--\d{4}-[^/]+|wallet\.dat|[^/]+\.(p12|pfx|jks|keystore|kdbx|keytab))$/i, "keystore"],
  [/(^|\/)\.(npmrc|Renviron)$/i, "credentials file", SECRET_SETTING],
  [/(^|\/)(\.(pypirc|netrc|pgpass|htpasswd|git-credentials|my\.cnf|s3cfg)|_netrc)$/i, "credentials file"],
  [/(^|\/)\.?(credentials|secrets?|client_secret[^/]*|kaggle)\.(json|ya?ml|toml|ini)$/i, "credentials file"],
  [/(^|\/)(credentials|\.secrets?|\.docker\/config\.json|kubeconfig|[^/]+\.tfstate)$/i, "credentials file"],
  [/(^|\/)\.(bash|zsh|python|psql|mysql)_history$/, "command history"],
];

/** Most such files hold no secret, so they count only by their content. Other JSON files are usually data. */
const SETTINGS_FILE = /(\.(ya?ml|toml|ini|cfg|conf)|(config|settings)[^/]*\.json)$/i;
/** A password or key whose value is written out, and is no variable, path or placeholder. */
const WRITTEN_PASSWORD =
  /(passw(or)?d|(api|secret)_?key|client_secret|(api|access|auth)_?token)["']?[ \t]*[:=][ \t]*["']?(?!your|change|example|xxx|\/|\.)[^\s"'$<{}%!*,~]{6}/i;

/** Installed packages are published already, and many have keys for their tests. */
const INSTALLED = /(^|\/)(node_modules|(site|dist)-packages|renv\/library)\//;

/** Only formats that are unlikely in ordinary data, because a finding stops the job. */
const BY_CONTENT: readonly (readonly [pattern: RegExp, kind: SecretKind])[] = [
  [/-----BEGIN [A-Z ]{0,20}PRIVATE KEY( BLOCK)?-----[\s\S]{0,200}?[A-Za-z0-9+/]{40}/g, "private key"],
  [/AGE-SECRET-KEY-1[0-9A-Z]{58}/g, "private key"],
  [/(private|secret)[_-]?key["']?\s{0,4}[:=]\s{0,4}["']?(0x)?[0-9a-f]{64}\b/gi, "private key"],
  [/"kdf"\s{0,4}:\s{0,4}"(scrypt|pbkdf2)"/g, "keystore"],
  [/aws_secret_access_key["']?\s{0,4}[:=]\s{0,4}["']?[A-Za-z0-9+/]{40}/gi, "AWS key"],
  // A key id alone is no secret: every signed download link has one. Its digit tells it from a protein sequence.
  [/AKIA(?=[A-Z]{0,15}[2-7])[A-Z2-7]{16}\b[^&%]{0,80}?[^\w+/%][A-Za-z0-9+/]{40}(?![\w+/])/g, "AWS key"],
  // Inside longer base64, these occur by chance. One character may precede them: in a pickle, that is the string's length.
  [
    /(?<![\w-]{2})(((gh[pousr]|npm)_[A-Za-z0-9]{36}|hf_[A-Za-z]{34})(?![\w-])|github_pat_\w{40}|glpat-[\w-]{20})/g,
    "access token",
  ],
  [/(?<![\w-]{2})(xox[bpas]-\d{8,}-[\w-]{10}|sk_live_\w{24}|sk-(proj|ant)-[\w-]{40}|AIzaSy[\w-]{33})/g, "API key"],
];
/** Part of every match of these rules. One pass with it spares most data all the others. */
const MAY_MATCH =
  /E KEY|T-KEY|[eEtT][_-]?[kK][eE][yY]|[sS]_[kK][eE][yY]|"kdf"|AKIA|[a-z]_[\w]{24}|glpat-|xox|sk-|AIzaSy/;
/** What documentation shows in place of a secret. */
const PLACEHOLDER = /EXAMPLE|[xX]{12}|0{24}/;
const SHORTEST_SECRET = 14;

const ascii = new TextDecoder("latin1");

/** The kind of secret that a text seems to hold. Of bytes, the first {@link SCANNED_BYTES} are searched. */
export function secretIn(content: Uint8Array | string): SecretKind | undefined {
  if (content.length < SHORTEST_SECRET) return undefined;
  const text = textOf(content);
  if (!MAY_MATCH.test(text)) return undefined;
  return BY_CONTENT.find(([pattern]) => text.match(pattern)?.some((match) => !PLACEHOLDER.test(match)))?.[1];
}

const textOf = (content: Uint8Array | string): string =>
  typeof content === "string" ? content : ascii.decode(content.subarray(0, SCANNED_BYTES));

function listed(found: readonly LikelySecret[]): string {
  const names = found.slice(0, LISTED).map(({ path, kind }) => `${path} (${kind})`);
  return `${names.join(", ")}${found.length > LISTED ? ` and ${found.length - LISTED} more` : ""}`;
}

/**
 * Names the findings, never their content.
 *
 * @param where The value that a finding in {@link INPUTS} is about.
 * @throws ConunError `SECRET_FOUND` with `details.secrets`, if there are any.
 */
export function refuseSecrets(secrets: readonly LikelySecret[], where?: string): void {
  const [first] = secrets;
  if (first === undefined) return;
  const message =
    where === undefined
      ? `Likely secrets would be uploaded: ${listed(secrets)}.`
      : `${where} holds a likely secret (${first.kind}), which would be uploaded.`;
  const remedy =
    where === undefined
      ? "Leave a file out with --exclude-files NAME, or remove the secret from it. To send it on purpose, add --allow-secret NAME."
      : `Remove it. To send it on purpose, add --allow-secret ${INPUTS}.`;
  const spellings =
    "Python and pipeline files spell these options like allow_secret, the SDK like allowSecret, and Snakemake like --conun-allow-secret.";
  throw failure("SECRET_FOUND", message, { hint: `${remedy} ${spellings}`, details: { secrets } });
}

/** Collects the likely secrets among the files of one upload. */
export class SecretScan {
  /** Kinds of secret, by file or folder. */
  readonly #found = new Map<string, SecretKind>();

  /**
   * Checks one file.
   *
   * @param content Of bytes, the first {@link SCANNED_BYTES} are searched; a string is searched completely.
   * @returns The kind of secret, if it looks like one.
   */
  check(path: string, content?: Uint8Array | string): SecretKind | undefined {
    const slashed = path.replaceAll("\\", "/");
    if (INSTALLED.test(slashed)) return undefined;
    for (const [pattern, kind, required] of BY_PATH) {
      const match = pattern.exec(slashed);
      if (match === null || (content !== undefined && required?.test(textOf(content)) === false)) continue;
      this.add({ path: path.slice(0, match.index + match[0].length), kind });
      return kind;
    }
    const hasPassword = SETTINGS_FILE.test(slashed) && WRITTEN_PASSWORD.test(textOf(content ?? ""));
    const kind = hasPassword ? "credentials file" : secretIn(content ?? "");
    if (kind !== undefined) this.add({ path, kind });
    return kind;
  }

  /** @internal */
  add({ path, kind }: LikelySecret): void {
    this.#found.set(path, kind);
  }

  /** The findings, sorted by path. */
  get found(): readonly LikelySecret[] {
    return [...this.#found].map(([path, kind]) => ({ path, kind })).sort((a, b) => (a.path < b.path ? -1 : 1));
  }
}
