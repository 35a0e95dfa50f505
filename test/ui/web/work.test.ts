/** The working screen's texts and buttons, without a browser. */
import { expect, test } from 'vitest';
import { POLICIES } from '../../../src/ui/tutor/policy.ts';
import { emptyScene } from '../../../src/ui/tutor/scene/scene.ts';
import type { LessonView } from '../../../src/ui/tutor/view.ts';
import { figureOf } from '../../../src/ui/web/frame/figure.ts';
import type { PageModel } from '../../../src/ui/web/frame/parts.ts';
import { element } from '../../../src/ui/web/frame/rich.ts';
import { workOf } from '../../../src/ui/web/frame/work.ts';
import { fakeLesson, fakeModel } from '../ink/fake-cluster.ts';

function modelOf(lesson: Partial<LessonView>): PageModel {
  return { ...fakeModel({}, { screen: 'lesson', lesson: { ...fakeLesson, ...lesson } }), pixels: 1_280 };
}

test.each([
  ['09:00 ', 'web: version 2'],
  ['Fri 09:00 ', 'web: version 2'],
  ['Lun ', 'nodos: uno más'],
  ['', 'Monitoring was moved'],
])('a recent change has "%s" in the column of times, and then "%s"', (time, what) => {
  const { changes } = workOf(modelOf({ changeLog: [time + what] }), 'lesson');
  expect(changes?.at(-1)).toEqual(element('ul', element('li', element('time', time), element('span', what))));
});

test('an exercise says why its scene is empty, until it is solved', () => {
  const figure = (isSolved: boolean) => {
    const model = modelOf({ isSolved, isFinished: false });
    const cluster = { ...model.cluster, scene: () => emptyScene('en') };
    return figureOf({ ...model, cluster, policy: POLICIES.exercise });
  };
  expect(JSON.stringify(figure(false))).toContain('The scene is hidden');
  expect(figure(true)).toEqual([]);
});

test('where the cluster is not as a step expects, the main button names only what it does', () => {
  const { buttons } = workOf({ ...modelOf({ difference: 'It differs.' }), step: 'different' }, 'lesson');
  expect(buttons.at(-1)).toMatchObject({ label: 'Get the expected cluster', action: { kind: 'enter' } });
});
