// The browser's storage. All tabs share it, so a value is read when it is needed, and written when it changes.

import { effect, signal } from "@preact/signals";

/** What a browser without storage, or with a full one, keeps until the next reload. */
const unsaved = new Map<string, string>();
/** Counts the writes of all tabs. Whatever has read a value is drawn again after one. */
const writes = signal(0);
const written = () => {
  writes.value = writes.peek() + 1;
};
addEventListener("storage", written);

function read(key: string): string | undefined {
  try {
    return unsaved.get(key) ?? localStorage.getItem(`paxon.${key}`) ?? undefined;
  } catch {
    return undefined;
  }
}

/** The value of a key, which is empty if there is none. */
export function stored(key: string): string {
  writes.value;
  return read(key) ?? "";
}

export function store(key: string, value: string) {
  if (value === (read(key) ?? "")) return;
  try {
    localStorage.setItem(`paxon.${key}`, value);
    unsaved.delete(key);
  } catch {
    unsaved.set(key, value);
  }
  written();
}

/** A setting that the browser keeps between visits. Each open tab has its own. */
export function remembered(key: string, usual: string) {
  const setting = signal(read(key) ?? usual);
  effect(() => store(key, setting.value));
  return setting;
}
