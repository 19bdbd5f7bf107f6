// The WebAssembly programs, each loaded when it is first needed. A small one runs the chapters. Of the large
// one, an instance answers the page, and another searches in a worker.

import type { Content, Reply, Request } from "./types";

type Progress = (runs: number, of: number) => void;

declare global {
  var paxonEngine: {
    exec: () => void;
    /** The program that runs the chapters. */
    chapters: string;
    /** In a folder, the script of each program puts it here. */
    packed?: Record<string, string>;
    watch: boolean;
    version?: string;
  };
  var paxonContent: Content & { textbook?: [string, string][] };
  var paxonHandle: (request: string, progress?: Progress) => string;
  var Go: new () => { importObject: WebAssembly.Imports; run(instance: WebAssembly.Instance): void };
}

/** Whether a server is behind the page, and not a folder. */
export const served = !paxonEngine.packed;

let program: WebAssembly.Module;

function unpacked(base64: string): Response {
  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
  return new Response(stream, { headers: { "Content-Type": "application/wasm" } });
}

// The worker gets this function and the next as text, so they use only their arguments and globals.
async function run(exec: () => void, compiled: WebAssembly.Module) {
  exec();
  const go = new Go();
  go.run(await WebAssembly.instantiate(compiled, go.importObject));
}

function work(start: typeof run, exec: () => void) {
  self.onmessage = ({ data }) =>
    start(exec, data.program)
      .then(() => postMessage(JSON.parse(paxonHandle(data.request, (...runs) => postMessage(runs)))))
      .catch((error) => postMessage({ notice: String(error) }));
}

async function download(name: string): Promise<Response> {
  const { packed } = paxonEngine;
  if (!packed) return fetch(name);
  const script = document.createElement("script");
  await new Promise((resolve, reject) => {
    script.onload = resolve;
    script.onerror = () => reject(new Error(`the file ${name}.js did not load`));
    script.src = `${name}.js`;
    document.head.append(script);
  });
  const response = unpacked(packed[name] ?? "");
  delete packed[name];
  return response;
}

const running = new Map<string, Promise<WebAssembly.Module>>();

function launch(name: string): Promise<WebAssembly.Module> {
  const launched =
    running.get(name) ??
    WebAssembly.compileStreaming(download(name)).then(async (compiled) => {
      await run(paxonEngine.exec, compiled);
      return compiled;
    });
  running.set(name, launched);
  return launched;
}

/** Starts the large program. Then ask and askAside work. */
export async function start() {
  program = await launch("paxon.wasm");
}

/** Starts a program that defines paxonLearn, unless one runs. */
export async function startChapters() {
  if (!program) await launch(paxonEngine.chapters);
}

export function ask(request: Request): Reply {
  return JSON.parse(paxonHandle(JSON.stringify(request)));
}

/** Asks a worker, and returns the function that stops it. */
export function askAside(request: Request, progress: Progress, done: (reply: Reply) => void): () => void {
  const source = new Blob([`(${work})(${run}, ${paxonEngine.exec})`], { type: "text/javascript" });
  const url = URL.createObjectURL(source);
  const worker = new Worker(url);
  const end = (reply: Reply) => {
    worker.onmessage = worker.onerror = null; // A message may be on its way.
    worker.terminate();
    URL.revokeObjectURL(url);
    done(reply);
  };
  worker.onmessage = ({ data }) => (Array.isArray(data) ? progress(data[0], data[1]) : end(data));
  worker.onerror = (event) => end({ notice: `the search has failed: ${event.message}` });
  worker.postMessage({ program, request: JSON.stringify(request) });
  return () => end({});
}
