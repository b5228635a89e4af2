import { library } from "../scripts/lib/tsup.ts";

export default library({
  internal: "src/internal.ts",
  "storage-main": "src/member/storage-main.ts",
});
