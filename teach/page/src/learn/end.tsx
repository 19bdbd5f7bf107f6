// The screen after the last chapter: all rules, and where to go on.

import { enter } from "../doors";
import { content } from "../state";
import { Button } from "../widgets";
import { Contents, Heading } from "./screen";

const further = [
  ["winter", "Winter", "Paxos without disks"],
  ["spring", "Spring", "Paxos with fewer writes to disk"],
  ["summer", "Summer", "Paxos on shared disks"],
  ["fast-flow", "Fast Paxos", "Clients skip the leader"],
];

export function End() {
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
        <div class="further">
          {further.map(
            ([story, title, text]) =>
              content.stories?.some((s) => s.name === story) && (
                <a key={story} href={`#story=${story}`}>
                  <b>{title}</b> <span class="muted">{text}</span>
                </a>
              ),
          )}
        </div>
        <Button class="main" onClick={() => enter("playground")}>
          Open the playground
        </Button>
      </div>
    </div>
  );
}
