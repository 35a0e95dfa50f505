/** What must hold for the picture of every lesson. */
import { expect } from 'vitest';
import type { Lesson } from '../../../../src/lessons/lesson.ts';
import type { Prepared } from '../../../../src/lessons/start/prepare.ts';
import { isHypothesis } from '../../../../src/lessons/verdicts.ts';
import { describePicture } from '../../../../src/ui/tutor/panorama/describe-picture.ts';
import { hasTrouble, type Panorama, thingsOfNodes, thingsOfPlane } from '../../../../src/ui/tutor/panorama/panorama.ts';
import { componentOf } from '../../../../src/ui/tutor/panorama/subject-id.ts';
import { wordsIn } from '../../../../src/ui/tutor/panorama/words.ts';
import type { ClusterProvider, LessonView } from '../../../../src/ui/tutor/view.ts';
import { inspect } from '../../../../src/ui/tutor/xray/inspect.ts';
import { pictureNow } from './scene.ts';

function thingsOf({ access, chains, nodes, plane }: Panorama) {
  return [...chains.flat(), ...thingsOfNodes(nodes), ...thingsOfPlane(plane), ...access.flat()];
}

/** The picture of a lesson about one repair shows a problem at the start, also while its cause is secret, and each thing in it can be opened. */
export async function expectPictureShowsProblem(lesson: Lesson, { world }: Prepared): Promise<void> {
  for (const isSecret of [true, false]) {
    const picture = await pictureNow(world, lesson, isSecret);
    expect(hasTrouble(picture), describePicture(picture).join(' ')).toBe(true);
    for (const { id, isLit } of thingsOf(picture))
      if (isLit && id !== undefined) expect(inspect(world, id), id).toBeDefined();
  }
  expect(inspect(world, componentOf(world, lesson))).toBeDefined();
}

/** While the learner is asked for a suspect, neither the lesson's picture nor the map has the evidence, a setting or the state of a component. */
export function expectPictureHidesAnswer(lesson: Lesson, view: LessonView, cluster: ClusterProvider): void {
  const ask = lesson.steps[view.stepIndex]?.ask;
  if (!ask || !isHypothesis(ask) || view.question?.chosen !== undefined || view.isSolved) return;
  for (const picture of [cluster.panorama('en'), cluster.panorama('en', true)]) {
    const { chains, nodes, plane } = picture;
    const things = thingsOf(picture);
    const words = things.map(({ word }) => word).join('\n');
    for (const evidence of ask.evidence) expect(words).not.toContain(evidence);
    expect(things.filter(({ detail }) => detail !== '')).toEqual([]);
    const parts = [
      ...nodes.flatMap((node) => node.parts),
      ...[plane.scheduler, plane.controllers, plane.etcd].flatMap(({ copies }) => copies),
    ];
    expect(parts.filter(({ word }) => word !== '' && word !== wordsIn.en.goalOpen)).toEqual([]);
    expect(chains.flat().flatMap(({ shape, wires = [] }) => (shape === 'pill' ? wires : []))).toEqual([]);
  }
}

/** What the picture says, and what of that is a problem. */
export function readingOf(cluster: ClusterProvider) {
  const sentences = describePicture(cluster.panorama('en'));
  return { sentences, problems: sentences.filter((sentence) => sentence.startsWith(wordsIn.en.problem)) };
}
