/** Which tabs and buttons the pane has, without a browser. */

import { expect, test } from 'vitest';
import type { TutorState } from '../../../../src/ui/tutor/app/statechart/state.ts';
import type { LessonView } from '../../../../src/ui/tutor/modes/lesson/view/step-view.ts';
import { neededTabs, needsClock } from '../../../../src/ui/web/screens/pane/needed-controls.ts';
import { fakeLesson, fakeLessons, fakeModel } from '../../ink/fake-cluster.ts';

interface Situation {
  readonly level?: number;
  readonly step?: Partial<LessonView>;
  readonly state?: Partial<TutorState>;
  readonly isPaused?: boolean;
  readonly speed?: number;
}

function controlsOf({ isPaused = false, level = 1, speed = 1, state, step }: Situation): string {
  const lesson = { ...fakeLesson, text: '', commands: [], show: [], ...step };
  const allLessons = [{ ...fakeLessons[0]!, id: lesson.id, level }];
  const { cluster, ...rest } = fakeModel(state, { screen: 'lesson', lesson, allLessons });
  const model = { ...rest, cluster: { ...cluster, clock: () => ({ ...cluster.clock(), isPaused, speed }) } };
  return [...neededTabs(model), ...(needsClock(model) ? ['clock'] : [])].join(' ');
}

test.each<[Situation, string]>([
  [{ step: { text: 'Find out why with `kubectl rollout pause`.' } }, 'scene'],
  [{ step: { text: 'Type `xray etcd`, then `speed 0.1`.' } }, 'scene xray clock'],
  [{ step: { text: 'Escribe `cronología`.' } }, 'scene timeline'],
  [{ step: { commands: ['why pod/web'] } }, 'scene why'],
  [{ step: { show: ['trace'] } }, 'scene trace'],
  [{ state: { overlays: ['xray'] } }, 'scene xray'],
  [{ state: { asking: 'why' } }, 'scene why'],
  [{ isPaused: true }, 'scene clock'],
  [{ speed: 10 }, 'scene clock'],
  [{ level: 2 }, 'scene xray timeline trace why clock'],
])('a lesson with %j has: %s', (situation, controls) => {
  expect(controlsOf(situation)).toBe(controls);
});
