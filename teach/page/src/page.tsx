// The teaching page: a function of the engine's view.

import "./licences";
import { render } from "preact";
import { Banner } from "./banner";
import { Cards } from "./cards";
import { ComingList } from "./coming";
import { failure, follow } from "./doors";
import { Footer } from "./footer";
import { Header } from "./header";
import { listen } from "./keys";
import { Lanes } from "./lanes";
import { Learn } from "./learn/learn";
import { Stories } from "./map";
import { Fall } from "./properties";
import { place, sheet, view } from "./state";
import { Teach, Unframe } from "./teach";
import { Notice, Sheet } from "./widgets";

function Events() {
  const { picture, beside } = view.value;
  if (beside) {
    return (
      <div class="events sides" style={{ "--lanes": Math.max(...beside.map((p) => p.lanes.length)) }}>
        {beside.map((p, n) => (
          <figure key={n}>
            <figcaption>{p.name}</figcaption>
            <Lanes picture={p} still />
          </figure>
        ))}
      </div>
    );
  }
  return (
    <div class={picture.dense ? "events dense" : "events"} style={{ "--lanes": picture.lanes.length }}>
      <Cards />
      <Lanes picture={picture} />
      <ComingList />
    </div>
  );
}

function Run() {
  return (
    <>
      <main>
        <Banner />
        <div class="status">
          <p class="sentence" aria-live="polite">
            {!view.value.beside && view.value.sentence}
          </p>
          {!sheet.value && <Notice />}
        </div>
        <Events />
        <Fall />
      </main>
      <Footer />
    </>
  );
}

function Place() {
  if (place.value === "run" && view.value) return <Run />;
  if (place.value === "learn" || view.value) {
    return (
      <main>{place.value === "learn" ? <Learn /> : place.value === "teach" ? <Teach /> : <Stories />}</main>
    );
  }
  return (
    <main>
      <p class="door thought" role="status">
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
      {sheet.value && <Sheet key={sheet.value.title} {...sheet.value} />}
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
