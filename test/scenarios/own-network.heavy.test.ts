import { describeOwnNetwork } from "../lib/own-network.ts";
import { volume } from "../lib/volume.ts";

describeOwnNetwork("a network of one's own on one machine, typed as its page says", undefined, volume(2, 4));
