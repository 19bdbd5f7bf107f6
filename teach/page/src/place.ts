// The student's place and progress. Only this module writes the address, and what the browser keeps of
// stories and chapters.

import { signal } from "@preact/signals";
import { store, stored } from "./stage/remembered";

/** What the page shows. The map, the living log and a run are behind the door Playground. */
export const place = signal<"learn" | "map" | "living" | "run" | "teach">("learn");

let timer = 0;

/** Makes the address say what is on the screen. What is kept beside it survives a reload, but is in no link. */
export function mark(address: string, kept: unknown = null) {
  cancelMark();
  history.replaceState(kept, "", address);
}

/** Puts off the mark of a run, which may change more often than browsers let an address change. */
export function markSoon(act: () => void) {
  cancelMark();
  timer = setTimeout(() => place.value === "run" && act(), 350);
}

/** The times of the latest marks that were not put off. */
let prompt: number[] = [];

/** Is markSoon, but waits only while the marks come as fast as from a key that is held down. */
export function markPromptly(act: () => void) {
  const [most, period] = [20, 10_000];
  prompt = prompt.filter((time) => time > performance.now() - period);
  if (prompt.length >= most) return markSoon(act);
  prompt.push(performance.now());
  act();
}

export const cancelMark = () => clearTimeout(timer);

/** Gives a new screen its address. The browser's Back button returns to the one before. */
export const push = (address: string) => history.pushState(null, "", address);

/** The progress in the stories, or in the chapters. Each has a name. */
function progress(kind: string, ticksKey: string) {
  const ticks = () => stored(ticksKey).split(" ");
  return {
    isDone: (name: string) => ticks().includes(name),
    tick(name: string) {
      if (!ticks().includes(name)) store(ticksKey, [...ticks(), name].join(" ").trim());
    },
    /** The fragment at which the student has left it. It is empty if there is nothing to resume. */
    placeIn: (name: string) => stored(`${kind}.${name}.place`),
    keep(name: string, fragment: string) {
      store(`${kind}.${name}.place`, fragment);
      store(`${kind}.last`, name);
    },
    /** The name of the one that was open last. */
    last: () => stored(`${kind}.last`),
    /** The next visit begins anew. */
    close(name: string) {
      store(`${kind}.${name}.place`, "");
      store(`${kind}.${name}.attempt`, "");
    },
  };
}

export const chapterProgress = progress("chapter", "chapters");
export const storyProgress = progress("story", "done");

/** The fragment that resumes a story, or begins it. */
export const resuming = (story: string) => storyProgress.placeIn(story) || beginning(story);
export const beginning = (story: string) => `story=${encodeURIComponent(story)}`;
