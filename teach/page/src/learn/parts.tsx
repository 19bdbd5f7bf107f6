// The paper's parts as a stack. Each uses only the one below it.

import type { Line } from "../stage";

const seasons: Record<string, string> = {
  Consensus: "Fall swaps this part",
  Register: "Winter swaps this part",
};

/** Winter is the answer to the question beside the stack. */
export function Parts({ lines, answered }: { lines: Line[]; answered?: boolean }) {
  return (
    <ol class="parts" aria-label="The parts">
      {[...new Set(lines.map((line) => line.role))].map((part) => {
        const season = (part !== "Register" || answered) && seasons[part];
        return (
          <li key={part} class={season ? "swapped" : ""}>
            <p>
              <b>{part}</b> {season && <span>{season}</span>}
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
