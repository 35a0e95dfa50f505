/** Starts a talk that is chosen from the list while the tutor runs. Unlike the talk of `learn --present`, it ends when the speaker leaves it. */

import { savedNamesOf } from '../../../lessons/format/lesson/saved-name.ts';
import { versionsFor } from '../../../lessons/format/lesson/short-version.ts';
import type { TalkSource } from './options.ts';
import { startTalk } from './start.ts';
import type { Tutor } from './tutor.ts';

/** Starts a lesson as `learn ID --present --minutes N` does. Call it from the list, to which the speaker returns. */
export async function startChosenTalk(tutor: Tutor, id: string, minutes?: number): Promise<void> {
  const source = tutor.options.talkSource;
  const whole = source?.lessonOf(id);
  const lesson = whole && minutes !== undefined ? versionsFor([whole], minutes)[0] : whole;
  if (!source || !lesson || tutor.model().isLoading) return;
  const { goesOn, needsScreen } = tutor.text().present;
  // The plain tutor reads only whole lines, and a speaker leads a talk with single keys.
  const isPlain = tutor.view.echo !== undefined;
  if (isPlain) tutor.say(needsScreen);
  // A talk of `learn --present` takes every lesson that is opened.
  if (isPlain || tutor.options.talk) return tutor.begin(lesson.id);
  await tutor.load(prepareTalk(tutor, lesson.id, minutes, source));
  if (!tutor.chosenTalk) return;
  const { message, talk } = tutor.chosenTalk;
  await tutor.workspaces.loadLesson(lesson.id);
  if (!tutor.run) tutor.workspaces.leave();
  else if (message !== '' || talk?.resumed) tutor.say(message || goesOn);
}

/** Continues this talk if it was interrupted. Only one talk is saved, so another one must be discarded first. */
async function prepareTalk(tutor: Tutor, id: string, minutes: number | undefined, source: TalkSource): Promise<void> {
  const { recentTalk } = await import('../modes/talk/player/saved-talk.ts');
  const saved = recentTalk(tutor.options.platform.files, source.directory, Date.now());
  const isSame = saved?.lesson === id && saved.lessons.join() === savedNamesOf([id], source.lessonOf).join();
  const resumed = isSame ? saved : undefined;
  if (saved && !resumed) return tutor.askFor('discard', tutor.text().present.otherInterrupted);
  const own = await source.setUp({ lessons: [id], minutes, resumed });
  tutor.chosenTalk = { ...tutor.options, ...own };
  tutor.send({ type: 'talk.requested', cover: 'black' });
  await startTalk(tutor, own.talk);
}
