/** The learner's own cluster between two tries. Their files run in it, and are started again when a command has changed one. */

import type { LineMessage, ProgramCopy, Project, ProjectFiles } from '../../../../lessons/format/lesson/project.ts';
import { areSameFiles, textsOf } from '../../../../lessons/projects/files.ts';
import { stopReasonOf } from '../../../../lessons/projects/program-mistakes.ts';
import { Programs } from '../../../../lessons/projects/programs.ts';
import { startProject } from '../../../../lessons/projects/start-project.ts';
import { watchRewinds } from '../../../../lessons/run/rewinds.ts';
import type { Prepared } from '../../../../lessons/start/prepare.ts';
import { fileOfText } from '../../../../platform/shared-folder.ts';
import type { ScriptLogEntry } from '../../../../shell/laptop/background/script-log.ts';
import type { Shell } from '../../../../shell/laptop/prompt/shell.ts';
import { overwrittenFiles } from '../../prompt/overwritten.ts';
import { dueStarters } from './files/drafts.ts';
import { Home } from './files/home.ts';
import type { LearnerFiles } from './files/learner-files.ts';
import { unappliedNote } from './files/unapplied.ts';
import { excessNote, notStartedNote, overwrittenNote, remark, startedNote, type Telling } from './notes.ts';

const changesByHand = /\bk(ubectl)? +(create|expose|scale|autoscale|set|edit|patch|label|annotate) /;

export class OwnCluster {
  readonly home: Home;
  readonly programs: Programs;
  /** Why the files do not run, if one of their lines is the reason. */
  refusedLine: LineMessage | undefined;
  readonly #files: LearnerFiles;
  readonly #prepared: Prepared;
  readonly #project: Project;
  readonly #tell: (note: Telling) => void;
  readonly #takeRewind: ReturnType<typeof watchRewinds>;
  #started: ProjectFiles = {};
  /** Set while the programs are started anew, for which they are stopped a moment. */
  #copiesBefore: readonly ProgramCopy[] | undefined;

  constructor(prepared: Prepared, project: Project, files: LearnerFiles, tell: (note: Telling) => void) {
    this.home = new Home(prepared, files.store);
    this.#files = files;
    this.programs = new Programs(prepared.gateway);
    this.#prepared = prepared;
    this.#project = project;
    this.#tell = tell;
    this.#takeRewind = watchRewinds(prepared.world);
    this.programs.log.onEntry = (entry) => this.#notice(entry);
  }

  get copies(): readonly ProgramCopy[] {
    return this.#copiesBefore ?? this.programs.copies;
  }

  /** A starter is unfinished, so it is not started until the learner has changed something. Only a program runs from the beginning. */
  giveStarters(starters: ProjectFiles, isNew = true): void {
    this.home.change((files) => {
      const due = dueStarters(starters, textsOf(this.#files.own), isNew);
      const added = Object.entries(due).filter(([path]) => !files.has(path));
      const isFirstProgram = this.#project.programs.length > 0 && Object.keys(this.#started).length === 0;
      if (!isFirstProgram && !this.#files.hasCommand)
        this.#started = { ...this.#started, ...Object.fromEntries(added) };
      return added.map(([path, text]) => ({ path, after: fileOfText(text), cause: 'starter' }));
    });
  }

  /** @returns a note on what happened; undefined if the files run already */
  async start(signal?: AbortSignal): Promise<Telling | undefined> {
    const files = this.#readFiles();
    const before = this.#started;
    if (areSameFiles(files, before)) return undefined;
    this.#started = files;
    let printed = '';
    const { shell } = this.#prepared;
    const runScript: Shell['runScript'] = async (...script) => {
      const result = await shell.runScript(...script);
      printed += result.stdout;
      return result;
    };
    this.#copiesBefore = this.programs.copies;
    const problem = await startProject(
      { ...this.#prepared, shell: { ...shell, runScript } },
      this.#project,
      this.programs,
      () => this.#readFiles(),
      signal,
    );
    this.#copiesBefore = undefined;
    this.refusedLine = problem?.place;
    if (!signal?.aborted) return problem ? notStartedNote(problem) : startedNote(printed, this.#project);
    this.#started = before;
    return undefined;
  }

  /** The next `start` applies the manifests again, because the learner may have changed their objects by hand. */
  forgetApplied(): void {
    if (this.#hasOnlyManifests) this.#started = {};
  }

  async startAndTell(signal?: AbortSignal): Promise<void> {
    const note = await this.start(signal);
    if (note) this.#tell(note);
  }

  /** Runs a line that the learner has typed. */
  async run(...[line, write, signal]: Parameters<Shell['run']>): Promise<number> {
    // The learner may have saved a file in their own editor.
    await this.startAndTell(signal);
    const { store } = this.#files;
    const before = textsOf(store.files);
    const status = await this.#prepared.shell.run(line, write, signal);
    const started = await this.start(signal);
    const after = textsOf(store.files);
    const losses = overwrittenFiles(line, status !== 0, before, after);
    for (const loss of losses) this.#tell(overwrittenNote(loss));
    // An empty file needs no second note.
    if (started && !losses.some(({ isEmpty }) => isEmpty)) this.#tell(started);
    const isByHand = status === 0 && changesByHand.test(line) && !/ (-f|-h|--filename|--dry-run|--help)/.test(line);
    const byHand = isByHand && !started ? remark((words) => words.byHand) : undefined;
    const unused = this.#hasOnlyManifests && (unappliedNote(before, after) ?? byHand);
    if (unused) this.#tell(unused);
    return status;
  }

  get #hasOnlyManifests(): boolean {
    return !this.#files.hasCommand && this.#project.programs.length === 0 && this.#project.start === undefined;
  }

  #readFiles(): ProjectFiles {
    this.home.sync();
    this.#files.readBesideCommand();
    return this.home.use(this.#files.used);
  }

  /** A rewind starts the programs again, and may have taken their newest files back. */
  #notice(entry: ScriptLogEntry): void {
    if (this.#takeRewind()) {
      this.programs.log.forgetAfter(entry.atUs);
      this.programs.copyFiles();
    }
    const excess = stopReasonOf(entry);
    if (excess) this.#tell(excessNote(excess));
  }
}
