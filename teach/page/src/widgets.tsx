// Small components that all parts of the page use.

import type { ButtonHTMLAttributes, ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { Words } from "./stage";
import { busy, halt, notice, sheet, view } from "./state";
import type { Section } from "./types";

export function Button(props: ButtonHTMLAttributes<HTMLButtonElement>) {
  return <button type="button" {...props} />;
}

/** Renders its children again only if a value has changed as JSON. Each view is new, but most of it is equal. */
export function Kept({ unless, children }: { unless: unknown; children: ComponentChildren }) {
  return <>{useMemo(() => children, [JSON.stringify(unless)])}</>;
}

/** A form that hands the values of its fields to a function. */
export function Form(props: { act: (field: (name: string) => string) => void; children: ComponentChildren }) {
  return (
    <form
      class="row"
      onSubmit={(event) => {
        event.preventDefault();
        const data = new FormData(event.currentTarget);
        props.act((name) => String(data.get(name) ?? "").trim());
      }}
    >
      {props.children}
    </form>
  );
}

/** Paragraphs, as Words shows them. Only with terms do their words explain themselves. */
export function Prose({ text, terms }: { text: string; terms?: boolean }) {
  return (
    <>
      {text.split("\n\n").map((p) => (
        <p key={p}>
          <Words text={p} values={view.value?.values} plain={!terms} />
        </p>
      ))}
    </>
  );
}

export function Sections({ sections = [] }: { sections?: Section[] }) {
  return (
    <>
      {sections.map((s) => (
        <details key={s.title} open={s.title !== "All fields"}>
          <summary>{s.title}</summary>
          {s.text && <p>{s.text}</p>}
          {s.rows && (
            <table>
              <thead>
                <tr>
                  {s.head?.map((cell) => (
                    <th key={cell}>{cell}</th>
                  ))}
                </tr>
              </thead>
              <tbody>
                {s.rows.map((row, n) => (
                  <tr key={n}>
                    {row.map((cell, m) => (
                      <td key={m}>{cell}</td>
                    ))}
                  </tr>
                ))}
              </tbody>
            </table>
          )}
        </details>
      ))}
    </>
  );
}

/** The reason why the last request did nothing. */
export function Notice() {
  return (
    <p class="notice" role="alert">
      {notice.value}
    </p>
  );
}

/** The progress of a long run. */
export function Progress() {
  return (
    busy.value && (
      <aside class="busy panel row" aria-label="Progress">
        <label>
          Event {busy.value.event} of {busy.value.of}{" "}
          <progress value={busy.value.event} max={busy.value.of} />
        </label>
        <Button onClick={halt}>Stop</Button>
      </aside>
    )
  );
}

export function show(title: string, body: VNode) {
  notice.value = "";
  sheet.value = { title, body };
}

export function closeSheet() {
  sheet.value = null;
}

/** The one dialog of the page. */
export function Sheet({ title, body }: { title: string; body: VNode }) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const element = dialog.current;
    element?.showModal();
    const first = element?.querySelector<HTMLElement>("[data-first]");
    first?.focus();
    if (first instanceof HTMLInputElement) first.select();
    return () => element?.close(); // That gives the focus back.
  }, []);
  return (
    <dialog
      ref={dialog}
      aria-labelledby="sheet-title"
      onCancel={closeSheet}
      onPointerDown={(event) => event.target === dialog.current && closeSheet()}
    >
      <div>
        <div class="row">
          <h2 id="sheet-title">{title}</h2>
          <Button aria-label="Close" onClick={closeSheet}>
            ✕
          </Button>
        </div>
        <Notice />
        <Progress />
        {body}
      </div>
    </dialog>
  );
}

/** Follows a pointer until it is lifted. */
export function drag(move: (event: PointerEvent) => void, end: (event?: PointerEvent) => void) {
  const listening = new AbortController();
  const finish = (event: PointerEvent) => {
    listening.abort();
    end(event.type === "pointerup" ? event : undefined);
  };
  addEventListener("pointermove", move, listening);
  addEventListener("pointerup", finish, listening);
  addEventListener("pointercancel", finish, listening);
}

export function Choice(props: {
  label: string;
  value: string;
  among: string[];
  caption?: (value: string) => string;
  choose: (value: string) => void;
}) {
  return (
    <select
      aria-label={props.label}
      title={props.label}
      value={props.value}
      onChange={(event) => props.choose(event.currentTarget.value)}
    >
      <Kept unless={[props.among, props.value]}>
        {[...new Set([...props.among, props.value])].map((value) => (
          <option key={value} value={value}>
            {props.caption?.(value) ?? value}
          </option>
        ))}
      </Kept>
    </select>
  );
}
