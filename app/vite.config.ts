import { fileURLToPath } from "node:url";
import { defineConfig, type Plugin, type ResolveModulePreloadDependenciesFn } from "vite";
import { engines } from "./scripts/engines.ts";
import { pageStyles } from "./scripts/page-styles.ts";
import { offline } from "./src/offline/plugin.ts";

/** Where `conun dev` or a worker with phones serves the app: `vite` takes its answers, so that pages can be worked on against it. */
const local = process.env.CONUN_APP;

/** While pages are worked on, Vite puts their styles into the page itself, which the app's own policy refuses. */
const stylesInPage: Plugin = {
  name: "styles-in-page",
  apply: "serve",
  transformIndexHtml: (html) => html.replace("style-src 'self'", "style-src 'self' 'unsafe-inline'"),
};

/** The oldest browsers that the app serves; src/older.ts has the functions that they lack. */
const oldest = ["chrome111", "firefox115", "safari16.4"];

/**
 * What so many pages need comes in one file: compressed together it is smaller than by itself, for each of them. The front
 * page has no use for the wallet's words and dialogs, or for the copy button.
 */
const shared = {
  name: "shared",
  test: /[\\/]app[\\/]src[\\/](?!text[\\/]wallet|wallet[\\/](failure|modal)|parts[\\/]copy)/,
  minShareCount: 20,
};

/** The same of small things that the front page has from others. */
const small = {
  name: "small",
  test: /app[\\/]src[\\/].*[\\/](cells|time|use-width|manifest|market)\.tsx?$|protocol[\\/](units|speeds)|sdk[\\/]src[\\/]credentials|history[\\/](ids|percentiles|subgraph[\\/]manifest)\.ts$/,
};

/** What reads the chain and jobs' manifests, with all that it needs. Left alone, parts of it end up beside the machine. */
const chain = {
  name: "chain",
  test: /sdk[\\/]src[\\/](?!pay[\\/]).*[\\/](client|read-only|getJobSpec|http-storage|read[\\/]objects|chain[\\/]source)\.ts$/,
};

/** A group takes what earlier ones have left: these keep out of `chain` what pages need before the chain, and the machine without it. */
const rules = {
  name: "rules",
  test: /sdk[\\/]src[\\/](concurrent|protocol[\\/](attempts|dispute|network-prices|rates))\.ts$/,
};
const hashes = {
  name: "hashes",
  test: /vm[\\/]src[\\/](formats[\\/](ids|input)|trees[\\/](region|results|tasks)|machine[\\/]encoding)\.ts$/,
};

/**
 * Lists of files to preload weigh on every visit. So the entry has them only for the first page and the pages that it leads
 * to, and the front page has none for what it loads on demand. Other code finds its parts by itself.
 */
const resolveDependencies: ResolveModulePreloadDependenciesFn = (file, parts, { hostId }) => {
  if (/\/index-/.test(hostId)) return /\/(chain|client|front|jobs?|new|earn)-/.test(file) ? parts : [];
  // Every page has the import of the whole SDK. Its list names only the large parts, of several dozen.
  if (/\/shared-/.test(hostId)) return parts.filter((part) => /\/(src|chain|hashes|rules|replay|pin)-/.test(part));
  return /\/(game|samples|status|directory|showcase)-/.test(file) ? [] : parts;
};

export default defineConfig({
  plugins: [stylesInPage, engines, offline()],
  // Any path of any server will do.
  base: "./",
  resolve: {
    conditions: ["conun-source", "module", "browser", "development|production"],
    alias: { "@adraffy/ens-normalize": fileURLToPath(new URL("src/wallet/no-ens.ts", import.meta.url)) },
  },
  css: pageStyles,
  build: {
    target: oldest,
    modulePreload: { polyfill: false, resolveDependencies },
    chunkSizeWarningLimit: 700,
    rolldownOptions: { output: { codeSplitting: { groups: [shared, small, rules, hashes, chain] } } },
  },
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
  worker: { format: "es" },
  server: {
    host: "127.0.0.1",
    ...(local === undefined ? {} : { proxy: { "/networks.json": local, "/phones": local } }),
  },
});
