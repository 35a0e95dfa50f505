/** Writes what `notes` shows in the speaker's second terminal, measures the time of the talk, and saves it as a rehearsal. */

import type { WrittenLesson } from '../../../../lessons/format/lesson/lesson.ts';
import { savedNameOf } from '../../../../lessons/format/lesson/saved-name.ts';
import type { Files } from '../../../../platform/files.ts';
import type { TutorPlatform } from '../../../../platform/platform.ts';
import type { Channel } from '../../core/channel.ts';
import { firstLineOf } from '../../prompt/shell/long-commands.ts';
import type { TalkModel } from './big-screen/big-screen-state.ts';
import { boardPath, keepRehearsal, type Presentation, readBoard, rehearsalOf, writeBoard } from './notes/board.ts';
import { createTalkClock, isRehearsal, type PlannedLesson, planFor, type TalkClock } from './notes/talk-clock.ts';
import { type Beat, openingHeadlineOf, type Script } from './script/beats.ts';
import type { Talk } from './talk.ts';
import { talkWords } from './words.ts';

export class SpeakerNotes {
  readonly clock: TalkClock;
  readonly #tutor: Channel<TalkModel>;
  readonly #talk: Talk;
  readonly #files: Files;
  readonly #pid: number;
  /** Seconds per step by lesson id, as they were before this talk. */
  readonly #rehearsed = new Map<string, readonly number[]>();
  /** Lessons presented to their last beat. */
  readonly #ended = new Set<string>();
  #last: { readonly script: Script; readonly beat: number } | undefined;
  #board: Presentation | undefined;
  #audience: Presentation['room'];
  /** The remark stays above the notes until the next beat. */
  #remark = '';

  constructor(tutor: Channel<TalkModel>, talk: Talk, { files, program }: TutorPlatform) {
    this.clock = createTalkClock(talk.now, talk.resumed);
    this.#tutor = tutor;
    this.#talk = talk;
    this.#files = files;
    this.#pid = program.id;
  }

  /** @param program  the ids of the talk's lessons, in order */
  showBeat(script: Script, beat: number, program: readonly string[]): void {
    const { beats, lesson } = script;
    const { clock } = this;
    const { language } = this.#tutor.state;
    const step = beats[beat]?.step ?? 0;
    const planned = program.flatMap((id) => this.#planned(id) ?? []);
    if (beat > 0) clock.start();
    clock.enter(lesson.id, step);
    if (this.#last?.script !== script || this.#last.beat !== beat) this.#remark = '';
    this.#last = { script, beat };
    if (beat === beats.length - 1) this.#ended.add(lesson.id);
    this.keepRehearsals();
    this.#board = {
      version: 2,
      pid: this.#pid,
      language,
      title: lesson.texts[language].title,
      step,
      stepCount: lesson.steps.length,
      beat,
      beatCount: beats.length,
      notes: this.#notesFor(lesson, step),
      next: this.#describeNext(lesson, beats[beat + 1], program[program.indexOf(lesson.id) + 1]),
      startedAtMs: clock.startedAtMs,
      stepAtMs: clock.stepAtMs,
      stepSeconds: (clock.spent()[lesson.id]?.[step] ?? 0) - Math.round((this.#talk.now() - clock.stepAtMs) / 1_000),
      plan: planFor(planned, this.#talk.minutes, { lesson: lesson.id, step }),
    };
    this.#write();
  }

  /** Tells the speaker something that the audience must not see. */
  remark(sentence: string): void {
    this.#remark = `> ${sentence}\n\n`;
    this.#write();
  }

  showAudience(audience: Presentation['room']): void {
    this.#audience = audience;
    this.#write();
  }

  keepRehearsals(): void {
    const spent = this.clock.spent();
    for (const id of this.#ended) {
      const lesson = this.#talk.lessonOf(id);
      const seconds = spent[id] ?? [];
      if (lesson && isRehearsal(lesson, this.#tutor.state.language, seconds))
        keepRehearsal(this.#files, this.#talk.directory, savedNameOf(lesson), seconds);
    }
  }

  /** Removes the board, because `notes` lets its clock run as long as the presenting process does. */
  close(): void {
    const { directory } = this.#talk;
    this.keepRehearsals();
    if (this.#board && readBoard(this.#files, directory)?.pid === this.#board.pid)
      this.#files.remove(boardPath(directory));
    this.#board = undefined;
  }

  #write(): void {
    if (!this.#board) return;
    const notes = `${this.#remark}${this.#board.notes}`;
    writeBoard(this.#files, this.#talk.directory, { ...this.#board, notes, room: this.#audience });
  }

  #planned(id: string): PlannedLesson | undefined {
    const lesson = this.#talk.lessonOf(id);
    if (!lesson) return undefined;
    const rehearsedSeconds =
      this.#rehearsed.get(id) ?? rehearsalOf(this.#files, this.#talk.directory, savedNameOf(lesson));
    this.#rehearsed.set(id, rehearsedSeconds);
    return { lesson, rehearsedSeconds };
  }

  /** @returns the step's speaker notes, or its text if it has none; for a question, also the answer */
  #notesFor(lesson: WrittenLesson, step: number): string {
    const { state } = this.#tutor;
    const { notes, steps } = lesson.texts[state.language];
    const { id = '', ask } = lesson.steps[step] ?? {};
    const options = state.lesson?.question?.options ?? [];
    const shownAt = options.findIndex((option) => option.id === ask?.answer);
    const answer = ask && talkWords[state.language].rightAnswer(shownAt + 1, options[shownAt]?.text ?? '');
    return [answer, notes[id] ?? steps[id]].filter((part) => part !== undefined && part !== '').join('\n\n');
  }

  /** @returns what the next keypress shows */
  #describeNext(lesson: WrittenLesson, beat: Beat | undefined, nextLessonId = ''): string {
    const { language } = this.#tutor.state;
    const words = talkWords[language];
    if (beat?.kind === 'command') return `$ ${firstLineOf(beat.line)}`;
    if (beat?.kind === 'answer') return beat.question === beat.step ? words.room : words.verdict;
    if (beat) return openingHeadlineOf(lesson, beat, language) || lesson.texts[language].title;
    const following = this.#talk.lessonOf(nextLessonId);
    return following ? words.nextLesson(following.texts[language].title) : words.end;
  }
}
