// The buttons that a task needs, because no tap on the stage does their work. See teach.ButtonsFor.

import { ComingList } from "./coming";
import { words } from "./settings";
import { Words } from "./stage";
import { order, view } from "./state";
import { Button, show } from "./widgets";

const processes = () => view.value.cards.slice(0, view.value.processes);

/** Turns "p2 proposes Y" into "p2 propose Y", in the words of the page. */
function infinitive(text: string): string {
  const verb =
    /\b(propose|broadcast|read|write|elect|tell|repeat|append|set|initialise|delete|collect|grow)s\b/;
  const said = text.replace(verb, "$1").replace(/\bcrashes\b/, "crash");
  const own = said.replace(" in round ", " in ballot ").replace(" of instance ", " of slot ");
  return (words.value === "paper" ? said : own).replaceAll('"', "");
}

function Orders({ orders }: { orders: [caption: string, order: string][] }) {
  return (
    <div class="row">
      {orders.map(([caption, text]) => (
        <Button key={text} onClick={() => order(text)}>
          <Words text={caption} values={view.value.values} plain />
        </Button>
      ))}
    </div>
  );
}

function Links() {
  const all = processes();
  const each = (of: typeof all, caption: string, text: string) => (
    <Orders orders={of.map(({ name }) => [caption.replace("?", name), text.replace("?", name)])} />
  );
  const cut = all.filter((c) => c.cut);
  return (
    <>
      {cut.length > 0 && <Orders orders={[["Mend all links", "mend"]]} />}
      {each(cut, "Mend the links of ?", "mend ? |")}
      {each(all, "Cut ? off", "cut ? |")}
      <details>
        <summary>One direction</summary>
        {all.map(({ name, cut }) => (
          <Orders
            key={name}
            orders={all
              .filter((to) => to.name !== name)
              .map((to) => {
                const [caption, verb] = cut?.includes(to.name) ? ["Mend", "mend"] : ["Cut", "cut"];
                return [`${caption} ${name} → ${to.name}`, `${verb} ${name} > ${to.name}`];
              })}
          />
        ))}
      </details>
    </>
  );
}

function Choices({ of }: { of: string }) {
  const able = processes().filter((c) => !c.down);
  const orders = [...new Set(able.map(({ name }) => of.replace(/(?<=^| )\?(?= |$)/g, name)))];
  if (orders.length === 0) return <p>No process runs. Tap a crashed one to restart it.</p>;
  return <Orders orders={orders.map((text) => [`Let ${infinitive(text)}`, text])} />;
}

export function Need({ of }: { of: string }) {
  const said = infinitive(of).replace(/^\? | (at )?\?$/g, "");
  const [caption, body] = {
    links: ["Cut or mend", <Links key={of} />] as const,
    events: ["Hold or hasten", <ComingList key={of} />] as const,
  }[of] ?? [said.charAt(0).toUpperCase() + said.slice(1), <Choices key={of} of={of} />];
  return (
    <Button class="need" onClick={() => show(caption, body)}>
      {caption}…
    </Button>
  );
}
