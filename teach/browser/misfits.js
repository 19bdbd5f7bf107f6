// Lists what of a story's step is out of sight, or lies on something else.
() => {
  const found = [];
  const all = (selector) => [...document.querySelectorAll(selector)].filter((e) => e.checkVisibility());
  const box = (e) => e.getBoundingClientRect();
  const name = (e) => e.textContent || e.dataset.explain || e.className;
  const within = (a, b) =>
    a.left > b.left - 1 && a.right < b.right + 1 && a.top > b.top - 1 && a.bottom < b.bottom + 1;
  const shared = (a, b) =>
    Math.min(
      Math.min(a.right, b.right) - Math.max(a.left, b.left),
      Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top),
    );
  const root = document.documentElement;
  if (root.scrollHeight > innerHeight || root.scrollWidth > innerWidth) found.push("the page scrolls");
  const pieces = all(".node, [data-message] .chip");
  if (pieces.length + all(".comparison .record").length === 0) found.push("nothing is drawn");
  pieces.forEach((e, n) => {
    if (!within(box(e), box(e.closest(".stage")))) found.push(`${name(e)} leaves the stage`);
    for (const other of pieces.slice(0, n)) {
      if (shared(box(e), box(other)) > 4) found.push(`${name(e)} lies on ${name(other)}`);
    }
  });
  for (const e of all(".hop.own .line")) {
    if (!within(box(e), box(e.closest("section")))) found.push(`${name(e.parentNode)} is out of sight`);
  }
  for (const e of all(".record")) {
    const lanes = e.querySelectorAll(".track").length;
    if (box(e).height < 11 * lanes + 22) found.push("the record is squeezed");
    if (box(e).bottom > box(all("footer")[0]).top + 1) found.push("the footer covers the record");
  }
  for (const e of all(".panels")) {
    if (Math.max(e.scrollHeight - e.clientHeight, e.scrollWidth - e.clientWidth) > 1) {
      found.push("the panels scroll");
    }
  }
  for (const e of all(".algorithm .unfold")) {
    const text = (of) => {
      const range = document.createRange();
      range.selectNodeContents(of);
      return [...range.getClientRects()];
    };
    const lines = all(".algorithm .eyebrow, .algorithm li span").flatMap(text);
    if (lines.some((line) => shared(line, text(e)[0]) > 2)) found.push(`${name(e)} lies on a rule`);
  }
  return found;
}
