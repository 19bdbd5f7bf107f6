// Lists the controls, cards and captions that no scrolling brings under a finger, and a squeezed record.
() => {
  const all = (selector) => [...document.querySelectorAll(selector)].filter((e) => e.checkVisibility());
  const isOnTop = (e) => {
    const { left, top, width, height } = e.getClientRects()[0];
    return e.contains(document.elementFromPoint(left + width / 2, top + height / 2));
  };
  const isReached = (e) =>
    ["center", "start", "end"].some((block) => {
      e.scrollIntoView({ block, inline: "nearest" });
      return isOnTop(e);
    });
  const found = all("button, a, input, select, .node, .caption")
    .filter((e) => !isReached(e))
    .map((e) => e.ariaLabel || e.textContent);
  const [record] = all(".boards .record");
  if (record && record.offsetHeight < 11 * record.querySelectorAll(".track").length + 22) {
    found.push("the record is squeezed");
  }
  if (all(".boards").length > all(".boards .record, .open-details").length) found.push("no way to the record");
  if (document.documentElement.scrollWidth > innerWidth) found.push("the page is too wide");
  scrollTo(0, 0);
  return found;
}
