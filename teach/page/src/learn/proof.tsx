// Why Paxos is safe: thousands of runs that try to break it, and the proof on the student's own run.

import { useEffect, useMemo, useState } from "preact/hooks";
import { Button } from "../widgets";
import type { Solved } from "./chapter";
import { ask, type Tally } from "./course";
import { Say, Screen } from "./screen";
import { Slides } from "./slides";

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
      <p>
        A rare flaw can hide from thousands of runs. A proof uses only the rules, so it covers every run. It
        takes the run that has just solved the task as an example.
      </p>
      <Button class="main" onClick={next}>
        See the proof
      </Button>
    </Screen>
  );
}

export function Proof(props: Solved) {
  const { chapter, moves, borrowed } = props;
  const run = borrowed ? "The solution" : "Your run";
  const steps = useMemo(() => ask({ op: "prove", chapter: chapter.name, moves }).frames ?? [], []);
  return <Slides {...props} slides={steps.map((step) => ({ run, ...step }))} onward="Continue" />;
}
