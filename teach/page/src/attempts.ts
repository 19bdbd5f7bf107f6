// What the browser keeps of a student's work on the stories. Each tab goes on with its own attempt at a task,
// and the one that has changed last is stored. An attempt that has only come with a link is never stored.

import { lecture } from "./address";
import { ask } from "./engine";
import { storyProgress } from "./place";
import { store, stored } from "./stage/remembered";
import type { Telling } from "./types";

const stories = paxonContent.stories ?? [];

/** The fragment of the student's solution of a story's task. It is empty if there is none. */
export const solutionOf = (story: string) => stored(`story.${story}.solution`);
const attemptAt = (story: string) => stored(`story.${story}.attempt`);

const movesIn = (fragment: string) => /&do=[^&]*/.exec(fragment)?.[0] ?? "";
/** The part of an attempt that stays the same while it is only rewound and replayed. */
const workIn = (fragment = "") => fragment.match(/\b(story|events|do)=[^&]*/g)?.join() ?? "";

/** The student's attempt in this tab. It is empty while the open story has none, or has that of a link. */
export let own = "";
/** The moves in the attempt of a link. A move of the student's, or Again, makes the attempt their own. */
let linked: string | undefined;

/** The attempts that a story may go on with. A solved one comes back only by a reload, or as "Your solution". */
export function attemptsToResume(isReload: boolean): string[] {
  const ofAddress: string = history.state?.attempt ?? "";
  const kept = lecture.value ? [] : [own, ...stories.map((s) => attemptAt(s.name))];
  const solved = stories.map((s) => workIn(solutionOf(s.name)));
  const unsolved = [...kept, ofAddress].filter((attempt) => !solved.includes(workIn(attempt)));
  return [isReload ? history.state?.shown : "", ...unsolved].filter(Boolean);
}

/** Notes whose attempt a story shows, and stores it if this tab has changed it. */
export function keepAttempt({ name, attempt = "" }: Telling, hasOpened: boolean) {
  const before = workIn(own);
  if (hasOpened) {
    const inStorage = [attemptAt(name), solutionOf(name), storyProgress.placeIn(name)];
    const known = [own, history.state?.attempt, ...inStorage];
    linked = known.map(workIn).includes(workIn(attempt)) ? undefined : movesIn(attempt);
  }
  if (!attempt) linked = undefined;
  own = movesIn(attempt) === linked ? "" : attempt;
  const hasChanged = !hasOpened && workIn(own) !== before;
  const replacesNothing = ["", workIn(own)].includes(workIn(attemptAt(name)));
  if (!lecture.value && (hasChanged || replacesNothing)) store(`story.${name}.attempt`, own);
}

/** A lecture leaves no place to resume. A task without goals is done once it is reached. */
export function keepProgress({ name, step, steps, earned, attempt = "" }: Telling) {
  if (attempt !== own) return;
  const hasGoals = stories.find((s) => s.name === name)?.task.goals;
  const { link = "" } = ask({ op: "link" });
  // The place of an open task leaves out the attempt, because another tab may have a newer one.
  const place = step === steps && !earned ? link.replace(/&run=.*/, "") : link;
  if (!lecture.value) storyProgress.keep(name, place);
  if (earned) store(`story.${name}.solution`, attempt);
  if (earned || (step === steps && !hasGoals)) storyProgress.tick(name);
}
