// Where nodes, messages and sets lie on the stage. Lengths are in pixels.

import type { Actor } from "./scene";

export interface Point {
  x: number;
  y: number;
}
/** A rectangle around its middle. */
export interface Box extends Point {
  w: number;
  h: number;
}

export interface Layout {
  /** The size of the stage's letters. */
  em: number;
  /** The nodes have room for their values, and not for all words. */
  tight: boolean;
  /** Roles are rows, and not columns. */
  upright: boolean;
  boxes: Map<string, Box>;
  headings: (Point & { text: string })[];
  /** The free width between two roles. */
  gap: number;
  room: Box;
}

export interface Measures {
  width: number;
  height: number;
  rem: number;
  /** Those of the nodes, by name. */
  heights: Record<string, number>;
  /** How often the letters were made smaller, because the nodes did not fit. */
  shrunk: number;
}

/** The smallest letters, in rem. */
export const smallest = 0.8125;

const clamp = (least: number, x: number, most: number) => Math.max(least, Math.min(x, most));

/** The places of n nodes in a unit square: a ring, or from six on two facing rows. */
function ring(n: number, upright: boolean): Point[] {
  const half = Math.ceil(n / 2);
  const points = Array.from({ length: n }, (_, i) => {
    if (n > 5) {
      const [along, across] = i < half ? [i, 0] : [n - 1 - i + (n % 2) / 2, 1];
      return upright ? { x: across, y: along } : { x: along, y: across };
    }
    if (n === 5 && upright) return { x: [0.5, 1, 0.9, 0.1, 0][i] ?? 0, y: Math.min(i, 5 - i) };
    const angle = (2 * Math.PI * (i - (n % 2 ? 0 : 0.5))) / n;
    return { x: Math.sin(angle), y: -Math.cos(angle) };
  });
  const unit = (axis: "x" | "y", p: Point) => {
    const all = points.map((q) => q[axis]);
    const [least, most] = [Math.min(...all), Math.max(...all)];
    return most - least < 0.01 ? 0.5 : (p[axis] - least) / (most - least);
  };
  return points.map((p) => ({ x: unit("x", p), y: unit("y", p) }));
}

/** Places the nodes. Their heights are estimates, until the stage has measured them. */
export function layOut(nodes: Actor[], { width, height, rem, heights, shrunk }: Measures): Layout {
  const roles = [...new Set(nodes.map((a) => a.role ?? ""))];
  const groups = roles.map((role) => nodes.filter((a) => (a.role ?? "") === role));
  const upright = width < 32 * rem;
  const longest = Math.max(...groups.map((g) => g.length));
  const [n, half] = [nodes.length, Math.ceil(nodes.length / 2)];
  let [across, down] = n > 5 ? [half, 2] : [n > 2 ? 2.7 : 2.5, n > 4 ? 3 : 2.3];
  if (roles.length > 1) [across, down] = upright ? [longest, roles.length] : [roles.length * 1.4, longest];
  else if (upright && n > 5) [across, down] = [2.7, half];
  const wanted = Math.min(width / across / 11, height / down / 6.6, 1.2 * rem);
  const em = Math.max(smallest * rem, wanted * 0.92 ** shrunk);
  const w = Math.min(
    (roles.length > 1 ? 10.5 : 11.6) * em,
    (width - em) / across - (n > 5 && roles.length === 1 && !upright ? 1.8 : 0.6) * em,
  );
  const room = { x: width / 2, y: height / 2, w: width, h: height };
  const layout: Layout = {
    em,
    tight: w < 9.4 * em,
    boxes: new Map(),
    headings: [],
    room,
    upright,
    gap: width,
  };
  const h = Math.min(6 * em, room.h / down);
  const put = (a: Actor, x: number, y: number) =>
    layout.boxes.set(a.name, { x, y, w, h: heights[a.name] ?? h });
  if (roles.length === 1) {
    const rowPitch = Math.max(12 * em, ...nodes.map((a) => (heights[a.name] ?? 0) + em));
    const spanY = Math.min(room.h - h - 1.6 * em, 2 * rowPitch);
    const spanX = Math.min(width - w - (upright ? 1.8 : 3) * em, Math.max(28 * em, across * 13 * em));
    ring(n, upright).forEach((p, i) => {
      const a = nodes[i] as Actor;
      const margin = (heights[a.name] ?? h) / 2 + 0.8 * em;
      put(a, room.x + (p.x - 0.5) * spanX, clamp(margin, room.y + (p.y - 0.5) * spanY, height - margin));
    });
    return layout;
  }
  const tallest = groups.map((group) => Math.max(...group.map((a) => heights[a.name] ?? h)));
  const between = (room.h - 1.2 * em - tallest.reduce((a, b) => a + b)) / (groups.length - 1);
  const span = Math.min(width - w - 2.4 * em, roles.length * 19 * em);
  layout.gap = upright ? (between > 6 * em ? width / 2 : 0) : span / (groups.length - 1) - w;
  let top = 0.6 * em;
  groups.forEach((group, g) => {
    const x = room.x + (g / (groups.length - 1) - 0.5) * span;
    const step = upright
      ? Math.min((width - em) / group.length, w + 5 * em)
      : Math.min((room.h - 2 * em) / group.length, 8.5 * em);
    group.forEach((a, i) => {
      const offset = (i - (group.length - 1) / 2) * step;
      if (upright) put(a, room.x + offset, top + (tallest[g] ?? h) / 2);
      else put(a, x, room.y + 0.8 * em + offset);
    });
    top += (tallest[g] ?? h) + between;
    const text = `${roles[g]}${group.length > 1 && !roles[g]?.includes(" ") ? "s" : ""}`;
    if (!upright) layout.headings.push({ text, x, y: 0.9 * em });
  });
  return layout;
}

export const overlap = (a: Box, b: Box) =>
  Math.max(0, (a.w + b.w) / 2 - Math.abs(a.x - b.x)) * Math.max(0, (a.h + b.h) / 2 - Math.abs(a.y - b.y));

/** Whether nodes lie on each other. */
export function cramped({ boxes, em }: Layout): boolean {
  const all = [...boxes.values()];
  return all.some((a, n) => all.slice(n + 1).some((b) => overlap({ ...a, h: a.h + 0.8 * em }, b) > 0));
}

/** How far the nodes that lie on each other reach into each other, from above. It is 0 if none do. */
export function covered({ boxes }: Layout): number {
  const all = [...boxes.values()];
  const depth = (a: Box, b: Box) => (overlap(a, b) > 0 ? (a.h + b.h) / 2 - Math.abs(a.y - b.y) : 0);
  return Math.max(0, ...all.flatMap((a, n) => all.slice(n + 1).map((b) => depth(a, b))));
}

/** The free place that is nearest to the wanted one. */
export function settle(wanted: Box, taken: Box[], room: Box): Box {
  const [step, reach] = [8, 24];
  const near = {
    ...wanted,
    x: clamp(wanted.w / 2, wanted.x, room.w - wanted.w / 2),
    y: clamp(wanted.h / 2, wanted.y, room.h - wanted.h / 2),
  };
  if (taken.every((other) => overlap(near, other) === 0)) return near;
  const box = { ...wanted };
  let [best, least] = [wanted, Number.POSITIVE_INFINITY];
  for (let i = -reach; i <= reach; i++) {
    for (let j = -reach; j <= reach; j++) {
      box.x = clamp(wanted.w / 2, wanted.x + i * step, room.w - wanted.w / 2);
      box.y = clamp(wanted.h / 2, wanted.y + j * step, room.h - wanted.h / 2);
      let cost = Math.sqrt((box.x - wanted.x) ** 2 + (box.y - wanted.y) ** 2);
      for (let n = 0; n < taken.length && cost < least; n++) cost += 4 * overlap(box, taken[n] as Box);
      if (cost < least) [best, least] = [{ ...box }, cost];
    }
  }
  return best;
}

/** The point a little outside a box, on the way from its middle to a target. */
export function edge(box: Box, to: Point, gap = 3): Point {
  const [dx, dy] = [to.x - box.x, to.y - box.y];
  const part = Math.min((box.w / 2 + gap) / Math.abs(dx), (box.h / 2 + gap) / Math.abs(dy), 1);
  return { x: box.x + dx * part, y: box.y + dy * part };
}

export const middle = (points: Point[]): Point => ({
  x: points.reduce((sum, p) => sum + p.x, 0) / points.length,
  y: points.reduce((sum, p) => sum + p.y, 0) / points.length,
});

const turn = (a: Point, b: Point, c: Point) => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);

function corners({ x, y, w, h }: Box): Point[] {
  const [dx, dy] = [w / 2 - 6, h / 2 - 6]; // The corners of a node are round.
  return [
    { x: x - dx, y: y - dy },
    { x: x + dx, y: y - dy },
    { x: x + dx, y: y + dy },
    { x: x - dx, y: y + dy },
  ];
}

/** The convex hull, by Andrew's monotone chain. */
function hull(points: Point[]): Point[] {
  const chain = (sorted: Point[]) => {
    const kept: Point[] = [];
    for (const p of sorted) {
      while (kept.length > 1 && turn(kept.at(-2) as Point, kept.at(-1) as Point, p) <= 0) kept.pop();
      kept.push(p);
    }
    return kept.slice(0, -1);
  };
  const sorted = points.toSorted((a, b) => a.x - b.x || a.y - b.y);
  return [...chain(sorted), ...chain(sorted.toReversed())];
}

const path = (points: Point[]) => `M${points.map((p) => `${p.x} ${p.y}`).join("L")}`;

/**
 * The path of a set, for a wide pen. It is the hull of its members if no other node reaches into that.
 * Otherwise it ties the members to a spine, which lies on one side (−1 or 1) of a row or a column.
 * A spine that would leave the room lies on the other side, beyond the spine of another set.
 */
export function outline(members: Box[], others: Box[], side: number, { em, room }: Layout): string {
  const around = hull(members.flatMap(corners));
  const inside = (p: Point) =>
    around.every((a, n) => turn(a, around[(n + 1) % around.length] as Point, p) > 0);
  if (!others.some((box) => [box, ...corners(box)].some(inside))) return `${path(around)}Z`;
  const [first] = members as [Box];
  const tallest = Math.max(...[...members, ...others].map((b) => (b.y === first.y ? b.h : 0)));
  const beside = (at: number, size: number, most: number) => {
    const near = at + side * (size / 2 + 1.5 * em);
    return near === clamp(em, near, most - em) ? near : at - side * (size / 2 + 3.6 * em);
  };
  const spine = members.map((box) => {
    if (members.every((b) => b.x === first.x)) return { x: beside(box.x, box.w, room.w), y: box.y };
    if (members.every((b) => b.y === first.y)) return { x: box.x, y: beside(box.y, tallest, room.h) };
    return members.length + others.length > 5 ? middle([...members, ...others]) : box;
  });
  const ties = members.map((box, n) => `${path(corners(box))}Z${path([box, spine[n] as Point])}`);
  return ties.join("") + path(spine);
}
