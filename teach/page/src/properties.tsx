// The properties, and the reason why one has fallen.

import { Words } from "./stage";
import { seek, view } from "./state";
import type { Property } from "./types";
import { Button, show } from "./widgets";

const signs = { holds: "✓", waits: "◷", fallen: "✗" };
const states = { holds: "holds so far", waits: "is judged after Heal", fallen: "has fallen" };

function Moments({ property, brief }: { property: Property; brief?: boolean }) {
  return (
    <div class="row">
      {property.moments?.map((m) => (
        <Button key={m.role} title={m.text} onClick={() => seek(m.event)}>
          {brief ? m.role : `${m.role}: ${m.text}`}
        </Button>
      ))}
    </div>
  );
}

export function showProperties(properties: Property[]) {
  show(
    "Properties",
    <ul class="list">
      {properties.map((p) => (
        <li key={p.name}>
          <h3 class={p.standing}>
            {signs[p.standing]} {p.short}{" "}
            <span class="muted">
              ({p.name}) {states[p.standing]}
            </span>
          </h3>
          <p>{p.promise}</p>
          {p.detail && (
            <p>
              {p.standing === "waits" ? "Still owed" : "Seen"}: {p.detail}.
            </p>
          )}
          {p.reason && <p>{p.reason}</p>}
          <Moments property={p} />
        </li>
      ))}
    </ul>,
  );
}

/** The most important property that has fallen. Its reason stays while the learner goes back to its cause. */
export function Fall() {
  const { fall, properties } = view.value;
  const later = properties[0]?.name !== fall?.name || properties[0]?.standing !== "fallen";
  return (
    <div class="fall" role="status">
      {fall && (
        <>
          <div>
            <p>
              <b class="fallen">
                ✗ “{fall.short}” {later ? "will fall" : "has fallen"}.
              </b>{" "}
              It promises: {fall.promise}
            </p>
            <p class="reason">
              <Words text={fall.reason ?? `${fall.detail}.`} values={view.value.values} />
            </p>
          </div>
          <Moments property={fall} brief />
        </>
      )}
    </div>
  );
}

export function Properties() {
  const all = view.value.properties;
  const waiting = all.find((p) => p.standing === "waits");
  const shown = all.filter((p, n) => n < (waiting ? 1 : 2) || p === waiting);
  return (
    <div class="properties row">
      {shown.map((p) => (
        <Button
          key={p.name}
          class={`quiet ${p.standing}`}
          title={`${p.promise} It ${states[p.standing]}.`}
          onClick={() => showProperties([p])}
        >
          {signs[p.standing]} {p.short}
          {p.standing === "waits" && " (after Heal)"}
        </Button>
      ))}
      <Button class="quiet" onClick={() => showProperties(all)}>
        all {all.length} properties
      </Button>
    </div>
  );
}
