import { useLayoutEffect, useRef, useState } from "preact/hooks";

/**
 * Measures an element, and the size of its letters. For the lanes, the style sheet says by --drop how far each
 * lies below the middle of its card.
 */
export function useSize<E extends HTMLElement>() {
  const ref = useRef<E>(null);
  const [size, setSize] = useState({ width: 0, height: 0, em: 16, drop: 0 });
  useLayoutEffect(() => {
    const element = ref.current as E;
    const measure = () => {
      const style = getComputedStyle(element);
      const [em, drop] = [Number.parseFloat(style.fontSize), Number(style.getPropertyValue("--drop"))];
      setSize({ width: element.clientWidth, height: element.clientHeight, em, drop });
    };
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, []);
  return { ref, ...size };
}
