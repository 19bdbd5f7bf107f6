// The sheets that act on a process: call, crash, recover, elect, lie, cut.

import { ComingList } from "./coming";
import { words } from "./settings";
import { detailed, notice, order, recorded, send, view } from "./state";
import type { Call, Card } from "./types";
import { Button, Form, Sections, show } from "./widgets";

const processes = () => view.value.picture.lanes.slice(0, view.value.processes);
const isDisk = (card: Card) => !processes().includes(card.name);

function CallForm({ card, call, first }: { card: Card; call: Call; first?: boolean }) {
  const act = (field: (name: string) => string) => {
    const value = call.Payload ? JSON.stringify(field("value")) : "";
    const to = call.To ? `to ${field("to")}` : "";
    const instance = field("instance") === "1" ? "" : `of instance ${field("instance")}`;
    const round = call.Round ? `in round ${field("round")} ${instance}` : "";
    if (field("client")) order(`client ${field("client")} broadcasts ${value} at ${card.name}`);
    else order(`${card.name} ${call.Name}s ${value} ${to} ${round}`);
  };
  return (
    <Form act={act}>
      <button type="submit" class="main">
        {call.Name}
      </button>
      {call.Payload && (
        <label>
          value <input name="value" required defaultValue={view.value.value} data-first={first} />
        </label>
      )}
      {call.Round && (
        <>
          <label>
            {words.value === "paper" ? "round" : "ballot"}{" "}
            <input name="round" type="number" min={0} required defaultValue={String(view.value.round)} />
          </label>
          <label>
            instance <input name="instance" type="number" min={1} required defaultValue="1" />
          </label>
        </>
      )}
      {call.To && (
        <label>
          to{" "}
          <select name="to">
            {processes()
              .filter((p) => p !== card.name)
              .map((p) => (
                <option key={p}>{p}</option>
              ))}
          </select>
        </label>
      )}
      {call.Name === "broadcast" && (
        <label title="A client repeats its last message until it has an answer">
          for{" "}
          <select name="client">
            <option value="">itself</option>
            {[1, 2].map((n) => (
              <option key={n} value={n}>
                client {n}
              </option>
            ))}
          </select>
        </label>
      )}
    </Form>
  );
}

/** The operations that a process can begin, and why it cannot begin the others. */
function Calls({ card, first }: { card: Card; first?: boolean }) {
  const { refuses = {} } = card;
  const possible = view.value.calls?.filter((call) => !refuses[call.Name]) ?? [];
  const form = (call: Call) => <CallForm key={call.Name} card={card} call={call} first={first} />;
  const bare = possible.filter((call) => !call.Payload && !call.Round && !call.To);
  return (
    <>
      {[...new Set(Object.values(refuses))].map((reason) => (
        <p key={reason} class="muted">
          {reason}.
        </p>
      ))}
      {possible.filter((call) => !bare.includes(call)).map(form)}
      {bare.length > 0 && <div class="row">{bare.map(form)}</div>}
    </>
  );
}

export function showCalls(card: Card) {
  if (view.value.calls) show(`Work for ${card.name}`, <Calls card={card} first />);
  else notice.value = "this level has no operations: choose another level";
}

/** Crashes a process. If it has writes in flight, a sheet asks which of them survive. */
export function crash(card: Card) {
  if (!card.unsynced) return order(`${card.name} ${isDisk(card) ? "fails" : "crashes"}`);
  const caption = (kept: number) =>
    kept === 0 ? "none" : kept === card.unsynced ? "all" : `the oldest ${kept}`;
  show(
    `${card.name} crashes`,
    <>
      <p>Writes in flight: {card.unsynced}. Which of them have reached the disk?</p>
      <div class="row">
        {Array.from({ length: card.unsynced + 1 }, (_, kept) => (
          <Button key={kept} data-first onClick={() => order(`${card.name} crashes keeping ${kept}`)}>
            {caption(kept)}
          </Button>
        ))}
      </div>
    </>,
  );
}

export const recover = (card: Card) => order(`${card.name} ${isDisk(card) ? "returns" : "recovers"}`);

export function showCut(side = "p1") {
  show(
    "Cut links",
    <>
      <p>
        <code>p1 | p2 p3</code> cuts both ways. <code>p1 &gt; p2</code> cuts one way, as a drag from lane to
        lane does.
      </p>
      <Form act={(field) => order(`cut ${field("links")}`)}>
        <button type="submit" class="main">
          cut
        </button>
        <label>
          links{" "}
          <input
            class="wide"
            name="links"
            required
            data-first
            defaultValue={`${side} | ${processes()
              .filter((p) => p !== side)
              .join(" ")}`}
          />
        </label>
        <Button onClick={() => order("mend")}>mend all links</Button>
      </Form>
    </>,
  );
}

function Elections({ card }: { card: Card }) {
  return (
    <div class="row">
      {processes().map((p) => (
        <Button key={p} onClick={() => order(`${card.name} elects ${p}`)}>
          elect {p}
        </Button>
      ))}
      <Button onClick={() => order(`all elect ${card.name}`)}>all elect {card.name}</Button>
      <Button onClick={() => order("all elect freely")}>all follow Ω</Button>
    </div>
  );
}

/** Makes a process put another value into its messages. */
function Lie({ card }: { card: Card }) {
  return (
    <Form act={(field) => order(`${card.name} tells ${field("whom")} ${JSON.stringify(field("lie"))}`)}>
      <button type="submit">lie</button>
      <label>
        tell{" "}
        <select name="whom">
          {[...processes().filter((p) => p !== card.name), "all"].map((p) => (
            <option key={p}>{p}</option>
          ))}
        </select>
      </label>
      <label>
        the value <input name="lie" required defaultValue="W" />
      </label>
    </Form>
  );
}

/** Opens all that can be done at present. */
export function showActions() {
  show(
    "Act",
    <>
      <p>Choose a process to give it work, to crash it or to cut its links.</p>
      <div class="row">
        {view.value.cards.map((card) => (
          <Button key={card.name} onClick={() => showProcess(card)}>
            {card.name}
          </Button>
        ))}
      </div>
      {detailed.value || <ComingList />}
    </>,
  );
}

export function showProcess(card: Card) {
  const works = !card.down && !isDisk(card);
  const details = <Sections sections={send({ op: "explain", text: card.name }).sections} />;
  if (recorded.value) return show(card.name, details);
  show(
    card.name,
    <>
      {works && <Calls card={card} />}
      <div class="row">
        <Button onClick={() => (card.down ? recover(card) : crash(card))}>
          {card.down ? "recover" : "crash"}
        </Button>
        {!isDisk(card) && <Button onClick={() => showCut(card.name)}>cut links</Button>}
        {card.cut && <Button onClick={() => order(`mend ${card.name}`)}>mend its links</Button>}
      </div>
      {works && view.value.elects && <Elections card={card} />}
      {works && view.value.lies && <Lie card={card} />}
      {details}
    </>,
  );
}
