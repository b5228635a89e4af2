import { Lexer, type MarkedToken, type Token, type Tokens } from "marked";
import type { ComponentChildren, JSX } from "preact";
import { useMemo } from "preact/hooks";
import { publicLink } from "../../core/economy/links.ts";
import "./economy.css";

/** Characters that are read as Markdown: some patterns take time by their square. A longer text is shown as it is. */
const LONGEST = 12_000;
/** Levels of quotations, lists and emphasis; what lies deeper is shown as it was written. */
const DEEPEST = 8;

/** A link names the host that it leads to, whatever its text says. */
function link({ href, text }: Tokens.Link | Tokens.Image): ComponentChildren {
  const to = publicLink(href);
  if (to === undefined) return text === href ? text : `${text} (${href})`;
  return (
    <>
      <a href={to} target="_blank" rel="noopener noreferrer">
        {text || to}
      </a>
      {text === href ? null : ` (${new URL(to).hostname})`}
    </>
  );
}

function show(token: MarkedToken, depth: number): ComponentChildren {
  if (depth > DEEPEST) return token.raw;
  const all = (tokens: readonly Token[]): ComponentChildren => tokens.map((one) => show(one as MarkedToken, depth + 1));
  switch (token.type) {
    case "space":
    case "def":
      return null;
    case "paragraph":
      return <p>{all(token.tokens)}</p>;
    case "heading":
      return <h3>{all(token.tokens)}</h3>;
    case "blockquote":
      return <blockquote>{all(token.tokens)}</blockquote>;
    case "list": {
      const items = token.items.map((item, at) => <li key={at}>{all(item.tokens)}</li>);
      return token.ordered ? <ol start={Number(token.start)}>{items}</ol> : <ul>{items}</ul>;
    }
    case "table":
      return (
        <table>
          {[token.header, ...token.rows].map((cells, row) => (
            <tr key={row}>
              {cells.map(({ tokens }, at) =>
                row === 0 ? <th key={at}>{all(tokens)}</th> : <td key={at}>{all(tokens)}</td>,
              )}
            </tr>
          ))}
        </table>
      );
    case "code":
      return <pre>{token.text}</pre>;
    case "codespan":
      return <code>{token.text}</code>;
    case "strong":
      return <strong>{all(token.tokens)}</strong>;
    case "em":
      return <em>{all(token.tokens)}</em>;
    case "del":
      return <del>{all(token.tokens)}</del>;
    case "hr":
      return <hr />;
    case "br":
      return <br />;
    case "link":
    case "image":
      return link(token);
    case "escape":
      return token.text;
    case "text":
      return token.tokens === undefined ? token.text : all(token.tokens);
    default:
      return token.raw;
  }
}

function shown(text: string): ComponentChildren {
  if (text.length > LONGEST) return text;
  try {
    return Lexer.lex(text).map((token) => show(token as MarkedToken, 0));
  } catch {
    return text; // nested deeper than the lexer's stack
  }
}

/** A stranger's text in Markdown. HTML in it stays text, and a picture is a link: nothing is fetched for it. */
export function Markdown({ text }: { readonly text: string }): JSX.Element {
  return <div class="said">{useMemo(() => shown(text), [text])}</div>;
}
