import { expect, test } from 'vitest';
import { hidesOldOutput } from '../../../../../src/ui/tutor/app/views/new-output.ts';

const lines = ['$ kubectl get pods', 'web', ''];
const endsWithNote = { lines: [...lines.slice(0, -1), { tone: 'right', markdown: 'As you expected' }, ''] };

test.each<[string, object, object, boolean]>([
  ['is hidden beside the one message', {}, {}, true],
  ['stays at another step', { hasOneMessage: undefined }, {}, false],
  ['comes back with a new command', {}, { latest: { lines, textTurn: 3 } }, false],
  ['comes back when the learner scrolls', {}, { offset: 2 }, false],
  ['stays if it has the verdict of this step', { verdicts: [{ shownAt: 9 }] }, endsWithNote, false],
  ['is hidden if its verdict is older', { verdicts: [{ shownAt: 8 }] }, endsWithNote, true],
])('old output %s', (_, lesson, scrollback, isHidden) => {
  const model = {
    lesson: { hasOneMessage: true, kind: 'debrief', stepIndex: 9, verdicts: [], ...lesson },
    state: { find: { filters: {} }, isZoomed: false, textTurn: 3 },
    terminal: { isBusy: false, scrollback: { lines, offset: 0, ...scrollback } },
  };
  expect(hidesOldOutput(model as never)).toBe(isHidden);
});
