// Frames that follow each other by themselves.

import { useEffect, useState } from "preact/hooks";
import type { Frame } from "./course";

/** Shows each frame for some milliseconds. Other frames begin at their first. Over is set after the last. */
export function useReel(frames: Frame[], hold: number, playing = true) {
  const [place, setPlace] = useState({ frames, at: 0 });
  const at = place.frames === frames ? place.at : 0;
  const over = at >= frames.length;
  useEffect(() => {
    if (over || !playing) return;
    const timer = setTimeout(() => setPlace({ frames, at: at + 1 }), hold);
    return () => clearTimeout(timer);
  }, [frames, at, playing]);
  const frame = frames[Math.min(at, frames.length - 1)] as Frame;
  return { frame, last: at >= frames.length - 1, over, rewind: () => setPlace({ frames, at: 0 }) };
}
