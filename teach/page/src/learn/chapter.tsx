// The screens of a chapter, one after the other.

import { useState } from "preact/hooks";
import { chapterProgress, mark } from "../place";
import { Question, Rule, wayOn } from "./answer";
import { address, ask, type Chapter, chapters, end, type Frame, go, type Spot, solutionOf } from "./course";
import { Play } from "./play";
import { Hunt, Proof } from "./proof";
import { Slides } from "./slides";

type Beat = "before" | "play" | "hunt" | "proof" | "question" | "after" | "rule";

/** What each screen gets from its chapter. Step is that of Spot. */
export interface Turning {
  chapter: Chapter;
  step: number;
  turnTo: (step: number) => void;
  next: () => void;
}

/** A run that solves a chapter, with its last frame. Borrowed is that of Spot. */
export interface Solved extends Turning {
  moves: string[];
  borrowed?: boolean;
  frame: Frame;
}

function beatsOf(chapter: Chapter): Beat[] {
  const beats: Beat[] = chapter.proved ? ["play", "hunt", "proof", "question"] : ["play", "question"];
  if (chapter.before) beats.unshift("before");
  if (chapter.after) beats.push("after");
  if (chapter.defended) beats.push("rule");
  return beats;
}

const outcome = (chapter: Chapter, moves: string[]) =>
  ask({ op: "play", chapter: chapter.name, moves, from: moves.length });

/** The screen that an address opens. Those after the task need moves that solve it, or the solution. */
function opened(chapter: Chapter, spot: Spot): Spot {
  const beats = beatsOf(chapter);
  const at = beats.indexOf(spot.beat as Beat);
  const isOpen = at <= beats.indexOf("play") || spot.borrowed || outcome(chapter, spot.moves).solved;
  if (at >= 0 && isOpen) return spot;
  const begins = chapter.before && spot.moves.length === 0;
  return { moves: spot.moves, beat: begins ? "before" : "play", step: 0 };
}

/** Holds the place in a chapter. Its screens only say where to go. */
export function Lesson(props: { chapter: Chapter; spot: Spot }) {
  const { chapter } = props;
  const [spot, setSpot] = useState(() => opened(chapter, props.spot));
  const { moves, step, borrowed } = spot;
  const beat = spot.beat as Beat;
  const moveTo = (to: Spot) => {
    const implied = to.beat === "play" && (to.moves.length > 0 || !chapter.before);
    const fragment = address(chapter.name, implied ? { ...to, beat: "" } : to);
    setSpot(to);
    mark(fragment);
    chapterProgress.keep(chapter.name, fragment);
  };
  const goOn = (borrowed?: boolean) => {
    const beats = beatsOf(chapter);
    const coming = beats[beats.indexOf(beat) + 1];
    if (beat === "question" && !borrowed) chapterProgress.tick(chapter.name);
    if (coming) return moveTo({ moves, beat: coming, step: 0, borrowed });
    if (borrowed) chapterProgress.keep(chapter.name, address(chapter.name, { moves, beat: "", step: 0 }));
    else chapterProgress.close(chapter.name);
    go(chapters[chapters.indexOf(chapter) + 1]?.name ?? end);
  };
  const next = () => goOn(borrowed);
  const turning = { chapter, step, next, turnTo: (to: number) => moveTo({ ...spot, step: to }) };
  if (beat === "play") {
    return (
      <Play chapter={chapter} moves={moves} moved={(to) => moveTo({ ...spot, moves: to })} next={goOn} />
    );
  }
  if (beat === "before" || beat === "after") {
    const onward = beat === "before" ? "Try it" : wayOn(chapter);
    return <Slides {...turning} slides={chapter[beat] ?? []} onward={onward} />;
  }
  const solving = borrowed ? solutionOf(chapter) : moves;
  const last = outcome(chapter, solving).frames?.[0] as Frame;
  const lines = last.lines?.map((line) => ({ ...line, running: false }));
  const frame = { ...last, lines, scene: { ...last.scene, messages: [] } };
  const Shown = { hunt: Hunt, proof: Proof, question: Question, rule: Rule }[beat];
  return <Shown {...turning} moves={solving} borrowed={borrowed} frame={frame} />;
}
