/** Starts the tutor for the page, as HTML or as plain lines, and connects it to the course page and the room. */
import { openLessons, projectsIn } from '../../../lessons/format/load/open-lessons.ts';
import { bugStatus } from '../../tutor/app/medium/bug-report.ts';
import { setUpTutor, type TutorOpening, type TutorSettings } from '../../tutor/app/set-up.ts';
import { readBoard } from '../../tutor/modes/talk/notes/board.ts';
import type { Follower } from '../../tutor/modes/talk/room/follow.ts';
import type { Remote } from '../../tutor/modes/workspaces/remote.ts';
import type { Start } from '../frame/messages.ts';
import { widePixels } from '../screens/parts.ts';
import { notesOf } from '../screens/talk.ts';
import type { Link } from '../site/link.ts';
import { pageWords } from '../words/page-words.ts';
import { draftsIn } from './drafts.ts';
import { startHtmlTutor } from './html-tutor.ts';
import { openLink } from './open-link.ts';
import { seriesOf } from './places.ts';
import { followSpeaker } from './room.ts';
import { linkToSandbox } from './sandbox.ts';
import { beforeLeaving, isSitePublic, onMessage, send, show, site } from './scope.ts';
import { editInTextBox } from './text-box.ts';
import { handleTransfers } from './transfer.ts';

const reportEveryMs = 200;

export async function startPageTutor(
  settings: TutorSettings,
  start: Start,
  onBug: (error: unknown) => void,
): Promise<Remote> {
  const { isEmbedded, isPlain, link, seat } = start;
  const { files, program } = settings.platform;
  const lessons = await openLessons(files, []);
  const { firstBeat, linkedStep, notice, ...opened } = await openLink(start, lessons, settings);
  const opening: TutorOpening = { ...opened, isFollower: seat !== undefined };
  if (notice !== undefined) send({ type: 'notice', text: notice });
  const isOnlyLesson = isEmbedded && opening.lessonId !== undefined && (opening.talk?.lessons.length ?? 1) === 1;
  const isInProject = (): boolean => lessons.lessonOf(remote.run()?.id ?? '')?.project !== undefined;
  const edit = editInTextBox(() => remote, draftsIn(files, settings.directory), isInProject);
  const setUp = await setUpTutor({ ...settings, edit, site: isSitePublic ? site.href : undefined }, opening);
  const talk = setUp.talk && firstBeat !== undefined ? { ...setUp.talk, firstBeat, isUnsaved: true } : setUp.talk;
  const options = { ...setUp, talk, linkedStep, isOnlyLesson, onBug };
  program.onExit((status) => options.close(status === bugStatus));
  const sandboxLink = (): Link => linkToSandbox(remote.sandbox.place, opening.world ? link : { view: 'sandbox' });
  let follower: Follower | undefined;
  const remote: Remote = isPlain
    ? await (await import('../../plain/plain.ts')).startPlainTutor({
        ...options,
        isSandbox: options.isSandbox || link.view === 'sandbox',
        lessonId: options.lessonId ?? seriesOf(link),
      })
    : startHtmlTutor(
        { ...options, onQuit: program.exit },
        start,
        {
          lessonOf: lessons.lessonOf,
          sandboxLink,
        },
        () => follower,
      );
  const keep = async () => {
    options.lessons.keep();
    options.exams?.keep();
    remote.sandbox.keep();
    await files.flush?.();
  };
  onMessage('keep', () => void keep());
  beforeLeaving(keep);
  handleTransfers(remote, settings, isInProject, projectsIn(lessons));
  if (isEmbedded) reportLessons(remote, () => true);
  // Neither a talk nor its audience is interrupted for the browser's storage.
  else if (seat === undefined) reportLessons(remote, (id) => !remote.isInTalk() && lessons.lessonOf(id) !== undefined);
  onMessage('storageRefused', () => remote.say(pageWords[remote.language()].mayBeDeleted));
  const isPhone = !isPlain && start.width < widePixels;
  if (seat !== undefined) follower = followSpeaker(remote, lessons.lessonOf, seat, isPhone);
  if (isPlain)
    setInterval(() => {
      const language = remote.language();
      const lesson = lessons.lessonOf(remote.run()?.id ?? '')?.id;
      const step = remote.run()?.view(language).mode.policy.isVisit ? link.step : undefined;
      show({
        language,
        status: '',
        handled: 0,
        place: { ...(remote.isInSandbox() ? sandboxLink() : { lesson, step }), lang: language },
      });
    }, reportEveryMs);
  return remote;
}

/** The window that presents writes a file at every beat, and the storage passes it on to this one. */
export function showNotes({ directory, language, platform }: TutorSettings): void {
  setInterval(() => {
    const board = readBoard(platform.files, directory);
    const spoken = board?.language ?? language;
    show({ language: spoken, status: '', home: undefined, page: notesOf(board, Date.now(), spoken) });
  }, reportEveryMs);
}

/** Tells the page when a lesson is opened and solved. @param counts  whether to report the run with this id, which may be an exercise */
function reportLessons(remote: Remote, counts: (id: string) => boolean): void {
  let [opened, solved]: unknown[] = [];
  setInterval(() => {
    const run = remote.run();
    const view = run?.view(remote.language());
    if (!view || !counts(view.id)) return;
    if (run !== opened) send({ type: 'opened', lesson: view.id });
    opened = run;
    // The script has solved the tasks before a linked step.
    if (run === solved || view.mode.policy.isVisit || !(view.isSolved || view.isFinished)) return;
    send({ type: 'solved', lesson: view.id });
    solved = run;
  }, reportEveryMs);
}
