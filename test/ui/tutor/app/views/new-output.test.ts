import { expect, test } from 'vitest';
import { hasNewOutput, hidesOldOutput } from '../../../../../src/ui/tutor/app/views/new-output.ts';

const old = ['$ kubectl get pods', 'web'];
const verdict = { tone: 'right', markdown: 'As you expected' };

test.each<[string, string, object, boolean, boolean]>([
  ['is hidden at the ending', 'debrief', {}, true, false],
  ['stays at another step', 'read', {}, false, false],
  ['comes back with a new command', 'debrief', { lines: [...old, '$ ls', ''] }, false, true],
  ['comes back when the learner scrolls', 'debrief', { offset: 2 }, false, false],
  ['stays hidden above a verdict', 'debrief', { lines: [...old, verdict, ''] }, true, true],
])('old output %s', (_, kind, scrollback, isHidden, isNew) => {
  const model = {
    lesson: { kind },
    state: { find: { filters: {} }, isZoomed: false },
    terminal: { isBusy: false, scrollback: { lines: [...old, ''], offset: 0, stepAt: 2, ...scrollback } },
  } as never;
  expect([hidesOldOutput(model), hasNewOutput(model)]).toEqual([isHidden, isNew]);
});
