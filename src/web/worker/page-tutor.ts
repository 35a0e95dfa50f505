/** Sets up the tutor for the page: opens what the link names, and keeps the page informed of where the learner is. */

import { type OpenedLessons, openLessons } from '../../lessons/open-lessons.ts';
import { similarTo } from '../../lessons/schema/did-you-mean.ts';
import { loadLazyFiles } from '../../platform/lazy-files.ts';
import { tryToOpen } from '../../terminal/sessions/try-session.ts';
import type { TutorOptions } from '../../tutor/options.ts';
import { createFollower } from '../../tutor/present/follow.ts';
import type { Remote } from '../../tutor/remote.ts';
import { progressPath } from '../../tutor/saving/progress-file.ts';
import { keepLastMoment, lastMoment, sandboxDirectory, savedMoments } from '../../tutor/saving/sandbox-files.ts';
import { keepLastAside } from '../../tutor/saving/unopened-session.ts';
import { setUpTutor, type TutorOpening, type TutorSettings } from '../../tutor/set-up.ts';
import { textFor } from '../../tutor/text/language.ts';
import { pageText } from '../../tutor/text/page.ts';
import { bugStatus } from '../../ui/start.ts';
import type { Link } from '../link.ts';
import type { Start, ToPage } from '../messages.ts';
import { onMessage, send } from './scope.ts';
import { handleTransfers, readMoment } from './transfer.ts';

export interface PageTutor {
  readonly options: Omit<TutorOptions, 'onBug' | 'onQuit'>;
  /** Call when the tutor runs. @returns the listener for its exit */
  connect(remote: Remote): (status: number) => void;
}

const reportEveryMs = 200;
const keepEveryMs = 1_000;
const quietMs = 1_000;

export async function setUpPageTutor(settings: TutorSettings, { link, isEmbedded }: Start): Promise<PageTutor> {
  const lessons = await openLessons(settings.platform.files, []);
  const opened = await openLink(link, lessons, settings);
  const opening = typeof opened === 'string' ? {} : opened;
  if (typeof opened === 'string') send({ type: 'notice', text: opened });
  const options = await setUpTutor({ ...settings, edit }, opening);
  return {
    options: { ...options, isOnlyLesson: isEmbedded && opening.lessonId !== undefined },
    connect(remote) {
      const sandbox = watchSandbox(remote, settings, opening.world ? link : {});
      const keep = () => {
        options.lessons.keep();
        sandbox.keep();
      };
      onMessage('keep', keep);
      handleTransfers(remote, settings);
      reportPlace(remote, sandbox.link);
      followSpeaker(remote, lessons);
      // After a bug the cluster may be in a broken state, so keep what was saved before.
      return (status) => (status === bugStatus ? undefined : keep());
    },
  };
}

/** @returns what to open, or why the link leads nowhere */
async function openLink(
  link: Link,
  { heads }: OpenedLessons,
  { platform, directory, language }: TutorSettings,
): Promise<TutorOpening | string> {
  const { files } = platform;
  const words = pageText[language];
  if (link.lesson !== undefined) {
    const ids = heads.map(({ id }) => id);
    if (ids.includes(link.lesson)) return { lessonId: link.lesson };
    const id = link.lesson.slice(0, 60);
    return words.noLesson(id, similarTo(id, ids));
  }
  if (link.moment === undefined && link.saved === undefined) return {};
  const folder = sandboxDirectory(progressPath(directory));
  const saved = savedMoments(files, folder).find(({ name }) => name === link.saved);
  const text = link.moment ?? (saved && files.read(saved.path));
  if (text === undefined) return words.notSavedHere;
  const { sandbox, save } = textFor(language);
  const opened = await tryToOpen(await readMoment(text), {
    onShare: createProgressLine(sandbox.opening),
    keyFolder: { files, directory },
  });
  if (opened.ok) return { world: opened.world, continued: opened.continued, isOld: true };
  const isLast = link.moment === undefined && link.saved === lastMoment;
  const aside = isLast ? keepLastAside(files, folder, opened) : undefined;
  return aside ? `${save.lastCluster} ${save.keptAside(aside)}` : sandbox.unopened(opened);
}

/** The tutor's screen is not open yet, and covers this line when it opens. */
function createProgressLine(opening: (percent: number) => string): (share: number) => void {
  const sendLine = createSender();
  const fromMs = performance.now() + quietMs;
  return (share) => {
    if (performance.now() > fromMs) sendLine({ type: 'output', text: `\r${opening(10 * Math.floor(10 * share))}` });
  };
}

/** `kubectl edit` and vi open a text box in the page. */
function edit(text: string, path: string): Promise<string | undefined> {
  send({ type: 'edit', path, text });
  return new Promise((resolve) => onMessage('edited', (message) => resolve(message.text)));
}

/** A tab can be reloaded or closed at any time, so the sandbox is saved after each command. */
function watchSandbox(remote: Remote, { platform, directory }: TutorSettings, opened: Link) {
  let link = opened;
  let seen = { cluster: remote.cluster(), inputs: remote.cluster().moment().inputs };
  let isChanged = false;
  const keep = () => {
    if (!remote.isInSandbox() || !isChanged) return;
    const { files } = platform;
    keepLastMoment(files, sandboxDirectory(progressPath(directory)), remote.cluster().save({ files, directory }));
    link = { saved: lastMoment };
  };
  setInterval(() => {
    const cluster = remote.cluster();
    const { inputs } = cluster.moment();
    const hasNewInput = remote.isInSandbox() && (inputs !== seen.inputs || (cluster !== seen.cluster && inputs > 0));
    seen = { cluster, inputs };
    isChanged ||= hasNewInput;
    if (hasNewInput) keep();
  }, keepEveryMs);
  return { keep, link: () => link };
}

/** @returns a function that sends a message unless it repeats the previous one */
function createSender(): (message: ToPage) => void {
  let last = '';
  return (message) => {
    const text = JSON.stringify(message);
    if (text !== last) send(message);
    last = text;
  };
}

function reportPlace(remote: Remote, sandboxLink: () => Link): void {
  const [sendPlace, sendEvent] = [createSender(), createSender()];
  let announced: unknown;
  const report = () => {
    const language = remote.language();
    const run = remote.run();
    const view = run?.view(language);
    const link = view ? { lesson: view.id } : remote.isInSandbox() ? sandboxLink() : {};
    sendPlace({ type: 'place', link: { ...link, lang: language }, language, title: view?.title ?? '' });
    if (view && run !== announced) sendEvent({ type: 'opened', lesson: view.id });
    if (view?.isSolved || view?.isFinished) sendEvent({ type: 'solved', lesson: view.id });
    announced = run;
  };
  setInterval(report, reportEveryMs);
}

function followSpeaker(remote: Remote, { lessonOf }: OpenedLessons): void {
  const follower = createFollower(remote, lessonOf);
  const [sendFollowing, sendReport] = [createSender(), createSender()];
  let isReporting = false;
  onMessage('catchUp', () => void loadLazyFiles().then(() => follower.catchUp()));
  onMessage('speaker', ({ place }) => {
    void loadLazyFiles().then(() => follower.speakerAt(place));
    if (isReporting) return;
    isReporting = true;
    setInterval(() => {
      sendFollowing({ type: 'following', isFollowing: follower.isFollowing() });
      const report = follower.report();
      if (report) sendReport({ type: 'report', report });
    }, reportEveryMs);
  });
}
