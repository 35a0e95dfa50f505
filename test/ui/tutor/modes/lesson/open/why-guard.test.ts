import { expect, test } from 'vitest';
import type { TutorShell } from '../../../../../../src/ui/cluster/tutor-shell.ts';
import { guardWhy } from '../../../../../../src/ui/tutor/modes/lesson/open/why-guard.ts';

test.each([
  ['ls; why', true, ['text', ''], [1, 0], ['cause']],
  ['why', true, [''], [1, 0], []],
  ['why', false, ['text'], [0, 0], []],
  ['echo why', true, ['text'], [0, 0], []],
])(
  '`%s` twice in an open lesson (%s), printing %j, ends with %j and names %j',
  async (line, isOpen, pieces, codes, causes) => {
    const named: string[] = [];
    const run: TutorShell['run'] = async (_line, write) => {
      for (const piece of pieces) write(piece);
      return 0;
    };
    const guard = {
      isOpen: () => isOpen,
      onCause: (cause: string) => named.push(cause),
      language: () => 'en' as const,
    };
    const shell = guardWhy({ run, whyOrigin: () => 'cause' } as TutorShell, guard);
    const type = () => shell.run(line, () => {}, new AbortController().signal);
    expect([[await type(), await type()], named]).toEqual([codes, causes]);
  },
);
