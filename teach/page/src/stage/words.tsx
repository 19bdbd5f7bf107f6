// Values in their colours, and words that explain themselves.

import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { meaningOf, spellings } from "./glossary";
import type { Fact } from "./scene";

const letters = ["X", "Y", "Z", "W"];
const furtherHues = 6;
const others: string[] = [];

/** The colour of a value. Other values than the four letters get theirs when they are first seen. */
export function hue(value?: string): string {
  if (!value || ["no-op", "⊥", "?", "…"].includes(value)) return "var(--muted)";
  if (letters.includes(value)) return `var(--value-${letters.indexOf(value)})`;
  if (!others.includes(value)) others.push(value);
  return `var(--value-${letters.length + (others.indexOf(value) % furtherHues)})`;
}

/** A value, or a sign in its colour. */
export function Value({ of, sign }: { of: string; sign?: string }) {
  return (
    <span class="value" style={{ "--hue": hue(of) }}>
      {sign ?? of}
    </span>
  );
}

export const Values = ({ of }: { of?: string[] }) => (
  <>
    {of?.map((value, n) => (
      <Value key={n} of={value} />
    ))}
  </>
);

export const spoken = (fact: Fact) => [fact.text, ...(fact.values ?? []), fact.after].join(" ").trim();

export function FactRow({ fact }: { fact: Fact }) {
  return (
    <span class={`fact ${fact.final ? "final" : ""} ${fact.values ? "valued" : ""}`}>
      {fact.text && <span class="before">{fact.text} </span>}
      <Values of={fact.values} />
      {fact.after && <span> {fact.after}</span>}
    </span>
  );
}

export function Term(props: { word?: string; meaning?: string; children: ComponentChildren }) {
  const [at, setAt] = useState<DOMRect | null>(null);
  const width = Math.min(340, innerWidth - 16);
  return (
    <>
      <button
        type="button"
        class="term"
        aria-expanded={Boolean(at)}
        onClick={({ currentTarget }) => {
          currentTarget.focus(); // Safari does not, and the blur closes the explanation.
          setAt(at ? null : currentTarget.getBoundingClientRect());
        }}
        onBlur={() => setAt(null)}
        onKeyDown={(event) => event.key === "Escape" && setAt(null)}
      >
        {props.children}
      </button>
      {at && (
        <span
          class="meaning"
          role="status"
          style={{
            width: `${width}px`,
            left: `${Math.max(8, Math.min(at.left, innerWidth - width - 8))}px`,
            ...(at.top < innerHeight / 2
              ? { top: `${at.bottom + 6}px` }
              : { bottom: `${innerHeight - at.top + 6}px` }),
          }}
        >
          {props.meaning ?? meaningOf(props.word ?? "")}
        </span>
      )}
    </>
  );
}

const literal = (text: string) => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");

/** A text with `code`, *emphasis* and values. Unless it is plain, each word of the glossary is a Term once. */
export function Words({ text, values = [], plain }: { text: string; values?: string[]; plain?: boolean }) {
  // A value such as "a" would turn articles into tokens.
  const tokens = [
    ...values
      .toSorted((a, b) => b.length - a.length)
      .filter((v) => !/^([a-z]{2,3}|a|A|I|s|\W*|\d+)$/.test(v)),
    ...letters,
  ];
  const whole = `(?<![\\w-])(?:${tokens.map(literal).join("|")}|${spellings})(?![\\w-]| trip)`;
  const told = new Set<string>();
  const unquoted = text.replace(/[“"]([^“”"]+)[”"]/g, (all, inner) => (tokens.includes(inner) ? inner : all));
  const pieces = unquoted.split(new RegExp(`(\`[^\`]+\`|\\*[^*\\s][^*]*\\*|${whole})`));
  // A line may break after a token or a button. So each takes its punctuation out of the next piece.
  const punctuated = (n: number, shown: ComponentChildren) => {
    const mark = /^([,.:;?]|'s)/.exec(pieces[n + 1] ?? "")?.[0];
    if (!mark) return shown;
    pieces[n + 1] = pieces[n + 1]?.slice(mark.length) ?? "";
    return (
      <span key={n} style={{ whiteSpace: "nowrap" }}>
        {shown}
        {mark}
      </span>
    );
  };
  const parts = pieces.map((part, n) => {
    if (n % 2 === 0) return part;
    if (part[0] === "`") return <code key={n}>{part.slice(1, -1)}</code>;
    if (tokens.includes(part)) return punctuated(n, <Value key={n} of={part} />);
    const word = part[0] === "*" ? part.slice(1, -1) : part;
    const shown = word === part ? part : <em>{word}</em>;
    const meaning = meaningOf(word);
    if (plain || !meaning || told.has(meaning)) return shown;
    told.add(meaning);
    return punctuated(
      n,
      <Term key={`${n} ${word}`} meaning={meaning}>
        {shown}
      </Term>,
    );
  });
  return <>{parts}</>;
}
