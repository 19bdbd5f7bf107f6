// The transport, the searches and the branches.

import { useRef } from "preact/hooks";
import { lab } from "./labs";
import { Properties } from "./properties";
import { presenter } from "./settings";
import { order, search, seek, send, toggleSearch, view } from "./state";
import { Button, drag } from "./widgets";

/** A press of this many milliseconds runs until something happens. */
const longPress = 500;

function Next() {
  const held = useRef(false);
  const press = () => {
    held.current = false;
    const timer = setTimeout(() => {
      held.current = true;
      send({ op: "onward" });
    }, longPress);
    drag(
      () => {},
      () => clearTimeout(timer),
    );
  };
  const click = (event: MouseEvent) => (held.current && event.detail > 0) || send({ op: "next" });
  return (
    <Button
      class="main"
      onPointerDown={press}
      onClick={click}
      onContextMenu={(event) => event.preventDefault()}
    >
      next ▶
    </Button>
  );
}

export function Footer() {
  const { event, seen, time, healed, branches, branch, properties } = view.value;
  return (
    <footer>
      <div class="row">
        <Properties />
        <div class="transport row">
          <Button onClick={() => send({ op: "back" })}>◀ back</Button>
          <Next />
          <Button
            aria-label="Run until something happens"
            title="Run until something happens"
            onClick={() => send({ op: "onward" })}
          >
            ▶▶
          </Button>
          {presenter.value && (
            <Button
              onClick={() => {
                presenter.value = false;
              }}
            >
              Leave presenter
            </Button>
          )}
        </div>
        <label class="time row">
          <input
            type="range"
            aria-label="Event"
            min={0}
            max={seen}
            value={event}
            onInput={(e) => seek(e.currentTarget.valueAsNumber)}
          />
          <span>
            event {event} · {time}
          </span>
        </label>
      </div>
      <div class="more row">
        <nav class="row" aria-label="Branches">
          {branches.map((name, n) => (
            <Button
              key={n}
              title={name}
              aria-pressed={n === branch}
              onClick={() => send({ op: "branch", number: n })}
            >
              {name}
            </Button>
          ))}
        </nav>
        <Button disabled={healed} title="End all faults" onClick={() => order("heal")}>
          Heal
        </Button>
        {properties[0]?.standing === "fallen" && !search.value && !lab.value && (
          <Button onClick={() => toggleSearch("shorten")}>Shorten</Button>
        )}
        {!lab.value && (
          <Button onClick={() => toggleSearch("hunt")}>{search.value?.text ?? "Find it for me"}</Button>
        )}
      </div>
    </footer>
  );
}
