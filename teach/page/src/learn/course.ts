// The chapters, their engine, their addresses and the student's progress. Package teach/internal/chapters has
// the Go types.

import type { Goal, Grid, Line, Scene } from "../stage";
import { remembered } from "../stage/remembered";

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
  text: string;
}

export interface Offer {
  move: string;
  message?: string;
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
  op: "play" | "defend" | "prove" | "hunt";
  chapter?: string;
  moves?: string[];
  from?: number;
  seeds?: number;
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
  var paxonChapters: { chapters: Chapter[]; problem: Frame[] };
  var paxonLearn: (request: string) => string;
}

export const { chapters, problem } = paxonChapters;

export const ask = (request: Request): Reply => JSON.parse(paxonLearn(JSON.stringify(request)));

/** The name that follows the last chapter. */
export const end = "end";

export const address = (name: string, moves: string[] = []) =>
  `#learn=${name}${moves.length ? `&moves=${moves.join(",")}` : ""}`;

/** Reads an address. A chapter has a name or a number. */
export function parse(hash: string) {
  const fields = new URLSearchParams(hash.slice(1));
  const name = fields.get("learn") ?? "";
  const chapter = chapters.find((c, n) => name === c.name || name === String(n + 1));
  return { name, chapter, moves: fields.get("moves")?.split(",").filter(Boolean) ?? [] };
}

export function go(name: string) {
  location.hash = address(name);
}

const progress = remembered("chapters", "");

export const done = (chapter: Chapter) => progress.value.split(" ").includes(chapter.name);

export function finish(chapter: Chapter) {
  if (!done(chapter)) progress.value = `${progress.value} ${chapter.name}`.trim();
}
