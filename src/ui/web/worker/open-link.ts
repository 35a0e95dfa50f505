/** Finds what the link names when the page starts: a lesson, a talk or a saved moment. */
import type { OpenedLessons } from '../../../lessons/open-lessons.ts';
import { versionsFor } from '../../../lessons/texts/short-version.ts';
import { tryToOpen } from '../../../shell/laptop/sessions/try-session.ts';
import { similarTo } from '../../../sim/lib/schema/did-you-mean.ts';
import { progressPath } from '../../tutor/saving/progress-file.ts';
import { isLastMoment, lastMoment, sandboxDirectory, savedMoments } from '../../tutor/saving/sandbox-files.ts';
import { keepLastAside } from '../../tutor/saving/unopened-session.ts';
import type { TutorOpening, TutorSettings } from '../../tutor/set-up.ts';
import { textFor } from '../../tutor/text/language.ts';
import { pageText } from '../../tutor/text/page.ts';
import { isMinutes, isSpeaker, isWebAddress, type Link } from '../link.ts';
import { leadRoom } from './room.ts';
import { show } from './scope.ts';
import { readMoment } from './transfer.ts';

/** @returns what to open, or why the link leads nowhere */
export async function openLink(
  link: Link,
  lessons: OpenedLessons,
  settings: TutorSettings,
): Promise<TutorOpening | string> {
  const ids = link.present?.split(',') ?? (link.lesson === undefined ? [] : [link.lesson]);
  const unknown = ids.find((id) => !lessons.lessonOf(id))?.slice(0, 60);
  if (unknown !== undefined)
    return pageText[settings.language].noLesson(
      unknown,
      similarTo(
        unknown,
        lessons.heads.map(({ id }) => id),
      ),
    );
  if (link.present !== undefined) return openTalk(ids, link, lessons, settings);
  if (link.lesson !== undefined) return { lessonId: link.lesson };
  return link.moment === undefined && link.saved === undefined ? {} : openMoment(link, settings);
}

/** A reload continues at the same beat. */
async function openTalk(
  ids: readonly string[],
  { key, link, minutes: asked, speaker }: Link,
  { lessonOf }: OpenedLessons,
  { directory, language, platform }: TutorSettings,
): Promise<TutorOpening | string> {
  const minutes = asked === undefined ? undefined : Number(asked);
  if (!isMinutes(asked ?? '1') || (link !== undefined && !isWebAddress(link)) || !isSpeaker(speaker))
    return pageText[language].badTalk;
  const [{ readTalk }, { invitationTo }] = await Promise.all([
    import('../../tutor/present/saved-talk.ts'),
    import('../../tutor/present/room-stage.ts'),
  ]);
  const named = ids.flatMap((id) => lessonOf(id) ?? []);
  const lessons = (minutes === undefined ? named : versionsFor(named, minutes)).map(({ id }) => id);
  const resumed = readTalk(platform.files, directory, lessons, Date.now());
  const room = key === undefined ? undefined : leadRoom(key, language);
  return {
    lessonId: resumed?.lesson ?? lessons[0],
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
  { platform: { files }, directory, language }: TutorSettings,
): Promise<TutorOpening | string> {
  const folder = sandboxDirectory(progressPath(directory));
  const saved = savedMoments(files, folder).find(({ name }) => name === link.saved);
  const text = link.moment ?? (saved && files.read(saved.path));
  if (text === undefined) return pageText[language].notSavedHere;
  const { sandbox, save } = textFor(language);
  const opened = await tryToOpen(await readMoment(text), {
    onShare: (share) => show({ status: sandbox.opening(10 * Math.floor(10 * share)) }),
    keyFolder: { files, directory },
  });
  const sandboxName = link.moment === undefined && isLastMoment(link.saved) ? link.saved : undefined;
  if (opened.ok)
    return { world: opened.world, continued: opened.continued, lost: opened.lost, isOld: true, sandboxName };
  const aside = sandboxName === lastMoment ? keepLastAside(files, folder, opened) : undefined;
  return aside ? `${save.lastCluster} ${save.keptAside(aside)}` : sandbox.unopened(opened);
}

/** @returns the address of this site, if a phone can open it; the worker's script is one folder below it */
export function publicSite(): string | undefined {
  const site = new URL('..', location.href);
  return /^(127\.|localhost$|\[::1\]$)/.test(site.hostname) ? undefined : site.href;
}
