/** Plays a lesson to find its *highlight*: the moment at which its picture shows most, and gives no cause away. */

import type { WrittenLesson } from '../../../../lessons/format/lesson/lesson.ts';
import { lastTask } from '../../../../lessons/format/lesson/tasks.ts';
import type { LessonPlay } from '../../../../lessons/run/lesson-play.ts';
import { createRun } from '../../../../lessons/run/run.ts';
import { awaitedAt, awaitState } from '../../../../lessons/run/script/awaited.ts';
import { demonstrate, followedCommandsAt } from '../../../../lessons/run/script/demonstration.ts';
import { isHypothesis } from '../../../../lessons/run/verdicts.ts';
import { openCluster } from '../../../../lessons/start/open-cluster.ts';
import type { Files } from '../../../../platform/files.ts';
import type { Bilingual, Language } from '../../../../sim/lib/language.ts';
import type { CloseUp } from '../../../../ui/pictures/close-ups/close-up.ts';
import { Footprint } from '../../../../ui/pictures/scene/attention/footprint.ts';
import { type ClusterScene, thingsOf } from '../../../../ui/pictures/scene/cluster-scene.ts';
import { isOfCluster } from '../../../../ui/pictures/scene/scene.ts';
import { sceneOf } from '../../../../ui/pictures/scene/scene-of.ts';
import type { LastCommand } from '../../../../ui/pictures/subject/last-command.ts';
import { type Subject, subjectOf } from '../../../../ui/pictures/subject/subject.ts';
import { focusOf } from '../../../../ui/tutor/modes/lesson/view/lesson-frame.ts';
import { varietyOf } from './variety.ts';

export interface Highlight {
  /** If the lesson shows a mechanism, this is what `map` shows in its place. */
  readonly scene: ClusterScene;
  readonly closeUp?: CloseUp | undefined;
}

/** A long lesson or talk has shown its subject by then. */
const mostMoments = 24;

/** @returns undefined if the lesson has no picture */
export async function findHighlight(lesson: WrittenLesson, files: Files): Promise<Bilingual<Highlight> | undefined> {
  // The picture is published, so a demo gets only its packed files.
  const { openDemoFolder: _opener, ...ownFiles } = files;
  const run = createRun(lesson, await openCluster(lesson, lesson.world.seed, {}, ownFiles));
  const { world } = run.prepared;
  const beganAtUs = world.now;
  const highlightIn = (language: Language, lastCommand: LastCommand | undefined) =>
    highlightOf({ ...subjectOf(world, { ...focusOf(run, language), beganAtUs }, language), lastCommand });
  let best: { readonly variety: number; readonly highlight: Bilingual<Highlight> } | undefined;
  let count = 0;
  for await (const lastCommand of momentsOf(run)) {
    await run.observe();
    const en = highlightIn('en', lastCommand);
    const variety = en ? varietyOf(en.scene) : 0;
    // A close-up gains parts from step to step, so the later of two equal moments shows more.
    const es = variety >= (best?.variety ?? 0) ? highlightIn('es', lastCommand) : undefined;
    if (en && es) best = { variety, highlight: { en, es } };
    if (++count === mostMoments) break;
  }
  return best?.highlight;
}

/**
 * Yields when a step opens, and after each command with what that has read. It ends before anything could tell a cause: at the question for a
 * suspect, at a task whose cause is secret, and at the last task.
 */
async function* momentsOf(run: LessonPlay): AsyncGenerator<LastCommand | undefined> {
  const { lesson, prepared } = run;
  for (const [index, { ask, goals }] of lesson.steps.entries()) {
    yield undefined;
    const { isSecret } = focusOf(run, 'en');
    if ((ask && isHypothesis(ask)) || (isSecret && goals.length > 0) || index === lastTask(lesson).step) return;
    // The stages of a project need the learner's code.
    if (lesson.project) return;
    for (const line of followedCommandsAt(lesson, index)) {
      const footprint = new Footprint(prepared.world, undefined);
      const stop = prepared.gateway.onActivity((activity, by) => footprint.add(activity, by));
      await demonstrate(prepared, line, () => {}).finally(stop);
      yield isSecret ? undefined : footprint;
    }
    if (!(await awaitState(prepared.world, awaitedAt(lesson, index), 0))) return;
    await run.observe();
    run.next();
  }
}

/** @returns undefined if nothing that exists is drawn, or if the picture names a cause or a repair */
function highlightOf(subject: Subject): Highlight | undefined {
  const own = sceneOf(subject);
  if (own.kind === 'empty' || own.notes.some(({ moment }) => moment === 'cause' || moment === 'mended'))
    return undefined;
  const scene = isOfCluster(own) ? own : sceneOf(subject, true);
  if (!isOfCluster(scene) || thingsOf(scene).every(({ isMissing }) => isMissing)) return undefined;
  return { scene, closeUp: own.kind === 'closeUp' ? own.closeUp : undefined };
}
