import { library } from "../scripts/lib/tsup.ts";

export default library({
  index: "src/index.ts",
  "dispute/index": "src/dispute/index.ts",
  "economy/index": "src/economy/index.ts",
  "history/index": "src/history/index.ts",
  "internal/pools": "src/internal/pools.ts",
  "internal/index": "src/internal/index.ts",
  "internal/node": "src/internal/node.ts",
  "internal/request": "src/internal/request.ts",
  "members/index": "src/members/index.ts",
  "node/index": "src/node/index.ts",
  "pay/index": "src/pay/index.ts",
  "pay/parts": "src/pay/parts.ts",
  "private/index": "src/private/index.ts",
  "protocol/index": "src/protocol/index.ts",
  "runtimes/index": "src/runtimes/index.ts",
  "scripts/index": "src/scripts/index.ts",
  "storage/index": "src/storage/index.ts",
  "storage/parts": "src/storage/service/parts.ts",
  "tables/index": "src/tables/index.ts",
  "testing/index": "src/testing/index.ts",
});
