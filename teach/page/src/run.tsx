// The screen of a run: the stage with its panels and its record, or the lanes with every event.

import { signal } from "@preact/signals";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { Banner } from "./banner";
import { Cards } from "./cards";
import { ComingList, Step, showBundle } from "./coming";
import { Footer } from "./footer";
import { Lanes } from "./lanes";
import { crash, recover } from "./process";
import { Fall } from "./properties";
import { RecordView } from "./record";
import { Algorithm, Stage, Table, useBeat, Words } from "./stage";
import { useSize } from "./stage/size";
import { beat, commit, detailed, jumped, order, playing, recorded, selected, sheet, view } from "./state";
import type { Record } from "./types";
import { Button, Notice, show } from "./widgets";

/** Whether a media query matches, also after the device has been turned. */
function matching(query: string) {
  const list = matchMedia(query);
  const matches = signal(list.matches);
  list.addEventListener("change", () => {
    matches.value = list.matches;
  });
  return matches;
}

// These are as in run.css. Both pages may scroll, and only a screen reader gets a phone's sentence.
const phone = matching("(width < 760px), (height < 500px)");
const low = matching("(height < 700px)");

/** The words of a plain one take no taps. */
function Sentence({ plain }: { plain?: boolean }) {
  const { sentence, values, event, story } = view.value;
  return (
    <p class="sentence" aria-live={playing.value ? "off" : "polite"}>
      {(event > 0 || !story) && <Words text={sentence} values={values} plain={plain} />}
    </p>
  );
}

function Events() {
  const { picture, beside } = view.value;
  if (beside) {
    return (
      <div class="events sides" style={{ "--lanes": Math.max(...beside.map((p) => p.lanes.length)) }}>
        {beside.map((p, n) => (
          <figure key={n}>
            <figcaption>{p.name}</figcaption>
            <Lanes picture={p} still />
          </figure>
        ))}
      </div>
    );
  }
  return (
    <>
      <Sentence />
      <Fall />
      <div class={picture.dense ? "events dense" : "events"} style={{ "--lanes": picture.lanes.length }}>
        <Cards />
        <Lanes picture={picture} />
        {recorded.value ? <Step /> : <ComingList />}
      </div>
    </>
  );
}

/** The runs of a story at one scale. */
function Comparison({ records }: { records: Record[] }) {
  const columns = Math.max(4, ...records.map((r) => r.to - r.from + 0.5));
  return (
    <div class="comparison">
      {records.map((record, n) => (
        <figure key={n} class="panel">
          <figcaption>{record.name}</figcaption>
          <RecordView record={record} columns={columns} />
        </figure>
      ))}
    </div>
  );
}

function Panels() {
  const { grids = [], algorithm, fall } = view.value;
  const [other, setOther] = useState(false);
  const [whole, setWhole] = useState(false); // The panel then scrolls, and hides no rule.
  const [grid, hidden] = other && grids[1] ? [grids[1], grids[0]] : grids;
  const { ref, width, height, em } = useSize<HTMLElement>();
  // There are three ways to save room: smaller letters, fewer rules, and no rules. The first that is enough applies.
  useLayoutEffect(() => {
    const element = ref.current as HTMLElement;
    const fits = () =>
      element.scrollHeight <= element.clientHeight && element.scrollWidth <= element.clientWidth;
    const lastFirst = (selector: string) => [...element.querySelectorAll<HTMLElement>(selector)].reverse();
    for (const rule of lastFirst(".algorithm li")) rule.hidden = false;
    for (let saving = 0; saving <= (whole && !fall ? 1 : 3); saving++) {
      element.dataset.saving = "123".slice(0, saving);
      if (saving === 2) {
        const leastNeededFirst = [
          "li.resting:not(.kept)",
          "li.resting.kept",
          "li.acting:not(.kept)",
          "li.acting.kept:not(.lit)",
        ];
        for (const rule of leastNeededFirst.flatMap(lastFirst)) rule.hidden = !fits();
      }
      if (fits()) break;
    }
  }, [JSON.stringify([grid, algorithm, fall]), whole, width, height, em]);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: Keys must reach what scrolls.
    <section ref={ref} class={fall ? "panels panel telling" : "panels panel"} tabIndex={0} aria-label="Why">
      <Fall />
      {grid && (
        <div class="tables">
          <Table grid={grid} />
          {hidden && (
            <Button
              class="quiet"
              aria-label={hidden.title}
              title={hidden.title}
              onClick={() => setOther(!other)}
            >
              ⇄
            </Button>
          )}
        </div>
      )}
      {algorithm && !fall && (
        <Algorithm {...algorithm}>
          <Button class="quiet unfold" aria-expanded={whole} onClick={() => setWhole(!whole)}>
            {whole ? "Fewer rules" : `All ${algorithm.lines.length} rules`}
          </Button>
        </Algorithm>
      )}
    </section>
  );
}

/** A crash by a tap loses the writes in flight. */
function strike(name: string) {
  const card = view.value.cards.find((c) => c.name === name);
  if (card) (card.down ? recover : crash)({ ...card, unsynced: 0 });
}

/** What a phone has no room for beside the stage. */
function Details() {
  const { record, grids = [], algorithm } = view.value;
  return (
    <div class="details">
      <Sentence />
      <RecordView record={record} />
      {grids.map((grid) => (
        <Table key={grid.title} grid={grid} />
      ))}
      {algorithm && <Algorithm {...algorithm} />}
    </div>
  );
}

/** What a student can do next. */
function gestures(): string {
  const { stage, coming, story } = view.value;
  if (stage.messages) return "Tap a message to deliver it, its ✕ to lose it, and a process to crash it.";
  if (story?.lost && !story.borrowed) return "No message is in flight. Press “Again” to begin anew.";
  if (coming?.some((c) => !c.held && !c.vain))
    return "No message is in flight. Press “next” to let time pass.";
  return "No message is in flight. Give a process work, or tap it to crash or restart it.";
}

/**
 * A message that a key has delivered or lost takes the focus with it. The next message gets it, or "next".
 * Once the task is solved, the way on gets it.
 */
function useKeptFocus() {
  const keyed = useRef(false);
  useLayoutEffect(() => {
    if (keyed.current && document.activeElement === document.body) {
      const next = view.value.story?.solved ? ".beyond" : "button[data-message], .transport .next";
      document.querySelector<HTMLElement>(next)?.focus();
    }
    keyed.current = false;
  }, [view.value]);
  return (event: MouseEvent) => {
    keyed.current = event.detail === 0;
  };
}

function Theatre() {
  const { stage, record, records, story } = view.value;
  const clicked = useKeptFocus();
  const told = story && story.step < story.steps && !story.away;
  if (records) return <Comparison records={records} />;
  return (
    <div class="theatre">
      <div class="boards panel" onClickCapture={clicked}>
        <Stage
          key={story?.name}
          scene={stage}
          grows={phone.value || low.value}
          still={jumped.value}
          chosen={selected.value}
          onNode={strike}
          onMessage={(key) => commit({ op: "deliver", text: key })}
          onLose={(key) => order(`lose ${key}`)}
          discreet={told}
          onBundle={showBundle}
          nodeVerb={(actor) => (actor.down ? "Restart" : "Crash")}
          messageVerb="Deliver"
        />
        <Button class="quiet open-details" onClick={() => show("Record, table and rules", <Details />)}>
          Details
        </Button>
        {!told && <p class="gestures">{gestures()}</p>}
        <Sentence plain={phone.value} />
        <RecordView record={record} />
      </div>
      <Panels />
    </div>
  );
}

export function Run() {
  useBeat(playing.value && !sheet.value, beat);
  return (
    <>
      <main class={detailed.value ? "run" : "run staged"}>
        <Banner />
        <div class="status">{!sheet.value && <Notice />}</div>
        {detailed.value ? <Events /> : <Theatre />}
      </main>
      <Footer />
    </>
  );
}
