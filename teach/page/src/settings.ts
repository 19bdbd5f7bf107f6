// The settings that the browser remembers.

import { effect, signal } from "@preact/signals";
import { remembered } from "./stage/remembered";

export const words = remembered("words", paxonContent.words ?? "lamport");
/** "stage" or "events". Without a choice, only the verdict of a lab opens on the events. */
export const look = remembered("look", "");
const zoom = remembered("zoom", "0");
const theme = remembered("theme", "");
export const presenter = signal(false);
export const notes = signal(false);

export function enlarge(by: number) {
  zoom.value = String(Math.max(-2, Math.min(8, Number(zoom.value) + by)));
}

/** Switches between the system's colours and their opposite. */
export function invert() {
  const opposite = matchMedia("(prefers-color-scheme: dark)").matches ? "light" : "dark";
  theme.value = theme.value === opposite ? "" : opposite;
}

effect(() => {
  const root = document.documentElement;
  root.style.setProperty("--zoom", String(1.1 ** Number(zoom.value)));
  root.style.colorScheme = theme.value;
  root.classList.toggle("presenter", presenter.value);
});
