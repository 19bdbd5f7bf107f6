// The head of free play: the choice of the composition, and the first thing to do.

import { Words } from "./stage";
import { compositions, leave, order, play, view } from "./state";
import { Button, Choice, Kept } from "./widgets";

function Compositions({ choose }: { choose: (name: string) => void }) {
  const { variant } = view.value;
  const known = compositions.value;
  const all = known.some((c) => c.name === variant)
    ? known
    : [{ name: variant, group: "This run" }, ...known];
  return (
    <select aria-label="Composition" value={variant} onChange={(event) => choose(event.currentTarget.value)}>
      <Kept unless={[all.length, variant]}>
        {[...new Set(all.map((c) => c.group))].map((group) => (
          <optgroup key={group} label={group}>
            {all
              .filter((c) => c.group === group)
              .map((c) => (
                <option key={c.name} value={c.name} title={c.text}>
                  {c.name}
                </option>
              ))}
          </optgroup>
        ))}
      </Kept>
    </select>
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
  const card = among[Math.max(0, "XYZW".indexOf(value)) % among.length];
  if (!call || !card) return null;
  const start = () => {
    order(`${card.name} ${call.Name}s ${JSON.stringify(value)}`);
    if (!stage.messages) play(false);
  };
  return (
    <Button class={seen === 0 ? "main work" : "work"} onClick={start}>
      Let {card.name} {call.Name} <Words text={value} plain />
    </Button>
  );
}

export function FreePlay() {
  const { variant, level, processes } = view.value;
  const open = (text: string) => leave({ op: "open", text });
  const about = compositions.value.find((c) => c.name === variant)?.text;
  return (
    <section class="banner free" aria-label="Free play">
      <div>
        <div class="row">
          <Compositions choose={(name) => open(`${name} ${level}`)} />
          <Choice
            label="Level"
            value={level}
            among={Object.keys(levels)}
            caption={(name) => levels[name] ?? name}
            choose={(name) => open(`${variant} ${name} ${processes}`)}
          />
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
        {about && (
          <p class="about muted" title={about}>
            {about}
          </p>
        )}
      </div>
      <Work />
    </section>
  );
}
