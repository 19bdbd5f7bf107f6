// The text above the lanes: a step of a story, or the verdict of a lab.

import { useState } from "preact/hooks";
import { lecture } from "./address";
import { served } from "./engine";
import { LabTask, lab } from "./labs";
import { showStories } from "./menus";
import { notes } from "./settings";
import { answered, content, nextStory, send, tell, turn, view } from "./state";
import type { Answer, Telling, Verdict } from "./types";
import { Button, Prose } from "./widgets";

function Answers({ answers }: { answers: Answer[] }) {
  const chosen = answers[answered.value];
  return (
    <>
      {answers.map((a, n) => (
        <Button
          key={a.text}
          class="answer"
          aria-pressed={a === chosen}
          onClick={() => {
            answered.value = n;
          }}
        >
          {a.text}
        </Button>
      ))}
      {chosen && (
        <p class="why">
          <b class={chosen.right ? "holds" : "fallen"}>{chosen.right ? "✓ Right." : "✗ Wrong."}</b>{" "}
          {chosen.why}
        </p>
      )}
    </>
  );
}

function Step({ story }: { story: Telling }) {
  const task = story.step === story.steps;
  const next = task && nextStory();
  const part = story.step === 1 ? lecture.value?.parts.find((p) => p.story === story.name) : undefined;
  return (
    <section class="banner story" aria-labelledby="banner-title">
      <div aria-live="polite">
        <h2 id="banner-title">
          {story.title} · {story.step}/{story.steps}
          {task && " · now you"}
        </h2>
        <div class="thought">
          <Prose text={story.text} />
        </div>
        <div class="row">
          {story.away && (
            <Button class="main" onClick={() => turn(1)}>
              Back to the story
            </Button>
          )}
          {story.answers && !story.away && <Answers answers={story.answers} />}
          {story.solved && <b class="holds solved">✓ Solved.</b>}
          {story.solvable && <Button onClick={() => send({ op: "solve" })}>Show a solution</Button>}
          {next && <Button onClick={() => tell(next)}>Next story</Button>}
        </div>
        {notes.value && (
          <p class="muted">Notes: {[part?.notes, story.notes].join(" ").trim() || "none for this step."}</p>
        )}
      </div>
      <div class="row">
        <Button aria-label="Previous sentence" onClick={() => turn(-1)}>
          ‹
        </Button>
        <Button aria-label="Next sentence" class="main" onClick={() => turn(1)}>
          ›
        </Button>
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
  const { story, judged, seen } = view.value;
  if (story) return <Step story={story} />;
  const judgement = judged && (view.value.seen > 0 || content.verdict?.output);
  if (lab.value && !judgement) return <LabTask of={lab.value} />;
  if (judged && content.verdict) return <Judgement verdict={content.verdict} />;
  if (seen > 0) return null;
  return (
    <section class="banner" aria-label="Welcome">
      <p class="thought">
        The real code runs on this page. Tap a process to give it work, and press <b>next</b>.
      </p>
      {content.stories && (
        <Button class="main" onClick={showStories}>
          Begin with a story
        </Button>
      )}
    </section>
  );
}
