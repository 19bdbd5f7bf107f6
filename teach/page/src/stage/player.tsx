// Play, pause and speed.

import { computed, signal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { remembered } from "./remembered";

const speeds = ["1", "2", "4", "0.5"];
const speed = remembered("speed", "1");

/** The milliseconds of one scene. */
export const pace = computed(() => 1400 / (speeds.includes(speed.value) ? Number(speed.value) : 1));

const reduced = matchMedia("(prefers-reduced-motion: reduce)");
/** Whether the reader asks for reduced motion. */
export const calm = signal(reduced.matches);
reduced.onchange = () => {
  calm.value = reduced.matches;
};

/** Calls step at the pace, while playing is set. */
export function useBeat(playing: boolean, step: () => void) {
  const latest = useRef(step);
  latest.current = step;
  useEffect(() => {
    if (!playing) return;
    const timer = setInterval(() => latest.current(), pace.value);
    return () => clearInterval(timer);
  }, [playing, pace.value]);
}

export function Player(props: { playing: boolean; onToggle: () => void; label?: string }) {
  const { playing, onToggle, label = "Play" } = props;
  const faster = () => {
    speed.value = speeds[(speeds.indexOf(speed.value) + 1) % speeds.length] ?? "1";
  };
  const factor = `${speed.value === "0.5" ? "½" : speed.value}×`;
  return (
    <div class="player">
      <button type="button" aria-label={playing ? "Pause" : label} title={label} onClick={onToggle}>
        <svg viewBox="0 0 16 16" aria-hidden="true">
          <path d={playing ? "M3 2h3.5v12H3zM9.5 2H13v12H9.5z" : "M4 2l10 6-10 6z"} />
        </svg>
      </button>
      <button type="button" class="quiet" aria-label={`Speed ${factor}`} title="Speed" onClick={faster}>
        {factor}
      </button>
    </div>
  );
}
