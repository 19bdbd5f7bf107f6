// The chapters, their engine and their addresses. Package teach/internal/chapters has the Go types.

import { chapterProgress } from "../place";
import type { Goal, Grid, Line, Scene } from "../stage";

export interface Chapter {
  name: string;
  title: string;
  setting: string;
  task: string;
  hints: string[];
  solution: { text: string; moves: string }[];
  outcome: string;
  lesson: string;
  question: string;
  answers: { text: string; why: string; right?: boolean }[];
  rule: string;
  defended?: boolean;
  proved?: boolean;
  ending?: string;
  /** The slides before the task, and those after the right answer. */
  before?: Frame[];
  after?: Frame[];
  /** It takes the place of the student's run beside the question. */
  puzzle?: Frame;
}

export interface Frame {
  scene: Scene;
  grid?: Grid;
  lines?: Line[];
  goals?: Goal[];
  title?: string;
  /** A slide shows them in place of the scene. */
  parts?: Line[];
  /** A slide shows this table in place of the scene. The first row has the headings. */
  beside?: string[][];
  links?: { text: string; to: string }[];
  /** It says which run the scene is from. */
  run?: string;
  text: string;
}

export interface Offer {
  move: string;
  message?: string;
  lose?: string;
  node?: string;
  verb?: string;
  button?: string;
}

export interface Tally {
  protocol: string;
  runs: number;
  chosen: number;
  broken: number;
}

interface Request {
  op: "play" | "defend" | "prove" | "hunt" | "refute";
  chapter?: string;
  moves?: string[];
  from?: number;
  seeds?: number;
  answer?: number;
}

interface Reply {
  frames?: Frame[];
  offers?: Offer[];
  solved?: boolean;
  own?: boolean;
  hunt?: Tally[];
  notice?: string;
}

declare global {
  var paxonChapters: { chapters: Chapter[]; problem: Frame[]; numbered: string[] };
  var paxonLearn: (request: string) => string;
}

export const { chapters, problem } = paxonChapters;

export const ask = (request: Request): Reply => JSON.parse(paxonLearn(JSON.stringify(request)));

/** The moves of a chapter's solution, or of its first steps. */
export const solutionOf = (chapter: Chapter, steps?: number) =>
  chapter.solution.slice(0, steps).flatMap((s) => s.moves.split(" "));

/** The name that follows the last chapter. */
export const end = "end";

/** A screen of a chapter. */
export interface Spot {
  moves: string[];
  /** It names the screen. Without it, a chapter opens at its beginning, and moves open the task. */
  beat: string;
  /** The number of the slide, or of the chosen answer, from 1. It is 0 if none was chosen. */
  step: number;
  /** The screens after the task have the shown solution, and not the moves. The chapter then gets no tick. */
  borrowed?: boolean;
}

export function address(name: string, spot?: Spot): string {
  const fields = [
    `#learn=${name}`,
    spot?.moves.length && `moves=${spot.moves.join(",")}`,
    spot?.beat && `at=${spot.beat}`,
    spot?.step && `step=${spot.step}`,
    spot?.borrowed && "solution=1",
  ];
  return fields.filter(Boolean).join("&");
}

/** Reads an address. A chapter has a name, and may have a number. */
export function parse(hash: string) {
  const fields = new URLSearchParams(hash.slice(1));
  const name = fields.get("learn") ?? "";
  const named = paxonChapters.numbered.find((_, n) => name === String(n + 1)) ?? name;
  const spot: Spot = {
    moves: fields.get("moves")?.split(",").filter(Boolean) ?? [],
    beat: fields.get("at") ?? "",
    step: Math.max(0, Number.parseInt(fields.get("step") ?? "", 10) || 0),
    borrowed: fields.has("solution"),
  };
  return { name, chapter: chapters.find((c) => c.name === named), spot };
}

/** The address at which the student has left a chapter, or that of its beginning. */
export const resuming = (name: string) => chapterProgress.placeIn(name) || address(name);

export function go(name: string) {
  location.hash = resuming(name);
}

export const done = (chapter: Chapter) => chapterProgress.isDone(chapter.name);
