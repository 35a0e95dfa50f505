/** Creates the tutor on any platform: lessons, clusters, shells and saved progress. */

import { commandWordsOf, type ExamPlan } from '../../../lessons/exam/plan.ts';
import { bigScreenVersionOf } from '../../../lessons/format/lesson/big-screen.ts';
import type { Lesson, WrittenLesson } from '../../../lessons/format/lesson/lesson.ts';
import { readBuildOutput } from '../../../lessons/format/load/build-output.ts';
import { type OpenedLessons, openLessons, projectsIn, runOnlyText } from '../../../lessons/format/load/open-lessons.ts';
import type { OutsideCommand } from '../../../lessons/projects/outside-command.ts';
import { demoOptionsOf } from '../../../lessons/start/demo-options.ts';
import { openCluster } from '../../../lessons/start/open-cluster.ts';
import { enter } from '../../../lessons/start/prepare.ts';
import type { Edit } from '../../../platform/edit.ts';
import type { Files } from '../../../platform/files.ts';
import type { OutsideEditor } from '../../../platform/outside-editor.ts';
import type { TutorPlatform } from '../../../platform/platform.ts';
import { SharedSettings } from '../../../shell/laptop/prompt/shared-settings.ts';
import { createShell } from '../../../shell/laptop/prompt/shell.lazy.ts';
import type { ShellOptions } from '../../../shell/laptop/prompt/shell.ts';
import { fileList } from '../../../shell/laptop/text/name-list.ts';
import { createWorld, NAMED_CLUSTERS, rememberKubeadmFiles } from '../../../sim/cluster/world.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { type Attach, WorldProvider } from '../live-cluster/provider.ts';
import type { Incidents } from '../modes/incident/incidents.ts';
import { Coach } from '../modes/lesson/notes/coach.ts';
import type { Watch } from '../modes/lesson/open/lesson-reload.ts';
import { withoutBash } from '../modes/project/without-bash.ts';
import { aboutSavedStart } from '../modes/sandbox/words.ts';
import type { OpenedTalk } from '../modes/talk/player/saved-talk.ts';
import type { Talk } from '../modes/talk/talk.ts';
import { openWebsite, openWelcomeWebsite } from '../modes/website/website.ts';
import { createLessonProvider } from '../modes/workspaces/create-lesson-provider.ts';
import type { LessonProvider } from '../modes/workspaces/lesson-provider.ts';
import { laptopShell } from '../prompt/shell/laptop-shell.ts';
import { Editors } from '../prompt/text-editor/editors.ts';
import type { SandboxStart } from '../saving/clusters/saved-sandbox.ts';
import type { KeptAside } from '../saving/clusters/unopened-session.ts';
import { ExamStore } from '../saving/exam/exam-store.ts';
import { planToContinue, readSitting, readUnfinishedExam } from '../saving/exam/sitting-file.ts';
import { progressPath } from '../saving/progress/progress-file.ts';
import { closeProgress } from '../saving/progress/progress-notices.ts';
import { ProgressStore } from '../saving/progress/progress-store.ts';
import { farewellLines } from './farewell/farewell.ts';
import type { TutorOptions } from './options.ts';
import { textFor } from './text/text.ts';

/** Time spent booting the cluster before the first frame; the rest of the boot is visible. */
const bootBeforeFirstFrameMs = 1;
const seedOfSandbox = 1;

export interface TutorSettings {
  readonly platform: TutorPlatform;
  /** Directory for progress and unfinished lessons. */
  readonly directory: string;
  readonly language: Language;
  /** Called when the user switches the language. */
  readonly onLanguage?: (language: Language) => void;
  /** Folders with additional lessons. */
  readonly lessonFolders: readonly string[];
  /** Simulated seconds per real second in lessons; undefined for the default. */
  readonly speed?: number | undefined;
  /** Large print for a projector. */
  readonly isLarge?: boolean | undefined;
  /** The user's own editor; absent in a browser. */
  readonly outside?: OutsideEditor | undefined;
  /** The public address of the page, for the last slide of a talk. */
  readonly site?: string | undefined;
  /** The editor of a browser. */
  readonly edit?: Edit;
  /** Gives the user's own kubectl access to a cluster; absent in a browser. */
  readonly attach?: Attach | undefined;
}

/** With a `world`, the tutor starts in the sandbox. */
export interface TutorOpening extends SandboxStart {
  /** For authors: reload the lesson when its files change. */
  readonly isWatched?: boolean;
  /** The lesson to open; `next` for the recommended one, undefined for the list. */
  readonly lessonId?: string | undefined;
  /** If that is an incident: the mark of the catalogue of the person who has shared it. */
  readonly sharedMark?: string | undefined;
  /** If that is a project: takes the place of its script in the trials. No other project gets it, and it is never stored. */
  readonly command?: OutsideCommand | undefined;
  readonly isAuto?: boolean;
  /** Lessons to present to an audience. */
  readonly talk?:
    | Pick<Talk, 'firstSlide' | 'lessons' | 'link' | 'minutes' | 'notice' | 'resumed' | 'room' | 'speaker'>
    | undefined;
  /** The learner is in the audience of a talk. */
  readonly isFollower?: boolean;
  /** Start on the page before this practice exam. */
  readonly exam?: ExamPlan | undefined;
}

/** Everything that the tutor needs except the screen. */
export interface SetUpTutor extends Omit<TutorOptions, 'onBug' | 'onQuit'> {
  /**
   * Call at every exit: saves the learner's work, and prints what cannot be saved.
   * @param isAfterBug  the cluster may be in a broken state, so the previously saved cluster is kept
   * @returns false if saving failed
   */
  close(isAfterBug: boolean): boolean;
  /**
   * @param commandIn  gives the command that opens the tutor again, with these words of a subcommand
   * @returns the lines to print after `close`; none if the tutor keeps no progress
   */
  farewell(commandIn: (language: Language, subcommand: readonly string[]) => string): readonly string[];
}

/** The parts that the lessons, the sandbox and the exam share. */
interface Shared {
  readonly settings: TutorSettings;
  readonly opening: TutorOpening;
  readonly library: OpenedLessons;
  readonly shellOptions: ShellOptions;
  readonly examShellOptions: ShellOptions;
}

export async function setUpTutor(settings: TutorSettings, opening: TutorOpening): Promise<SetUpTutor> {
  const { directory, outside, platform, speed = 1 } = settings;
  const { brotli, examples, files } = platform;
  const store = opening.talk ? undefined : new ProgressStore(files, directory);
  const before = store?.progress;
  const exams = store && new ExamStore(files, directory, store);
  const library = await openLessons(files, settings.lessonFolders, opening.isWatched);
  let { language } = settings;
  if (outside) outside.aboutVi = () => textFor(language).outsideEditor.aboutVi;
  const editors = new Editors(settings.edit, outside);
  const shellOptions = { brotli, examples, edit: editors.edit, language: () => language };
  const examShellOptions = { ...shellOptions, edit: editors.editInExam };
  const shared = { settings, opening, library, shellOptions, examShellOptions };
  const presented = opening.talk && (await setUpTalk(shared, opening.talk, language));
  const lessons = presented?.lessons ?? (await lessonProviderOf(shared, store));
  return {
    close(isAfterBug) {
      const text = textFor(language);
      const problem = isAfterBug ? undefined : [lessons.keep(), exams?.keep()].find(Boolean);
      const lines = [
        ...(problem ? [text.save.problem(problem)] : []),
        ...(store ? closeProgress(store, language) : []),
      ];
      for (const line of lines) platform.program.complain(`${line}\n`);
      return !problem && !store?.problem;
    },
    farewell(commandIn) {
      if (!store || !before) return [];
      const now = { after: store.progress, lessons: lessons.list(language), overview: lessons.overview() };
      const exam = readUnfinishedExam(files, directory);
      const left = exam?.isLatest ? readSitting(files, directory) : undefined;
      const command = commandIn(language, left ? commandWordsOf(planToContinue(left)) : []);
      return farewellLines({ ...now, before, exam, language, ownIds: store.ownIds }, command);
    },
    platform,
    createCoach: (...parts) => new Coach(...parts),
    language,
    onLanguage: (chosen) => {
      language = chosen;
      settings.onLanguage?.(chosen);
    },
    editors,
    lessons,
    openWelcomeWebsite: () => openWelcomeWebsite(files),
    async openWebsite() {
      const { world } = await openWebsite(files);
      return openSandboxCluster(
        shared,
        { world, isOld: true, isRunning: true, folder: platform.sharedFolder },
        world.now,
      );
    },
    openCluster: (start) => openSandboxCluster(shared, start),
    exams,
    async loadExam() {
      const { openExamRun } = await import('../modes/exam/exam-run.ts');
      return (plan) =>
        exams && openExamRun(plan, { exams, files, lessons: library, shellOptions: examShellOptions, speed });
    },
    exam: opening.exam,
    progressPath: progressPath(directory),
    message:
      presented?.message ||
      library.complaint ||
      opening.talk?.notice ||
      aboutWorld(opening, language) ||
      aboutFiles(opening, library, language) ||
      (opening.lessonId === undefined ? library.runOnly.map(runOnlyText).join(' ') : ''),
    lessonId: opening.lessonId,
    sharedMark: opening.sharedMark,
    isAuto: opening.isAuto === true,
    talk: presented?.talk,
    talkSource: {
      directory,
      lessonOf: library.lessonOf,
      setUp: (asked) => setUpTalk({ ...shared, opening: {} }, asked, language),
    },
    isSandbox: opening.world !== undefined,
    sandboxStart: opening,
    isLarge: settings.isLarge === true,
  };
}

/** @returns the talk, its lessons, which have no progress, and what to say about an interrupted talk */
async function setUpTalk(shared: Shared, asked: NonNullable<TutorOpening['talk']>, language: Language) {
  const { opening, settings } = shared;
  const { directory, platform } = settings;
  const edited = new Map<string, WrittenLesson>();
  const library = withBigScreenVersions(shared.library, edited);
  const watch = opening.isWatched ? await watchIn(platform.files, library.lessons()) : undefined;
  const hasFreshParts = asked.resumed && library.lessonOf(asked.resumed.lesson)?.presenter.freshParts;
  const { openTalk } = await import('../modes/talk/player/saved-talk.ts');
  const interrupted = await openTalk(platform.files, directory, asked.resumed, hasFreshParts);
  const resumed =
    interrupted && 'talk' in interrupted ? await fitTalk({ ...shared, library }, interrupted, language) : undefined;
  const talk: Talk = {
    ...asked,
    link: asked.link ?? settings.site,
    resumed: resumed?.talk,
    isUnsaved: interrupted !== undefined && 'file' in interrupted && interrupted.bug !== undefined,
    isAuto: opening.isAuto === true,
    lessonOf: library.lessonOf,
    watch: (lesson, onRead) =>
      watch?.(lesson, (read) => {
        if (typeof read !== 'string') edited.set(lesson.id, read);
        onRead(read);
      }),
    directory,
    now: () => Date.now(),
  };
  return {
    talk,
    lessons: await lessonProviderOf({ ...shared, library }, undefined, { resumed }),
    message: aboutTalk(resumed ?? interrupted, language),
  };
}

async function fitTalk({ library, settings }: Shared, resumed: OpenedTalk, language: Language): Promise<OpenedTalk> {
  const lesson = library.lessonOf(resumed.talk.lesson);
  if (!lesson) return resumed;
  const [{ talkAfterEdit }, { scriptOf }] = await Promise.all([
    import('../modes/talk/player/edited-talk.ts'),
    import('../modes/talk/script/beats.ts'),
  ]);
  const { files } = settings.platform;
  const start = async () => (await openCluster(lesson, lesson.world.seed, {}, files)).world;
  return talkAfterEdit(scriptOf(lesson, language), resumed, { files, directory: settings.directory, start });
}

/** @param edited  the lessons that `--watch` has read again, by id */
function withBigScreenVersions(library: OpenedLessons, edited: ReadonlyMap<string, WrittenLesson>): OpenedLessons {
  const lessonOf = (id: string) => {
    const lesson = edited.get(id) ?? library.lessonOf(id);
    return lesson && bigScreenVersionOf(lesson);
  };
  return { ...library, lessonOf };
}

/** @param talk  set if the lessons are presented. The cluster of a resumed talk is used once: if its lesson is opened again, it starts with a new cluster */
async function lessonProviderOf(
  { examShellOptions, library, opening, settings, shellOptions }: Shared,
  store: ProgressStore | undefined,
  talk?: { readonly resumed: OpenedTalk | undefined },
): Promise<LessonProvider> {
  const { files, openFolder, sharedFolder } = settings.platform;
  // The folder of a sandbox is never written to, so projects do not get it.
  const series = opening.lessonId === undefined ? {} : { folder: sharedFolder, chosenFor: opening.lessonId };
  const path = progressPath(settings.directory);
  const commandOf = (id: string) => (id === opening.lessonId ? opening.command : undefined);
  let unused = talk?.resumed;
  let incidents: Incidents | undefined;
  return createLessonProvider({
    files,
    attach: settings.attach,
    heads: library.heads,
    relevance: library.relevance,
    lessonOf(id) {
      const lesson = library.lessonOf(id);
      return lesson && commandOf(id) ? withoutBash(lesson) : lesson;
    },
    isTalk: talk !== undefined,
    store,
    progressPath: path,
    startsAnew: opening.isFollower,
    speed: settings.speed ?? 1,
    // Load the goals and hints only when a lesson is opened.
    begin: async (lesson, seed, left) => {
      const before = left?.world ?? (unused?.talk.lesson === lesson.id ? unused.opened?.world : undefined);
      unused = undefined;
      const earlier = left && { history: left.lesson.run.typed, inputsBefore: left.lesson.inputsBefore };
      const shared = left?.lesson.settings ? new SharedSettings(left.lesson.settings) : undefined;
      const { createRun } = await import('../../../lessons/run/run.ts');
      const prepared = before
        ? enter(before, { ...shellOptions, ...(await demoOptionsOf(lesson, files)), earlier, shared })
        : await openCluster(lesson, seed, shellOptions, files);
      return createRun(lesson, prepared, undefined, left?.lesson.run);
    },
    async incidents() {
      const { Incidents } = await import('../modes/incident/incidents.ts');
      incidents ??= new Incidents(files, path, settings.lessonFolders, shellOptions);
      return incidents;
    },
    openProject:
      store &&
      (async (id, project) => {
        const { OpenProject } = await import('../modes/project/open-project.ts');
        return new OpenProject(id, project, {
          files,
          openFolder,
          directory: settings.directory,
          progress: store,
          shellOptions,
          projects: projectsIn(library),
          series,
          command: commandOf(id),
          attach: settings.attach,
        });
      }),
    async review(request) {
      const { reviewOf } = await import('../../../lessons/exam/review.ts');
      return reviewOf(request, library.lessonOf(request.sat.task.id), files, examShellOptions);
    },
    practice: async (own) => new (await import('../modes/practice/practice.ts')).PracticeSeries(own, shellOptions),
    openShell: (_gateway, prepared) => laptopShell(async () => prepared.shell),
    now: () => new Date().toISOString(),
    // A talk is opened again instead, because its beats change too.
    watch: opening.isWatched && store ? await watchIn(files, library.lessons()) : undefined,
  });
}

function openSandboxCluster(
  { settings, shellOptions }: Shared,
  { folder, isOld = false, isRunning, lost, own, world }: SandboxStart,
  earliestUs = 0,
): WorldProvider {
  const written = readBuildOutput(settings.platform.files, 'small-cluster.json');
  if (written !== undefined)
    rememberKubeadmFiles(NAMED_CLUSTERS.small, written as Record<string, Record<string, string>>);
  const provider = new WorldProvider({
    world: world ?? createWorld(NAMED_CLUSTERS.small, seedOfSandbox),
    attach: settings.attach,
    hasBooted: isOld,
    openShell: (gateway) => ({
      ...laptopShell(async () => createShell(gateway, { ...shellOptions, sharedFolder: folder })),
      lost,
    }),
    speed: 1,
    earliestUs,
    commands: own?.commands,
  });
  if (isOld) provider.setPaused(!isRunning);
  else provider.pass(0, bootBeforeFirstFrameMs);
  return provider;
}

function aboutTalk(interrupted: OpenedTalk | KeptAside | undefined, language: Language): string {
  const { sandbox, save } = textFor(language);
  if (interrupted === undefined) return '';
  if ('file' in interrupted) return `${save.talk} ${save.keptAside(interrupted)}`;
  if (interrupted.movedTo !== undefined) return textFor(language).lesson.arrival.replaced(interrupted.movedTo);
  const { continued, lost = [] } = interrupted.opened ?? {};
  if (continued) return sandbox.continued(lost, continued.isTooLong);
  return lost.length === 0 ? '' : save.notCarriedOver(lost);
}

/** The visitor of a site or a room has no folder in which to look. */
function aboutFiles({ lessonId = '', talk }: TutorOpening, library: OpenedLessons, language: Language): string {
  const isOwn = !talk && library.heads.some(({ id, isFromPack }) => isFromPack && id === lessonId);
  const paths = (isOwn ? library.lessonOf(lessonId)?.demo?.files : undefined)?.map(([path]) => path) ?? [];
  return paths.length === 0 ? '' : textFor(language).learning.demoFiles.brought(fileList(paths, language));
}

function aboutWorld(start: SandboxStart, language: Language): string {
  return start.continued === undefined && start.world?.spec.copy !== undefined && start.path === undefined
    ? textFor(language).sandbox.copy
    : aboutSavedStart(start, language);
}

/** Reloads a lesson whenever its files change. */
async function watchIn(files: Files, lessons: readonly Lesson[]): Promise<Watch> {
  const { watchLesson } = await import('../../../lessons/format/load/watch.ts');
  return (lesson, onRead) => watchLesson(files, lesson, onRead, lessons);
}
