// The state of each process and shared disk, beside its lane.

import { showProcess } from "./process";
import { hue } from "./stage";
import { selected, view } from "./state";
import type { Card } from "./types";
import { Button } from "./widgets";

function Key({ label }: { label: string }) {
  return (
    <svg class="key" viewBox="0 0 26 16" role="img" aria-label={label}>
      <title>{label}</title>
      <path d="M11 8a4.5 4.5 0 1 0 0 .1H24v6M19 8v5" />
    </svg>
  );
}

function Head({ card }: { card: Card }) {
  return (
    <span>
      <b>{card.name}</b>
      {card.role}
      {card.liar && <span class="lie">liar</span>}
      {card.down && <span class="fault">✖ down</span>}
      {card.leader && (
        <span title="The leader that it elects">♛ {card.leader === card.name ? "leads" : card.leader}</span>
      )}
      {card.left && (
        <span class="arc" title="Until its next time-out" style={{ "--left": `${card.left}turn` }} />
      )}
      {card.permitted && <Key label="May skip the read" />}
      {card.cut && (
        <span class="fault" title="Its links to these are cut">
          ✂ {card.cut.join(" ")}
        </span>
      )}
      {card.queued && (
        <span class="queued" title="Messages that wait for an acknowledgement">
          {card.queued} ↻
        </span>
      )}
    </span>
  );
}

export function Cards() {
  return (
    <section class="cards" aria-label="Processes">
      {view.value.cards.map((card) => (
        <Button
          key={card.name}
          data-lane={card.name}
          onClick={() => showProcess(card)}
          class={`card ${card.down ? "down" : ""} ${card.marked ? "marked" : ""} ${selected.value === card.name ? "chosen" : ""}`}
        >
          <Head card={card} />
          {card.copy && (
            <span
              class={card.volatile ? "volatile" : ""}
              title={card.volatile ? "Not durable yet" : undefined}
            >
              {card.volatile ? "▢" : "▣"} {card.copy}
              {card.permits && <Key label="Gave permission" />}
            </span>
          )}
          <span>
            {card.squares?.map((s) => (
              <span
                key={s.instance}
                class={`square ${s.state}`}
                style={{ "--hue": hue(s.text) }}
                title={`L${s.instance}: ${s.state}`}
              >
                {s.text}
              </span>
            ))}
            <span class="doing">{card.operation}</span>
          </span>
        </Button>
      ))}
    </section>
  );
}
