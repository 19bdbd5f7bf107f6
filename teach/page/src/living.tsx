// The living log: five servers in a ring, beside their logs. Package teach/internal/living runs them.

import { useEffect, useRef, useState } from "preact/hooks";
import { follow, followed } from "./doors";
import { mark } from "./place";
import { Player, pace } from "./stage";
import { useSize } from "./stage/size";
import { Button } from "./widgets";

// The JSON of living.Scene. Its Go types have the comments.
interface Scene {
  words: Words;
  sentence: string;
  servers: Server[];
  flights?: Flight[];
  leader: number;
  last: number;
  delay: number;
}
interface Words {
  ballot: string;
  slot: string;
  accepted: string;
  decided: string;
}
interface Server {
  name: string;
  role: string;
  ballot: number;
  down?: boolean;
  stands?: boolean;
  silence?: number;
  last: number;
  cells?: Cell[];
}
interface Cell {
  slot: number;
  value: string;
  ballot: number;
  decided?: boolean;
}
interface Flight {
  key: number;
  from: number;
  to: number;
  kind: string;
  text: string;
  value?: string;
  way: number;
}

declare function paxonLiving(raft: boolean, milliseconds: number, tapped: number): string;

/** The virtual milliseconds between two scenes. The style sheet moves the messages meanwhile. */
const tick = 100;
/** A frame takes at most this many milliseconds, so a hidden tab goes on where it was. */
const longestFrame = 250;
/** At this pace, virtual time is real time. */
const usualPace = 1400;

const hue = (ballot: number) => ({ "--hue": ballot ? `var(--value-${(ballot - 1) % 6})` : "var(--muted)" });

/** The place of a server in the ring, as parts of its side. The client has the middle. */
function place(n: number) {
  const [angle, radius] = [((n - 1) * 2 * Math.PI) / 5, n ? 0.39 : 0];
  return { "--x": 0.5 + radius * Math.sin(angle), "--y": 0.535 - radius * Math.cos(angle) };
}

/** The way of a message, from rim to rim. */
function way({ from, to, way }: Flight) {
  const [a, b] = [place(from), place(to)];
  const [dx, dy] = [b["--x"] - a["--x"], b["--y"] - a["--y"]];
  const rim = 0.1 / Math.hypot(dx, dy);
  return { ...a, "--dx": dx, "--dy": dy, "--rim": rim, "--way": way, "--turn": `${Math.atan2(dy, dx)}rad` };
}

/** Of equal messages between servers, only one has its name. One that crosses the ring has the most room. */
function Messages({ flights = [], servers }: Scene) {
  const crosses = (f: Flight) => Number([2, 3].includes(Math.abs(f.from - f.to)));
  const named = flights.filter((f) => f.from && f.text).sort((a, b) => crosses(b) - crosses(a));
  return flights.map((f) => (
    <span
      key={f.key}
      class={`token ${f.kind}`}
      aria-hidden="true"
      style={{ ...way(f), ...hue(servers[f.from - 1]?.ballot ?? 0) }}
    >
      <b>{f.value ?? { asks: "?", agrees: "✓", refuses: "✕" }[f.kind]}</b>
      {named.find((other) => other.text === f.text) === f && <span>{f.text}</span>}
    </span>
  ));
}

function Ring({ scene, tap }: { scene: Scene; tap: (n: number) => void }) {
  return (
    <>
      <span class="client" style={place(0)}>
        client
      </span>
      <Messages {...scene} />
      <b class="in-flight" aria-hidden="true">
        {[...new Set(scene.flights?.filter((f) => f.from && f.text).map((f) => f.text))].join(", ")}
      </b>
      {scene.servers.map((s, n) => (
        <Button
          key={s.name}
          class={`server ${s.role} ${s.stands ? "stands" : ""}`}
          style={{ ...place(n + 1), ...hue(s.ballot), "--silence": s.silence ?? 0 }}
          data-server={s.name}
          onClick={() => tap(n + 1)}
        >
          <span class="spoken">{s.down ? "Restart" : "Crash"} </span>
          <b>{s.name}</b> <span>{s.role}</span>{" "}
          <span>
            {scene.words.ballot} {s.ballot}
          </span>
        </Button>
      ))}
    </>
  );
}

/** The last slots of each server. Full logs move on by half of their width. */
function Logs({ scene: { servers, last, words } }: { scene: Scene }) {
  const { ref, width, em } = useSize<HTMLDivElement>();
  const columns = Math.max(4, Math.min(12, Math.floor(width / (2.5 * em))));
  const half = Math.floor(columns / 2);
  const first = 1 + half * Math.ceil(Math.max(0, last + 1 - columns) / half);
  const at = (slot: number) => ({ translate: `${(slot - first) * 100}%` });
  const slots = Array.from({ length: columns + 2 * half }, (_, n) => first - half + n).filter((n) => n > 0);
  const seen = (slot: number) => first <= slot && slot < first + columns;
  return (
    <section class="logs" aria-label="Logs" style={{ "--columns": columns }}>
      <span class="muted">{words.slot}</span>
      <div class={last < 990 ? "slots muted" : "slots muted long"} ref={ref} aria-hidden="true">
        {slots.map((slot) => (
          <span key={slot} style={at(slot)}>
            {slot}
          </span>
        ))}
      </div>
      {servers.flatMap((s) => [
        <b key={s.name} class={s.role} style={hue(s.ballot)}>
          {s.name}
        </b>,
        <div key={`log of ${s.name}`} class={s.down ? "cells down" : "cells"} data-log={s.name}>
          {s.cells?.map((c) => (
            <span key={c.slot} style={{ ...at(c.slot), ...hue(c.ballot) }} aria-hidden={!seen(c.slot)}>
              <b class={c.decided ? "cell decided" : "cell"}>{c.value}</b>
            </span>
          ))}
          {s.last + 1 < first && !s.cells?.some((c) => seen(c.slot)) && <i>{last - s.last} behind</i>}
        </div>,
      ])}
      <p class="muted" style={hue(Math.max(...servers.map((s) => s.ballot)))}>
        <span>
          <b class="cell" /> {words.accepted}
        </span>
        <span>
          <b class="cell decided" /> {words.decided}
        </span>
        {servers.some((s) => s.cells?.some((c) => c.value === "–" && seen(c.slot))) && <span>– no-op</span>}
        <span class="wide">colour: {words.ballot}</span>
      </p>
    </section>
  );
}

function Switch({ raft }: { raft: boolean }) {
  const show = (hash: string) => {
    mark(hash);
    follow(hash);
  };
  return (
    <div class="switch">
      <Button aria-pressed={!raft} onClick={() => show("#living")}>
        Multi-Paxos
      </Button>
      <Button aria-pressed={raft} onClick={() => show("#living=raft")}>
        Raft
      </Button>
    </div>
  );
}

export function Living() {
  const named = /^#living=([^&]*)/.exec(followed.value.hash)?.[1]?.toLowerCase() ?? "multi";
  const raft = named === "raft";
  const ask = (milliseconds = 0, tapped = 0): Scene => JSON.parse(paxonLiving(raft, milliseconds, tapped));
  const [scene, setScene] = useState(ask);
  const [playing, setPlaying] = useState(true);
  const ring = useRef<HTMLDivElement>(null);
  const late = useRef(0); // The virtual milliseconds since the scene.
  useEffect(() => {
    setScene(ask());
    if (!playing) return;
    let before = performance.now();
    let frame = requestAnimationFrame(function next(now) {
      late.current += (Math.max(0, Math.min(now - before, longestFrame)) * usualPace) / pace.value;
      before = now;
      const due = tick * Math.floor(late.current / tick);
      late.current -= due;
      if (due) setScene(ask(due));
      ring.current?.style.setProperty("--late", String(late.current / scene.delay));
      frame = requestAnimationFrame(next);
    });
    return () => cancelAnimationFrame(frame);
  }, [raft, playing]);
  const tap = (n: number) => setScene(ask(0, n));
  return (
    <div class="living">
      <h2 aria-live="polite">{scene.sentence}</h2>
      <Switch raft={raft} />
      <div class="round">
        <div class="circle" ref={ring}>
          <Ring scene={scene} tap={tap} />
        </div>
      </div>
      <Logs scene={scene} />
      <div class="row levers">
        <Button class="main" aria-disabled={!scene.leader} onClick={() => tap(scene.leader)}>
          Crash the leader
        </Button>
        <Player playing={playing} onToggle={() => setPlaying(!playing)} />
        <p class="muted">
          {raft || named === "multi"
            ? "Tap a server to crash or restart it."
            : `There is no living log “${named.slice(0, 20)}”: choose Multi-Paxos or Raft.`}
        </p>
      </div>
    </div>
  );
}
