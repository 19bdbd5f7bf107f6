// The JSON of package teach. Its Go types have the comments, and TestTypesOfThePage compares the fields.

import type { Goal, Grid, Line, Scene } from "./stage";

export interface Request {
  sliced?: boolean;
  op: string;
  text?: string;
  number?: number;
  content?: Content;
  attempts?: string[];
}
export interface Reply {
  view?: View;
  notice?: string;
  link?: string;
  sections?: Section[];
  files?: File[];
  variants?: string[];
  compositions?: Composition[];
  offered?: Composition[];
  busy?: Busy;
}
export interface Composition {
  name: string;
  group: string;
  text?: string;
  title?: string;
  level?: string;
}
export interface Busy {
  event: number;
  of: number;
}
export interface Algorithm {
  title: string;
  lines: Line[];
}
export interface Record {
  name: string;
  lanes: string[];
  from: number;
  to: number;
  now: number;
  delays?: Delay[];
  hops?: Hop[];
  marks?: Mark[];
}
export interface Delay {
  x: number;
  number: number;
  text: string;
  event: number;
}
export interface Hop {
  key: string;
  begin: number;
  end: number;
  from: number;
  to: number;
  kind: string;
  value?: string;
  fate?: string;
}
export interface Mark {
  x: number;
  lane: number;
  kind: string;
  value?: string;
}
export interface View {
  variant: string;
  level: string;
  processes: number;
  unfolded?: boolean;
  oneLevel?: boolean;
  hunted?: boolean;
  event: number;
  seen: number;
  time: string;
  sentence: string;
  healed?: boolean;
  stage: Scene;
  grids?: Grid[];
  algorithm?: Algorithm;
  record: Record;
  records?: Record[];
  values?: string[];
  left?: number;
  picture: Picture;
  beside?: Picture[];
  cards: Card[];
  coming?: Coming[];
  folded?: number;
  properties: Property[];
  fall?: Property;
  branches: string[];
  branch: number;
  story?: Telling;
  judged?: boolean;
  recorded?: number;
  step?: string;
  calls?: Call[];
  elects?: boolean;
  lies?: boolean;
  value: string;
  round: number;
}
export interface Call {
  Name: string;
  Payload: boolean;
  Round: boolean;
  To: boolean;
}
export interface Picture {
  name: string;
  lanes: string[];
  dense?: boolean;
  now: number;
  columns?: Column[];
  arrows?: Arrow[];
  bars?: Bar[];
}
export interface Column {
  event: number;
  x: number;
  lane: number;
  shape: string;
  notes?: Label[];
  sent?: Label[];
  down?: boolean;
  folded?: number;
  marked?: boolean;
}
export interface Label {
  text: string;
  kind: string;
}
export interface Arrow {
  key: string;
  begin: number;
  end: number;
  from: number;
  to: number;
  kind: string;
  fate?: string;
  value?: string;
}
export interface Bar {
  key: number;
  begin: number;
  end: number;
  lane: number;
  to?: number;
  kind: string;
}
export interface Card {
  name: string;
  role?: string;
  liar?: boolean;
  down?: boolean;
  marked?: boolean;
  leader?: string;
  left?: number;
  copy?: string;
  volatile?: boolean;
  permits?: boolean;
  permitted?: boolean;
  operation?: string;
  squares?: Square[];
  queued?: number;
  unsynced?: number;
  cut?: string[];
  refuses?: globalThis.Record<string, string>;
}
export interface Square {
  instance: number;
  state: string;
  text: string;
}
export interface Coming {
  key: string;
  text: string;
  kind: string;
  held?: boolean;
  vain?: boolean;
  can?: string[];
}
export interface Property {
  name: string;
  short: string;
  promise: string;
  standing: "holds" | "waits" | "fallen";
  detail?: string;
  reason?: string;
  moments?: Moment[];
}
export interface Moment {
  event: number;
  role: string;
  text: string;
}
export interface Telling {
  name: string;
  title: string;
  step: number;
  steps: number;
  text: string;
  notes?: string;
  answers?: Answer[];
  away?: boolean;
  solvable?: boolean;
  solved?: boolean;
  earned?: boolean;
  attempt?: string;
  borrowed?: boolean;
  lost?: string;
  heading?: string;
  goals?: Goal[];
  hints?: string[];
  needs?: string[];
  solving?: boolean;
  how?: string;
}
export interface Answer {
  text: string;
  right?: boolean;
  why?: string;
}
export interface Section {
  title: string;
  text?: string;
  head?: string[];
  rows?: string[][];
}
export interface File {
  name: string;
  text: string;
}
export interface Paper {
  file: string;
  title: string;
  text: string;
}
export interface Group {
  title: string;
  text: string;
  region: string;
}
export interface Content {
  groups?: Group[];
  stories?: Story[];
  lecture?: Lecture;
  lectures?: Lecture[];
  papers?: Paper[];
  labs?: Lab[];
  verdict?: Verdict;
  start?: string;
  words?: string;
}
export interface Task {
  goals?: string[];
}
export interface Step {
  notes?: string;
}
export interface Story {
  steps?: Step[];
  task: Task;
  name: string;
  title: string;
  summary: string;
  group: string;
  minutes?: number;
}
export interface Lecture {
  name?: string;
  title: string;
  summary?: string;
  before?: string;
  after?: string;
  pdf?: string;
  papers?: Paper[];
  parts: Part[];
}
export interface Part {
  story: string;
  slides?: string;
  title?: string;
  page?: number;
  minutes: number;
  notes?: string;
}
export interface Lab {
  number: number;
  title: string;
  text: string;
  link?: string;
  hours?: number;
  story?: string;
  task?: string;
  open?: boolean;
}
export interface Verdict {
  title: string;
  passed?: boolean;
  text: string;
  output?: string;
  question?: string;
  hints?: string[];
  link?: string;
  sound?: string;
}
