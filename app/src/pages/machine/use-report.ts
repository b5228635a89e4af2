import { useEffect, useState } from "preact/hooks";
import type { PageData } from "../../../../worker-node/src/page/machine-report.ts";

const REFRESH_MS = 2_000;

/**
 * What the worker's command says, asked for again and again; `gone` while it does not answer.
 *
 * @param occasion When it changes, it is asked for at once.
 */
export function useReport(occasion: unknown): PageData | "loading" | "gone" {
  const [report, setReport] = useState<PageData | "loading" | "gone">("loading");
  useEffect(() => {
    const left = new AbortController();
    const ask = async (): Promise<void> => {
      try {
        const answer = await fetch("./machines.json", { signal: left.signal });
        setReport(answer.ok ? ((await answer.json()) as PageData) : "gone");
      } catch {
        if (!left.signal.aborted) setReport("gone");
      }
      if (!left.signal.aborted) setTimeout(ask, REFRESH_MS);
    };
    void ask();
    return () => left.abort();
  }, [occasion]);
  return report;
}
