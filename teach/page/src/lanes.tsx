// The space-time diagram, and the gestures on it.

import { useRef, useState } from "preact/hooks";
import { explain } from "./coming";
import { Line, type Scale, Stretch, Turn } from "./shapes";
import { useSize } from "./stage/size";
import { order, recorded, seek, selected, send, view } from "./state";
import type { Arrow, Picture } from "./types";
import { drag, Kept } from "./widgets";

/** The distance of two columns, and the size of a message's badge, in em. */
const [columnWidth, badge] = [2.75, 1.5];

/** Gives the messages in flight their places right of now. Each lane shows a few. */
function inFlight(picture: Picture, most: number): Arrow[] {
  const waiting: number[] = [];
  return (picture.arrows ?? []).flatMap((arrow) => {
    if (arrow.key[0] !== "#") return [];
    const place = (waiting[arrow.to] ?? 0) + 1;
    waiting[arrow.to] = place;
    return place > most ? [] : [{ ...arrow, end: picture.now + badge * (place - 0.2) }];
  });
}

/** Dragging the line of now goes back and forth, a column at a time. */
function scrub(start: PointerEvent, em: number) {
  let done = 0;
  const follow = (event: PointerEvent) => {
    const wanted = Math.trunc((event.clientX - start.clientX) / (columnWidth * em));
    for (; done > wanted; done--) send({ op: "back" });
    for (; done < wanted; done++) send({ op: "next" });
  };
  drag(follow, () => {});
}

function toggleLink(from: number, to: number) {
  const broken = view.value.cards[from - 1]?.cut?.includes(`p${to}`);
  order(`${broken ? "mend" : "cut"} p${from} > p${to}`);
}

function tap(target: Element) {
  const { event, explain: key } = target.closest<SVGElement>("[data-event], [data-explain]")?.dataset ?? {};
  if (event) seek(Number(event));
  else if (key) explain(key);
}

/** A still picture takes no gestures, and names its lanes itself. */
export function Lanes({ picture, still }: { picture: Picture; still?: boolean }) {
  const { ref, width, height, em, drop } = useSize<HTMLDivElement>();
  const [scissors, setScissors] = useState("");
  const dragged = useRef(false);
  const gripped = useRef(false); // A finger is on a lane. Elsewhere it scrolls the page.
  const band = height / picture.lanes.length;
  const scale: Scale = { em, height, y: (lane) => (lane - 0.5) * band + drop * em };
  const size = [em, height, band, drop];
  const badges = width < 30 * em ? 2 : 3;
  const atNow = Math.min(-1.5 * em, width - (picture.now + (still ? 0 : badge * badges) + 0.6) * em);
  const [pan, setPan] = useState({ now: 0, by: 0 });
  const panned = pan.now === picture.now ? pan.by : 0;
  const shift = atNow + panned;
  const panTo = (by: number) => {
    const most = (1 - (picture.columns?.[0]?.x ?? 0)) * em - atNow;
    setPan({ now: picture.now, by: Math.max(0, Math.min(by, most)) });
  };
  const inSight = (x: number) => (x + 14) * em + shift > 0;
  const past = picture.arrows?.filter((a) => a.key[0] !== "#" && inSight(a.end)) ?? [];
  const flying = inFlight(picture, badges);

  const press = (start: PointerEvent) => {
    dragged.current = false;
    if ((start.target as Element).closest(".now")) return scrub(start, em);
    const { left, top } = (start.currentTarget as Element).getBoundingClientRect();
    const lane = (e: PointerEvent) =>
      Math.max(1, Math.min(picture.lanes.length, Math.ceil((e.clientY - top) / band)));
    gripped.current = !recorded.value && Math.abs(start.clientY - top - scale.y(lane(start))) <= 22;
    const point = (e: PointerEvent) => `${e.clientX - left} ${e.clientY - top}`;
    const sideways = (e: PointerEvent) =>
      recorded.value || // It has no scissors.
      Math.abs(e.clientX - start.clientX) > Math.abs(e.clientY - start.clientY);
    drag(
      (event) => {
        if (sideways(event)) panTo(panned + event.clientX - start.clientX);
        setScissors(sideways(event) ? "" : `M${point(start)}L${point(event)}`);
      },
      (event) => {
        setScissors("");
        dragged.current =
          !event || Math.hypot(event.clientX - start.clientX, event.clientY - start.clientY) > em;
        if (event && dragged.current && !sideways(event) && lane(event) !== lane(start))
          toggleLink(lane(start), lane(event));
      },
    );
  };
  const stay = (event: TouchEvent) => gripped.current && event.cancelable && event.preventDefault();
  const click = (event: MouseEvent) => dragged.current || tap(event.target as Element);

  return (
    <div class="lanes" ref={ref} onWheel={(event) => panTo(panned - event.deltaX - event.deltaY)}>
      {width > 0 && (
        <svg
          role="img"
          aria-label={`Space-time diagram: ${picture.name}`}
          {...(!still && { onPointerDown: press, onClick: click, onTouchMove: stay })}
        >
          {picture.lanes.map((name, n) => (
            <path key={name} class="lane" d={`M0 ${scale.y(n + 1)}H${width}`} />
          ))}
          <g class="past" style={{ transform: `translateX(${shift}px)` }}>
            <rect class="future" x={picture.now * em} width={width} height={height} />
            {picture.bars?.map((bar) => (
              <Kept key={bar.key} unless={[bar, size]}>
                <Stretch bar={bar} scale={scale} />
              </Kept>
            ))}
            {[...past, ...flying].map((a) => (
              <Kept key={a.key} unless={[a, size, selected.value]}>
                <Line arrow={a} scale={scale} chosen={a.key === selected.value} />
              </Kept>
            ))}
            <g class="now" transform={`translate(${picture.now * em})`}>
              <path d={`M0 0V${height}`} />
              <rect class="target" x={-22} width={44} height={height} />
              {!still && (
                <text x=".4em" y="1.1em">
                  now
                </text>
              )}
            </g>
            {picture.columns
              ?.filter((c) => inSight(c.x))
              .map((c) => (
                <Kept key={c.event} unless={[c, size]}>
                  <Turn column={c} scale={scale} />
                </Kept>
              ))}
            {flying.map((a) => (
              <g
                key={a.key}
                class={`badge ${a.kind} ${a.fate}`}
                data-explain={a.key}
                transform={`translate(${a.end * em} ${scale.y(a.to)})`}
              >
                <circle r={0.7 * em} />
                <text y=".35em">
                  {recorded.value ? "?" : 1 + (view.value.coming?.findIndex((c) => c.key === a.key) ?? 0)}
                </text>
              </g>
            ))}
          </g>
          {still &&
            picture.lanes.map((name, n) => (
              <text key={name} class="name" y={scale.y(n + 1) + 0.35 * em}>
                {name}
              </text>
            ))}
          {scissors && <path class="scissors" d={scissors} />}
        </svg>
      )}
    </div>
  );
}
