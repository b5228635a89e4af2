import { describeCases } from "./compare.ts";

describeCases(({ language }) => language === "python");
