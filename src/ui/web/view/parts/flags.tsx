/** Keeps the flags of a command readable where it wraps. */
import type { ReactNode } from 'react';

/** A browser may end a line after any hyphen, which would turn `--as` into `-` and `-as`, and `--` into two hyphens. */
export function withWholeFlags(command: string): ReactNode[] {
  return command.split(/(\B--?\w+|\B--\B)/).map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      <span key={index} className="flag">
        {part}
      </span>
    ),
  );
}
