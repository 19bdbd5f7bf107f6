// Why Paxos is safe: thousands of runs that try to break it, and the proof on the student's own run.

import { useEffect, useMemo, useState } from "preact/hooks";
import { Stage } from "../stage";
import { Button } from "../widgets";
import type { Solved } from "./chapter";
import { ask, type Frame, type Tally } from "./course";
import { Say, Screen } from "./screen";

const seeds = 2000;
const atOnce = 40; // So few that the page stays responsive.
const number = (n: number) => n.toLocaleString("en");

export function Hunt({ chapter, frame, next }: Solved) {
  const [tallies, setTallies] = useState(() => ask({ op: "hunt" }).hunt ?? []);
  const tried = tallies[0]?.runs ?? 0;
  useEffect(() => {
    if (tried >= seeds) return;
    const add = (more: Tally, n: number) => {
      const { runs, chosen, broken } = tallies[n] as Tally;
      return { ...more, runs: runs + more.runs, chosen: chosen + more.chosen, broken: broken + more.broken };
    };
    const timer = setTimeout(() =>
      setTallies(ask({ op: "hunt", from: tried, seeds: atOnce }).hunt?.map(add) ?? []),
    );
    return () => clearTimeout(timer);
  }, [tried]);
  return (
    <Screen
      chapter={chapter}
      beat="hunt"
      title={`Let ${number(seeds)} runs try`}
      frame={frame}
      lead={<Say text={chapter.lesson} />}
      stage={
        <div class="tallies">
          <table>
            <caption>
              Runs that broke agreement, of <b>{number(tried)}</b>
              <progress max={seeds} value={tried} aria-label="Runs so far" />
            </caption>
            <tbody>
              {tallies.map(({ protocol, broken }) => (
                <tr key={protocol} class={broken ? "broken" : ""}>
                  <th scope="row">{protocol}</th>
                  <td>{number(broken)}</td>
                </tr>
              ))}
            </tbody>
          </table>
          <p class="muted">The code runs in your browser, right now.</p>
        </div>
      }
    >
      <p>A rare flaw can hide from thousands of runs. Only a proof covers them all.</p>
      <Button class="main" onClick={next}>
        Prove it on my run
      </Button>
    </Screen>
  );
}

export function Proof({ chapter, moves, next }: Solved) {
  const steps = useMemo(() => ask({ op: "prove", chapter: chapter.name, moves }).frames ?? [], []);
  const [at, setAt] = useState(0);
  const frame = steps[at] as Frame;
  return (
    <Screen
      chapter={chapter}
      beat="proof"
      title="Why it cannot break"
      frame={frame}
      lead={
        <>
          <div class="stack argument" aria-live="polite">
            <p class="eyebrow">
              Step {at + 1} of {steps.length}
            </p>
            <Say text={frame.text} plain />
          </div>
          <div class="row">
            <Button class="main" onClick={() => (steps[at + 1] ? setAt(at + 1) : next())}>
              {steps[at + 1] ? "Next step" : "Continue"}
            </Button>
            <Button class="quiet" disabled={at === 0} onClick={() => setAt(at - 1)}>
              Back
            </Button>
          </div>
        </>
      }
      stage={<Stage scene={frame.scene} still />}
    />
  );
}
