/** These boxes make their content fit, so that a talk's audience and a lesson's learner need not scroll. */
import { type ReactNode, useLayoutEffect, useRef } from 'react';

/** Shares of the usual size of the print. */
const sizes = [1, 0.92, 0.84, 0.76, 0.68, 0.6, 0.52, 0.46, 0.4, 0.35, 0.3];

interface FittedProps {
  readonly className: string;
  /** The print is fitted again when this data changes. */
  readonly content: unknown;
  readonly children: ReactNode;
}

/** The style sheet multiplies the size of the print by `--fit`. */
export function FittedText({ children, className, content }: FittedProps) {
  const box = useRef<HTMLDivElement>(null);
  const key = JSON.stringify(content);
  useLayoutEffect(() => {
    const element = box.current;
    if (!element || !key) return;
    const shrink = () =>
      sizes.some((size) => {
        element.style.setProperty('--fit', String(size));
        return element.scrollHeight <= element.clientHeight + 2 && element.scrollWidth <= element.clientWidth + 2;
      });
    shrink();
    addEventListener('resize', shrink);
    return () => removeEventListener('resize', shrink);
  }, [key]);
  return (
    <div ref={box} className={className}>
      {children}
    </div>
  );
}

/** Scales content of a fixed width to the box, like a drawing. A low box scales it no further than the style sheet's `--least-scale`, and scrolls. */
export function Scaled({ children, className }: { readonly className: string; readonly children: ReactNode }) {
  const box = useRef<HTMLDivElement>(null);
  const content = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const [outer, inner] = [box.current, content.current];
    if (!outer || !inner) return;
    const observer = new ResizeObserver(() => {
      const least = Number(getComputedStyle(outer).getPropertyValue('--least-scale'));
      const down = Math.max(least, outer.clientHeight / inner.offsetHeight);
      const scale = Math.min(outer.clientWidth / inner.offsetWidth, down);
      inner.style.setProperty('--natural', `${inner.offsetHeight}px`);
      inner.style.setProperty('--scale', String(scale));
    });
    for (const element of [outer, inner]) observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return (
    <div ref={box} className={className}>
      <div ref={content}>{children}</div>
    </div>
  );
}
