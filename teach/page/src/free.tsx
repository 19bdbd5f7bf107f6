// The head of free play: the choice of the composition, and the first thing to do.

import type { ComponentChild } from "preact";
import { useState } from "preact/hooks";
import { Words } from "./stage";
import { compositions, leave, offered, order, paused, play, view } from "./state";
import type { Composition } from "./types";
import { Button, Choice, show } from "./widgets";

const open = (text: string) => leave({ op: "open", text });

function Variant({ of }: { of: Composition }) {
  const { variant, level, oneLevel } = view.value;
  const kept = oneLevel ? "all" : level; // Nobody has chosen the only level of a variant.
  return (
    <Button
      data-variant={of.name}
      aria-pressed={of.name === variant}
      onClick={() => open(`${of.name} ${of.level ?? kept}`)}
    >
      <b>{of.title ?? of.name}</b> <span class="muted">{of.text}</span>
    </Button>
  );
}

/**
 * About a dozen variants, and on demand all others by their groups. If the open variant is in a group with
 * titles, its relatives come first.
 */
function Variants() {
  const [all, setAll] = useState(false);
  const known = compositions.value;
  const titled = known.filter((c) => c.title);
  const relatives = titled.some((c) => c.name === view.value.variant) ? titled : [];
  const others = offered.value.filter((c) => !relatives.some((r) => r.name === c.name));
  const list = (some: Composition[], last?: ComponentChild) => (
    <div class="variants">
      {some.map((c) => (
        <Variant key={c.name} of={c} />
      ))}
      {last}
    </div>
  );
  return (
    <>
      {list(
        [...relatives, ...others],
        <Button class="quiet" aria-expanded={all} onClick={() => setAll(!all)}>
          All {known.length} variants
        </Button>,
      )}
      {all &&
        [...new Set(known.map((c) => c.group))].map((group) => (
          <details key={group}>
            <summary>{group}</summary>
            {list(known.filter((c) => c.group === group))}
          </details>
        ))}
    </>
  );
}

const levels: Record<string, string> = {
  register: "a register",
  consensus: "one decision",
  leader: "an election",
  all: "a whole log",
};

/** Gives the next value to the next process that may take one. */
function Work() {
  const { calls, cards, value, processes, seen, stage } = view.value;
  const call = calls?.find((c) => c.Payload && !c.To);
  const up = cards.slice(0, processes).filter((c) => !c.down);
  const takers = [/client/, /proposer|server|main/, /^/].map((role) =>
    up.filter((c) => role.test(c.role ?? "")),
  );
  const among = takers.find((list) => list.length > 0) ?? [];
  const turn = Math.max(0, "XYZW".indexOf(value)) % among.length;
  const card = [...among.slice(turn), ...among].find((c) => !c.refuses?.[call?.Name ?? ""]);
  if (!call || !card) return null;
  const start = () => {
    order(`${card.name} ${call.Name}s ${JSON.stringify(value)}`);
    if (!stage.messages && !paused.value) play(false);
  };
  return (
    <Button class={seen === 0 ? "main work" : "work"} onClick={start}>
      Let {card.name} {call.Name} <Words text={value} plain />
    </Button>
  );
}

export function FreePlay() {
  const { variant, level, oneLevel, processes } = view.value;
  const about = [...offered.value, ...compositions.value].find((c) => c.name === variant);
  return (
    <section class="banner free" aria-label="Free play">
      <div>
        <div class="row">
          <Button class="variant" title="Variant" onClick={() => show("Choose a variant", <Variants />)}>
            {about?.title ?? variant} ▾
          </Button>
          {!oneLevel && (
            <Choice
              label="Level"
              value={level}
              among={Object.keys(levels)}
              caption={(name) => levels[name] ?? name}
              choose={(name) => open(`${variant} ${name} ${processes}`)}
            />
          )}
          <Choice
            label="Processes"
            value={String(processes)}
            among={[..."23456789"]}
            caption={(n) => `${n} processes`}
            choose={(n) => open(`${variant} ${level} ${n}`)}
          />
          <Button class="quiet" onClick={() => open(`${variant} ${level} ${processes}`)}>
            New
          </Button>
        </div>
        {about?.text && <p class="about muted">{about.text}</p>}
      </div>
      <Work />
    </section>
  );
}
