import { effect, signal } from "@preact/signals";

/** A signal that the browser keeps between visits. */
export function remembered(key: string, usual: string) {
  const setting = signal(usual);
  try {
    setting.value = localStorage.getItem(`paxon.${key}`) ?? usual;
    effect(() => localStorage.setItem(`paxon.${key}`, setting.value));
  } catch {
    // A browser without storage forgets the setting.
  }
  return setting;
}
