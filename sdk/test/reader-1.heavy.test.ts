import { describeLongReading } from "./support/long-reading.ts";

describeLongReading(1);
