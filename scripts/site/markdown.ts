import type { TypeDocOptions } from "typedoc";

/** The parts of markdown-it that are used here. It is TypeDoc's dependency, so its own types cannot be imported. */
interface Token {
  type: string;
  info: string;
  content: string;
  children: Token[] | null;
}
interface Parser {
  readonly core: { readonly ruler: { push(name: string, rule: (state: { tokens: Token[] }) => void): void } };
  readonly utils: { escapeHtml(text: string): string };
}

/** Languages that are highlighted. Blocks in any other language are plain text. */
const LANGUAGES = ["c", "graphql", "javascript", "json", "python", "sh", "solidity", "toml", "typescript"] as const;
const ALIASES: Readonly<Record<string, string>> = {
  js: "javascript",
  py: "python",
  sol: "solidity",
  ts: "typescript",
};

/** Makes TypeDoc render Markdown as code hosts do. */
export const MARKDOWN_OPTIONS: TypeDocOptions = {
  highlightLanguages: [...LANGUAGES],
  // Without this, a file name such as `main.py` in prose becomes a link to a host.
  markdownItOptions: { html: true, linkify: false },
  markdownItLoader: (parser: Parser): void =>
    parser.core.ruler.push("conun", ({ tokens }) => {
      for (const [i, token] of tokens.entries()) {
        if (token.type === "fence") adaptFence(token, parser);
        if (tokens[i - 1]?.type === "heading_open") keepCodeInAnchor(token);
      }
    }),
};

function adaptFence(token: Token, parser: Parser): void {
  const [name = ""] = token.info.split(" ");
  if (name === "mermaid") {
    token.type = "html_block";
    token.content = `<pre class="mermaid" data-pagefind-ignore>${parser.utils.escapeHtml(token.content)}</pre>\n`;
  }
  token.info = LANGUAGES.find((language) => language === (ALIASES[name] ?? name)) ?? "text";
}

/** TypeDoc builds a heading's anchor from its text tokens only, which would drop code spans. */
function keepCodeInAnchor({ children }: Token): void {
  for (const child of children ?? []) {
    if (child.type === "code_inline") child.children = [{ ...child, type: "text" }];
  }
}
