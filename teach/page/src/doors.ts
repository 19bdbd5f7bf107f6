// The three doors, and the place that an address names. The engine loads when the first place needs it.

import { computed, signal } from "@preact/signals";
import { start } from "./engine";
import { place, push } from "./place";
import { commit, content, load, sheet, takeOptions, view } from "./state";

export type Door = "learn" | "playground" | "teach";

export const door = computed<Door>(() =>
  place.value === "learn" || place.value === "teach" ? place.value : "playground",
);
/** Why the engine has not started. */
export const failure = signal("");

/** The address that was followed last. Each visit is a new object. */
export const followed = signal({ hash: "" });

let started: Promise<void> | undefined;
let wanted = "";

function placeOf(hash: string): typeof place.value {
  const named = /^#(learn|teach|map|living)\b/.exec(hash)?.[1] as typeof place.value | undefined;
  return named ?? (hash.length > 1 || content.verdict || content.start ? "run" : "learn");
}

/** Shows the place of an address. */
export async function follow(hash: string) {
  takeOptions(hash);
  followed.value = { hash };
  place.value = placeOf(hash);
  wanted = place.value === "run" ? hash : "";
  if (place.value !== "run") sheet.value = null;
  if (place.value === "learn") return;
  if (view.value) {
    if (place.value === "run") commit({ op: "visit", text: hash });
    return;
  }
  started ??= start()
    .then(() => load(wanted))
    .catch((error) => {
      failure.value = `Paxon could not start: ${error}. The page needs a browser from 2024 or later.`;
    });
  await started;
}

/** Goes through a door. The promise ends when the engine has loaded, if the place needs it. */
export function enter(name: Door) {
  const hash = name === "playground" ? "#map" : `#${name}`;
  if (location.hash !== hash) push(hash);
  const entered = follow(hash);
  scrollTo(0, 0);
  return entered;
}
