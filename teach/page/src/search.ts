// The search for a run that breaks a property, or for a shorter one. It belongs to the screen on which it
// began, and ends with that screen.

import { computed, effect, signal } from "@preact/signals";
import { askAside } from "./engine";
import { place } from "./place";
import { address, notice, openings, send, view } from "./state";

/** The caption of the button that stops the search. It is empty if none runs. */
export const search = signal("");

let stop: (() => void) | undefined;
let searches = 0;

/** Starts a search from the present event, or stops the one that runs. */
export function toggleSearch(op: "hunt" | "shorten") {
  if (stop) return stop();
  search.value = "Stop";
  stop = askAside(
    { op, text: address(true), number: searches++ },
    (runs, of) => {
      search.value = `Stop (${runs} of ${of} runs)`;
    },
    (reply) => {
      stop = undefined;
      search.value = "";
      if (reply.link) send({ op: "adopt", text: reply.link });
      else if (reply.notice) notice.value = reply.notice;
    },
  );
}

const screen = computed(() => [place.value, openings.value, view.value?.story?.step].join());
effect(() => {
  screen.value;
  stop?.();
});
