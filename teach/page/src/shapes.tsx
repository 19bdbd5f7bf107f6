// The marks of the space-time diagram.

import { hue } from "./stage";
import type { Arrow, Bar, Column, Label } from "./types";

/** Turns lanes and lengths in em into pixels. */
export interface Scale {
  em: number;
  height: number;
  y: (lane: number) => number;
}

const cross = (x: number, y: number, r: number) =>
  `M${x - r} ${y - r}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`;

/** The path of a message. It is bent if it passes a lane, since it would cover the one to that lane. */
function course(arrow: Arrow, { em, y }: Scale) {
  const [x1, y1, x2, y2] = [arrow.begin * em, y(arrow.from), arrow.end * em, y(arrow.to)];
  const way = Math.sign(y2 - y1);
  const bend = Math.abs(arrow.to - arrow.from) > 1 ? Math.min(0.9 * (x2 - x1), 6 * em) : 0;
  // With s = t this is a point of a parabola. Otherwise it is the control point of the piece from s to t.
  const at = (s: number, t: number) =>
    [x1 + ((x2 - x1 - bend) * (s + t)) / 2 + bend * s * t, y1 + ((y2 - y1) * (s + t)) / 2] as const;
  const piece = (s: number, t: number) => `M${at(s, s)}Q${at(s, t)} ${at(t, t)}`;
  const short = (arrow.key[0] === "#" || arrow.fate === "lost" ? 0.85 : 0.4) * em;
  const last = 1 - short / Math.hypot(x2 - x1 + bend, y2 - y1, 1);
  const end = at(last, last);
  if (!way) return { d: `M${x1} ${y1}Q${(x1 + x2) / 2} ${y1 + 1.6 * em} ${end}`, end, angle: -0.6 };
  return { d: piece(0, last), end, angle: Math.atan2(y2 - y1, x2 - x1 + bend) };
}

export function Line({ arrow, scale, chosen }: { arrow: Arrow; scale: Scale; chosen: boolean }) {
  const { em } = scale;
  const { d, end, angle } = course(arrow, scale);
  const head = arrow.kind === "nack" ? "M0 -.4v.8h-.16v-.8z" : "M.1 0l-.65 .27v-.54z";
  return (
    <g
      class={`arrow ${arrow.kind} ${arrow.fate ?? ""} ${chosen ? "chosen" : ""}`}
      data-explain={arrow.key}
      style={arrow.value && { color: hue(arrow.value) }}
    >
      <path class="target" d={d} />
      <path class="line" d={d} />
      {arrow.kind === "write" && <path class="core" d={d} />}
      {arrow.fate === "lost" ? (
        <path class="cross" d={cross(...end, 0.3 * em)} />
      ) : (
        <path
          class="head"
          d={head}
          transform={`translate(${end}) rotate(${(angle * 180) / Math.PI}) scale(${em})`}
        />
      )}
    </g>
  );
}

export function Stretch({ bar, scale: { em, y } }: { bar: Bar; scale: Scale }) {
  const offsets: Record<string, number> = {
    operation: -1.6,
    fsync: 0.3,
    unsynced: 0.3,
    cut: (bar.to ?? 0) > bar.lane ? 0.55 : -0.3,
  };
  const height = y(bar.lane) + (offsets[bar.kind] ?? 0) * em;
  const d = `M${bar.begin * em} ${height}H${bar.end * em}`;
  return (
    <g class={`bar ${bar.kind}`}>
      {bar.kind === "down" && <path class="blank" d={d} />}
      <path d={d} />
    </g>
  );
}

function outline(shape: string, r: number): string {
  switch (shape) {
    case "crash":
      return cross(0, 0, 1.5 * r);
    case "start":
      return `M${-r} ${-1.4 * r}l${2.4 * r} ${1.4 * r}l${-2.4 * r} ${1.4 * r}z`;
    case "disk":
      return `M${-r} ${-r}h${2 * r}v${2 * r}h${-2 * r}z`;
    case "timer":
      return `M${-r} ${-1.3 * r}h${2 * r}l${-2 * r} ${2.6 * r}h${2 * r}z`;
    case "hand":
    case "heal":
      return `M0 ${-r}l${r} ${r}l${-r} ${r}l${-r} ${-r}z`;
    case "lost":
      return `M0 ${-r}v${2 * r}`;
    default:
      return `M${-r} 0a${r} ${r} 0 0 0 ${2 * r} 0a${r} ${r} 0 0 0 ${-2 * r} 0`;
  }
}

function Labels({ labels, y }: { labels?: Label[]; y: number }) {
  return labels ? (
    <text x="-.2em" y={y}>
      {labels.map((l, n) => (
        <tspan key={l.text} class={l.kind} dx={n ? ".5em" : 0}>
          {l.text}
        </tspan>
      ))}
    </text>
  ) : null;
}

export function Turn({ column, scale: { em, y, height } }: { column: Column; scale: Scale }) {
  const top = y(column.lane || 1);
  return (
    <g transform={`translate(${column.x * em} ${top})`}>
      {column.lane === 0 && <path class="across" d={`M0 0V${height - top}`} />}
      {column.folded && (
        <path class="folded" d={`M${-1.7 * em} ${height - top - 0.3 * em}h${0.8 * em}`}>
          <title>{`${column.folded} folded events`}</title>
        </path>
      )}
      {column.marked && <circle class="ring" r={0.75 * em} />}
      <path class={`turn ${column.shape}`} d={outline(column.shape, 0.28 * em)} />
      <Labels labels={column.notes} y={-1.9 * em} />
      <Labels labels={column.sent} y={(column.down ? -0.62 : 1.45) * em} />
      <circle class="target" r={1.375 * em} data-event={column.event} />
    </g>
  );
}
