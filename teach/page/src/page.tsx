// The teaching page: a function of the engine's view.

import "./licences";
import { render } from "preact";
import { failure, follow } from "./doors";
import { Header } from "./header";
import { listen } from "./keys";
import { Learn } from "./learn/learn";
import { Living } from "./living";
import { Stories } from "./map";
import { place } from "./place";
import { Run } from "./run";
import { sheet, view } from "./state";
import { Teach, Unframe } from "./teach";
import { Progress, Sheet } from "./widgets";

function Place() {
  if (place.value === "run" && view.value) return <Run />;
  if (place.value === "learn" || view.value) {
    const Shown = { learn: Learn, teach: Teach, living: Living, map: Stories, run: Run }[place.value];
    return (
      <main>
        <Shown />
      </main>
    );
  }
  return (
    <main>
      <p class={failure.value ? "door thought" : "door thought loading"} role="status">
        {failure.value || "The engine is loading…"}
      </p>
    </main>
  );
}

function Page() {
  return (
    <>
      <Header />
      <Place />
      <Unframe />
      {sheet.value ? <Sheet key={sheet.value.title} {...sheet.value} /> : <Progress />}
    </>
  );
}

const root = document.getElementById("page") as HTMLElement;
const opened = follow(location.hash);
root.textContent = "";
render(<Page />, root);
listen();
// A timer may have replaced the address by the time that the event comes.
addEventListener("hashchange", (event) => follow(new URL(event.newURL).hash));
opened.then(() => requestAnimationFrame(() => setTimeout(() => performance.mark("first picture"))));

if (paxonEngine.watch) {
  new EventSource("changes").onmessage = ({ data }) => {
    if (data !== paxonEngine.version) location.replace(location.pathname);
  };
}
