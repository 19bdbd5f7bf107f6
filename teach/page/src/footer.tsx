// The transport, the searches and the branches.

import { useRef } from "preact/hooks";
import { lab } from "./labs";
import { showActions } from "./process";
import { Properties } from "./properties";
import { search, toggleSearch } from "./search";
import { look, presenter } from "./settings";
import { Player } from "./stage";
import { atEnd, detailed, ended, order, playing, recorded, seek, send, togglePlay, view } from "./state";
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
      class={view.value.story || view.value.seen === 0 ? "next" : "next main"}
      disabled={ended()}
      onPointerDown={press}
      onClick={click}
      onContextMenu={(event) => event.preventDefault()}
    >
      next ▶
    </Button>
  );
}

export function toggleLook() {
  look.value = detailed.value ? "stage" : "events";
}

function Steps() {
  const { event, seen, time } = view.value;
  return (
    <>
      <div class="transport row">
        <Button disabled={recorded.value && event === 0} onClick={() => send({ op: "back" })}>
          ◀ back
        </Button>
        <Next />
        <Button
          class="far"
          disabled={ended()}
          aria-label="Run until something happens"
          title="Run until something happens"
          onClick={() => send({ op: "onward" })}
        >
          ▶▶
        </Button>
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
    </>
  );
}

function Branches() {
  const { healed, branches, branch, properties, hunted } = view.value;
  return (
    <div class="more row">
      <Properties />
      <nav class="row branches" aria-label="Branches">
        {branches.map((name, n) => (
          <Button
            key={n}
            class="quiet"
            title={name}
            aria-pressed={n === branch}
            onClick={() => send({ op: "branch", number: n })}
          >
            {name}
          </Button>
        ))}
      </nav>
      <Button
        class="quiet"
        disabled={healed}
        title="End all faults, and judge progress"
        onClick={() => order("heal")}
      >
        Heal all faults
      </Button>
      {properties[0]?.standing === "fallen" && !search.value && !lab.value && (
        <Button class="quiet" onClick={() => toggleSearch("shorten")}>
          Shorten
        </Button>
      )}
      {!lab.value && (hunted || search.value) && (
        <Button
          class="quiet"
          title="Search random runs for one that breaks a property"
          onClick={() => toggleSearch("hunt")}
        >
          {search.value || "Find it for me"}
        </Button>
      )}
    </div>
  );
}

/** A step of a story has only the player. Its task has the transport, and free play has all. */
export function Footer() {
  const { story, records } = view.value;
  const told = story && story.step < story.steps && !story.away && !detailed.value;
  const leave = () => {
    presenter.value = false;
  };
  return (
    <footer class={told ? "told" : ""}>
      <div class="row controls">
        {!records && (
          <Player playing={playing.value} onToggle={togglePlay} label={atEnd() ? "Play again" : "Play"} />
        )}
        {!told && <Steps />}
        <div class="row looks">
          {!told && !recorded.value && <Button onClick={showActions}>Act…</Button>}
          {!recorded.value && (
            <Button class="quiet" onClick={toggleLook}>
              {detailed.value ? "Stage" : "Every event"}
            </Button>
          )}
          {presenter.value && (
            <Button class="quiet" onClick={leave}>
              Leave presenter
            </Button>
          )}
        </div>
      </div>
      {recorded.value ? <Properties /> : (!story || story.away || detailed.value) && <Branches />}
    </footer>
  );
}
