import { describeCases } from "./compare.ts";

describeCases(({ language }) => language === "numpy" || language === "pandas");
