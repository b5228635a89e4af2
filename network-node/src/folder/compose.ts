import { ENGINES } from "../engines/find.ts";
import { ENGINE_SCRIPT } from "../engines/script.ts";
import type { Genesis } from "./genesis.ts";
import type { Settings } from "./settings.ts";

/** The text of a member's compose.yaml. It names no port and no path, so it stays right when member.toml changes. */
export function composeText(settings: Settings, genesis: Genesis): string {
  return `# This member in containers, on Linux. The image \`conun\` is made from a release: docs/start/install.md.
#   echo "CONUN_USER=$(id -u):$(id -g)" > .env
#   docker compose up -d
name: conun-${genesis.name}-${settings.name}

x-part: &part
  # All share the machine's network: member.toml says which ports are open to others.
  network_mode: host
  user: \${CONUN_USER:?write the owner of this folder into .env, as compose.yaml says}
  volumes: [".:/member"]
  working_dir: /member
  init: true
  restart: unless-stopped
  stop_grace_period: 2m
  logging: { driver: json-file, options: { max-size: 4m, max-file: "2" } }

# Runs an engine whenever the member asks for it, with the arguments that the member has written.
x-engine: &engine
  <<: *part
  entrypoint:
    - sh
    - -c
    - |
${ENGINE_SCRIPT.replaceAll("$", () => "$$").replace(/^/gm, "      ")}

services:
  geth:
    <<: *engine
    image: docker.io/ethereum/client-go:v${ENGINES.geth.version}
    command: [geth]

  cometbft:
    <<: *engine
    image: docker.io/cometbft/cometbft:v${ENGINES.cometbft.version}
    command: [cometbft]
    # The image's own would take the place of the member's folder.
    environment: { CMTHOME: "" }

  member:
    <<: *part
    image: conun
    pull_policy: never
    entrypoint: [conun]
    command: [network, start, --external-engines, --no-index]
    environment: { CONUN_CONFIG_DIR: data/conun, CONUN_DATA_DIR: data/conun, XDG_CACHE_HOME: /tmp }
    # The image's own is a worker's.
    healthcheck: { disable: true }
    # So it is stopped first, and ends them in order.
    depends_on: [geth, cometbft]
`;
}
