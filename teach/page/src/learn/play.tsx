// The task of a chapter. The student's moves are all the state: the engine replays them for each answer.

import { useEffect, useRef, useState } from "preact/hooks";
import { calm, Goals, type Scene, Stage } from "../stage";
import { spoken } from "../stage/words";
import { Button } from "../widgets";
import { ask, type Chapter, type Frame, type Offer, solutionOf } from "./course";
import { useReel } from "./reel";
import { Caption, Say, Screen, Steady } from "./screen";

const pace = 900;

interface Attempt {
  moves: string[];
  frames: Frame[];
  offers: Offer[];
  solved?: boolean;
  notice?: string;
  /** Its frames do not follow from those before. */
  jumped: boolean;
}

/** Replays moves, and has frames for those from an index on. Impossible moves begin the chapter again. */
function attempt(chapter: Chapter, moves: string[], from = moves.length): Attempt {
  const { frames, offers = [], solved, notice } = ask({ op: "play", chapter: chapter.name, moves, from });
  if (!frames) return { ...attempt(chapter, []), notice };
  return {
    moves,
    frames: calm.value ? frames.slice(-1) : frames,
    offers,
    solved,
    jumped: from >= moves.length,
  };
}

function labels(offers: Offer[], scene: Scene): Record<string, string> {
  const all: Record<string, string> = {};
  for (const { node, verb, message } of offers) {
    const m = scene.messages?.find((each) => each.key === message);
    if (m) all[m.key] = `Deliver ${spoken(m)} from ${m.from} to ${m.to}`;
    if (node) all[node] = `${verb} ${node}`;
  }
  return all;
}

function Solution({ chapter, step, show }: { chapter: Chapter; step: number; show: (step: number) => void }) {
  const steps = chapter.solution;
  return (
    <div class="aside" aria-live="polite">
      <p class="eyebrow">
        A solution, step {step + 1} of {steps.length}
      </p>
      <Steady steps={steps} at={step} />
      {step + 1 < steps.length && (
        <Button class="main" onClick={() => show(step + 1)}>
          Next step
        </Button>
      )}
    </div>
  );
}

interface Props {
  chapter: Chapter;
  /** The student's own. The shown solution, and what continues it, are borrowed and leave them as they are. */
  moves: string[];
  moved: (moves: string[]) => void;
  next: (borrowed: boolean) => void;
}

export function Play(props: Props) {
  const { chapter } = props;
  const [first] = useState(props.moves);
  const [now, setNow] = useState(() => attempt(chapter, first));
  const [buttons] = useState(() => attempt(chapter, []).offers.some((offer) => offer.button));
  const [hints, setHints] = useState(0);
  const [step, setStep] = useState(-1); // Of the solution, while it is shown.
  const [borrowed, setBorrowed] = useState(false);
  const { moves, offers } = now;
  const { frame, last } = useReel(now.frames, pace);
  const solved = last && now.solved;
  const spoiled = frame.goals?.some((goal) => goal.state === "spoiled");

  const change = (to: Attempt, borrows = borrowed, solutionStep = -1) => {
    setNow(to);
    setStep(solutionStep);
    setBorrowed(borrows);
    if (!borrows) props.moved(to.moves);
  };
  const keyed = useRef(false);
  const take = (offer?: Offer) => {
    keyed.current = Boolean(document.activeElement?.matches(":focus-visible"));
    if (offer) change(attempt(chapter, [...moves, offer.move], moves.length));
  };
  const lose = (key: string) => {
    const move = offers.find((o) => o.message === key)?.lose;
    take(move ? { move } : undefined);
  };
  const solve = (upTo: number) => {
    const to = attempt(chapter, solutionOf(chapter, upTo + 1), solutionOf(chapter, upTo).length);
    if (upTo === 0 && !calm.value) to.frames.unshift(...attempt(chapter, []).frames);
    change(to, true, upTo);
  };
  const kept = borrowed ? props.moves : [];

  // A delivered message takes the focus with it. News beside the stage may be out of sight on a phone.
  const work = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!last) return;
    const main = work.current?.querySelector<HTMLElement>(".main");
    if (solved || spoiled) main?.focus({ preventScroll: true });
    else if (keyed.current && document.activeElement === document.body) {
      document.querySelector<HTMLElement>("button[data-message], .under button")?.focus();
    }
    if (main || hints)
      work.current?.scrollIntoView({ block: "nearest", behavior: calm.value ? "auto" : "smooth" });
  }, [now, last, hints]);

  return (
    <Screen
      chapter={chapter}
      beat={buttons ? "play with-buttons" : "play"}
      title={chapter.title}
      frame={frame}
      lead={
        <>
          <Say text={chapter.setting} />
          <Say text={chapter.task} plain kind="task" />
          {now.notice && <p role="alert">This address does not open: {now.notice}.</p>}
        </>
      }
      stage={
        <>
          <Stage
            scene={frame.scene}
            pace={pace}
            queued
            still={now.jumped && moves !== first}
            labels={labels(offers, frame.scene)}
            onMessage={(key) => take(offers.find((o) => o.message === key))}
            onLose={offers.some((o) => o.lose) ? lose : undefined}
            onNode={(name) => take(offers.find((o) => o.node === name))}
          />
          <Caption text={frame.text || "Tap a message to deliver it."}>
            {offers.map(
              (offer) =>
                offer.button && (
                  <Button key={offer.move} data-move={offer.move} onClick={() => take(offer)}>
                    {offer.button}
                  </Button>
                ),
            )}
          </Caption>
        </>
      }
    >
      <div ref={work} class="stack">
        <Goals goals={frame.goals ?? []} />
        {step >= 0 && <Solution chapter={chapter} step={step} show={solve} />}
        <div aria-live="polite" class="stack">
          {hints > 0 && step < 0 && !solved && (
            <Say text={`*Hint ${hints}.* ${chapter.hints[hints - 1]}`} plain kind="aside" />
          )}
        </div>
        {solved && (
          <div class="won">
            <b>{chapter.outcome}.</b>
            <Button class="main" onClick={() => props.next(borrowed)}>
              Continue
            </Button>
          </div>
        )}
        {borrowed && <p class="muted">This run is from the solution, so it earns no tick.</p>}
        <div class="row helps">
          {!solved && (
            <Button class="quiet" onClick={() => setHints((hints % chapter.hints.length) + 1)}>
              Hint
            </Button>
          )}
          <Button
            class="quiet"
            aria-disabled={!moves.length}
            onClick={() => change(attempt(chapter, moves.slice(0, -1)))}
          >
            Undo
          </Button>
          <Button class={spoiled ? "main" : "quiet"} onClick={() => change(attempt(chapter, kept), false)}>
            {kept.length ? "Your attempt" : "Again"}
          </Button>
          {!solved && (
            <Button class="quiet" onClick={() => solve(0)}>
              Solution
            </Button>
          )}
        </div>
      </div>
    </Screen>
  );
}
