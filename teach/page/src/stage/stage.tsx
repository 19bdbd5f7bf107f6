// The stage: nodes, the messages that travel between them, and quorums as sets.

import type { ComponentChildren, CSSProperties } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { ended, type Flight, rest } from "./flights";
import {
  type Box,
  covered,
  cramped,
  edge,
  type Layout,
  layOut,
  middle,
  outline,
  type Point,
  smallest,
} from "./geometry";
import { notation } from "./glossary";
import { calm, pace as usualPace } from "./player";
import { queue } from "./queues";
import type { Actor, Quorum, Scene } from "./scene";
import { useSize } from "./size";
import { FactRow, hue, spoken, Values, Words } from "./words";

interface Props {
  scene: Scene;
  /** The milliseconds of one scene. Messages arrive in the first half, and leave in the second. */
  pace?: number;
  /** The scene does not follow from the one before, so nothing travels. */
  still?: boolean;
  /** Messages wait in front of their receivers. The scene must have two roles. */
  queued?: boolean;
  /** The stage gets taller if its nodes cover each other even with the smallest letters. */
  grows?: boolean;
  /** The name of a node, or the key of a message. */
  chosen?: string;
  onNode?: (name: string) => void;
  onMessage?: (key: string) => void;
  /** With this handler, each message has a ✕. */
  onLose?: (key: string) => void;
  /** A ✕ takes no room, and shows only while its message has the pointer or the focus. */
  discreet?: boolean;
  /** With this handler, a crowded stage shows the messages of a broadcast as one. */
  onBundle?: (keys: string[]) => void;
  nodeVerb?: string | ((actor: Actor) => string);
  messageVerb?: string;
  /** The label of each control, by name or key. If it is set, a node or message that it lacks is no control. */
  labels?: Record<string, string>;
}

/** The height beyond which a stage does not grow, in rem. */
const tallest = 45;

const px = (length: number) => `${Math.round(length)}px`;
const at = (p: Point) => `${px(p.x)} ${px(p.y)}`;
const classes = (flags: Record<string, unknown>) =>
  Object.keys(flags)
    .filter((name) => flags[name])
    .join(" ");

/** A button if it acts, and otherwise a picture. A button's name begins with its verb, and has its words. */
function Piece(props: {
  act?: () => void;
  verb: string;
  label: string;
  class: string;
  style: CSSProperties;
  children: ComponentChildren;
}) {
  const { act, verb, label, children, ...others } = props;
  if (!act)
    return (
      <div role="img" aria-label={label} {...others}>
        {children}
      </div>
    );
  return (
    <button type="button" title={verb} onClick={act} {...others}>
      <span class="spoken">{verb}: </span>
      {children}
    </button>
  );
}

/** A named node says its role, since no heading does. */
function Node(props: { actor: Actor; box: Box; shared: boolean; named: boolean; stage: Props }) {
  const { actor, box, shared, named, stage } = props;
  const { name, down, leads, liar, marked, note, facts = [] } = actor;
  const { onNode, nodeVerb = "", chosen } = stage;
  const own = stage.labels?.[name];
  const acts = onNode && (own || !stage.labels);
  const verb = !acts ? "" : typeof nodeVerb === "string" ? nodeVerb : nodeVerb(actor);
  const state = down ? "crashed" : liar ? "liar" : leads ? "leader" : note;
  const shown = state ?? (named ? actor.role : undefined);
  const said = [actor.role, state, ...facts.map(spoken), shared && "in both sets"];
  return (
    <Piece
      act={acts ? () => onNode(name) : undefined}
      verb={own ?? `${verb} ${name}`.trim()}
      label={[name, ...said].filter(Boolean).join(", ")}
      class={classes({ node: true, down, liar, leads, lit: marked || shared, chosen: chosen === name })}
      style={{ left: px(box.x), top: px(box.y), width: px(box.w) }}
      data-node={name}
    >
      <span class="title">
        <b>{name}</b> {shown && <span class="state">{shown}</span>}
      </span>
      {facts.map((fact) => (
        <FactRow key={spoken(fact)} fact={fact} />
      ))}
    </Piece>
  );
}

function Chip({ flight, layout, stage }: { flight: Flight; layout: Layout; stage: Props }) {
  const { message: m, bundle, fate, brief } = flight;
  const { onMessage, onLose, onBundle, messageVerb = "", chosen } = stage;
  const keys = bundle.map((each) => each.key);
  const many = keys.length > 1;
  const own = stage.labels?.[m.key];
  const tap = many ? onBundle && (() => onBundle(keys)) : onMessage && (() => onMessage(m.key));
  const act = own || !stage.labels ? tap : undefined;
  const text = `${spoken(m)} from ${m.from} to ${bundle.map((each) => each.to).join(", ")}`;
  const behind = keys[0] !== m.key;
  const idle = Boolean(fate) || behind;
  const loses = onLose && act && !idle && !many;
  const [from, to] = [m.from, m.to].map((name) => layout.boxes.get(name) ?? flight.at) as [Box, Box];
  return (
    <div
      class={classes({ flight: true, [fate ?? "flying"]: true, behind })}
      style={{ "--from": at(from), "--rest": at(flight.at), "--to": at(to) }}
      aria-hidden={idle || undefined}
    >
      <div class={classes({ parcel: true, discreet: stage.discreet })}>
        <Piece
          act={idle ? undefined : act}
          label={text}
          verb={own ?? `${act && !many ? messageVerb : ""} ${text}${m.held ? ", held" : ""}`.trim()}
          class={classes({
            message: true,
            held: m.held,
            lit: m.marked,
            chosen: chosen && keys.includes(chosen),
          })}
          style={{ "--hue": hue(m.values?.[0]) }}
          data-message={idle ? undefined : m.key}
        >
          <span class={`chip as-${m.kind}`}>
            {brief !== "" && <span>{brief ?? m.text}</span>}
            <Values of={m.values} />
            {brief === undefined && m.after && <span>{m.after}</span>}
            {many && <span class="count">×{keys.length}</span>}
          </span>
        </Piece>
        {loses && (
          <button
            type="button"
            class="lose"
            aria-label={`Lose ${text}`}
            title="Lose"
            onClick={() => onLose(m.key)}
          />
        )}
      </div>
    </div>
  );
}

/** The arrow of a message leads through its chip. Those of a broadcast are straight. */
function Wire({ flight: { message: m, at: chip, bundle }, layout }: { flight: Flight; layout: Layout }) {
  const [a, b] = [m.from, m.to].map((name) => layout.boxes.get(name)) as [Box, Box];
  const via = bundle.length > 1 ? middle([edge(a, b), edge(b, a)]) : chip;
  const [from, to] = [edge(a, via), edge(b, via)];
  const angle = (Math.atan2(to.y - via.y, to.x - via.x) * 180) / Math.PI;
  return (
    <g class="wire" style={{ color: hue(m.values?.[0]) }}>
      <path d={`M${from.x} ${from.y}L${via.x} ${via.y}L${to.x} ${to.y}`} />
      <path class="tip" d="M0 0l-9 4v-8z" transform={`translate(${to.x} ${to.y}) rotate(${angle})`} />
    </g>
  );
}

function Cuts({ nodes, layout: { boxes } }: { nodes: Actor[]; layout: Layout }) {
  const cuts = nodes.flatMap((actor) =>
    actor.cut?.map((name) => {
      const [a, b] = [boxes.get(actor.name), boxes.get(name)];
      if (!a || !b) return null;
      const [from, to] = [edge(a, b), edge(b, a)];
      const [x, y] = [from.x + (to.x - from.x) * 0.3, from.y + (to.y - from.y) * 0.3];
      return (
        <g key={`${actor.name} ${name}`} class="severed">
          <title>{`The link from ${actor.name} to ${name} is cut`}</title>
          <path class="stump" d={`M${from.x} ${from.y}L${to.x} ${to.y}`} />
          <path d={`M${x - 5} ${y - 5}l10 10m0 -10l-10 10`} />
        </g>
      );
    }),
  );
  return <>{cuts}</>;
}

function Hull({ quorum, second, layout }: { quorum: Quorum; second: boolean; layout: Layout }) {
  const boxes = (member: boolean) =>
    [...layout.boxes].filter(([name]) => quorum.members.includes(name) === member).map(([, box]) => box);
  if (boxes(true).length === 0) return null;
  const d = outline(boxes(true), boxes(false), second ? 1 : -1, layout);
  const pen = 12 + (second ? 1.3 : 0.7) * layout.em * (layout.tight ? 0.6 : 1);
  return (
    <g class={quorum.value ? "set" : "set plain"} style={{ color: hue(quorum.value) }}>
      <path class="rim" d={d} stroke-width={pen + 4} />
      <path d={d} stroke-width={pen} />
    </g>
  );
}

function Legend(props: { sets: Quorum[]; shared: string[]; flights: Flight[]; note?: string }) {
  const { sets, shared, flights, note } = props;
  const unnamed = [...new Set(flights.filter((f) => f.brief === "").map((f) => f.message.text))];
  return (
    <p class="legend">
      {sets.map((q) => (
        <span key={q.text}>
          <i style={{ color: hue(q.value) }} />{" "}
          <Words text={q.text} values={q.value ? [q.value] : []} plain />
        </span>
      ))}
      {shared.length > 0 && (
        <span>
          <i class="both" /> in both: {shared.join(", ")}
        </span>
      )}
      {unnamed.length > 0 && <span>in flight: {unnamed.slice(0, 3).join(", ")}</span>}
      {note && <span>{note}</span>}
    </p>
  );
}

/** Follows a value after a delay. */
function useLate<T>(value: T, delay: number): T {
  const [late, setLate] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setLate(value), delay);
    return () => clearTimeout(timer);
  }, [value]);
  return delay ? late : value;
}

export function Stage(props: Props) {
  const { scene, pace = usualPace.value, onMessage, onBundle } = props;
  const { ref, width, height: given, em: rem } = useSize<HTMLDivElement>();
  const still = props.still || calm.value;
  const messages = scene.messages ?? [];
  const cast = scene.nodes.map((a) => `${a.name} ${a.role}`).join();
  const past = useRef({ flights: [] as Flight[], place: "", cast });
  const [heights, setHeights] = useState<Record<string, number>>({});

  // The content of a scene counts, so a caller may build an equal one for each render.
  const content = JSON.stringify(scene);
  const moment = useMemo(() => {
    const before = past.current.cast === cast && !props.still ? past.current.flights : [];
    const gone = ended(before, messages, scene.lost ?? []).filter((f) => !still || f.fate === "lost");
    return { scene, gone, delay: gone.some((f) => f.fate === "arrived") ? pace / 2 : 0 };
  }, [content]);
  const { nodes, quorums = [] } = useLate(moment.scene, moment.delay);

  const [grown, setGrown] = useState({ width, cast, height: 0 });
  const least = props.grows && grown.width === width && grown.cast === cast ? grown.height : 0;
  const height = Math.max(given, least);
  const place = [width, height, rem, cast].join();
  const [fit, setFit] = useState({ place, shrunk: 0 });
  const shrunk = fit.place === place ? fit.shrunk : 0;
  const layout = layOut(scene.nodes, { width, height, rem, heights, shrunk });
  const cross = props.onLose && !props.discreet ? 32 : 0; // Pixels.
  const flights = useMemo(() => {
    const before = past.current.place === place && !props.still ? past.current.flights : [];
    let placed: Flight[] = [];
    if (width && props.queued) placed = queue(messages, scene.nodes, layout);
    else if (width) placed = rest(messages, layout, before, Boolean(onBundle) || !onMessage, cross);
    past.current = { flights: placed, place: Object.keys(heights).length ? place : "", cast };
    return placed;
  }, [content, place, heights, shrunk, cross]);
  useLayoutEffect(() => {
    const all = [...(ref.current?.querySelectorAll<HTMLElement>(".node") ?? [])];
    const measured = Object.fromEntries(all.map((e) => [e.dataset.node, e.offsetHeight]));
    if (JSON.stringify(measured) !== JSON.stringify(heights)) setHeights(measured);
    else if (width && cramped(layout) && layout.em > smallest * rem) setFit({ place, shrunk: shrunk + 1 });
    else if (width && props.grows && covered(layout) > 0 && height < tallest * rem) {
      setGrown({ width, cast, height: Math.ceil(height + 2 * covered(layout) + rem) });
    }
  });

  const sets = quorums.slice(-2);
  const shared = sets[1]?.members.filter((name) => sets[0]?.members.includes(name)) ?? [];
  const byKey = (a: Flight, b: Flight) => a.message.key.localeCompare(b.message.key, "en", { numeric: true });
  return (
    <section class="stage" aria-label="Stage">
      <div class="room" ref={ref} style={{ minHeight: px(least) }}>
        {width > 0 && (
          <div
            class={classes({ floor: true, tight: layout.tight, still })}
            style={{ fontSize: `${layout.em}px`, "--half": `${pace / 2}ms`, "--wait": `${moment.delay}ms` }}
          >
            <svg aria-hidden="true">
              {sets.map((q, n) => <Hull key={q.text} quorum={q} second={n > 0} layout={layout} />).reverse()}
              <Cuts nodes={nodes} layout={layout} />
              {flights.toSorted(byKey).map((f) => (
                <Wire key={f.message.key} flight={f} layout={layout} />
              ))}
            </svg>
            {layout.headings.map(({ text, x, y }) => (
              <span key={text} class="role" style={{ left: px(x), top: px(y) }}>
                {text}
              </span>
            ))}
            {nodes.map((actor) => {
              const box = layout.boxes.get(actor.name);
              const both = shared.includes(actor.name);
              return (
                box && (
                  <Node
                    key={actor.name}
                    actor={actor}
                    box={box}
                    shared={both}
                    named={layout.headings.length === 0}
                    stage={props}
                  />
                )
              );
            })}
            {[...flights, ...moment.gone].sort(byKey).map((f) => (
              <Chip key={f.message.key} flight={f} layout={layout} stage={props} />
            ))}
          </div>
        )}
      </div>
      <Legend sets={sets} shared={shared} flights={flights} note={notation(content)} />
    </section>
  );
}
