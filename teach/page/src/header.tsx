// The doors, the menus and the settings.

import { useRef, useState } from "preact/hooks";
import { type Door, door, enter } from "./doors";
import { showExports, showLink } from "./exports";
import { showLabs } from "./labs";
import { showHelp } from "./menus";
import { place } from "./place";
import { enlarge, invert, presenter, words } from "./settings";
import { content, recorded, send, view } from "./state";
import { Button, Choice, show } from "./widgets";

function Settings() {
  const say = (text: string) => {
    words.value = text;
    send({ op: "words", text });
  };
  return (
    <div class="row">
      {!(recorded.value && place.value === "run") && (
        <Choice
          label="Words"
          value={words.value}
          among={["paper", "lamport"]}
          caption={(name) => (name === "paper" ? "The paper's words: READ" : "Textbook words: Prepare")}
          choose={say}
        />
      )}
      <Button title="Smaller letters" onClick={() => enlarge(-1)}>
        A−
      </Button>
      <Button title="Larger letters" onClick={() => enlarge(1)}>
        A+
      </Button>
      <Button onClick={invert}>Light or dark</Button>
    </div>
  );
}

function Tools() {
  const [expanded, setExpanded] = useState(false);
  const present = () => {
    presenter.value = true;
  };
  const menu = useRef<HTMLButtonElement>(null);
  const choose = (act: () => void) => {
    if (expanded) menu.current?.focus(); // A sheet returns the focus there.
    setExpanded(false);
    act();
  };
  const running = place.value === "run";
  const tools: [caption: string, offered: unknown, act: () => void][] = [
    ["Stories", running && content.stories, () => enter("playground")],
    ["Labs", content.labs, showLabs],
    ["Presenter", running, present],
    ["Link", running, showLink],
    ["Export", running, showExports],
    ["Settings", true, () => show("Settings", <Settings />)],
    ["Help", true, showHelp],
  ];
  return (
    <>
      <button
        type="button"
        ref={menu}
        class="menu quiet"
        aria-label="Menu"
        aria-expanded={expanded}
        onClick={() => setExpanded(!expanded)}
      >
        ☰
      </button>
      <div class={`tools row ${expanded ? "expanded" : ""}`}>
        {tools.map(
          ([caption, offered, act]) =>
            offered && (
              <Button key={caption} class="quiet" onClick={() => choose(act)}>
                {caption}
              </Button>
            ),
        )}
      </div>
    </>
  );
}

const doors: [Door, string][] = [
  ["learn", "Learn"],
  ["playground", "Playground"],
  ["teach", "Teach"],
];

export function Header() {
  return (
    <header class="row">
      <h1>Paxon</h1>
      <nav class="doors" aria-label="Doors">
        {doors.map(([name, caption]) => (
          <Button
            key={name}
            class="quiet"
            aria-current={door.value === name ? "page" : undefined}
            onClick={() => enter(name)}
          >
            {caption}
          </Button>
        ))}
      </nav>
      {door.value === "playground" && view.value && <Tools />}
    </header>
  );
}
