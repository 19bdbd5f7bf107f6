// The link, and the files that the page writes and reads. Nothing leaves the browser.

import { downloadZip } from "client-zip";
import { framed, frameOf } from "./address";
import { served } from "./engine";
import { address, busy, leave, notice, recorded, send, view } from "./state";
import type { Reply } from "./types";
import { Button, Form, show } from "./widgets";

const report = (text: unknown) => {
  notice.value = String(text);
};

async function png(svg: string): Promise<Blob> {
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  await image.decode();
  const canvas = new OffscreenCanvas(image.width, image.height);
  canvas.getContext("2d")?.drawImage(image, 0, 0);
  return canvas.convertToBlob();
}

/** Saves the files of an export: one as it is, several in a ZIP file. */
async function save(kind: string, format: string) {
  if (busy.value) return; // The sheet shows with what.
  const reply = await new Promise<Reply>((done) => send({ op: "export", text: kind, done }));
  const { files = [] } = reply.notice ? {} : reply;
  const entries = [];
  for (const { name, text } of files) {
    report(`making file ${entries.length + 1} of ${files.length}`);
    entries.push(
      format === "PNG"
        ? { name: name.replace(/svg$/, "png"), input: await png(text) }
        : { name, input: new Blob([text]) },
    );
  }
  const file =
    entries.length > 1 ? { name: `${kind}.zip`, input: await downloadZip(entries).blob() } : entries[0];
  if (!file) return;
  const href = URL.createObjectURL(file.input);
  Object.assign(document.createElement("a"), { href, download: file.name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
  report(`saved as ${file.name}`);
}

/** The size of the largest schedule that the simulator reads. */
const mostBytes = 64 << 20;

async function openSchedule(file?: File) {
  if (!file) return;
  if (file.size > mostBytes)
    return report(`${file.name} has ${file.size} bytes: expected at most ${mostBytes}`);
  const bytes = new Uint8Array(await file.arrayBuffer());
  const encoding = { 255: "utf-16le", 254: "utf-16be" }[bytes[0] ?? 0];
  leave({ op: "import", text: new TextDecoder(encoding).decode(bytes) });
}

const kinds: [kind: string, title: string, ...formats: string[]][] = [
  ["slide", "This moment as a slide", "SVG", "PNG"],
  ["slides", "A slide for each step", "SVG", "PNG"],
  ["diagram", "The whole run as a diagram", "SVG", "PNG"],
  ["schedule", "The schedule", "JSON"],
  ["test", "A Go test with its schedule", "ZIP"],
  ["story", "The folder of a story", "ZIP"],
  ["trace", "The trace", "NDJSON"],
  ["shiviz", "The trace for ShiViz", "log"],
];

/** The others need the program, or the state of a protocol that Paxon knows. */
const ofRecording = ["diagram", "trace", "shiviz"];

export function showExports() {
  const { fall, properties } = view.value;
  const toCome = fall && !properties.some((p) => p.name === fall.name && p.standing === "fallen");
  show(
    toCome ? "Export the run up to the violation" : "Export the run up to now",
    <ul class="list exports">
      {kinds
        .filter(([kind]) => !recorded.value || ofRecording.includes(kind))
        .map(([kind, title, ...formats]) => (
          <li key={kind} class="row">
            <span>{title}</span>
            {formats.map((format) => (
              <Button
                key={format}
                aria-label={`${title}: ${format}`}
                onClick={() => save(kind, format).catch(report)}
              >
                {format}
              </Button>
            ))}
          </li>
        ))}
      {served && (
        <li class="row">
          <span>This page as a folder that works offline</span>
          <a href="paxon-teach.zip" download="">
            ZIP of the page
          </a>
        </li>
      )}
      <li>
        <label class="row">
          <span>Open a schedule.json</span>
          <input
            type="file"
            onChange={(event) => openSchedule(event.currentTarget.files?.[0]).catch(report)}
          />
        </label>
      </li>
    </ul>,
  );
}

async function copy(text: string) {
  try {
    await navigator.clipboard.writeText(text);
    report("copied");
  } catch {
    report("the browser denies the clipboard: copy the link from its field");
  }
}

export function showLink() {
  const link = framed(address(address().endsWith("#"), true), false);
  show(
    "Link",
    <>
      <p>The part after # is the run itself. To open a link from another machine, paste it here.</p>
      <Form act={(field) => leave({ op: "visit", text: field("link").replace(/^[^#]*#/, "") })}>
        <input class="whole" name="link" aria-label="Link" data-first defaultValue={link} />
        <Button class="main" onClick={() => copy(link)}>
          Copy
        </Button>
        <button type="submit">Open</button>
      </Form>
      <p>This HTML shows the same moment in a course page.</p>
      <input class="whole" readOnly aria-label="HTML for a course page" value={frameOf(link)} />
    </>,
  );
}
