// After the task: the student picks the rule, and sees it defeat the attack.

import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { Stage, Words } from "../stage";
import { Button } from "../widgets";
import type { Solved } from "./chapter";
import { ask, type Chapter, chapters } from "./course";
import { useReel } from "./reel";
import { Caption, Say, Screen } from "./screen";

/** The label of the button that follows a chapter's explanations. */
export const wayOn = (chapter: Chapter) =>
  chapter.defended ? "Add the rule" : chapter === chapters.at(-1) ? "Finish" : "Next chapter";

export function Question({ chapter, frame: own, step, turnTo, next }: Solved) {
  const picked = step - 1;
  const answer = chapter.answers[picked];
  const wrong = answer && !answer.right;
  const frames = useMemo(
    () => (wrong && ask({ op: "refute", chapter: chapter.name, answer: picked }).frames) || [],
    [picked],
  );
  const reel = useReel(frames, 1300);
  const frame = wrong
    ? { ...reel.frame, run: "Another run, which tries your answer" }
    : (chapter.puzzle ?? own);
  const reply = useRef<HTMLDivElement>(null);
  useEffect(() => {
    reply.current?.querySelector<HTMLElement>(".main")?.focus({ preventScroll: true });
    if (answer) reply.current?.scrollIntoView({ block: "nearest" });
  }, [picked]);
  const onward = chapter.after ? "Continue" : wayOn(chapter);
  return (
    <Screen
      chapter={chapter}
      beat={wrong ? "question refuted" : "question"}
      title={chapter.proved ? "Your turn" : chapter.outcome}
      frame={frame}
      lead={
        <>
          {!chapter.proved && <Say text={chapter.lesson} />}
          <Say text={chapter.question} plain kind="task" />
          <div class="answers">
            {chapter.answers.map(
              (a, n) =>
                (a.right || !answer?.right) && (
                  <Button key={a.text} aria-pressed={n === picked} onClick={() => turnTo(n + 1)}>
                    <Words text={a.text} plain />
                  </Button>
                ),
            )}
          </div>
          <div ref={reply} class="stack" aria-live="polite">
            {answer && (
              <p class={answer.right ? "reply right" : "reply"}>
                <b>{answer.right ? "Yes." : "No."}</b> <Words text={answer.why} />
              </p>
            )}
            {answer?.right && (
              <Button class="main" onClick={next}>
                {onward}
              </Button>
            )}
          </div>
        </>
      }
      stage={
        wrong ? (
          <>
            <Stage key={picked} scene={frame.scene} pace={1100} queued />
            <Caption text={frame.text}>
              <Button class="quiet" onClick={reel.rewind}>
                Replay
              </Button>
            </Caption>
          </>
        ) : (
          <Stage scene={frame.scene} still />
        )
      }
    />
  );
}

export function Rule({ chapter, moves, borrowed, next }: Solved) {
  const { frames = [], own } = useMemo(() => ask({ op: "defend", chapter: chapter.name, moves }), []);
  const [playing, setPlaying] = useState(true);
  const { frame, over, rewind } = useReel(frames, 2000, playing);
  const whose = borrowed ? "the solution" : own ? "your own moves" : "a simpler attack than yours";
  return (
    <Screen
      chapter={chapter}
      beat="rule"
      title={borrowed ? "The rule that mends it" : "You have earned a rule"}
      frame={frame}
      lead={
        <>
          <Say text={chapter.rule} plain kind="earned" />
          <div class="ending" data-ending={chapter.ending}>
            <p aria-live="polite">{over ? chapter.ending : `Watch ${whose} meet the new rule.`}</p>
          </div>
          <Button class="main" onClick={next}>
            Next chapter
          </Button>
        </>
      }
      stage={
        <>
          <Stage scene={frame.scene} pace={1400} queued />
          <Caption text={frame.text}>
            <Button class="quiet" onClick={over ? rewind : () => setPlaying(!playing)}>
              {over ? "Replay" : playing ? "Pause" : "Play"}
            </Button>
          </Caption>
        </>
      }
    />
  );
}
