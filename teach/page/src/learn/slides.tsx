// An argument in steps, each with one thought and its picture.

import { Stage } from "../stage";
import { Button } from "../widgets";
import type { Turning } from "./chapter";
import type { Frame } from "./course";
import { Beside, Links, Parts } from "./parts";
import { Screen, Steady } from "./screen";

function Picture({ frame }: { frame: Frame }) {
  if (frame.beside) return <Beside rows={frame.beside} />;
  return frame.parts ? <Parts lines={frame.parts} /> : <Stage scene={frame.scene} still />;
}

/** Onward is the label of the button on the last slide. */
export function Slides(props: Turning & { slides: Frame[]; onward: string }) {
  const { chapter, slides, onward, step, turnTo, next } = props;
  const at = Math.max(1, Math.min(step, slides.length)) - 1;
  const setAt = (index: number) => turnTo(index + 1);
  const frame = slides[at] as Frame;
  return (
    <Screen
      chapter={chapter}
      beat="slides"
      title={frame.title ?? chapter.title}
      frame={frame}
      lead={
        <>
          <div class="stack argument" aria-live="polite">
            <p class="eyebrow">
              Step {at + 1} of {slides.length}
            </p>
            <Steady steps={slides} at={at} />
          </div>
          <div class="row">
            <Button class="main" onClick={() => (slides[at + 1] ? setAt(at + 1) : next())}>
              {slides[at + 1] ? "Next step" : onward}
            </Button>
            <Button class="quiet" disabled={at === 0} onClick={() => setAt(at - 1)}>
              Back
            </Button>
          </div>
        </>
      }
      stage={<Picture frame={frame} />}
    >
      {frame.links && <Links links={frame.links} />}
    </Screen>
  );
}
