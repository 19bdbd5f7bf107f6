// The screen after the last chapter: all rules, and where to go on.

import { enter } from "../doors";
import { content } from "../state";
import { Button } from "../widgets";
import { Contents, Heading } from "./screen";

const further = ["winter", "summer", "fast-flow"];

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
        <p>
          Its stories use the words of the papers. A <em>process</em> is a server, and a <em>copy</em> is an
          acceptor. In a <em>collision</em>, values that are sent at the same time split the vote.
        </p>
        <div class="further">
          {content.stories
            ?.filter((s) => further.includes(s.name))
            .map((s) => (
              <a key={s.name} href={`#story=${s.name}`}>
                <b>{s.title}</b> <span class="muted">{s.summary}</span>
              </a>
            ))}
        </div>
        <Button class="main" onClick={() => enter("playground")}>
          Open the playground
        </Button>
      </div>
    </div>
  );
}
