import { describeManyRandom } from "../lib/many-random.ts";

describeManyRandom(3);
