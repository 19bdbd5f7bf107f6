// The places at which messages rest, and the messages that have just ended.

import { type Box, edge, type Layout, middle, type Point, settle } from "./geometry";
import type { Message } from "./scene";

export interface Flight {
  message: Message;
  at: Box;
  /** The messages that rest at this place: those of one broadcast, if the stage is crowded. */
  bundle: Message[];
  /** It shows only its values. */
  brief: boolean;
  fate?: "arrived" | "lost";
}

/** A far point in the direction of a broadcast. Between roles, that is straight across. */
function heading(from: Box, ends: Point, { gap, room, headings }: Layout): Point {
  const [dx, dy] = [ends.x - from.x, ends.y - from.y];
  if (gap === room.w) return { x: from.x + 9 * dx, y: from.y + 9 * dy };
  if (headings.length > 0) return { x: from.x + (dx < -1 ? -room.w : room.w), y: from.y };
  return { x: from.x, y: from.y + (dy < -1 ? -room.h : room.h) };
}

/** Gives each message its place. One that was in flight before keeps its own, if nothing has taken it. */
export function rest(messages: Message[], layout: Layout, before: Flight[], bundling: boolean): Flight[] {
  const { boxes, em, room } = layout;
  const fitting = room.w < 36 * em ? 3 : 6;
  const bundles = new Map<string, Message[]>();
  for (const m of messages.filter((m) => boxes.has(m.from) && boxes.has(m.to))) {
    const id =
      bundling && messages.length > fitting ? [m.from, m.text, m.values, m.after, m.held].join() : m.key;
    bundles.set(id, [...(bundles.get(id) ?? []), m]);
  }
  const crowded = bundles.size > fitting + (fitting > 3 ? 3 : 1);
  const taken = [...boxes.values()].map((b) => ({ ...b, w: b.w + 0.8 * em, h: b.h + 0.8 * em }));
  for (const { x, y, text } of layout.headings) taken.push({ x, y, w: 0.6 * em * text.length, h: 1.3 * em });
  const former = (bundle: Message[]) => before.find((f) => f.message.key === bundle[0]?.key)?.at;
  const ordered = [...bundles.values()].sort((a, b) => Number(!former(a)) - Number(!former(b)));
  return ordered.flatMap((bundle) => {
    const [m] = bundle as [Message];
    const from = boxes.get(m.from) as Box;
    const width = (text: string) => {
      const values = (m.values ?? []).reduce((sum, v) => sum + 0.66 * v.length + 1.1, 0);
      return (0.58 * text.length + values + (bundle.length > 1 ? 1.6 : 0) + 1.4) * em;
    };
    const text = m.text + (m.after ?? "");
    const narrow = bundles.size > (layout.gap ? 1 : 2) && width(text) > layout.gap - em;
    const brief = bundling && Boolean(m.values) && (crowded || narrow);
    const size = { w: width(brief ? "" : text), h: Math.max(2.2 * em, 30) };
    const ends = middle(bundle.map((each) => edge(boxes.get(each.to) as Box, from)));
    // A broadcast rests beside its sender, and any other message half way.
    const beside = edge({ ...from, w: from.w + size.w, h: from.h + size.h }, heading(from, ends, layout), em);
    const wanted = former(bundle) ?? (bundle.length > 1 ? beside : middle([edge(from, ends), ends]));
    const at = settle({ x: wanted.x, y: wanted.y, ...size }, taken, room);
    taken.push(at);
    return bundle.map((message) => ({ message, at, bundle, brief }));
  });
}

/** The flights that a scene has ended. */
export function ended(before: Flight[], messages: Message[], lost: string[]): Flight[] {
  return before
    .filter((f) => !messages.some((m) => m.key === f.message.key))
    .map((f) => ({ ...f, bundle: [f.message], fate: lost.includes(f.message.key) ? "lost" : "arrived" }));
}
