// A scene: what the components of this folder draw. It knows no engine. Its Go types are in internal/tooling/scene.

export interface Scene {
  nodes: Actor[];
  /** The messages in flight. One that leaves the list travels on to its receiver, unless lost names it. */
  messages?: Message[];
  /** The keys of the messages that were lost since the scene before. */
  lost?: string[];
  /** The stage draws the last two. */
  quorums?: Quorum[];
}

/** A process, a client or a disk. */
export interface Actor {
  name: string;
  /** Nodes of one role share a column, in the order of the list. Without roles, the nodes form a ring. */
  role?: string;
  /** A word beside its name, such as "auxiliary". */
  note?: string;
  down?: boolean;
  leads?: boolean;
  liar?: boolean;
  marked?: boolean;
  /** Its state, a row for each. A crashed node keeps its rows. */
  facts?: Fact[];
  /** The nodes that its messages cannot reach. */
  cut?: string[];
}

/** A row such as "promised 2" or "accepted X in 1": text, values, after. */
export interface Fact {
  text?: string;
  values?: string[];
  after?: string;
  /** The fact is a decision. */
  final?: boolean;
}

export interface Message {
  key: string;
  from: string;
  to: string;
  /** Its shape: "read", "write", "nack", "decision", "lie" or "other". */
  kind: string;
  /** Such as "Accept 2", without the values. */
  text: string;
  values?: string[];
  after?: string;
  held?: boolean;
  marked?: boolean;
}

export interface Quorum {
  /** Such as "accepted in round 1". */
  text: string;
  members: string[];
  /** The value that the members have accepted. It colours the set. */
  value?: string;
}

/** Rounds by acceptors, or processes by instances. */
export interface Grid {
  title: string;
  /** The first heading stands above the names of the rows. */
  head: string[];
  rows: Row[];
}

export interface Row {
  name: string;
  cells: Cell[];
  /** Such as "chosen: X". */
  note?: Fact;
}

export interface Cell {
  /** "accepted", "promised", "proposed", "decided" or "delivered". Without one the cell is empty. */
  state?: string;
  values?: string[];
  text?: string;
  /** The cell is lit. */
  marked?: boolean;
}

/** A line of an algorithm. */
export interface Line {
  /** Who runs it. A change of the role begins a new block. */
  role: string;
  text: string;
  running?: boolean;
  /** The line is new, or it is the one that a broken composition changes. */
  marked?: boolean;
  /** Without one, a line has the number of its place. */
  number?: number;
}

export interface Goal {
  text: string;
  /** "open", "met" or "spoiled". */
  state: string;
  /** The event that has spoiled it, as a sentence. */
  why?: string;
  /** The number of that event. */
  event?: number;
}
