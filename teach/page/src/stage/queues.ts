// Messages that wait in front of their receivers. Each sender has a fixed place there, so a student who
// delivers them by hand sees at once where each goes.

import type { Flight } from "./flights";
import { type Box, edge, type Layout, middle } from "./geometry";
import type { Actor, Message } from "./scene";

const target = 46; // The distance of two places. A finger needs 44 pixels.

/** Places the messages of a scene with two roles. Those to the first role rest half way. */
export function queue(messages: Message[], nodes: Actor[], { boxes, em, upright }: Layout): Flight[] {
  const senders = nodes.filter((a) => a.role === nodes[0]?.role).map((a) => a.name);
  const receivers = nodes.filter((a) => !senders.includes(a.name)).map((a) => boxes.get(a.name) as Box);
  const top = Math.min(...receivers.map((b) => b.y - b.h / 2));
  return messages.map((message) => {
    const [from, to] = [message.from, message.to].map((name) => boxes.get(name)) as [Box, Box];
    const n = senders.indexOf(message.from);
    const side = n - (senders.length - 1) / 2;
    let at = { x: to.x - to.w / 2 - 6.3 * em, y: to.y + side * target };
    if (upright) at = { x: to.x, y: top - 1.1 * em - (senders.length - 0.5 - n) * target };
    if (n < 0 || senders.includes(message.to)) at = middle([edge(from, to), edge(to, from)]);
    return { message, at: { ...at, w: 0, h: 0 }, bundle: [message] };
  });
}
