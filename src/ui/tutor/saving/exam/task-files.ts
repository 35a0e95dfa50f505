/** The folder of a sitting: `tasks.json` has the tasks as they were drawn, and `cluster-N.json` is an ordinary session with the field `exam` added. */

import type { LeftCluster, TaskCluster } from '../../../../lessons/exam/sitting.ts';
import { joinPath } from '../../../../platform/path.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import { sessionWithState } from '../../../../shell/laptop/sessions/exact-state.ts';
import { count, fields, listOf, optional, text, textMap, texts } from '../../../../shell/laptop/sessions/json-shape.ts';
import { type OpenFailure, sessionFromJson } from '../../../../shell/laptop/sessions/session-text.ts';
import { tryToOpen } from '../../../../shell/laptop/sessions/try-session.ts';
import { MAX_ROWS } from '../clusters/saved-lesson.ts';
import { keepAside } from '../clusters/unopened-session.ts';
import { readOwnFile } from '../set-aside.ts';
import type { ExamStore } from './exam-store.ts';

type SavedTask = Omit<LeftCluster, 'world'>;

const shape = fields<SavedTask>({
  unmetAtStart: texts,
  before: fields<SavedTask['before']>({
    lasting: textMap,
    barePods: texts,
    wideGrants: listOf(fields({ subject: text, role: text, namespace: text })),
    policies: texts,
    absurdValues: optional(texts),
  }),
  inputsBefore: count,
  history: texts,
});

export class TaskFiles {
  readonly id: number;
  readonly folder: string;
  readonly tasksPath: string;
  readonly #store: ExamStore;
  /** A bug of ours kept these clusters from opening, so nothing is saved over them. */
  readonly #unopened = new Set<number>();

  constructor(store: ExamStore, id: number) {
    this.id = id;
    this.folder = joinPath(store.directory, 'exam', String(id));
    this.tasksPath = joinPath(this.folder, 'tasks.json');
    this.#store = store;
  }

  saveCluster(index: number, { prepared: { shell, world }, ...start }: TaskCluster): SaveProblem | undefined {
    if (this.#unopened.has(index)) return undefined;
    const exam: SavedTask = { ...start, history: shell.history() };
    const session = sessionWithState(world, this.#store);
    return this.#store.files.save(this.#clusterPath(index), `${JSON.stringify({ ...session, exam })}\n`, true);
  }

  /** A damaged or newer file is set aside. @returns undefined if the task has to start anew */
  async openCluster(index: number): Promise<LeftCluster | undefined> {
    const content = readOwnFile(this.#store.files, this.#clusterPath(index));
    if (content === undefined) return undefined;
    const read = sessionFromJson(content);
    if (!read.ok) return this.#refuse(index, read);
    const exam = 'exam' in read.session ? read.session.exam : undefined;
    if (!isSavedTask(exam)) return this.#refuse(index, { ok: false, problem: 'damaged', place: 'exam' });
    const opened = await tryToOpen(read, { maxRows: MAX_ROWS, keyFolder: this.#store });
    if (!opened.ok) return this.#refuse(index, opened);
    const { continued, lost, world } = opened;
    if (lost.length > 0) this.#store.notices.push({ kind: 'lost', lost });
    return { ...exam, world, inputsBefore: continued ? 0 : Math.min(exam.inputsBefore, world.inputCount) };
  }

  #refuse(index: number, why: OpenFailure): undefined {
    const aside = keepAside(this.#store.files, this.#clusterPath(index), why);
    if (aside.bug !== undefined) this.#unopened.add(index);
    this.#store.notices.push({ kind: 'unopened', aside, task: index + 1 });
  }

  #clusterPath(index: number): string {
    return joinPath(this.folder, `cluster-${index + 1}.json`);
  }
}

function isSavedTask(value: unknown): value is SavedTask {
  return shape(value) === undefined;
}
