// The text above the lanes: a step of a story, or the verdict of a lab.

import { useLayoutEffect, useState } from "preact/hooks";
import { embedded, inLecture } from "./address";
import { own, solutionOf } from "./attempts";
import { enter } from "./doors";
import { served } from "./engine";
import { FreePlay } from "./free";
import { LabTask, lab } from "./labs";
import { Need } from "./needs";
import { storyProgress } from "./place";
import { notes } from "./settings";
import { Goals, Words } from "./stage";
import {
  answer,
  answered,
  asking,
  content,
  leave,
  nextStory,
  revealed,
  seek,
  send,
  tell,
  turn,
  view,
} from "./state";
import type { Answer, Telling, Verdict } from "./types";
import { Button, Prose } from "./widgets";

function Answers({ answers }: { answers: Answer[] }) {
  const chosen = answers[answered.value];
  return (
    <>
      {answers.map((a, n) => (
        <Button key={a.text} class="answer" aria-pressed={a === chosen} onClick={() => answer(n)}>
          <Words text={a.text} values={view.value.values} plain />
        </Button>
      ))}
      {chosen && (
        <p class="why">
          {revealed.value ? (
            <b>
              The answer: <Words text={`${chosen.text}.`} values={view.value.values} plain />
            </b>
          ) : (
            <b class={chosen.right ? "holds" : "fallen"}>{chosen.right ? "✓ Right." : "✗ Wrong."}</b>
          )}{" "}
          <Words text={chosen.why ?? ""} values={view.value.values} plain />
        </p>
      )}
    </>
  );
}

/** A button that has gone takes the focus with it. The heading of the step then gets it. */
function useFocusAfter(...changes: unknown[]) {
  useLayoutEffect(() => {
    if (document.activeElement !== document.body || embedded) return;
    document.getElementById("banner-title")?.focus({ preventScroll: true });
  }, changes);
}

function Task({ story }: { story: Telling }) {
  const [taken, setTaken] = useState(0);
  useFocusAfter(taken, story.solving);
  const { goals, hints = [], solved, earned, lost, solving, solvable, how, borrowed, attempt } = story;
  const spoiled = goals?.some((goal) => goal.state === "spoiled");
  const solution = solutionOf(story.name);
  // Beside a run that is not the student's, Again would discard the attempt unseen.
  const [caption, op] = borrowed && attempt ? ["Your attempt", "turn"] : ["Again", "again"];
  return (
    <>
      {how ? (
        <Prose text={`*A solution:* ${how}`} />
      ) : (
        taken > 0 && !solved && <Prose text={`*Hint:* ${hints[taken - 1]}`} />
      )}
      {lost && !spoiled && (
        <p class="spoiler dead-end">
          <Words text={`This run can no longer solve the task. ${lost}`} values={view.value.values} plain />
        </p>
      )}
      <div class="row">
        {goals && <Goals goals={goals} onEvent={seek} />}
        {earned && <b class="holds solved">✓ Solved.</b>}
        {!earned && solved && <b class="holds solved">✓ That solves it, but earns nothing.</b>}
        {!solved && !solving && story.needs?.map((need) => <Need key={need} of={need} />)}
        <Button class={spoiled || lost ? "main" : ""} onClick={() => send({ op })}>
          {caption}
        </Button>
        {taken < hints.length && !solved && !solving && (
          <Button data-hint onClick={() => setTaken(taken + 1)}>
            {taken ? "Another hint" : "Hint"}
          </Button>
        )}
        {solution && !earned && (
          <Button onClick={() => leave({ op: "visit", text: solution })}>Your solution</Button>
        )}
        {solvable && !solving && (
          <Button class="quiet" onClick={() => send({ op: "solve" })}>
            Show a solution
          </Button>
        )}
      </div>
    </>
  );
}

/** The way out of a task. It takes the place of Continue, so it ignores the second half of a double click. */
function Beyond({ story }: { story: Telling }) {
  const around = inLecture(story.name);
  const next = nextStory();
  const finished = story.solved || !story.goals;
  const go = (event: MouseEvent) => {
    if (event.detail > 1) return;
    if ((story.earned && own) || !story.goals) storyProgress.close(story.name);
    if (around) turn(1);
    else if (next) tell(next);
    else enter("playground");
  };
  const slides = around?.next?.slides;
  const last = around ? !around.next && "End the lecture" : !next && "To the map";
  return (
    <Button class={finished && !slides ? "main beyond" : "beyond"} onClick={go}>
      {last || (slides ? "Next slide" : "Next story")}
    </Button>
  );
}

/** The one main button of a step. */
function Onward({ story }: { story: Telling }) {
  const caption = story.away
    ? "Back to the story"
    : asking()
      ? "Show the answer"
      : view.value.left
        ? "Skip"
        : "Continue";
  return (
    <Button class="main onward" onClick={() => turn(1)}>
      {caption}
    </Button>
  );
}

function Step({ story }: { story: Telling }) {
  const task = story.step === story.steps;
  const heading = task ? "Now you" : story.heading;
  const around = inLecture(story.name);
  const part = story.step === 1 ? around?.part : undefined;
  useFocusAfter(story.name, task);
  return (
    <section class="banner story" aria-labelledby="banner-title">
      <h2 id="banner-title" class="eyebrow" tabIndex={-1}>
        <span class="title">{story.title} · </span>
        {story.step}/{story.steps}
        {heading && <b> · {heading}</b>}
      </h2>
      <div aria-live="polite">
        <div class="thought">
          <Prose text={story.text} terms />
        </div>
        {story.answers && !story.away && (
          <div class="row">
            <Answers answers={story.answers} />
          </div>
        )}
        {task && <Task key={story.name} story={story} />}
        {notes.value && (
          <p class="muted">Notes: {[part?.notes, story.notes].join(" ").trim() || "none for this step."}</p>
        )}
      </div>
      <div class="row turns">
        <Button
          aria-label="Previous sentence"
          disabled={story.step === 1 && !around?.before}
          onClick={() => turn(-1)}
        >
          ‹
        </Button>
        {task ? <Beyond story={story} /> : <Onward story={story} />}
      </div>
    </section>
  );
}

function Judgement({ verdict }: { verdict: Verdict }) {
  const [taken, setTaken] = useState(0);
  const { hints = [] } = verdict;
  const hint = () => {
    setTaken(taken + 1);
    if (served) navigator.sendBeacon(`hint?n=${taken + 1}`);
  };
  return (
    <section class="banner" aria-labelledby="banner-title">
      <div aria-live="polite">
        <h2 id="banner-title" class={verdict.passed ? "holds" : "fallen"}>
          {verdict.passed ? "✓" : "✗"} {verdict.title}
        </h2>
        <Prose text={verdict.text} />
        {verdict.output && <pre>{verdict.output}</pre>}
        {verdict.question && (
          <div class="thought">
            <Prose text={verdict.question} />
          </div>
        )}
        {hints.slice(0, taken).map((text, n) => (
          <Prose key={text} text={`*Hint ${n + 1}:* ${text}`} />
        ))}
      </div>
      {taken < hints.length && (
        <Button onClick={hint}>
          Hint {taken + 1} of {hints.length}
        </Button>
      )}
    </section>
  );
}

export function Banner() {
  const { story, judged } = view.value;
  if (story) return <Step story={story} />;
  const judgement = judged && (view.value.seen > 0 || content.verdict?.output);
  if (lab.value && !judgement) return <LabTask of={lab.value} />;
  if (judged && content.verdict) return <Judgement verdict={content.verdict} />;
  return <FreePlay />;
}
