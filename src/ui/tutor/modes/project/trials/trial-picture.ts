/** Draws a trial's cluster in the place of the learner's own. It only reads the world, which the trial may still be running. */

import type { Lesson } from '../../../../../lessons/format/lesson/lesson.ts';
import { namesMechanism } from '../../../../../lessons/format/lesson/pictures.ts';
import type { FailurePoint } from '../../../../../lessons/format/lesson/project.ts';
import { parseEntry } from '../../../../../lessons/run/picture-entry.ts';
import type { World } from '../../../../../sim/cluster/world.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import type { ProgramView } from '../../../../cluster/parts-view.ts';
import { DrawingMemo } from '../../../../pictures/drawing-memo.ts';
import { isOfCluster, type Scene } from '../../../../pictures/scene/scene.ts';
import { sceneOf } from '../../../../pictures/scene/scene-of.ts';
import { isOfMachines } from '../../../../pictures/subject/entries.ts';
import type { Focus } from '../../../../pictures/subject/focus.ts';
import { subjectOf } from '../../../../pictures/subject/subject.ts';
import type { Drawings } from '../project-view.ts';
import { sceneOfFailure, worldOfFailure } from './trial-failure.ts';
import { withoutLostRequests } from './trial-visitors.ts';

/** @param end  of a trial that has ended */
export function drawingsOfTrial(
  world: World,
  lesson: Lesson,
  programs: () => readonly ProgramView[],
  end?: FailurePoint | 'passed',
): Drawings {
  const scenes = new DrawingMemo<Scene>();
  const focus = () => focusOfTrial(lesson, programs());
  let failed: World | undefined;
  const sceneIn = (language: Language, isSwitched: boolean | undefined) => {
    if (!end || end === 'passed') {
      const scene = sceneOf(subjectOf(world, focus(), language), isSwitched);
      return end && isOfCluster(scene) ? withoutLostRequests(scene) : scene;
    }
    failed ??= worldOfFailure(world, end, focus());
    return sceneOfFailure(failed, end, focus(), language, isSwitched);
  };
  return {
    scene: (language, isSwitched) =>
      scenes.read(world, [JSON.stringify(programs()), language, isSwitched], () =>
        withoutIds(sceneIn(language, isSwitched)),
      ),
  };
}

/**
 * A trial has other objects than those that the lesson's picture names, but it keeps a close-up, which follows what happens.
 * @returns undefined without programs: the scene shows what the learner has made
 */
export function focusOfTrial(lesson: Lesson, programs: readonly ProgramView[]): Focus | undefined {
  if (programs.length === 0) return undefined;
  const showsMachines =
    isOfMachines(lesson.picture.map(parseEntry)) || programs.some(({ replaces }) => replaces === 'kube-scheduler');
  return {
    lesson: lesson.picture.some(namesMechanism)
      ? lesson
      : { ...lesson, picture: [showsMachines ? 'machines' : 'path'] },
    isSecret: false,
    goals: {},
    programs,
  };
}

/** A click on a thing with an id would open the X-ray of the learner's own cluster. */
function withoutIds<Drawing>(drawing: Drawing): Drawing {
  return JSON.parse(JSON.stringify(drawing, (key, value) => (key === 'id' ? undefined : value)));
}
