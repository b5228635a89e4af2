import { fieldsOf } from "./comments.ts";
import { heading, type Page, table } from "./page.ts";

const INTRODUCTION = `The [web app](../guides/app.md) reads its networks from \`networks.json\`, which is served next to it. The file has the form
\`{"networks": [...]}\`, and new visitors see the first network. Each entry has these fields:
`;

/** What the web app's list of networks says of each. */
export const networksPage: Page = {
  file: "docs/reference/networks.md",
  make: () => {
    const rows = [...fieldsOf("app/src/data/network.ts", "Network")].map(([name, meaning]) => [`\`${name}\``, meaning]);
    return [heading("Web app networks (`networks.json`)"), INTRODUCTION, table(["Field", "Description"], rows)].join(
      "\n",
    );
  },
};
