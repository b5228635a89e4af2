/** Recognizes files that probably hold secrets. Everything that a job uploads is public. */

/** How much of the start of a file is searched. */
export const SCANNED_BYTES = 64 * 1024;
/** Findings that a warning lists. */
const LISTED = 10;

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

type Rule = readonly [pattern: RegExp, kind: SecretKind];

/** Matched against a path with `/` between names. The path up to the end of the match is reported, so a folder counts once. */
const BY_PATH: readonly Rule[] = [
  // git-annex keeps data files there, and links to them.
  [/(^|\/)\.(git|hg|svn)(?=\/(?!annex\/))/, "version history"],
  [/(^|\/)\.(ssh|gnupg|aws|azure|kube|docker|password-store|config\/gcloud)(?=\/)/, "credentials folder"],
  [/(^|\/)(\.envrc|[^/]*\.env|\.env\.(?!(example|sample|template|dist)$)[^/]+)$/i, "environment file"],
  [/(^|\/)(id_(rsa|dsa|ecdsa|ed25519)(_sk)?|priv_validator_key\.json|nodekey|[^/]+\.ppk)$/i, "private key"],
  [/(^|\/)(UTC--\d{4}-[^/]+|wallet\.dat|[^/]+\.(p12|pfx|jks|keystore|kdbx|keytab))$/i, "keystore"],
  [
    /(^|\/)(\.(npmrc|pypirc|netrc|pgpass|htpasswd|git-credentials|my\.cnf|s3cfg|Renviron)|_netrc)$/i,
    "credentials file",
  ],
  [/(^|\/)\.?(credentials|secrets?|client_secret[^/]*|kaggle)\.(json|ya?ml|toml|ini)$/i, "credentials file"],
  [/(^|\/)(credentials|\.secrets?|kubeconfig|[^/]+\.tfstate)$/i, "credentials file"],
  [/(^|\/)\.(bash|zsh|python|psql|mysql)_history$/, "command history"],
];

/** Only formats that are unlikely in ordinary data: a warning that is often wrong gets ignored. */
const BY_CONTENT: readonly Rule[] = [
  [/-----BEGIN [A-Z ]{0,20}PRIVATE KEY( BLOCK)?-----[\s\S]{0,200}?[A-Za-z0-9+/]{40}/, "private key"],
  [/AGE-SECRET-KEY-1[0-9A-Z]{58}/, "private key"],
  [/(private|secret)[_-]?key["']?\s{0,4}[:=]\s{0,4}["']?(0x)?[0-9a-f]{64}\b/i, "private key"],
  [/"kdf"\s{0,4}:\s{0,4}"(scrypt|pbkdf2)"/, "keystore"],
  [/aws_secret_access_key["']?\s{0,4}[:=]\s{0,4}["']?[A-Za-z0-9+/]{40}/i, "AWS key"],
  // A key id contains a digit, which tells it from a protein sequence.
  [/\bAKIA(?=[A-Z]{0,15}[2-7])[A-Z2-7]{16}\b/, "AWS key"],
  [
    /\b(gh[pousr]_[A-Za-z0-9]{36}|github_pat_\w{40}|glpat-[\w-]{20}|npm_[A-Za-z0-9]{36}|hf_[A-Za-z]{34}\b)/,
    "access token",
  ],
  [/\b(xox[bpas]-\d{8,}-[\w-]{10}|sk_live_\w{24}|sk-(proj|ant)-[\w-]{40}|AIza[\w-]{35}(?![\w-]))/, "API key"],
];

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
  check(path: string, content: Uint8Array | string = ""): SecretKind | undefined {
    const slashed = path.replaceAll("\\", "/");
    for (const [pattern, kind] of BY_PATH) {
      const match = pattern.exec(slashed);
      if (match === null) continue;
      this.#found.set(path.slice(0, match.index + match[0].length), kind);
      return kind;
    }
    const text = typeof content === "string" ? content : new TextDecoder().decode(content.subarray(0, SCANNED_BYTES));
    const [, kind] = BY_CONTENT.find(([pattern]) => pattern.test(text)) ?? [];
    if (kind !== undefined) this.#found.set(path, kind);
    return kind;
  }

  /** The findings, sorted by path. */
  get found(): readonly LikelySecret[] {
    return [...this.#found].map(([path, kind]) => ({ path, kind })).sort((a, b) => (a.path < b.path ? -1 : 1));
  }

  /** Names the files, never their content. Undefined if nothing was found. */
  get warning(): string | undefined {
    if (this.#found.size === 0) return undefined;
    const listed = this.found.map(({ path, kind }) => `${path} (${kind})`);
    const more = listed.length > LISTED ? ` and ${listed.length - LISTED} more` : "";
    const files = `${listed.slice(0, LISTED).join(", ")}${more}`;
    return `warning: possible secrets: ${files}. A job's program, files and inputs are public, and those of a private job readable by its pool: remove secrets before you post it`;
  }
}

/** The warning for files that are in memory, by their paths. */
export function secretsWarning(files: Iterable<readonly [string, Uint8Array | string]>): string | undefined {
  const scan = new SecretScan();
  for (const [path, content] of files) scan.check(path, content);
  return scan.warning;
}
