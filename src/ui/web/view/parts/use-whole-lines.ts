/** A box that scrolls hides a line of text that its edge would cut. The style sheet clips it by `--cut-top` and `--cut-bottom`. */
import { type RefObject, useEffect } from 'react';

/** While the reader scrolls, lines pass the edges as usual. */
const restMs = 120;
/** The box of a line has this much room above and below its letters. */
const slack = 2;

export function useWholeLines(box: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const element = box.current;
    if (!element) return;
    const clip = ([top, bottom]: readonly [number, number]) => {
      element.style.setProperty('--cut-top', `${top}px`);
      element.style.setProperty('--cut-bottom', `${bottom}px`);
    };
    let timer: ReturnType<typeof setTimeout> | undefined;
    const measureSoon = () => {
      timer ??= setTimeout(() => {
        timer = undefined;
        clip(cutsOf(element));
      }, restMs);
    };
    const onScroll = () => {
      clip([0, 0]);
      clearTimeout(timer);
      timer = undefined;
      measureSoon();
    };
    const [sizes, contents] = [new ResizeObserver(measureSoon), new MutationObserver(measureSoon)];
    sizes.observe(element);
    contents.observe(element, { characterData: true, childList: true, subtree: true });
    element.addEventListener('scroll', onScroll, { passive: true });
    return () => {
      clearTimeout(timer);
      sizes.disconnect();
      contents.disconnect();
      element.removeEventListener('scroll', onScroll);
    };
  }, [box]);
}

/** @returns how far the lines that are cut reach into the box, from its top and from its bottom */
function cutsOf(box: HTMLElement): [top: number, bottom: number] {
  if (box.scrollHeight <= box.clientHeight) return [0, 0];
  const { bottom, top } = box.getBoundingClientRect();
  return [
    Math.max(0, ...linesAt(box, top).map((line) => line.bottom + 1 - top)),
    Math.max(0, ...linesAt(box, bottom).map((line) => bottom - line.top + 1)),
  ];
}

/** It looks only into the elements at that height, so a long output costs little. */
function linesAt(node: Node, y: number): DOMRect[] {
  const isCut = ({ bottom, top }: DOMRect) => top + slack < y && y < bottom - slack;
  return [...node.childNodes].flatMap((child) => {
    if (child instanceof Element) {
      const area = child.getBoundingClientRect();
      // An element with `display: contents` has no area.
      return isCut(area) || area.height === 0 ? linesAt(child, y) : [];
    }
    const range = document.createRange();
    range.selectNodeContents(child);
    return [...range.getClientRects()].filter(isCut);
  });
}
