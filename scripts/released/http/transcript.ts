/** What a client can rely on in a response. It holds no message text. */
export interface ResponseShape {
  readonly status: number;
  readonly type?: string | undefined;
  /** The protocol headers that are present. */
  readonly headers: Readonly<Record<string, true>>;
  readonly code?: string | number | undefined;
  /** The type of each JSON field by its path, or of each Prometheus metric by its name. */
  readonly fields: Readonly<Record<string, string>>;
}

/** Responses by the name of the request. */
export type Responses = Record<string, ResponseShape>;

const HEADERS = [
  "access-control-allow-origin",
  "allow",
  "content-location",
  "conun-access",
  "location",
  "payment-required",
  "payment-response",
  "set-cookie",
];

export const post = (body: unknown, headers: Readonly<Record<string, string>> = {}): RequestInit => ({
  method: "POST",
  headers: { "content-type": "application/json", ...headers },
  body: JSON.stringify(body),
});

/** Sends requests to one server and keeps the shapes of its responses. */
export class Transcript {
  readonly responses: Responses = {};
  readonly #url: string;
  readonly #volatile: RegExp | undefined;

  /** @param volatile Fields to leave out, because their presence depends on timing or on the machine. */
  constructor(url: string, volatile?: RegExp) {
    this.#url = url;
    this.#volatile = volatile;
  }

  /** @param name Replaces the path in the record, if that has a random part or is requested in several ways. */
  async ask(path: string, init: RequestInit = {}, name: string = path): Promise<Response> {
    const response = await fetch(new URL(path, this.#url), { redirect: "manual", ...init });
    return this.add(`${init.method ?? "GET"} ${name}`, response);
  }

  /** Records a response and returns it unread. Fields of responses with the same name are merged. */
  async add(name: string, response: Response): Promise<Response> {
    const text = await response.clone().text();
    const json = /^[[{]/.test(text) ? JSON.parse(text) : undefined;
    const fields = (json === undefined ? metricsOf(text) : fieldsOf(json, "$")).filter(
      ([path]) => !this.#volatile?.test(path),
    );
    this.responses[name] = {
      status: response.status,
      type: response.headers.get("content-type")?.split(";")[0],
      headers: Object.fromEntries(
        HEADERS.filter((one) => response.headers.has(one)).map((one) => [one, true] as const),
      ),
      code: json?.error?.code ?? json?.code,
      fields: { ...this.responses[name]?.fields, ...Object.fromEntries(fields) },
    };
    return response;
  }
}

type Field = readonly [path: string, type: string];

const metricsOf = (text: string): Field[] =>
  [...text.matchAll(/^# TYPE (conun_\w+) (\w+)/gm)].map(([, name = "", type = ""]) => [name, type]);

function fieldsOf(value: unknown, path: string): Field[] {
  if (value === null) return [];
  if (Array.isArray(value)) return [[path, "array"], ...value.flatMap((item) => fieldsOf(item, `${path}[]`))];
  if (typeof value !== "object") return [[path, typeof value]];
  const parts = Object.entries(value).flatMap(([key, part]) =>
    fieldsOf(part, `${path}.${key.startsWith("0x") ? "*" : key}`),
  );
  return [[path, "object"], ...parts];
}
