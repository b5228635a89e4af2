import {
  AbstractSigner,
  type JsonRpcApiProvider,
  JsonRpcSigner,
  type Provider,
  Transaction,
  type TransactionLike,
  type TransactionRequest,
  type TransactionResponse,
} from "ethers";
import { sleep } from "../../abort.ts";
import { withoutCredentials } from "../../credentials.ts";
import { failure } from "../../errors/failure.ts";
import { type Address, address, sameAddress } from "../../protocol/primitives.ts";
import { rpcTransaction, signedTransaction, signedTypedData, type TypedData, wrong } from "./checked.ts";
import { SignerEndpoint } from "./endpoint.ts";

/** Which account of an external signer. */
export interface ExternalSignerOptions {
  /** May be left out where the signer has one account. */
  readonly account?: Address | undefined;
  /** Ends requests that wait to be confirmed, also later ones. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * A signer that keeps its keys to itself: Clef, Web3Signer, or another program that speaks `eth_signTransaction` (or
 * `eth_sendTransaction`) and `eth_signTypedData_v4` over JSON-RPC, with a Ledger behind Clef if wanted. What it
 * signs is checked before it is used.
 *
 * @returns A signer without provider; `createClient` connects it.
 * @throws ConunError `SIGNER_REFUSED`, `ARGUMENT_INVALID` if it has several accounts and none is named.
 *
 * @example
 * const signer = await connectExternalSigner("http://127.0.0.1:8550");
 * const client = await createClient({ rpc, signer });
 */
export async function connectExternalSigner(
  url: string,
  { account, signal }: ExternalSignerOptions = {},
): Promise<ExternalSigner> {
  const endpoint = new SignerEndpoint(url, signal);
  const own = account ?? (await onlyAccount(endpoint, withoutCredentials(url)));
  const signs = (await endpoint.knows("eth_signTransaction")) || (await endpoint.knows("account_signTransaction"));
  return new ExternalSigner(endpoint, address(own, "account"), signs);
}

async function onlyAccount(endpoint: SignerEndpoint, url: string): Promise<Address> {
  const accounts = await endpoint.ask(["eth_accounts", []], ["account_list", []]);
  const [first, ...others] = Array.isArray(accounts) ? accounts.map((each) => address(String(each), "account")) : [];
  if (first === undefined) throw failure("SIGNER_REFUSED", `The signer at ${url} has no account.`);
  if (others.length === 0) return first;
  throw failure("ARGUMENT_INVALID", `The signer at ${url} has several accounts: ${[first, ...others].join(", ")}.`, {
    hint: "Name the one that is to sign.",
  });
}

/** An account of an external signer. */
export class ExternalSigner extends AbstractSigner {
  readonly #endpoint: SignerEndpoint;
  readonly #account: Address;
  readonly #signs: boolean;

  /** @param signs Whether it gives signed transactions out; else it sends them by itself. */
  constructor(endpoint: SignerEndpoint, account: Address, signs: boolean, provider?: Provider) {
    super(provider);
    this.#endpoint = endpoint;
    this.#account = account;
    this.#signs = signs;
  }

  override async getAddress(): Promise<Address> {
    return this.#account;
  }

  override connect(provider: Provider): ExternalSigner | SendingSigner {
    if (!this.#signs) return new SendingSigner(provider, this.#endpoint, this.#account);
    return new ExternalSigner(this.#endpoint, this.#account, this.#signs, provider);
  }

  override signTransaction({ from: _, ...request }: TransactionRequest): Promise<string> {
    return signedTransaction(this.#endpoint, this.#account, Transaction.from(request as TransactionLike));
  }

  override signTypedData(...data: TypedData): Promise<string> {
    return signedTypedData(this.#endpoint, this.#account, ...data);
  }

  override async signMessage(): Promise<never> {
    throw failure("SIGNER_REFUSED", "External signers are asked for transactions and typed data only.");
  }
}

/** Looks for a transaction that a signer says it has sent. */
const MAX_POLLS = 60;

/** An account of an external signer that sends transactions by itself, and chooses their nonces and fees. */
class SendingSigner extends JsonRpcSigner {
  readonly #endpoint: SignerEndpoint;
  readonly #account: Address;

  constructor(chain: Provider, endpoint: SignerEndpoint, account: Address) {
    super(chain as JsonRpcApiProvider, account);
    this.#endpoint = endpoint;
    this.#account = account;
  }

  /** Sends, and checks on the chain what was sent. Also `sendTransaction` goes this way. */
  override async sendUncheckedTransaction(request: TransactionRequest): Promise<string> {
    const { chainId } = await this.provider.getNetwork();
    const wanted = { ...request, chainId } as TransactionLike;
    const hash = String(await this.#endpoint.ask(["eth_sendTransaction", [rpcTransaction(this.#account, wanted)]]));
    for (let look = 0; look < MAX_POLLS; look++) {
      // It is on its way, whatever a node says.
      const sent = await this.provider.getTransaction(hash).catch(() => null);
      if (sent !== null) {
        requireSame(sent, wanted, this.#account);
        break;
      }
      await sleep(1_000);
    }
    return hash;
  }

  override signTypedData(...data: TypedData): Promise<string> {
    return signedTypedData(this.#endpoint, this.#account, ...data);
  }
}

function requireSame(sent: TransactionResponse, wanted: TransactionLike, account: Address): void {
  const same =
    sameAddress(sent.from as Address, account) &&
    sameAddress((sent.to ?? "0x") as Address, wanted.to as Address) &&
    sent.data === wanted.data &&
    sent.value === BigInt(wanted.value ?? 0);
  if (!same) throw wrong(`sent another transaction than it was asked to: ${sent.hash}`);
}
