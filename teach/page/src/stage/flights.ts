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
  const former = (bundle: Message[]) => before.find((f) => f.message.key === bundle[0]?.key)?.at;
  const ordered = [...bundles.values()].sort((a, b) => Number(!former(a)) - Number(!former(b)));
  return ordered.flatMap((bundle) => {
    const [m] = bundle as [Message];
    const from = boxes.get(m.from) as Box;
    const ends = middle(bundle.map((each) => edge(boxes.get(each.to) as Box, from)));
    const start = edge(from, ends);
    const part = bundle.length > 1 ? 0.35 : 0.5;
    const wanted: Point = former(bundle) ?? {
      x: start.x + (ends.x - start.x) * part,
      y: start.y + (ends.y - start.y) * part,
    };
    const brief = crowded && Boolean(m.values);
    const values = (m.values ?? []).reduce((sum, v) => sum + 0.62 * v.length + 1.1, 0);
    const w =
      ((brief ? 0 : 0.58 * (m.text + (m.after ?? "")).length) +
        values +
        (bundle.length > 1 ? 1.6 : 0) +
        1.4) *
      em;
    const at = settle({ x: wanted.x, y: wanted.y, w, h: Math.max(2.2 * em, 30) }, taken, room);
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
