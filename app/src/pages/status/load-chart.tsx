import type { LoadHistory } from "@conun/sdk/internal/pools";
import type { JSX } from "preact";
import { percent } from "../../core/format.ts";
import { CHART_HEIGHT, trendOf } from "../../core/load.ts";
import { gibText } from "../../core/status.ts";
import { language } from "../../text/language.ts";
import { statusWords as t } from "../../text/status.ts";

interface LoadChartProps {
  readonly kind: "cpu" | "memory";
  readonly history: LoadHistory | undefined;
  readonly seconds: number;
}

/** A machine's CPU or memory use: the current figure, above its course from zero to all that the machine has. */
export function LoadChart({ kind, history, seconds }: LoadChartProps): JSX.Element {
  const { samples = [], threads = 0, totalMib = 0 } = history ?? {};
  const isCpu = kind === "cpu";
  const points = samples.map(([age, cpuPercent, usedMib]) => [age, isCpu ? cpuPercent : usedMib] as const);
  const trend = trendOf(points, seconds, isCpu ? 100 : totalMib);
  if (trend === undefined) return <span class="no-load">{t.notReported}</span>;
  const text = (value: number): string =>
    isCpu ? percent(value / 100, language.value) : `${gibText(value * 2 ** 20)} GiB`;
  const current = (value: number): string =>
    isCpu ? t.cpuOf(text(value), threads) : t.of(gibText(value * 2 ** 20), text(totalMib));
  const summary = t.loadSummary(t.lastMinutes(seconds / 60), text(trend.mean), text(trend.peak));
  return (
    <div class="load-chart" data-kind={kind}>
      {trend.current === undefined ? <span class="no-load">{t.notReported}</span> : current(trend.current)}
      <svg viewBox={`0 0 ${seconds} ${CHART_HEIGHT}`} preserveAspectRatio="none" role="img">
        <title>{summary}</title>
        <path d={trend.area} data-part="area" />
        <path d={trend.line} data-part="line" vector-effect="non-scaling-stroke" />
      </svg>
    </div>
  );
}
