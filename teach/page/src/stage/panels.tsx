// What stands beside the stage: the table, the algorithm and the goals.

import type { ComponentChildren } from "preact";
import type { Cell, Goal, Grid, Line } from "./scene";
import { FactRow, Value, Values, Words } from "./words";

const isPromise = (cell: Cell) => cell.state === "promised" && cell.text === undefined;

/** The word is too wide for a cell. */
const tombstone = { of: "tombstone", sign: "†" };
const isTombstone = (cell: Cell) => cell.values?.join() === tombstone.of;

/** Says what the signs of a table mean. */
function Key({ grid }: { grid: Grid }) {
  const cells = grid.rows.flatMap((row) => row.cells);
  const bare = cells.some((cell) => isPromise(cell) && !cell.values);
  const outlined = cells.find((cell) => cell.values && (isPromise(cell) || cell.state === "proposed"));
  const term = cells.find((cell) => /^t\d+$/.test(cell.text ?? ""))?.text;
  const buried = cells.some(isTombstone);
  if (!bare && !outlined && !term && !buried) return null;
  return (
    <tfoot>
      <tr>
        <td colSpan={grid.head.length + 1} class={outlined?.state}>
          {term && <span>{`${term} = term ${term.slice(1)} `}</span>}
          {bare && <span>○ promised </span>}
          {buried && <span>{`${tombstone.sign} ${tombstone.of} `}</span>}
          {outlined && (
            <span>
              <Values of={outlined.values?.slice(0, 1)} />{" "}
              {isPromise(outlined) ? "promised, and reported it" : "not decided here"}
            </span>
          )}
        </td>
      </tr>
    </tfoot>
  );
}

function Entry({ cell }: { cell: Cell }) {
  if (!cell.state) return <span class="nothing">{cell.text ?? "·"}</span>;
  return (
    <span class="entry" title={cell.state}>
      <span class="spoken">{cell.state} </span>
      {isPromise(cell) ? !cell.values && <span>○</span> : cell.text && <span>{cell.text}</span>}
      {isTombstone(cell) ? <Value {...tombstone} /> : <Values of={cell.values} />}
    </span>
  );
}

export function Table({ grid }: { grid: Grid }) {
  const noted = grid.rows.some((row) => row.note);
  return (
    <table class="grid">
      <caption class="eyebrow">{grid.title}</caption>
      <thead>
        <tr>
          {grid.head.map((name, n) => (
            <th key={n} scope="col">
              {name}
            </th>
          ))}
          {noted && <td />}
        </tr>
      </thead>
      <tbody>
        {grid.rows.map((row, r) => (
          <tr key={r} class={row.note?.final ? "final" : ""}>
            <th scope="row">{row.name}</th>
            {row.cells.map((cell, n) => (
              <td key={n} class={`${cell.state ?? ""} ${cell.marked ? "marked" : ""}`}>
                <Entry cell={cell} />
              </td>
            ))}
            {noted && <td class="note">{row.note && <FactRow fact={row.note} />}</td>}
          </tr>
        ))}
      </tbody>
      <Key grid={grid} />
    </table>
  );
}

export function Algorithm(props: { lines: Line[]; title?: string; children?: ComponentChildren }) {
  const { lines, title = "The algorithm", children } = props;
  const active = (lines.find((line) => line.running) ?? lines[0])?.role;
  // A small window hides lines by these classes. Resting roles go first.
  // In the acting role, marked lines and its name go late, and lit lines last.
  const notable = (role?: string) =>
    lines.filter((line) => line.role === role && (line.running || line.marked));
  const rank = (line: Line, n: number) => {
    const heads = line.role !== lines[n - 1]?.role;
    const kept = line.running || line.marked || (heads && notable(line.role).length > 0);
    const role = line.role === active ? "acting" : "resting";
    return `${role} ${kept ? "kept" : ""} ${line.running ? "lit" : ""}`;
  };
  return (
    <section class="algorithm" aria-label={title}>
      {children}
      <p class="eyebrow">{title}</p>
      <ol>
        {lines.map((line, n) => (
          <li key={n} class={rank(line, n)}>
            {line.role && line.role !== lines[n - 1]?.role && <b>{line.role}</b>}
            <p
              class={`${line.running ? "running" : ""} ${line.marked ? "marked" : ""}`}
              aria-current={line.running ? "step" : undefined}
            >
              <span class="number">{line.number ?? n + 1}</span>
              <span>
                <Words text={line.text} plain />
              </span>
            </p>
          </li>
        ))}
      </ol>
    </section>
  );
}

const ticks: Record<string, string> = { met: "✓", spoiled: "✗" };

export function Goals({ goals, onEvent }: { goals: Goal[]; onEvent?: (event: number) => void }) {
  return (
    <ul class="goals" aria-label="Goals" aria-live="polite">
      {goals.map((goal) => (
        <li key={goal.text} class={goal.state}>
          <span class="tick" role="img" aria-label={goal.state}>
            {ticks[goal.state]}
          </span>
          <div>
            <Words text={goal.text} plain />
            {goal.why && (
              <p class="spoiler">
                <Words text={goal.why} plain />{" "}
                {onEvent && goal.event && (
                  <button type="button" class="term" onClick={() => onEvent(goal.event ?? 0)}>
                    Go there
                  </button>
                )}
              </p>
            )}
          </div>
        </li>
      ))}
    </ul>
  );
}
