// The map of the stories: one path, in stations.

import { useState } from "preact/hooks";
import { resuming, storyProgress } from "./place";
import { content, worded } from "./state";
import type { Story } from "./types";
import { Button, Notice } from "./widgets";

const minutesOf = (story: Story) => story.minutes ?? 0;
const groupOf = (title?: string) => content.groups?.find((g) => g.title === title);
const isDone = (story: Story) => storyProgress.isDone(story.name);

function visit(fragment: string) {
  location.hash = fragment;
}

const begin = (story: Story) => visit(resuming(story.name));

function Station(props: {
  number: number;
  region?: string;
  stories: Story[];
  open: boolean;
  choose: () => void;
}) {
  const { number, region, stories, open, choose } = props;
  const ticked = stories.filter(isDone).length;
  return (
    <li class={ticked === stories.length ? "station met" : "station"}>
      {region && <h2>{region}</h2>}
      <Button class="quiet" aria-expanded={open} onClick={choose}>
        <span class="stop">{ticked === stories.length ? "✓" : number}</span>
        <span class="name">{stories[0]?.group || "Your stories"}</span>
        <span class="muted">
          {ticked > 0 && `${ticked}/${stories.length} · `}
          {stories.reduce((sum, s) => sum + minutesOf(s), 0)} min
        </span>
      </Button>
      {open && (
        <ul class="tales panel">
          <li class="muted">{groupOf(stories[0]?.group)?.text}</li>
          {stories.map((s) => (
            <li key={s.name}>
              <Button class={isDone(s) ? "quiet met" : "quiet"} data-story={s.name} onClick={() => begin(s)}>
                <span class="tick">{isDone(s) && "✓"}</span>
                <span class="name">
                  <b>{worded(s.title)}</b> <span class="muted">{worded(s.summary).replace(/[`*]/g, "")}</span>
                </span>
                <span class="muted">{minutesOf(s)} min</span>
              </Button>
            </li>
          ))}
        </ul>
      )}
    </li>
  );
}

export function Stories() {
  const { stories = [] } = content;
  const undone = stories.filter((s) => !isDone(s));
  const begun = undone.find((s) => s.name === storyProgress.last() && storyProgress.placeIn(s.name));
  const next = begun ?? undone[0];
  const [open, setOpen] = useState((next ?? stories[0])?.group);
  return (
    <div class="door map">
      <Notice />
      <div class="ways">
        {next && (
          <section class="panel" aria-labelledby="way-story">
            <p class="eyebrow">{begun || stories.some(isDone) ? "Go on here" : "Start here"}</p>
            <h2 id="way-story">{worded(next.title)}</h2>
            <p>A story plays a real run, asks what comes next, and ends with a task.</p>
            <Button class="main" onClick={() => begin(next)}>
              {storyProgress.placeIn(next.name) ? "Resume the story" : "Begin the story"}
            </Button>
          </section>
        )}
        <section class="panel" aria-labelledby="way-living">
          <p class="eyebrow">Just watch</p>
          <h2 id="way-living">A living log</h2>
          <p>Five servers fill their logs, in Multi-Paxos or in Raft. Crash their leader.</p>
          <Button onClick={() => visit("living")}>Watch the living log</Button>
        </section>
        <section class="panel" aria-labelledby="way-free">
          <p class="eyebrow">On your own</p>
          <h2 id="way-free">Free play</h2>
          <p>Run any variant of Paxos. Lose messages, crash processes, and rewind.</p>
          <Button onClick={() => visit("run=paxos&level=consensus")}>Open free play</Button>
        </section>
      </div>
      <ol class="stations" aria-label="Stories">
        {[...new Set(stories.map((s) => s.group))].map((group, n, all) => (
          <Station
            key={group}
            number={n + 1}
            region={
              groupOf(group)?.region === groupOf(all[n - 1])?.region ? undefined : groupOf(group)?.region
            }
            stories={stories.filter((s) => s.group === group)}
            open={group === open}
            choose={() => setOpen(group)}
          />
        ))}
      </ol>
    </div>
  );
}
