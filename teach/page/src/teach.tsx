// The door Teach: plans, files to print, labs, and ways to share.

import { embedded, framed, frameOf, hasNotes, plan, presenting } from "./address";
import { followed } from "./doors";
import { showLabs } from "./labs";
import { place } from "./place";
import { Present } from "./present";
import { address, content, view, worded } from "./state";
import type { Lecture, Part } from "./types";
import { Button } from "./widgets";

const clock = (minutes: number) => `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, "0")}`;
const length = (parts: Part[]) => parts.reduce((sum, p) => sum + p.minutes, 0);
const titleOf = (part: Part) =>
  worded(content.stories?.find((s) => s.name === part.story)?.title) || part.title;

function Plan({ lecture }: { lecture: Lecture }) {
  const facts = [
    ["Goal", lecture.summary],
    ["Before", lecture.before],
    ["Homework", lecture.after],
  ].filter(([, text]) => text);
  return (
    <div class="plan">
      <div>
        <dl>
          {facts.map(([name, text]) => (
            <div key={name}>
              <dt class="muted">{name}</dt>
              <dd>{text}</dd>
            </div>
          ))}
        </dl>
        <Button class="main" onClick={() => location.assign(presenting(lecture, 0))}>
          Present the lecture
        </Button>
        <p class="muted">
          Space or a clicker goes on. A shows the answer, {hasNotes && "N your notes, "}and P leaves the
          presenter's view.
        </p>
      </div>
      <ol class="panel" aria-label={lecture.title}>
        {lecture.parts.map((part, n) => (
          <li key={n}>
            <span class="muted">{clock(length(lecture.parts.slice(0, n)))}</span>
            <a class="part" href={presenting(lecture, n)}>
              {part.story ? titleOf(part) : <b>{titleOf(part)}</b>}
            </a>
            {part.page && (
              <a class="muted" href={`${lecture.pdf}#page=${part.page}`} target="_blank" rel="noopener">
                slide {part.page}
              </a>
            )}
          </li>
        ))}
      </ol>
    </div>
  );
}

function Plans({ lectures, chosen }: { lectures: Lecture[]; chosen?: Lecture }) {
  const choose = (name?: string) => {
    plan.value = name;
  };
  return (
    <section aria-labelledby="teach-plans">
      <h2 id="teach-plans">A plan</h2>
      <div class="row">
        {lectures.map((l) => (
          <Button key={l.name} aria-pressed={l === chosen} onClick={() => choose(l.name)}>
            {l.title}
          </Button>
        ))}
      </div>
      {chosen && <Plan lecture={chosen} />}
    </section>
  );
}

function Sharing() {
  const story = content.lecture?.parts.find((p) => p.story)?.story ?? content.stories?.[0]?.name ?? "";
  return (
    <div class="ways">
      {content.labs && (
        <section class="panel" aria-labelledby="teach-labs">
          <h2 id="teach-labs">Homework</h2>
          <p>
            Every story ends with a task, and the address of a solved task holds the solution. In a lab, a
            student writes a part of Paxos in Go, breaks one, or builds a service on the log.
          </p>
          <Button onClick={showLabs}>Labs</Button>
        </section>
      )}
      <section class="panel" aria-labelledby="teach-embed">
        <h2 id="teach-embed">In your course page</h2>
        <p>
          With <code>?embed</code>, any address shows its story without the header.
        </p>
        <input
          class="whole"
          readOnly
          aria-label="HTML for a course page"
          value={frameOf(`#story=${encodeURIComponent(story)}`)}
          onFocus={(event) => event.currentTarget.select()}
        />
      </section>
      <section class="panel" aria-labelledby="teach-folder">
        <h2 id="teach-folder">Your own copy</h2>
        <p>
          <code>paxon teach --out site --for students</code> writes this page as a folder, without notes and
          solutions. It works offline, and on any web server.
        </p>
      </section>
    </div>
  );
}

/** The index of the slide that an address names. */
function slideOf(text: string | null): number {
  if (text === "last") return Infinity;
  return Math.max(1, Number.parseInt(text ?? "", 10) || 1) - 1;
}

export function Teach() {
  const fields = new URLSearchParams(followed.value.hash);
  const lecture = content.lectures?.find((l) => (l.name ?? "") === fields.get("lecture"));
  const n = Number(fields.get("part")) - 1;
  const part = lecture?.parts[n];
  if (lecture && part?.slides) {
    const first = slideOf(fields.get("slide"));
    return <Present key={followed.value} lecture={lecture} n={n} title={titleOf(part) ?? ""} first={first} />;
  }
  const chosen = content.lectures?.find((l) => l.name === plan.value);
  const papers = chosen?.papers ?? content.papers;
  return (
    <div class="door teach">
      {papers && (
        <ul class="ways" aria-label="Files">
          {papers.map((paper) => (
            <li key={paper.file}>
              <a class="panel" href={paper.file} target="_blank" rel="noopener">
                <b>{paper.title}</b> <span class="muted">{paper.text}</span>
              </a>
            </li>
          ))}
        </ul>
      )}
      {content.lectures && <Plans lectures={content.lectures} chosen={chosen} />}
      <Sharing />
    </div>
  );
}

/** The way from a frame to the whole page, at the same moment. */
export function Unframe() {
  if (!embedded) return null;
  const here = place.value === "run" && view.value ? address() : location.href;
  return (
    <aside class="unframe" aria-label="Paxon">
      <a href={framed(here, false)} target="_blank" rel="noopener">
        Open in Paxon ↗
      </a>
    </aside>
  );
}
