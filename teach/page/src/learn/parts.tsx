// The paper's parts as a stack. Each uses only the one below it.

import type { Line } from "../stage";

/** A part with a marked line is swapped. */
export function Parts({ lines }: { lines: Line[] }) {
  return (
    <ol class="parts" aria-label="The parts">
      {[...new Set(lines.map((line) => line.role))].map((part) => {
        const swapped = lines.some((line) => line.role === part && line.marked);
        return (
          <li key={part} class={swapped ? "swapped" : ""}>
            <p>
              <b>{part}</b> {swapped && <span>swapped</span>}
            </p>
            {lines.map(
              ({ role, text, marked }) =>
                role === part && (
                  <p key={text} class={marked ? "" : "muted"}>
                    {text}
                  </p>
                ),
            )}
          </li>
        );
      })}
    </ol>
  );
}
