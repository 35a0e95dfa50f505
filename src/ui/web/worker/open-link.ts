/** Finds what the link names when the page starts: a lesson, a talk or a saved moment. */

import type { WrittenLesson } from '../../../lessons/format/lesson/lesson.ts';
import { savedNameOf } from '../../../lessons/format/lesson/saved-name.ts';
import { versionsFor } from '../../../lessons/format/lesson/short-version.ts';
import type { OpenedLessons } from '../../../lessons/format/load/open-lessons.ts';
import { tryToOpen } from '../../../shell/laptop/sessions/try-session.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { similarTo } from '../../../sim/lib/schema/did-you-mean.ts';
import type { TutorOpening, TutorSettings } from '../../tutor/app/set-up.ts';
import { textFor } from '../../tutor/app/text/text.ts';
import { worldOfMenu } from '../../tutor/modes/sandbox/commands.ts';
import { sandboxDirectory, savedMoments } from '../../tutor/saving/clusters/sandbox-files.ts';
import { readOwnSandbox, startOfSaved } from '../../tutor/saving/clusters/saved-sandbox.ts';
import { progressPath } from '../../tutor/saving/progress/progress-file.ts';
import type { Start } from '../frame/messages.ts';
import { indexOfStep, isMinutes, isSpeaker, isWebAddress, type Link, themes } from '../site/link.ts';
import { pageWords } from '../words/page-words.ts';
import { leadRoom } from './room.ts';
import { show } from './scope.ts';
import { readMoment } from './transfer.ts';

interface LinkOpening extends TutorOpening {
  /** Where the lesson or the talk begins, if it is opened apart from what this browser has saved. */
  readonly linkedStep?: number | undefined;
  readonly firstBeat?: number | undefined;
  /** Names the part of the link that could not be followed. */
  readonly notice?: string | undefined;
}

export async function openLink(start: Start, lessons: OpenedLessons, settings: TutorSettings): Promise<LinkOpening> {
  const { step, theme } = start.link;
  const words = pageWords[settings.language];
  const opened = await openPlace(start, lessons, settings);
  if (typeof opened === 'string') return { notice: opened };
  if (opened.notice !== undefined) return opened;
  if (step !== undefined && (opened.linkedStep ?? opened.firstBeat) === undefined)
    return { ...opened, notice: words.stepOfNothing };
  return theme === undefined || themes.includes(theme) ? opened : { ...opened, notice: words.badTheme };
}

/** @returns what to open, or why the link leads nowhere */
async function openPlace(start: Start, lessons: OpenedLessons, settings: TutorSettings): Promise<LinkOpening | string> {
  const { link } = start;
  const ids = link.present?.split(',') ?? (link.lesson === undefined ? [] : [link.lesson]);
  const unknown = ids.find((id) => !lessons.lessonOf(id))?.slice(0, 60);
  if (unknown !== undefined)
    return pageWords[settings.language].noLesson(
      unknown,
      similarTo(
        unknown,
        lessons.heads.map(({ id }) => id),
      ),
    );
  if (link.present !== undefined) return openTalk(ids, start, lessons, settings);
  const lesson = lessons.lessonOf(link.lesson ?? '');
  if (lesson) return openLesson(lesson, start);
  if ((link.moment ?? link.saved) !== undefined) return openMoment(link, settings);
  return link.view === 'sandbox' ? { world: worldOfMenu(link.path) } : {};
}

/** A low embed shows every reader the same picture, and a touch must not change their own lesson. */
async function openLesson(
  lesson: WrittenLesson,
  { isLow, isPlain, language, link: { step } }: Start,
): Promise<LinkOpening> {
  if (lesson.project) return { lessonId: lesson.id };
  const { index, notice } = await findStep([lesson], step, language);
  return { lessonId: lesson.id, linkedStep: index ?? (isLow && !isPlain ? 0 : undefined), notice };
}

/** @returns the first of these lessons that has the step, or had it in a release, and its index there; and what to say about it */
async function findStep(
  lessons: readonly WrittenLesson[],
  step: string | undefined,
  language: Language,
): Promise<{ readonly lesson?: WrittenLesson; readonly index?: number | undefined; readonly notice?: string }> {
  const [first] = lessons;
  if (step === undefined || !first) return {};
  const lesson = lessons.find(({ steps }) => indexOfStep(steps, step) !== undefined);
  if (lesson) return { lesson, index: indexOfStep(lesson.steps, step) };
  const { stepInPlaceOf } = await import('../../../lessons/format/lesson/former-steps.ts');
  for (const each of lessons) {
    const index = stepInPlaceOf(each, step);
    if (index !== undefined) return { lesson: each, index, notice: pageWords[language].otherStep(step) };
  }
  return { notice: pageWords[language].noStep(step.slice(0, 60), first.id, first.steps.length) };
}

/** A reload continues at the same beat, unless the link names a step or the talk is a slide of another page. */
async function openTalk(
  ids: readonly string[],
  { isEmbedded, link: { key, link, minutes: asked, speaker, step } }: Start,
  { lessonOf }: OpenedLessons,
  { directory, language, platform }: TutorSettings,
): Promise<LinkOpening | string> {
  const minutes = asked === undefined ? undefined : Number(asked);
  if (!isMinutes(asked ?? '1') || (link !== undefined && !isWebAddress(link)) || !isSpeaker(speaker))
    return pageWords[language].badTalk;
  const [{ readTalk }, { invitationTo }, { beatsOf }] = await Promise.all([
    import('../../tutor/modes/talk/player/saved-talk.ts'),
    import('../../tutor/modes/talk/room/room-link.ts'),
    import('../../tutor/modes/talk/script/beats.ts'),
  ]);
  const named = ids.flatMap((id) => lessonOf(id) ?? []);
  const versions = minutes === undefined ? named : versionsFor(named, minutes);
  const lessons = versions.map(({ id }) => id);
  const { index = 0, lesson, notice } = await findStep(versions, step, language);
  const linkedBeat = lesson && beatsOf(lesson, language).findIndex((beat) => beat.step >= index);
  const firstBeat = linkedBeat ?? (isEmbedded ? 0 : undefined);
  const resumed =
    firstBeat === undefined ? readTalk(platform.files, directory, versions.map(savedNameOf), Date.now()) : undefined;
  const room = key === undefined ? undefined : leadRoom(key, language);
  return {
    lessonId: lesson?.id ?? resumed?.lesson ?? lessons[0],
    firstBeat,
    notice,
    talk: {
      lessons,
      link,
      minutes,
      resumed,
      speaker,
      room,
      firstSlide: room && invitationTo(room),
    },
  };
}

async function openMoment(
  link: Link,
  { platform, directory, language }: TutorSettings,
): Promise<TutorOpening | string> {
  const { files } = platform;
  const folder = sandboxDirectory(progressPath(directory));
  const saved =
    link.moment === undefined ? savedMoments(files, folder).find(({ name }) => name === link.saved) : undefined;
  const own = saved && readOwnSandbox(files, folder, saved.path);
  const text = link.moment ?? (saved && files.read(saved.path));
  if (text === undefined) return pageWords[language].notSavedHere;
  const { sandbox } = textFor(language);
  const opened = await tryToOpen(await readMoment(text), {
    onShare: (share) => show({ status: sandbox.opening(10 * Math.floor(10 * share)) }),
    keyFolder: { files, directory },
  });
  return opened.ok ? startOfSaved(platform, opened, saved?.path, own) : sandbox.unopened(opened);
}
