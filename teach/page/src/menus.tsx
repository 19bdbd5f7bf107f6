// The sheet that lists signs and keys.

import { hasNotes } from "./address";
import { place } from "./place";
import { recorded } from "./state";
import { Sections, show } from "./widgets";

const keys = [
  ["→ ←", "next event, back"],
  ["Space, Shift+Space, PageDown, PageUp", "next and previous sentence of a story"],
  [
    "Arrows, in a presented lecture",
    "next and previous screen, until E or an intervention; Shift+↓ chooses an event",
  ],
  ["K, E", "play or pause; every event, or the stage"],
  ["End", "run until a decision, a delivery, an election or a violation; or hold next"],
  ["Home, Shift+← →, a number and G", "go to the beginning, by 10 events, to an event"],
  ["↓ ↑, then Enter", "choose a coming event, and let it happen now"],
  ["L, D, H, Shift+↓ ↑", "lose it, double it, hold it back, move it"],
  ["1 to 9, then C, R, B, Enter", "choose a process; crash it, recover it, give it work, open it"],
  ["X", "cut links; or drag from lane to lane"],
  ["?", "explain the chosen event or process, or else the properties"],
  hasNotes ? ["A, N", "the right answer, the teacher's notes"] : ["A", "the right answer"],
  ["P, S, F", "presenter, stories, find it for me"],
];

const stage = [
  ["a card", "a process with its state; a tap crashes it, or restarts it"],
  [
    "a chip on an arrow",
    "a message in flight; a tap delivers it, and its ✕ loses it. ×3 stands for three equal ones",
  ],
  ["a coloured letter", "a value; it has the same colour everywhere"],
  ["a shaded set", "the processes that have promised or accepted alike; those in two sets are lit"],
  [
    "the record",
    "the past, with one column for each message delay, and an hourglass for a time-out; a tap goes to a column",
  ],
  ["a dotted underline", "a word that explains itself on a tap"],
];

const signs = [
  ["thin, double line", "READ (Prepare) and WRITE (Accept), with their acknowledgements"],
  ["dashed line with a bar, thick line", "a nack, a decision"],
  ["shaded lane, dotted line", "a liar, a message that it has made up"],
  ["●, ○, ■, ✖, ▶", "a turn, an ignored message, the end of a disk operation, a crash, a recovery"],
  ["bar below a lane", "a record on its way to the disk; dashed if a crash erased it"],
  ["▣, ▢, X@2", "a copy (acceptor), one that is not durable yet, X accepted in round (ballot) 2"],
  ["●●○", "two of three have acknowledged the operation"],
  ["squares", "instances: dashed if proposed, framed if decided, filled if delivered, empty for a hole"],
  ["▲, ▼, ♛, ↻, a key", "broadcast, delivery, leader, messages in retransmission, permission"],
];

const ofRecording = [
  { title: "Signs", head: ["sign", "meaning"], rows: [3, 4, 7, 8].map((n) => signs[n] ?? []) },
  { title: "Keys", head: ["key", "action"], rows: [0, 3, 4].map((n) => keys[n] ?? []) },
];

const living = [
  ["a server in the ring", "a tap crashes it, or restarts it"],
  ["a dot between two servers", "a message in flight; heartbeats are not drawn"],
  ["a row of cells", "the log of a server"],
  [
    "a dashed cell, a filled cell",
    "an entry that the server has accepted, and one that it knows to be decided",
  ],
  ["a colour", "the ballot or the term; each leader has its own"],
  ["Multi-Paxos, Raft", "the two clusters; a tap on a server acts on both"],
];

const ofLiving = [{ title: "The living log", head: ["sign", "meaning"], rows: living }];

const ofRun = [
  { title: "The stage", head: ["sign", "meaning"], rows: stage },
  { title: "Every event", head: ["sign", "meaning"], rows: signs },
  { title: "Keys", head: ["key", "action"], rows: keys },
];

export function showHelp() {
  const ofThisRun = recorded.value ? ofRecording : ofRun;
  show("Help", <Sections sections={place.value === "living" ? ofLiving : ofThisRun} />);
}
