// The state of the page, and the actions that change it. The run itself is in the engine.

import { batch, effect, signal } from "@preact/signals";
import type { VNode } from "preact";
import { adopt, lecture, options } from "./address";
import { ask, askAside } from "./engine";
import { words } from "./settings";
import type { Reply, Request, View } from "./types";

export const content = paxonContent;
/** What the page shows. The map and a run are behind the door Playground. */
export const place = signal<"learn" | "map" | "run" | "teach">("learn");
export const view = signal<View>(undefined as never); // The page renders after load.
export const variants = signal<string[]>([]);
export const notice = signal("");
/** The name of a lane, or the key of a coming event, that keys act on. */
export const selected = signal("");
/** The index of the answer that was chosen, −1 for none. */
export const answered = signal(-1);
export const sheet = signal<{ title: string; body: VNode } | null>(null);
export const search = signal<{ text: string; stop: () => void } | null>(null);

let addressTimer = 0;
let searches = 0;

function keepAddress() {
  clearTimeout(addressTimer);
  addressTimer = setTimeout(() => place.value === "run" && history.replaceState(null, "", address()), 350);
}

/** Sends a request, and shows its reply. */
export function send(request: Request): Reply {
  const reply = ask(request);
  const next = reply.view;
  batch(() => {
    notice.value = reply.notice ?? "";
    if (!next) return;
    if (next.story?.text !== view.value?.story?.text) answered.value = -1;
    const known = [...next.picture.lanes, ...(next.coming ?? []).map((c) => c.key)];
    if (!known.includes(selected.value)) selected.value = "";
    view.value = next;
    // Browsers limit how often the address may change. A link with a mistake stays there, to be corrected.
    clearTimeout(addressTimer);
    if (!reply.notice || !["load", "visit"].includes(request.op)) keepAddress();
  });
  return reply;
}

/** Sends a request from a sheet, which closes unless the request is rejected. */
export function commit(request: Request) {
  if (!send(request).notice) sheet.value = null;
}

export const order = (text: string) => commit({ op: "order", text });
export const seek = (number: number) => commit({ op: "seek", number });

/** Opens another run. The browser's own Back button returns to the present one. */
export function leave(request: Request) {
  search.value?.stop();
  if (place.value === "run") history.replaceState(null, "", address());
  commit(request);
  if (notice.value) return;
  place.value = "run";
  history.pushState(null, "", address());
}

export const tell = (story: string) => leave({ op: "visit", text: `story=${encodeURIComponent(story)}` });

/** The address of the screen, or of its run alone. One for others leaves out the lecture and the view. */
export function address(ofRun = false, forOthers = false): string {
  const { link } = ask({ op: "link", number: Number(ofRun) });
  return new URL(`#${link ? link + options(forOthers) : ""}`, location.href).href;
}

/** Opens an address with its options. */
export function visit(hash: string) {
  const before = words.value;
  adopt(hash);
  if (words.value !== before) send({ op: "words", text: words.value });
  commit({ op: "visit", text: hash });
}

// The options change without a request to the engine.
effect(() => {
  options(false);
  if (view.peek()) keepAddress();
});

export function load(hash: string) {
  adopt(hash);
  const loaded = send({ op: "load", text: hash, content });
  variants.value = loaded.variants ?? [];
  if (words.value !== "paper") send({ op: "words", text: words.value });
  notice.value = loaded.notice ?? "";
  if (loaded.notice) clearTimeout(addressTimer);
}

/** The story after the present one, in the lecture or in the list. */
export function nextStory(): string | undefined {
  const names =
    lecture.value?.parts.map((p) => p.story).filter(Boolean) ?? content.stories?.map((s) => s.name);
  return names?.[names.indexOf(view.value.story?.name ?? "") + 1];
}

/** Goes to the next sentence, or to the one before. A lecture goes on with its next story. */
export function turn(by: number) {
  const story = view.value.story;
  const next = lecture.value && by > 0 && story && story.step === story.steps && nextStory();
  if (next) tell(next);
  else send({ op: "turn", number: by });
}

/** Starts a search from the present event, or stops the one that runs. */
export function toggleSearch(op: "hunt" | "shorten") {
  if (search.value) return search.value.stop();
  const stop = askAside(
    { op, text: address(true), number: searches++ },
    (runs, of) => {
      search.value = { text: `Stop (${runs} of ${of} runs)`, stop };
    },
    (reply) => {
      search.value = null;
      if (reply.link) send({ op: "adopt", text: reply.link });
      else notice.value = reply.notice ?? "";
    },
  );
  search.value = { text: "Stop", stop };
}
