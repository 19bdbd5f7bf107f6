// The frame of each screen of a chapter: words at the left, the stage, and the rules so far.

import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { Algorithm, Table, Words } from "../stage";
import { Button, closeSheet, show } from "../widgets";
import { address, type Chapter, chapters, done, type Frame, resuming } from "./course";

/** A link to each chapter. That of the current one begins it again. */
export function Contents({ caption, current }: { caption: (chapter: Chapter) => string; current?: Chapter }) {
  return (
    <ol class="contents">
      {chapters.map((c, n) => (
        <li key={c.name}>
          <a
            href={c === current ? address(c.name) : resuming(c.name)}
            aria-current={c === current ? "step" : undefined}
            onClick={closeSheet}
          >
            <span class={done(c) ? "count done" : "count"}>{n + 1}</span>
            <span>{caption(c)}</span>
            {done(c) && (
              <span class="holds" role="img" aria-label="done">
                ✓
              </span>
            )}
          </a>
        </li>
      ))}
    </ol>
  );
}

function Progress({ chapter }: { chapter: Chapter }) {
  const list = () => show("Paxos step by step", <Contents caption={(c) => c.title} current={chapter} />);
  return (
    <div class="progress">
      <Button class="quiet" aria-haspopup="dialog" onClick={list}>
        Chapter {chapters.indexOf(chapter) + 1} of {chapters.length} ▾
      </Button>
      {chapters.map((c) => (
        <i key={c.name} class={c === chapter ? "current" : done(c) ? "done" : ""} />
      ))}
    </div>
  );
}

/** The heading of a new screen. It takes the focus, so that a reader begins there. A slide's new title does not. */
export function Heading({ text }: { text: string }) {
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => heading.current?.focus({ preventScroll: true }), []);
  useLayoutEffect(() => {
    scrollTo(0, 0);
  }, [text]);
  return (
    <h2 ref={heading} tabIndex={-1}>
      {text}
    </h2>
  );
}

export const Say = ({ text, plain, kind }: { text: string; plain?: boolean; kind?: string }) => (
  <p class={kind}>
    <Words text={text} plain={plain} />
  </p>
);

/** One of several texts, in the room of the longest. So a button below it never moves. */
export const Steady = ({ steps, at }: { steps: { text: string }[]; at: number }) => (
  <div class="steady">
    <Say text={steps[at]?.text ?? ""} plain />
    {steps.map(({ text }) => (
      <Say key={text} text={text} plain kind="unseen" />
    ))}
  </div>
);

export function Screen(props: {
  chapter: Chapter;
  /** The class of the screen. */
  beat: string;
  title: string;
  frame: Frame;
  lead: ComponentChildren;
  stage: ComponentChildren;
  /** It follows the stage on a phone, and the lead elsewhere. */
  children?: ComponentChildren;
}) {
  const { grid, lines, run } = props.frame;
  return (
    <div class={`learn lesson ${props.beat}`}>
      <div class="lead">
        <Progress chapter={props.chapter} />
        <Heading text={props.title} />
        {props.lead}
      </div>
      <div class="show">
        {run && <p class="whose">{run}</p>}
        {props.stage}
      </div>
      <div class="work">{props.children}</div>
      <div class="rules">
        {lines && <Algorithm lines={lines} title="The rules so far (yellow: in use)" />}
        {grid && <Table grid={grid} />}
      </div>
    </div>
  );
}

/** What has just happened, below the stage. */
export function Caption({ text, children }: { text: string; children?: ComponentChildren }) {
  return (
    <div class="under">
      <p class="caption" aria-live="polite">
        <Words text={text} plain />
      </p>
      <div class="row">{children}</div>
    </div>
  );
}
