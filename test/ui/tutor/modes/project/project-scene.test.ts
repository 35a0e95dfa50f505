import { expect, test } from 'vitest';
import { drawnTrialOf, panoramaOfProject } from '../../../../../src/ui/tutor/modes/project/project-scene.ts';

test.each<[Partial<Record<'cluster' | 'lesson' | 'state', object>>, boolean, boolean]>([
  [{}, true, true],
  [{ lesson: { mode: { kind: 'lesson' } } }, false, false],
  [{ state: { isSlowly: true } }, false, false],
  [{ state: { overlays: ['map'] } }, false, true],
  [{ cluster: { slowly: { shownKind: 'film' } } }, true, false],
  [{ cluster: { history: { lookingAtUs: 0 } } }, true, false],
])('with %j, a project has its panorama (%s) and its trial (%s)', (given, hasPanorama, hasTrial) => {
  const model = {
    lesson: given.lesson ?? { mode: { kind: 'project', project: { showsPanorama: true, drawnTrial: 'trial' } } },
    state: { overlays: [], ...given.state },
    cluster: { history: {}, panorama: () => 'panorama', ...given.cluster },
  } as never;
  expect([panoramaOfProject(model), drawnTrialOf(model)]).toEqual([
    hasPanorama ? 'panorama' : undefined,
    hasTrial ? 'trial' : undefined,
  ]);
});
