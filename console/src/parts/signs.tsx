/** Small pictures of numbers. Each has its content as text for screen readers, or next to it. */
import type { CSSProperties } from "preact";
import { useRef, useState } from "preact/hooks";
import { clock, number, t, timeOfDay } from "../words/language";
import { classes, type Kind } from "./basics";

/** Style properties that the style sheet reads. */
export const vars = (x: Record<`--${string}`, string | number>): CSSProperties => x;

/** Shares of a whole: a stroke for each, or a bar if there are too many. */
export function Share({ works, fails, idle }: { works: number; fails: number; idle: number }) {
  const parts: [string | undefined, number][] = [
    [undefined, works],
    ["fails", fails],
    ["idle", idle],
  ];
  return works + fails + idle <= 24 ? (
    <div class="ticks" aria-hidden="true">
      {parts.flatMap(([kind, count]) =>
        Array.from({ length: count }, (_, i) => <i key={`${kind ?? ""}${i}`} class={kind} />),
      )}
    </div>
  ) : (
    <div class="share" aria-hidden="true">
      {parts.map(
        ([kind, count]) =>
          count > 0 && <i key={kind} class={kind} style={vars({ "--part": count })} />,
      )}
    </div>
  );
}

/** The used part of a limit. */
export const Meter = ({ part, kind }: { part: number; kind?: "warns" | "fails" | undefined }) => (
  <span class="meter" aria-hidden="true">
    <i class={kind} style={vars({ "--part": `${Math.min(100, Math.max(0.5, part * 100))}%` })} />
  </span>
);

/** The sign of an event in a list. */
export const Sign = ({ kind }: { kind: Kind }) => (
  <span class={`sign ${kind}`} aria-hidden="true">
    {{ person: "■", fails: "◆", idle: "○", gone: "○", works: "●", warns: "▲" }[kind]}
  </span>
);

type Values = readonly (number | null)[];

type Scale = [top: number, middle: number, bottom: number];

/** Round numbers around the values. They differ even if they are shown with only `digits`. */
function scaleOf(lowest: number, highest: number, digits: number): Scale {
  // Small changes of a large number would be invisible above zero.
  const from = lowest > 0.8 * highest ? 0.98 * lowest : 0;
  for (let power = -digits; ; ++power)
    for (const step of [1, 2, 5].map(x => x * 10 ** power)) {
      const bottom = Math.floor(from / step) * step;
      if (bottom + 2 * step >= highest) return [bottom + 2 * step, bottom + step, bottom];
    }
}

/** Each value is at the end of its step. */
const leftOf = (index: number, values: Values) => ((index + 1) / values.length) * 200;

/** The points of a line. A null starts a new one. */
function linesOf(values: Values, [top, , bottom]: Scale): string[] {
  const lines: string[][] = [[]];
  values.forEach((x, i) => {
    if (x === null) {
      if (lines.at(-1)!.length > 0) lines.push([]);
      return;
    }
    const down = ((top - x) / (top - bottom)) * 40;
    lines.at(-1)!.push(`${leftOf(i, values).toFixed(1)},${down.toFixed(1)}`);
  });
  return lines.filter(x => x.length > 0).map(x => x.join(" "));
}

const minuteMs = 60_000;

/** A mark for each full minute. Only some have a time, so that they fit on a phone. */
function TimeAxis({ from, to }: { from: number; to: number }) {
  const first = Math.floor(from / minuteMs) + 1;
  const minutes = Array.from(
    { length: Math.floor(to / minuteMs) - first + 1 },
    (_, i) => first + i,
  );
  return (
    <div class="time-axis" aria-hidden="true">
      {minutes.map(x => (
        <span key={x} style={vars({ "--part": `${((x * minuteMs - from) / (to - from)) * 100}%` })}>
          {x % 5 === 0 && timeOfDay(x * minuteMs)}
        </span>
      ))}
    </div>
  );
}

/** A chart of the last minutes. The pointer shows earlier values. */
export function Chart({
  name,
  unit,
  values,
  stepMs,
  endsAt,
  digits = 0,
  isBad,
}: {
  name: string;
  unit: string;
  values: Values;
  stepMs: number;
  endsAt: number;
  digits?: number;
  isBad?: boolean;
}) {
  const picture = useRef<SVGSVGElement>(null);
  const [pointed, point] = useState<number>();
  const known = values.filter(x => x !== null);
  const highest = known.length > 0 ? Math.max(...known) : 0;
  const peak = known.length > 0 ? `${t("max")} ${number(highest, digits)}` : t("no data");
  const lowest = known.length > 0 ? Math.min(...known) : 0;
  const range = `${number(lowest, digits)} – ${number(highest, digits)} ${unit}`;
  const scale = scaleOf(lowest, highest, digits);
  const scaleDigits = scale.every(Number.isInteger) ? 0 : digits;
  const lines = linesOf(values, scale);
  const at = pointed ?? values.length - 1;
  const value = values[at];
  return (
    <figure class={classes("chart", isBad && "hurts")}>
      <figcaption class="soft">{name}</figcaption>
      <div class="row apart">
        <span class="value">
          {value == null ? "–" : number(value, digits)}
          <small class="soft"> {unit}</small>
        </span>
        <span class="faint small">
          {pointed === undefined ? peak : clock(endsAt - (values.length - 1 - at) * stepMs)}
        </span>
      </div>
      <div class="plot">
        <div class="scale" aria-hidden="true">
          {known.length > 0 && scale.map(x => <span key={x}>{number(x, scaleDigits)}</span>)}
        </div>
        <svg
          ref={picture}
          viewBox="0 0 200 40"
          preserveAspectRatio="none"
          role="img"
          aria-label={`${name}: ${known.length > 0 ? range : t("no data")}`}
          onPointerMove={e => {
            const box = picture.current!.getBoundingClientRect();
            const part = Math.min(1, Math.max(0, (e.clientX - box.left) / box.width));
            if (known.length > 0) point(Math.max(0, Math.round(part * values.length) - 1));
          }}
          onPointerLeave={() => point(undefined)}
        >
          <path class="rules" d="M0 0H200M0 20H200M0 40H200" />
          {lines.map(x => (
            <g key={x.split(",", 1)[0]}>
              <polygon
                class="area"
                points={`${x.split(",", 1)[0]!},40 ${x} ${x.split(" ").at(-1)!.split(",", 1)[0]!},40`}
              />
              {x.includes(" ") ? (
                <polyline class="line" points={x} />
              ) : (
                <polyline class="line single" points={`${x} ${x}`} />
              )}
            </g>
          ))}
          {pointed !== undefined && (
            <line
              x1={leftOf(pointed, values)}
              x2={leftOf(pointed, values)}
              y1="0"
              y2="40"
              stroke="currentcolor"
              vector-effect="non-scaling-stroke"
            />
          )}
        </svg>
        <TimeAxis from={endsAt - values.length * stepMs} to={endsAt} />
      </div>
    </figure>
  );
}
