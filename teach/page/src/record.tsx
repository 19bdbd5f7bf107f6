// The record below the stage: lanes with one column for each message delay.

import { useLayoutEffect, useState } from "preact/hooks";
import { explain } from "./coming";
import { hue } from "./stage";
import { useSize } from "./stage/size";
import { seek } from "./state";
import type { Delay, Hop, Mark, Record } from "./types";
import { Button } from "./widgets";

interface Scale {
  em: number;
  column: number;
  band: number;
  x: (column: number) => number;
  y: (lane: number) => number;
}

const cross = (r: number) => `M${-r} ${-r}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`;

/** A told arrow belongs to the part that must be in sight. */
function Arrow({ hop, told, scale: { x, y } }: { hop: Hop; told: boolean; scale: Scale }) {
  const part = { lost: 0.65, flying: 0.5 }[hop.fate ?? ""] ?? 1;
  const [x1, y1] = [x(hop.begin), y(hop.from)];
  const [dx, dy] = [(x(hop.end) - x1) * part, (y(hop.to) - y1) * part];
  const end = `translate(${x1 + dx} ${y1 + dy})`;
  return (
    <g
      class={`hop as-${hop.kind} ${hop.fate ?? ""} ${told ? "own" : ""}`}
      style={{ color: hue(hop.value) }}
      data-explain={hop.key}
    >
      <path class="reach" d={`M${x1} ${y1}l${dx} ${dy}`} />
      <path class="line" d={`M${x1} ${y1}l${dx} ${dy}`} />
      {hop.fate === "lost" ? (
        <path class="cross" d={cross(4)} transform={end} />
      ) : (
        <path
          class="head"
          d="M0 0l-7 2.8v-5.6z"
          transform={`${end} rotate(${(Math.atan2(dy, dx) * 180) / Math.PI})`}
        />
      )}
    </g>
  );
}

function Sign({ mark, place, scale }: { mark: Mark; place: number; scale: Scale }) {
  const { em, band, column, x, y } = scale;
  const h = Math.min(1.45 * em, Math.max(band, 1.1 * em));
  const whole = mark.value ?? "";
  const text =
    whole.length * 0.65 * em < column || whole.length < 3 ? whole : whole.replace(/^(\S)\S+ /, "$1");
  const w = Math.max(h, (0.66 * text.length + 0.5) * em);
  const upset = mark.kind === "crash" || (mark.kind === "start" && place > 0);
  const shift = upset ? 0.3 * column + place * em : mark.value ? w / 2 + place * Math.min(w, 1.3 * em) : 0;
  return (
    <g
      class={`sign ${mark.kind}`}
      style={{ "--hue": hue(mark.value) }}
      transform={`translate(${x(mark.x) + (mark.kind === "call" ? -shift : shift)} ${y(mark.lane)})`}
    >
      <title>{`${mark.kind} ${whole}`}</title>
      {mark.value && <rect x={-w / 2} y={-h / 2} width={w} height={h} rx={0.3 * em} />}
      {mark.value && <text y=".35em">{text}</text>}
      {mark.kind === "crash" && <path d={cross(0.35 * em)} />}
      {mark.kind === "time-out" && <path d="M-5 -7h10l-10 14h10z" />}
      {mark.kind === "fsync" && <path d="M-3.5 -3.5h7v7h-7z" />}
      {mark.kind === "start" && <path d="M-5 -6l10 6l-10 6z" />}
      {(mark.kind === "marked" || mark.kind === "violation") && <circle r={0.75 * em} />}
    </g>
  );
}

function Heading({ delay, scale: { x, em, column } }: { delay: Delay; scale: Scale }) {
  const fits = (text: string) => text.length * 0.62 * em < column;
  const names = delay.text.split(", ");
  const number = delay.number > 0 ? delay.number : ""; // Stragglers arrive before the next request.
  const texts = [delay.text, `${names[0]}${names[1] ? "…" : ""}`, `${names[0]?.slice(0, 7)}…`].map(
    (text) => `${number} ${text}`,
  );
  return (
    <g class="delay" data-event={delay.event}>
      <title>{`Message delay ${delay.number}: ${delay.text}`}</title>
      <rect x={x(delay.x - 1) + 1} width={column - 2} height="100%" rx={4} />
      <text x={x(delay.x - 0.5)} y="1.15em">
        {texts.find(fits) ?? number}
      </text>
    </g>
  );
}

function tap(event: MouseEvent) {
  const data = (event.target as Element).closest<SVGElement>("[data-event], [data-explain]")?.dataset;
  if (data?.event) seek(Number(data.event));
  else if (data?.explain) explain(data.explain);
}

/** With columns, the record is one of several at the same scale, and takes no taps. */
export function RecordView({ record, columns }: { record: Record; columns?: number }) {
  const { lanes, from, to, now, delays = [], hops = [], marks = [] } = record;
  const { ref, width, height, em } = useSize<HTMLElement>();
  const [zoom, setZoom] = useState(1);
  const magnify = (by: number) => setZoom((z) => Math.max(0.25, Math.min(z * by, 8)));
  const first = columns ? from : Math.min(from, ...hops.map((h) => h.begin));
  const hasLongValues = marks.some((m) => (m.value?.length ?? 0) > 2);
  const margin = (hasLongValues && width > 40 * em ? 5.5 : 2.5) * em;
  const rightMargin = (hasLongValues || columns ? 5.5 : 2.5) * em;
  const room = width - margin - rightMargin;
  const column = Math.min(11 * em, room / (columns ?? Math.max(to - from + 0.5, 4))) * zoom;
  const band = (height - 1.7 * em) / lanes.length;
  const x = (n: number) => margin + (n - first) * column;
  const scale: Scale = { em, column, band, x, y: (lane) => 1.6 * em + (lane - 0.5) * band };
  const whole = Math.max(width, Math.floor(x(to + 0.5) + rightMargin));
  useLayoutEffect(() => {
    const inSight = x(zoom > 1 ? now : from) - (zoom > 1 ? width / 2 : margin);
    ref.current?.scrollTo({ left: inSight });
  }, [from, now, first, column, whole]);
  const wheel = (event: WheelEvent) => {
    if (event.ctrlKey) magnify(event.deltaY < 0 ? 1.1 : 1 / 1.1);
    else if (whole > width && !event.deltaX) ref.current?.scrollBy({ left: event.deltaY });
    else return;
    event.preventDefault();
  };
  // Marks at one point follow each other. Crashes and recoveries do so from the first crash on.
  const placeOf = (mark: Mark, n: number) => {
    const before = marks.slice(0, n).filter((m) => m.x === mark.x && m.lane === mark.lane);
    if (mark.value) return before.filter((m) => m.value && m.kind === mark.kind).length;
    const upsets = before.map((m) => m.kind).filter((kind) => kind === "crash" || kind === "start");
    return upsets.length - Number(upsets[0] === "start");
  };
  return (
    <div class="record" style={{ "--lanes": lanes.length }}>
      {marks.some((m) => m.kind === "fsync") && <small class="fsyncs">■ fsync</small>}
      {marks.some((m) => m.kind === "decision" && m.value === "⊥") && (
        <small class="nothing">⊥ no value</small>
      )}
      <div class="names" aria-hidden="true">
        {lanes.map((name) => (
          <span key={name}>{name}</span>
        ))}
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: Keys must reach what scrolls. */}
      <section ref={ref} tabIndex={0} aria-label={`Record of ${record.name}`} onWheel={wheel}>
        {width > 0 && (
          <svg
            width={whole}
            height={height}
            role="img"
            aria-label={`A column for each message delay: ${delays.map((d) => d.text).join("; ") || "none yet"}`}
            {...(!columns && { onClick: tap })}
          >
            {delays
              .filter((d) => d.x > first)
              .map((d) => (
                <Heading key={d.x} delay={d} scale={scale} />
              ))}
            {delays.length === 0 && (
              <text class="empty" x={margin} y="1.15em">
                One column for each message delay
              </text>
            )}
            {lanes.map((name, n) => (
              <path key={name} class="track" d={`M0 ${scale.y(n + 1)}H${whole}`} />
            ))}
            {hops
              .filter((hop) => hop.begin >= first)
              .map((hop) => (
                <Arrow key={hop.key} hop={hop} told={hop.begin >= from} scale={scale} />
              ))}
            {marks.map((mark, n) => (
              <Sign key={n} mark={mark} place={placeOf(mark, n)} scale={scale} />
            ))}
          </svg>
        )}
      </section>
      {!columns && (
        <div class="zoom">
          <Button class="quiet" aria-label="Zoom in" onClick={() => magnify(1.5)}>
            +
          </Button>
          <Button class="quiet" aria-label="Zoom out" onClick={() => magnify(1 / 1.5)}>
            −
          </Button>
        </div>
      )}
    </div>
  );
}
