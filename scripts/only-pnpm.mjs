// Stops an install by npm or yarn, which know nothing of pnpm-workspace.yaml, and says what to do. Plain JavaScript for any
// Node. npm comes here also when it is given this repository's git address.
import { basename } from "node:path";

const ADVICE = `
CONUN is several packages, which are made in a clone: npm can install neither its git address nor the clone itself.
  git clone ADDRESS conun && cd conun
To try it there:
  npx -y pnpm@12 demo
For @conun/sdk and the commands in a project of yours:
  npx -y pnpm@12 pack:all
  cd YOUR_PROJECT && npm install PATH_TO/conun/packages/*.tgz
More in docs/start/install.md.
`;

if (/^(npm-cli|yarn)/.test(basename(process.env.npm_execpath ?? ""))) {
  process.stderr.write(ADVICE);
  process.exit(1);
}
