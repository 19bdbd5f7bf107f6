// The choice of the composition, the menus and the settings.

import { useState } from "preact/hooks";
import { type Door, door, enter } from "./doors";
import { showExports, showLink } from "./exports";
import { showLabs } from "./labs";
import { showHelp, showStories } from "./menus";
import { enlarge, invert, presenter, words } from "./settings";
import { content, leave, send, variants, view } from "./state";
import { Button, Kept } from "./widgets";

function Choice(props: {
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

function Tools() {
  const { variant, level, processes } = view.value;
  const [expanded, setExpanded] = useState(false);
  const open = (text: string) => leave({ op: "open", text });
  const say = (text: string) => {
    words.value = text;
    send({ op: "words", text });
  };
  return (
    <>
      {content.stories && <Button onClick={showStories}>Stories</Button>}
      {content.labs && <Button onClick={showLabs}>Labs</Button>}
      <Button class="menu" aria-expanded={expanded} onClick={() => setExpanded(!expanded)}>
        Menu
      </Button>
      <div class={`tools row ${expanded ? "expanded" : ""}`}>
        <Choice
          label="Composition"
          value={variant}
          among={variants.value}
          choose={(name) => open(`${name} ${level}`)}
        />
        <Choice
          label="Level"
          value={level}
          among={["register", "consensus", "leader", "all"]}
          caption={(name) => (name === "all" ? "all parts" : name)}
          choose={(name) => open(`${variant} ${name} ${processes}`)}
        />
        <Choice
          label="Processes"
          value={String(processes)}
          among={[..."23456789"]}
          caption={(n) => `n = ${n}`}
          choose={(n) => open(`${variant} ${level} ${n}`)}
        />
        <Button class="last" onClick={() => open(`${variant} ${level} ${processes}`)}>
          New
        </Button>
        <Choice
          label="Words"
          value={words.value}
          among={["paper", "lamport"]}
          caption={(name) => (name === "paper" ? name : "Lamport")}
          choose={say}
        />
        <Button title="Smaller letters" onClick={() => enlarge(-1)}>
          A−
        </Button>
        <Button title="Larger letters" onClick={() => enlarge(1)}>
          A+
        </Button>
        <Button aria-label="Light or dark" onClick={invert}>
          ◐
        </Button>
        <Button
          onClick={() => {
            presenter.value = true;
          }}
        >
          Presenter
        </Button>
        <Button onClick={showLink}>Link</Button>
        <Button onClick={showExports}>Export</Button>
        <Button onClick={showHelp}>Help</Button>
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
