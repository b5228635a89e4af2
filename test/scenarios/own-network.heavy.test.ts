import { describeOwnNetwork } from "../lib/own-network.ts";

describeOwnNetwork("a network of one's own on one machine, typed as its page says");
