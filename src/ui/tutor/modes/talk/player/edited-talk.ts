/** Continues an interrupted talk whose lesson may have been edited since. If its cluster no longer fits, the earlier beats are played in a new one. */
import type { Lesson } from '../../../../../lessons/format/lesson/lesson.ts';
import { fitsStep } from '../../../../../lessons/run/resume/cluster-fit.ts';
import { playStepsBefore } from '../../../../../lessons/run/resume/expected-cluster.ts';
import { hashOfSteps } from '../../../../../lessons/run/script/hash-of-steps.ts';
import type { Files } from '../../../../../platform/files.ts';
import type { World } from '../../../../../sim/cluster/world.ts';
import { hashOfWorld } from '../../../saving/clusters/cluster-saver.ts';
import { readBoard } from '../notes/board.ts';
import type { Script } from '../script/beats.ts';
import { progressIn } from './resume.ts';
import { copyTalkToSandbox, type OpenedTalk } from './saved-talk.ts';

interface TalkPlace {
  readonly files: Files;
  readonly directory: string;
  /** Makes a new cluster of the lesson. */
  start(): Promise<World>;
}

/** For `describedAs` of a saved talk. */
export function hashOfLesson(lesson: Lesson): string {
  return `${hashOfWorld(lesson)} ${hashOfSteps(lesson)}`;
}

export async function talkAfterEdit(script: Script, resumed: OpenedTalk, place: TalkPlace): Promise<OpenedTalk> {
  const [{ beats, lesson }, { opened, talk }, { directory, files }] = [script, resumed, place];
  if (!opened || talk.describedAs === hashOfLesson(lesson)) return resumed;
  // The author of a demo edits it all the time, so only another `cluster` in its front matter counts.
  if (lesson.demo && talk.describedAs?.startsWith(`${hashOfWorld(lesson)} `) !== false) return resumed;
  if (!lesson.demo) {
    const step = beats[progressIn(script, talk, readBoard(files, directory)).beat]?.step ?? 0;
    const expected = await place.start();
    await playStepsBefore(lesson, step, expected);
    if (await fitsStep(lesson, step, expected, opened.world)) return resumed;
  }
  const movedTo = copyTalkToSandbox(files, directory, talk);
  return movedTo === undefined
    ? resumed
    : { talk: { ...talk, progress: { ...talk.progress, bookmarks: [] } }, movedTo };
}
