import { OUTPUT_TOPICS } from "./cases.ts";
import { describeCases } from "./compare.ts";

describeCases(({ language, topic }) => language === "javascript" && !OUTPUT_TOPICS.includes(topic));
