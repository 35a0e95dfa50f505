/**
 * The learner's files of an open project. They have one owner: the folder of `--files`, or else the record beside the progress. The store passes
 * each change on to that owner, and holds only the changes that the owner has not taken.
 */
import type { FileRule } from '../../../../lessons/projects/own-files.ts';
import type { Files } from '../../../../platform/files.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import { isHidden, type SharedFiles, type SharedFolder } from '../../../../platform/shared-folder.ts';
import { changesBetween, type FileChange, type FileOwner, type Outcome } from './changes.ts';
import { buildsOn, withAncestors } from './join-work.ts';
import { folderOwner, recordOwner } from './owners.ts';
import { type ProjectRecord, type RememberedFolder, STARTER_MS, type UnsavedChange } from './project-file.ts';
import type { Notify, ProjectNotice } from './project-notices.ts';
import { storedWork } from './project-work.ts';
import { RecordFile } from './record-file.ts';

export class ProjectStore {
  readonly notify: Notify = (notice) => void this.#notices.push(notice);
  readonly #notices: ProjectNotice[] = [];
  readonly #record: RecordFile;
  #owner: FileOwner;
  #folder: SharedFolder | undefined;
  #files: SharedFiles = new Map();
  /** The changes that have failed, by path. */
  #failed = new Map<string, Outcome>();
  /** Those of them that the record holds for the folder, each as JSON. */
  #recorded: readonly string[] = [];

  /** @param directory  where the progress is kept */
  constructor(disk: Files, directory: string, id: string) {
    this.#record = new RecordFile(disk, directory, id, this.notify);
    this.#owner = recordOwner(this.#record);
    // This repairs a damaged record.
    this.#record.update((record) => record);
    this.sync();
  }

  /** As of the last `sync`. The same object until something changes. */
  get files(): SharedFiles {
    return this.#files;
  }

  get folder(): SharedFolder | undefined {
    return this.#folder;
  }

  get rememberedFolder(): RememberedFolder | undefined {
    return this.#record.read().folder;
  }

  /** Set while changes are not written. The next `sync` tries again. */
  get problem(): SaveProblem | undefined {
    return [...this.#failed.values()].map(({ problem }) => problem).find((problem) => typeof problem === 'object');
  }

  /** Makes the folder the owner, and remembers it. @param given  the folder of `--files`, which may be the one above */
  switchTo(folder: SharedFolder, given: string, rule: FileRule): void {
    const { path } = folder;
    const record = this.#record.read();
    const uncreated = folder.create();
    const stored = isEmpty(folder)
      ? storedWork(record, rule, record.folder && folder.open(record.folder.path).read())
      : undefined;
    const unsaved = record.unsaved?.filter((change) => change.folder === path) ?? [];
    this.#folder = folder;
    this.#owner = folderOwner(folder, this.notify);
    this.#failed.clear();
    this.#recorded = unsaved.map((change) => JSON.stringify(change));
    const outcomes = this.sync([...changesBetween(new Map(), stored?.files ?? new Map()), ...unsaved]);
    const written = outcomes.flatMap(({ change, problem }) => (problem ? [] : change.path));
    const copied = new Map([...(stored?.files ?? [])].filter(([name]) => written.includes(name)));
    this.#list('copied', [...copied.keys()]);
    this.#list(
      'savedLate',
      written.filter((name) => !copied.has(name)),
    );
    this.#list('unchecked', stored?.unchecked ?? []);
    if (record.folder && record.folder.path !== path) this.notify({ kind: 'earlierFolder', path: record.folder.path });
    this.#list('notCopied', this.#missingWork(record, stored !== undefined));
    const earlier = record.folder?.path === path ? record.folder.ancestors : new Map();
    const ancestors = stored ? withAncestors(new Map(), { ...stored, files: copied }) : earlier;
    const remembered = { path, given, toldUntilMs: Date.now(), names: rule.names, ancestors };
    const problem = uncreated ?? this.#record.update((now) => ({ ...now, folder: remembered }));
    if (problem) this.notify({ kind: 'unsaved', problem });
  }

  /** Saves these changes and those that have failed before, and reads what has changed elsewhere. */
  sync(changes: readonly FileChange[] = []): Outcome[] {
    const due = new Map([...this.#failed].map(([path, { change }]) => [path, change]));
    for (const change of changes) due.set(change.path, { ...change, before: (due.get(change.path) ?? change).before });
    const outcomes = due.size > 0 ? this.#owner.apply([...due.values()]) : [];
    this.#report(outcomes);
    this.#failed = new Map(outcomes.filter(({ problem }) => problem).map((outcome) => [outcome.change.path, outcome]));
    this.#recordUnsaved();
    this.#read();
    return outcomes;
  }

  /** @returns the notices since the last call */
  takeNotices(): readonly ProjectNotice[] {
    return this.#notices.splice(0);
  }

  #read(): void {
    const files = new Map(this.#owner.read());
    for (const [path, { change }] of this.#failed) {
      if (change.after)
        files.set(path, {
          ...change.after,
          isPrivate: files.get(path)?.isPrivate || change.after.isPrivate || isHidden(path),
        });
      else files.delete(path);
    }
    if (files.size !== this.#files.size || [...files].some(([path, file]) => this.#files.get(path) !== file))
      this.#files = files;
  }

  /** Each problem is reported once. */
  #report(outcomes: readonly Outcome[]): void {
    const fresh = outcomes.filter(({ change }) => !this.#failed.has(change.path));
    for (const { change, keptAs, problem } of outcomes)
      if (keptAs && !problem && !change.cause) this.notify({ kind: 'conflict', path: change.path, keptAs });
    const problems = fresh.map(({ problem }) => problem);
    for (const reason of new Set(problems.filter((problem) => typeof problem === 'string'))) {
      const paths = fresh.flatMap(({ change, problem }) => (problem === reason ? change.path : []));
      this.notify({ kind: 'refused', reason, paths });
    }
    const problem = problems.find((each) => typeof each === 'object');
    if (problem) this.notify({ kind: 'unsaved', problem });
  }

  /** So an edit that the folder's disk has not taken outlives this tutor. The record may also hold those of other tutors. */
  #recordUnsaved(): void {
    const folder = this.#folder?.path;
    if (folder === undefined) return;
    const own = [...this.#failed.values()].flatMap(({ change, problem }): UnsavedChange[] =>
      typeof problem === 'object' && change.after && change.cause !== 'starter' ? [{ ...change, folder }] : [],
    );
    const texts = own.map((change) => JSON.stringify(change));
    if (texts.join() === this.#recorded.join()) return;
    const problem = this.#record.update(({ unsaved = [], ...record }) => ({
      ...record,
      unsaved: [...unsaved.filter((change) => !this.#recorded.includes(JSON.stringify(change))), ...own],
    }));
    if (!problem) this.#recorded = texts;
  }

  /** @returns the stored files that the folder lacks. After the first time, only those that have changed since */
  #missingWork({ files, folder }: ProjectRecord, wasEmpty: boolean): string[] {
    const sinceMs = wasEmpty || folder === undefined ? STARTER_MS : folder.toldUntilMs;
    return [...files]
      .filter(([path, { changedAtMs, text }]) => changedAtMs > sinceMs && this.#files.get(path)?.text !== text)
      .flatMap(([path, file]) => (folder && buildsOn(folder.ancestors, path, file) ? [] : path));
  }

  #list(kind: 'copied' | 'savedLate' | 'notCopied' | 'unchecked', paths: readonly string[]): void {
    if (paths.length > 0) this.notify({ kind, paths });
  }
}

function isEmpty(folder: SharedFolder): boolean {
  const content = folder.read();
  return !('cause' in content) && content.files.size + content.large.length + content.unreadable.length === 0;
}
