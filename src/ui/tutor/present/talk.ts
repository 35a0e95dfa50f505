/** A talk of one or more lessons: creates the presenter, measures the time and updates the file for `notes`. */

import { encode } from 'uqr';
import type { Lesson } from '../../../lessons/lesson.ts';
import { soon } from '../../../platform/next-turn.ts';
import { PACKAGE_ADDRESS } from '../../../sim/lib/project-address.ts';
import { neutralise } from '../line.ts';
import { replaceLines } from '../shell/scrollback.ts';
import type { LinkSlide } from '../state.ts';
import type { Tutor } from '../tutor.ts';
import { type Beat, type Script, scriptOf } from './beats.ts';
import { keepRehearsal, type Presentation, readBoard, rehearsalOf, writeBoard } from './board.ts';
import { startEncore } from './encore.ts';
import { createPresenter, type Presenter } from './presenter.ts';
import { progressIn, stepsOfBeats } from './resume.ts';
import type { Room } from './room.ts';
import { withRoom } from './room-stage.ts';
import { type SavedTalk, shareTalkFile } from './saved-talk.ts';
import { slideOf } from './slide.ts';
import { createTalkClock, isRehearsal, planFor } from './talk-clock.ts';

export interface Talk {
  /** Lesson ids in order. */
  readonly lessons: readonly string[];
  /** Length of the talk in minutes. */
  readonly minutes?: number | undefined;
  /** URL for the last slide (default: that of this program). */
  readonly link?: string | undefined;
  /** Name and contact for the first and the last slide, as plain text. */
  readonly speaker?: string | undefined;
  /** The browsers of the audience. */
  readonly room?: Room | undefined;
  /** Covers the screen until the first lesson is ready (default: black). */
  readonly firstSlide?: LinkSlide | undefined;
  /** What to tell the speaker first. */
  readonly notice?: string | undefined;
  readonly isAuto: boolean;
  /** Also finds lessons outside the talk, which the presenter may open from the list. */
  readonly lessonOf: (id: string) => Lesson | undefined;
  /** Directory of the progress file, where `notes` reads. */
  readonly directory: string;
  /** Real time in epoch milliseconds. */
  readonly now: () => number;
  /** An interrupted talk to continue. */
  readonly resumed?: SavedTalk | undefined;
  /** The interrupted talk does not open because of our bug, so this one must not replace its file. */
  readonly isUnsaved?: boolean;
}

export function present(tutor: Tutor, talk: Talk): Presenter {
  const { directory, lessonOf, now, resumed } = talk;
  const { platform } = tutor.options;
  const { files } = platform;
  const link = talk.link ?? PACKAGE_ADDRESS;
  const clock = createTalkClock(now, resumed);
  /** The talk's lessons, and others opened from the list. */
  const program = [...talk.lessons];
  const scripts = new Map<string, Script>();
  const rehearsed = new Map(program.map((id) => [id, rehearsalOf(files, directory, id)]));
  /** Lessons presented to their last beat. */
  const ended = new Set<string>();
  let toResume = resumed;
  let last: { readonly script: Script; readonly beat: number } | undefined;

  let board: Presentation | undefined;
  let audience: Presentation['room'];
  /** For the speaker alone; it stands above the notes until the next beat. */
  let remark = '';
  const updateBoard = () =>
    board && writeBoard(files, directory, { ...board, notes: `${remark}${board.notes}`, room: audience });
  const onRemark = (sentence: string) => {
    remark = `> ${sentence}\n\n`;
    updateBoard();
  };
  // The first beat overwrites it.
  const lastBoard = resumed && readBoard(files, directory);

  const keepRehearsals = () => {
    const spent = clock.spent();
    for (const id of ended) {
      const lesson = lessonOf(id);
      const seconds = spent[id] ?? [];
      if (lesson && isRehearsal(lesson, tutor.state.language, seconds)) keepRehearsal(files, directory, id, seconds);
    }
  };
  const tell = (script: Script, beat: number) => {
    const { beats, lesson } = script;
    const step = beats[beat]?.step ?? 0;
    if (!program.includes(lesson.id)) {
      program.splice(program.indexOf(last?.script.lesson.id ?? '') + 1, 0, lesson.id);
      rehearsed.set(lesson.id, rehearsalOf(files, directory, lesson.id));
    }
    if (beat > 0) clock.start();
    clock.enter(lesson.id, step);
    if (last?.script !== script || last.beat !== beat) remark = '';
    last = { script, beat };
    if (beat === beats.length - 1) ended.add(lesson.id);
    if (ended.size > 0) keepRehearsals();
    const planned = program.flatMap((id) => {
      const each = lessonOf(id);
      return each ? [{ lesson: each, rehearsedSeconds: rehearsed.get(id) ?? [] }] : [];
    });
    board = {
      version: 2,
      pid: platform.program.id,
      language: tutor.state.language,
      title: lesson.texts[tutor.state.language].title,
      step,
      stepCount: lesson.steps.length,
      beat,
      beatCount: beats.length,
      notes: notesFor(lesson, step, tutor),
      next: nextWords(lesson, beats[beat + 1]),
      startedAtMs: clock.startedAtMs,
      stepAtMs: clock.stepAtMs,
      stepSeconds: (clock.spent()[lesson.id]?.[step] ?? 0) - Math.round((now() - clock.stepAtMs) / 1_000),
      plan: planFor(planned, talk.minutes, { lesson: lesson.id, step }),
    };
    updateBoard();
  };
  const lessonAfter = (id: string) => program[program.indexOf(id) + 1];
  const nextWords = (lesson: Lesson, beat: Beat | undefined): string => {
    const { present: words } = tutor.text();
    const { steps, title } = lesson.texts[tutor.state.language];
    if (beat?.kind === 'command') return `$ ${beat.line}`;
    if (beat?.kind === 'answer') return beat.question === beat.step ? words.room : words.verdict;
    const step = beat && lesson.steps[beat.step];
    if (step) return slideOf(steps[step.id] ?? '', step.ask !== undefined).headline.replace(/[*`]/g, '') || title;
    const following = lessonOf(lessonAfter(lesson.id) ?? '');
    return following ? words.nextLesson(following.texts[tutor.state.language].title) : words.end;
  };

  // Also record the last step's time, however the program exits.
  platform.program.onExit(keepRehearsals);

  const file = shareTalkFile(files, directory, (name) => tutor.say(tutor.text().save.otherTutor.otherTalk(name)));
  platform.program.onExit(() => {
    const name = file.keepIfReplaced();
    if (name !== undefined) platform.program.complain(`${tutor.text().save.otherTutor.ownTalk(name)}\n`);
  });

  const presenter = createPresenter(tutor, {
    scriptOf(id) {
      const lesson = lessonOf(id);
      if (lesson && !scripts.has(id)) scripts.set(id, scriptOf(lesson, tutor.state.language));
      return scripts.get(id);
    },
    isAuto: talk.isAuto,
    onBeat: tell,
    onRest(script, progress) {
      if (talk.isUnsaved) return;
      const { id } = script.lesson;
      if (progress.beat === script.beats.length - 1 && lessonAfter(id) === undefined) return file.forget();
      const { cluster } = tutor;
      const keep = () => {
        if (tutor.cluster !== cluster) return;
        file.save({
          version: 1,
          lessons: talk.lessons,
          keptAtMs: now(),
          startedAtMs: clock.startedAtMs,
          spent: clock.spent(),
          lesson: id,
          progress,
          steps: stepsOfBeats(script),
          screen: tutor.shell?.terminal.scrollback.lines.filter((line) => typeof line === 'string') ?? [''],
          // A talk with fresh parts plays its part again, and needs no exact state.
          session: cluster.save(script.lesson.presenter.freshParts ? undefined : { files, directory }),
        });
      };
      // Draw the frame first, because saving the cluster takes a moment.
      soon(() => soon(keep));
    },
    onRemark,
    onEncore: () => startEncore(tutor, talk.room),
    speaker: talk.speaker === undefined ? undefined : neutralise(talk.speaker.replace(/\s+/g, ' ').trim()),
    lastWords({ lesson }) {
      const { encore, packagePage } = tutor.text().present;
      const sentences = [talk.link === undefined && packagePage, lesson.presenter.encore && encore];
      return sentences.filter(Boolean).join(' ') || undefined;
    },
    lessonAfter,
    lastSlide: { link, code: encode(link, { border: 0 }).data },
    resume(id) {
      const before = toResume?.lesson === id ? toResume : undefined;
      toResume = undefined;
      const script = scripts.get(id);
      if (!before || !script) return undefined;
      const progress = progressIn(script, before, lastBoard);
      if (progress.bookmarks.length > 0 && tutor.shell) replaceLines(tutor.shell.terminal.scrollback, 0, before.screen);
      return { ...progress, votes: before.progress.votes };
    },
  });
  if (!talk.room) return presenter;
  return withRoom(presenter, tutor, talk.room, {
    onAudience(counted) {
      audience = counted;
      updateBoard();
    },
  });
}

/** @returns the step's speaker notes, or its text if it has none; for a question, also the answer */
function notesFor(lesson: Lesson, step: number, tutor: Tutor): string {
  const { notes, steps } = lesson.texts[tutor.state.language];
  const { id = '', ask } = lesson.steps[step] ?? {};
  const options = tutor.state.lesson?.question?.options ?? [];
  const shownAt = options.findIndex((option) => option.id === ask?.answer);
  const answer = ask && tutor.text().present.rightAnswer(shownAt + 1, options[shownAt]?.text ?? '');
  return [answer, notes[id] ?? steps[id]].filter((part) => part !== undefined && part !== '').join('\n\n');
}
