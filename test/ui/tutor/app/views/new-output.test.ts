import { expect, test } from 'vitest';
import { hidesOldOutput } from '../../../../../src/ui/tutor/app/views/new-output.ts';

const old = ['$ kubectl get pods', 'web'];
const verdict = { tone: 'right', markdown: 'As you expected' };

test.each<[string, string, object, boolean]>([
  ['is hidden at the ending', 'debrief', {}, true],
  ['stays at another step', 'read', {}, false],
  ['comes back with a new command', 'debrief', { lines: [...old, '$ ls', ''] }, false],
  ['comes back when the learner scrolls', 'debrief', { offset: 2 }, false],
  ['stays hidden above a verdict', 'debrief', { lines: [...old, verdict, ''] }, true],
])('old output %s', (_, kind, scrollback, isHidden) => {
  const model = {
    lesson: { kind },
    state: { find: { filters: {} }, isZoomed: false },
    terminal: { isBusy: false, scrollback: { lines: [...old, ''], offset: 0, stepAt: 2, ...scrollback } },
  } as never;
  expect(hidesOldOutput(model)).toBe(isHidden);
});
