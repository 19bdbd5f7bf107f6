// The sheet of labs, and the task of the lab that is played on the page.

import { computed, effect, signal } from "@preact/signals";
import { ask } from "./engine";
import { showLink } from "./exports";
import { content, leave, tell, view, worded } from "./state";
import type { Lab } from "./types";
import { Button, Prose, show } from "./widgets";

/** The number of the lab that was opened, or 0. It survives a reload, and ends with the tab. */
const opened = signal(content.labs?.find((l) => l.open)?.number ?? 0);
try {
  opened.value ||= Number(sessionStorage.getItem("paxon.lab"));
  effect(() => sessionStorage.setItem("paxon.lab", String(opened.value)));
} catch {
  // A browser without storage leaves the lab at a reload.
}

/** The lab whose run is shown. The page offers no search in it. */
export const lab = computed(() => {
  const found = content.labs?.find((l) => l.number === opened.value);
  const begin = new URLSearchParams(found?.link);
  const { variant, level, story } = view.value ?? {};
  return !story && begin.get("run") === variant && begin.get("level") === level ? found : undefined;
});

function begin({ number, link }: Lab) {
  opened.value = number;
  leave({ op: "visit", text: link });
}

function interventions() {
  const done = /&do=([^&]*)/.exec(ask({ op: "link", number: 1 }).link ?? "")?.[1];
  return done?.split(";").length ?? 0;
}

export function LabTask({ of }: { of: Lab }) {
  const broken = view.value.properties.some((p) => p.short === "agreement" && p.standing === "fallen");
  const count = interventions();
  const close = () => {
    opened.value = 0;
  };
  return (
    <section class="banner lab" aria-labelledby="banner-title">
      <div aria-live="polite">
        <h2 id="banner-title" class="eyebrow">
          Lab {of.number}: {of.title} · {count} {count === 1 ? "intervention" : "interventions"}
        </h2>
        <div class="thought">
          <Prose text={of.task ?? of.text} />
        </div>
        <Prose
          text={
            broken
              ? "*Two values are decided.* Paste the link into `link.txt`, and run `paxon lab check`."
              : "A crash here erases promises, and keeps values. Each propose or fault counts, and steps are free."
          }
        />
      </div>
      <div class="row">
        {broken && (
          <Button class="main" onClick={showLink}>
            Hand in
          </Button>
        )}
        <Button onClick={() => begin(of)}>Again</Button>
        {!of.open && (
          <Button class="quiet" onClick={close}>
            Leave the lab
          </Button>
        )}
      </div>
    </section>
  );
}

function Entry({ of }: { of: Lab }) {
  const story = content.stories?.find((s) => s.name === of.story);
  return (
    <li>
      <h3>
        {of.number}. {of.title}{" "}
        <span class="muted">
          · about {of.hours} {of.hours === 1 ? "hour" : "hours"}
        </span>
      </h3>
      <Prose text={`${of.text} Begin with \`paxon lab start ${of.number} lab${of.number}\`.`} />
      <div class="row">
        {of.link && <Button onClick={() => begin(of)}>Open lab {of.number}</Button>}
        {story && (
          <Button class="quiet" onClick={() => tell(story.name)}>
            Its story: {worded(story.title)}
          </Button>
        )}
      </div>
    </li>
  );
}

export function showLabs() {
  show(
    "Labs",
    <>
      <Prose
        text={
          "In a lab you write a part of Paxos in Go, break one, or build a service on the log. " +
          "You need Go and a clone of Paxon, in which " +
          "`go install ./cmd/paxon` builds the command. A lab's folder has the task in `README.md`, and " +
          "`paxon lab check` judges your work. Labs 1, 2, 3, 5 and 10 lead to three real servers. " +
          "The term project is a whole log in any language: `paxon lab start log --language python log`."
        }
      />
      <ul class="list">
        {content.labs?.map((l) => (
          <Entry key={l.number} of={l} />
        ))}
      </ul>
    </>,
  );
}
