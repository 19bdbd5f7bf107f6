// The screens of a chapter, one after the other.

import { useState } from "preact/hooks";
import { chapterProgress, mark } from "../place";
import { Question, Rule, wayOn } from "./answer";
import { address, ask, type Chapter, chapters, end, type Frame, go, type Spot } from "./course";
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

/** A solved attempt at a chapter, with its last frame. */
export interface Solved extends Turning {
  moves: string[];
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

/** The screen that an address opens. Those after the task need moves that solve it. */
function opened(chapter: Chapter, spot: Spot): Spot {
  const beats = beatsOf(chapter);
  const at = beats.indexOf(spot.beat as Beat);
  if (at >= 0 && (at <= beats.indexOf("play") || outcome(chapter, spot.moves).solved)) return spot;
  const begins = chapter.before && spot.moves.length === 0;
  return { moves: spot.moves, beat: begins ? "before" : "play", step: 0 };
}

/** Holds the place in a chapter. Its screens only say where to go. */
export function Lesson(props: { chapter: Chapter; spot: Spot }) {
  const { chapter } = props;
  const [spot, setSpot] = useState(() => opened(chapter, props.spot));
  const { moves, step } = spot;
  const beat = spot.beat as Beat;
  const moveTo = (to: Spot) => {
    const implied = to.beat === "play" && (to.moves.length > 0 || !chapter.before);
    const fragment = address(chapter.name, implied ? { ...to, beat: "" } : to);
    setSpot(to);
    mark(fragment);
    chapterProgress.keep(chapter.name, fragment);
  };
  const next = () => {
    const beats = beatsOf(chapter);
    const coming = beats[beats.indexOf(beat) + 1];
    if (beat === "question") chapterProgress.tick(chapter.name);
    if (coming) return moveTo({ moves, beat: coming, step: 0 });
    chapterProgress.close(chapter.name);
    go(chapters[chapters.indexOf(chapter) + 1]?.name ?? end);
  };
  const turning = { chapter, step, next, turnTo: (to: number) => moveTo({ ...spot, step: to }) };
  if (beat === "play") {
    return (
      <Play chapter={chapter} moves={moves} moved={(to) => moveTo({ ...spot, moves: to })} next={next} />
    );
  }
  if (beat === "before" || beat === "after") {
    const onward = beat === "before" ? "Try it" : wayOn(chapter);
    return <Slides {...turning} slides={chapter[beat] ?? []} onward={onward} />;
  }
  const frame = outcome(chapter, moves).frames?.[0] as Frame;
  const lines = frame.lines?.map((line) => ({ ...line, running: false }));
  const Shown = { hunt: Hunt, proof: Proof, question: Question, rule: Rule }[beat];
  return (
    <Shown {...turning} moves={moves} frame={{ ...frame, lines, scene: { ...frame.scene, messages: [] } }} />
  );
}
