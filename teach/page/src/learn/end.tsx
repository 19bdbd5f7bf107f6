// The screen after the last chapter: all rules, and where to go on.

import { enter } from "../doors";
import { showLabs } from "../labs";
import { content, worded } from "../state";
import { Button } from "../widgets";
import { chapters, done } from "./course";
import { Links } from "./parts";
import { Contents, Heading } from "./screen";

const further = ["figure-19", "winter"];

const ToLabs = () =>
  content.labs && (
    <Button onClick={() => enter("playground").then(showLabs)}>Write Paxos yourself: the labs</Button>
  );

/** The end, for a student who has left chapters out. */
function Unfinished() {
  return (
    <div class="learn end">
      <div class="stack">
        <Heading text="Paxos step by step" />
        <p>
          You have finished {chapters.filter(done).length} of {chapters.length} chapters.
        </p>
        <div class="panel">
          <Contents caption={(c) => c.title} />
        </div>
        <ToLabs />
      </div>
    </div>
  );
}

export function End() {
  if (!chapters.every(done)) return <Unfinished />;
  return (
    <div class="learn end">
      <div class="stack">
        <Heading text="You have invented Paxos" />
        <div class="panel">
          <Contents caption={(c) => c.rule} />
        </div>
      </div>
      <div class="stack">
        <h3>Go on</h3>
        <p>
          The registers that you ran are those of Paxon, a Go library for total order broadcast. The
          playground runs all of it, with real elections and time-outs.
        </p>
        <Links links={chapters.flatMap((c) => c.after ?? []).flatMap((slide) => slide.links ?? [])} />
        <p>Each season of the paper swaps one part. In the stories, a server is called a process.</p>
        <div class="further">
          {content.stories
            ?.filter((s) => further.includes(s.name))
            .map((s) => (
              <a key={s.name} href={`#story=${s.name}`}>
                <b>{worded(s.title)}</b> <span class="muted">{worded(s.summary)}</span>
              </a>
            ))}
        </div>
        <Button class="main" onClick={() => enter("playground")}>
          Open the playground
        </Button>
        <ToLabs />
      </div>
    </div>
  );
}
