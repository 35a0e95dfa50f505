/** A code span. If it names things of the picture, it lights them while a pointer is on it. */
import { type ReactNode, useEffect, useState } from 'react';

/** A finger hides the word and leaves it at once, so its light stays a while. */
const afterTouchMs = 2_500;

/** @param things  their keys, which their shapes have too */
export function PointingCode({
  children,
  things = [],
}: {
  readonly things: readonly string[] | undefined;
  readonly children: ReactNode;
}) {
  const [pointer, setPointer] = useState<'away' | 'lifted' | 'on'>('away');
  const keys = pointer === 'away' ? '' : things.join(' ');
  useEffect(() => {
    if (keys === '') return;
    const selector = keys.split(' ').map((key) => `.drawing [data-key="${CSS.escape(key)}"]`);
    const shapes = document.querySelectorAll(selector.join());
    for (const shape of shapes) shape.toggleAttribute('data-pointed', true);
    return () => {
      for (const shape of shapes) shape.toggleAttribute('data-pointed', false);
    };
  }, [keys]);
  useEffect(() => {
    if (pointer !== 'lifted') return;
    const timer = setTimeout(setPointer, afterTouchMs, 'away');
    return () => clearTimeout(timer);
  }, [pointer]);
  // The element stays the same when its thing appears, or a screen reader would say the word again.
  return (
    <code
      className={things.length > 0 ? 'names-thing' : undefined}
      data-pointed={keys !== '' || undefined}
      onPointerEnter={() => setPointer('on')}
      onPointerLeave={({ pointerType }) => setPointer(pointerType === 'touch' ? 'lifted' : 'away')}
    >
      {children}
    </code>
  );
}
