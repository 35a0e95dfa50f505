import { expect, test } from 'vitest';
import { drawnTrialOf } from '../../../../../src/ui/tutor/modes/project/project-scene.ts';

test.each<[Partial<Record<'cluster' | 'lesson' | 'state', object>>, boolean]>([
  [{}, true],
  [{ lesson: { mode: { kind: 'lesson' } } }, false],
  [{ state: { isSlowly: true } }, false],
  [{ state: { overlays: ['map'] } }, true],
  [{ cluster: { slowly: { shownKind: 'film' } } }, false],
  [{ cluster: { history: { lookingAtUs: 0 } } }, false],
])('with %j, a project draws its trial: %s', (given, hasTrial) => {
  const model = {
    lesson: given.lesson ?? { mode: { kind: 'project', project: { drawnTrial: 'trial' } } },
    state: { overlays: [], ...given.state },
    cluster: { history: {}, ...given.cluster },
  } as never;
  expect(drawnTrialOf(model)).toBe(hasTrial ? 'trial' : undefined);
});
