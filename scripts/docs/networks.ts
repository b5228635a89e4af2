import { fieldsOf } from "./comments.ts";
import { heading, type Page, table } from "./page.ts";

const INTRODUCTION = `The file \`networks.json\` beside [the web app](app.md#host-it) is \`{"networks": [...]}\`. New visitors see the first one.
`;

/** What the web app's list of networks says of each. */
export const networksPage: Page = {
  file: "docs/reference/networks.md",
  make: () => {
    const rows = [...fieldsOf("app/src/data/network.ts", "Network")].map(([name, meaning]) => [`\`${name}\``, meaning]);
    return [heading("Networks of the web app"), INTRODUCTION, table(["field", "meaning"], rows)].join("\n");
  },
};
