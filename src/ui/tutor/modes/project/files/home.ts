/** Keeps the home of one cluster's laptop in step with the learner's files. Going back in time takes back the cluster; only `undo` takes back a file. */

import type { ProjectFiles } from '../../../../../lessons/format/lesson/project.ts';
import { textsOf } from '../../../../../lessons/projects/files.ts';
import { watchRewinds } from '../../../../../lessons/run/rewinds.ts';
import type { Prepared } from '../../../../../lessons/start/prepare.ts';
import type { SharedFiles } from '../../../../../platform/shared-folder.ts';
import type { HomeContent, LaptopHome } from '../../../../../shell/laptop/home/laptop-home.ts';
import type { World } from '../../../../../sim/cluster/world.ts';
import { changesBetween, type FileChange, type Outcome } from '../../../saving/projects/changes.ts';
import type { ProjectStore } from '../../../saving/projects/project-store.ts';
import type { UndoneFiles } from '../project-view.ts';

interface Edit {
  /** The number of the world's inputs after it. */
  readonly inputs: number;
  readonly changes: readonly FileChange[];
}

export class Home {
  readonly #world: World;
  readonly #laptop: LaptopHome;
  readonly #store: ProjectStore;
  readonly #takeRewind: ReturnType<typeof watchRewinds>;
  /** What the home held after the last `sync`. A trial may have left files that are not the learner's. */
  #held: HomeContent;
  /** Oldest first. */
  #edits: Edit[] = [];

  /** @param given  the learner's files that a trial has put into this world */
  constructor({ shell, world }: Prepared, store: ProjectStore, given: SharedFiles = new Map()) {
    this.#world = world;
    this.#laptop = shell.home();
    this.#store = store;
    this.#takeRewind = watchRewinds(world);
    this.use(given);
    this.#laptop.copyAll(given);
    this.#laptop.sync = () => this.sync();
    this.#held = this.#laptop.content();
  }

  /** Saves what the learner has changed here, and copies what has changed elsewhere. */
  sync(): void {
    const rewind = this.#takeRewind();
    if (rewind) this.#edits = this.#edits.filter(({ inputs }) => inputs <= rewind.inputs);
    const found = rewind ? this.#held : this.#laptop.content();
    const special = found.special.filter((path) => !this.#held.special.includes(path));
    if (special.length > 0) this.#store.notify({ kind: 'refused', reason: 'special', paths: special });
    const changes = changesBetween(this.#held.files, found.files);
    this.#remember(changes, this.#store.files);
    this.#save(changes);
  }

  /**
   * Changes the files as they are now, with all edits of the learner.
   * @param line  the learner's command that asks for it, which `undo` can take back
   */
  change(recipe: (files: SharedFiles) => readonly FileChange[], line?: string): Outcome[] {
    this.sync();
    const before = this.#store.files;
    const asked = recipe(before);
    const outcomes = this.#save(asked, line);
    const withCause = (made: FileChange) => ({ ...made, cause: asked.find(({ path }) => path === made.path)?.cause });
    if (line !== undefined) this.#remember(changesBetween(before, this.#store.files).map(withCause), before);
    return outcomes;
  }

  /** Call it for files that are given to the cluster, so that `share` asks about the private ones. */
  use(files: SharedFiles): ProjectFiles {
    for (const [path, { isPrivate }] of files) if (isPrivate) this.#laptop.noteUsed(path);
    return textsOf(files);
  }

  /** Call it just after the world has gone back to the start of a command. Brings back the files that this command overwrote or removed. */
  undo(): UndoneFiles {
    const undone = new Map<string, FileChange>();
    for (const { changes } of this.#edits.filter(({ inputs }) => inputs > this.#world.inputCount))
      for (const change of changes)
        undone.set(change.path, { ...change, before: (undone.get(change.path) ?? change).before });
    this.sync();
    const { files } = this.#store;
    const isUntouched = ({ after, path }: FileChange) => files.get(path)?.text === after?.text;
    const replaced = [...undone.values()].filter(({ before }) => before !== undefined);
    // A file may have taken the name of a folder, or a folder that of a file.
    const created = [...files.keys()].filter((path) => undone.has(path));
    const isBlocked = ({ path }: FileChange) =>
      created.some((other) => path.startsWith(`${other}/`) || other.startsWith(`${path}/`));
    const restored = replaced.filter((change) => isUntouched(change) && !isBlocked(change));
    // A new file stays, unless it is the solution's, or only holds a text that comes back, as after `mv`.
    const texts = new Set(restored.map(({ before }) => before?.text));
    const moved = [...undone.values()].filter(
      (change) =>
        !change.before && isUntouched(change) && (change.cause === 'solution' || texts.has(change.after?.text)),
    );
    const outcomes = this.#save([
      ...moved.map(({ after, path }) => ({ path, before: after })),
      ...restored.map(({ after, before, path }) => ({ path, before: after, after: before, cause: 'undo' as const })),
    ]);
    return {
      restored: restored.map(({ path }) => path),
      edited: replaced.filter((change) => !restored.includes(change)).map(({ path }) => path),
      copies: outcomes.flatMap(({ keptAs }) => keptAs ?? []),
    };
  }

  /** @param owned  the learner's files before the changes. Unlike those on the laptop, they know whether they are private */
  #remember(made: readonly FileChange[], owned: SharedFiles): void {
    const changes = made.map((change) => ({ ...change, before: owned.get(change.path) }));
    if (changes.length > 0) this.#edits.push({ inputs: this.#world.inputCount, changes });
  }

  #save(changes: readonly FileChange[], line?: string): Outcome[] {
    const outcomes = this.#store.sync(changes);
    this.#laptop.copyAll(this.#store.files, line);
    this.#held = this.#laptop.content();
    return outcomes;
  }
}
