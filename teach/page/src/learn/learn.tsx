// The door Learn: "Paxos step by step". Its first screen needs no engine.

import { useEffect, useState } from "preact/hooks";
import { followed } from "../doors";
import { startChapters } from "../engine";
import { chapterProgress } from "../place";
import { Stage, Words } from "../stage";
import { Button } from "../widgets";
import { Lesson } from "./chapter";
import { chapters, done, end, go, parse, problem } from "./course";
import { End } from "./end";
import { useReel } from "./reel";

function Welcome({ unknown }: { unknown: string }) {
  const [playing, setPlaying] = useState(true);
  const { frame, over, rewind } = useReel(problem, 1700, playing);
  useEffect(() => {
    const timer = over && playing ? setTimeout(rewind, 2500) : undefined;
    return () => clearTimeout(timer);
  }, [over, playing]);
  const last = chapters.findIndex((c) => c.name === chapterProgress.last());
  const next = chapters.find((c, n) => n >= last && !done(c)) ?? chapters.find((c) => !done(c));
  const begun = chapters.some((c) => done(c) || chapterProgress.placeIn(c.name));
  return (
    <div class="learn welcome">
      <div class="lead">
        <p class="eyebrow">Paxos step by step</p>
        <h2>How can servers agree on one value, when messages are late and servers crash?</h2>
      </div>
      <div class="show">
        <Stage scene={frame.scene} pace={1500} queued />
        <div class="under">
          <p class="caption">
            <Words text={frame.text} plain />
          </p>
          <Button class="quiet" onClick={() => setPlaying(!playing)}>
            {playing ? "Pause" : "Play"}
          </Button>
        </div>
      </div>
      <div class="work">
        <p class="muted">
          That is consensus. Invent the answer yourself: break a protocol, and earn the rule that mends it.
        </p>
        {unknown && <p role="alert">There is no chapter “{unknown.slice(0, 20)}”.</p>}
        <Button class="main" onClick={() => go(next?.name ?? end)}>
          {!next ? "See your rules" : begun ? `Continue with chapter ${chapters.indexOf(next) + 1}` : "Start"}
        </Button>
        <a class="to-living" href="#living">
          Or watch a living log
        </a>
      </div>
    </div>
  );
}

export function Learn() {
  const [ready, setReady] = useState(false);
  const [failure, setFailure] = useState("");
  useEffect(() => {
    startChapters().then(
      () => setReady(true),
      (error) =>
        setFailure(`The chapters could not start: ${error}. Reload, in a browser from 2024 or later.`),
    );
  }, []);
  const { name, chapter, spot } = parse(followed.value.hash);
  if (name === end) return <End />;
  if (!chapter) return <Welcome unknown={name} />;
  if (ready) return <Lesson key={followed.value} chapter={chapter} spot={spot} />;
  return (
    <p class="door thought" role="status">
      {failure || "The chapter is loading…"}
    </p>
  );
}
