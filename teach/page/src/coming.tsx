// The list of the events that can happen.

import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { order, selected, send, view } from "./state";
import type { Coming } from "./types";
import { Button, drag, Sections, show } from "./widgets";

function Verbs({ event, most, now = "now" }: { event: Coming; most?: number; now?: string }) {
  const captions: Record<string, string> = { now, lose: "lose", double: "again", hold: "later" };
  return (
    <>
      {event.can
        ?.filter((verb) => captions[verb])
        .slice(0, most)
        .map((verb) => (
          <Button
            key={verb}
            aria-label={`${captions[verb]}: ${event.text}`}
            onClick={() => order(`${verb} ${event.key}`)}
          >
            {captions[verb]}
          </Button>
        ))}
    </>
  );
}

/** Opens the details of an arrow, or of a coming event with all that can be done to it. */
export function explain(key: string) {
  const event = view.value.coming?.find((c) => c.key === key);
  show(
    event?.text ?? "A message",
    <>
      <div class="row">{event && <Verbs event={event} />}</div>
      <Sections sections={send({ op: "explain", text: key }).sections} />
    </>,
  );
}

/** Opens the messages of a broadcast, which the stage shows as one. */
export function showBundle(keys: string[]) {
  const events = view.value.coming?.filter((c) => keys.includes(c.key)) ?? [];
  show(
    "Messages in flight",
    <ul class="list">
      {events.map((event) => (
        <li key={event.key} class="row">
          <span class="what">{event.text}</span>
          <Verbs event={event} now="deliver" />
        </li>
      ))}
    </ul>,
  );
}

/** The coming events that take orders. */
export const choices = () => view.value.coming?.filter((c) => c.kind !== "plan") ?? [];

/** Puts an event into the place of another. */
export function reorder(key: string, other: string) {
  const keys = choices().map((c) => c.key);
  if (key !== other && keys.includes(other)) {
    order(`move ${key} ${keys.indexOf(other) < keys.indexOf(key) ? "before" : "after"} ${other}`);
  }
}

function Unfold({ caption }: { caption: string }) {
  const { unfolded } = view.value;
  return (
    <Button
      aria-pressed={Boolean(unfolded)}
      onClick={() => send({ op: "unfold", number: Number(!unfolded) })}
    >
      {caption}
    </Button>
  );
}

/** A recording has the text of its present step in place of the list. */
export function Step() {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: Keys must reach what scrolls.
    <section class="coming wanted step" tabIndex={0} aria-labelledby="coming-title">
      <h2 id="coming-title">This step in run.txt</h2>
      <pre>{view.value.step}</pre>
      <Unfold caption="Repeated messages" />
    </section>
  );
}

export function ComingList() {
  const { coming = [], folded = 0 } = view.value;
  const list = useRef<HTMLOListElement>(null);
  const [over, setOver] = useState("");
  const chosen = coming.find((c) => c.key === selected.value);
  useLayoutEffect(() => {
    if (chosen) list.current?.querySelector(".chosen")?.scrollIntoView({ block: "nearest" });
  }, [chosen]);
  const under = (e: PointerEvent) =>
    document.elementFromPoint(e.clientX, e.clientY)?.closest("li")?.dataset.key ?? "";
  const lift = (key: string) => {
    selected.value = key;
    drag(
      (event) => setOver(under(event)),
      (event) => {
        setOver("");
        if (event) reorder(key, under(event));
      },
    );
  };
  return (
    <section class={`coming ${chosen ? "wanted" : ""}`} aria-labelledby="coming-title">
      <h2 id="coming-title">Can happen next</h2>
      <p class="spoken" aria-live="polite">
        {chosen?.text ?? selected.value}
      </p>
      <ol ref={list}>
        {coming.map((c, n) => (
          <li
            key={c.key}
            data-key={c.key}
            class={`${c === chosen ? "chosen" : ""} ${c.key === over ? "over" : ""}`}
          >
            <span
              class={`grip ${c.kind}`}
              title="Drag to reorder"
              onPointerDown={() => c.kind !== "plan" && lift(c.key)}
            >
              {n + 1}
            </span>
            <span class="what">
              {c.kind === "plan" && <b>planned: </b>}
              {c.held && <b>held: </b>}
              {c.text}
            </span>
            <Verbs event={c} most={2} />
            {c.kind !== "plan" && (
              <Button aria-label={`More: ${c.text}`} onClick={() => explain(c.key)}>
                ⋯
              </Button>
            )}
          </li>
        ))}
      </ol>
      {coming.length === 0 && <p>Nothing is in flight. Give a process work, or crash it.</p>}
      <Unfold caption={`Heartbeats and the like${folded > 0 ? ` (${folded})` : ""}`} />
    </section>
  );
}
