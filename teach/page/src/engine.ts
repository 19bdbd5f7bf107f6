// The WebAssembly program: one instance answers the page, and another searches in a worker.

import type { Content, Reply, Request } from "./types";

type Progress = (runs: number, of: number) => void;

declare global {
  var paxonEngine: { exec: () => void; packed?: string; watch: boolean; version?: string };
  var paxonContent: Content;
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

export async function start() {
  const { packed, exec } = paxonEngine;
  program = await WebAssembly.compileStreaming(packed ? unpacked(packed) : fetch("paxon.wasm"));
  await run(exec, program);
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
    worker.terminate();
    URL.revokeObjectURL(url);
    done(reply);
  };
  worker.onmessage = ({ data }) => (Array.isArray(data) ? progress(data[0], data[1]) : end(data));
  worker.onerror = (event) => end({ notice: `the search has failed: ${event.message}` });
  worker.postMessage({ program, request: JSON.stringify(request) });
  return () => end({});
}
