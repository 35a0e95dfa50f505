/** Saves one cluster of the sandbox in a file of its own: soon after the learner's first change, and from then on after each command. */
import type { Files } from '../../../../platform/files.ts';
import { fileNameOf } from '../../../../platform/path.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import { keyFolderBeside } from '../../../../shell/laptop/sessions/exact-state.ts';
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';
import { OwnMoment } from './own-moment.ts';
import { fileName, momentName, sandboxDirectory } from './sandbox-files.ts';
import { SavePace, saveAgainMs } from './save-pace.ts';
import type { SandboxStart, SavedSandbox } from './saved-sandbox.ts';

/** Most commands end sooner, and are saved once. A longer one is also saved while it runs. */
const waitForCommandMs = 1_000;

export type SandboxNotice =
  | { readonly kind: 'unsaved'; readonly problem: SaveProblem }
  | { readonly kind: 'saved' }
  /** Another tutor has saved to this cluster's file, so the cluster has a new name. */
  | { readonly kind: 'renamed'; readonly name: string };

interface SaverOptions {
  readonly files: Files;
  readonly progressPath: string;
  readonly onNotice: (notice: SandboxNotice) => void;
}

export class SandboxSaver {
  readonly #cluster: ClusterProvider;
  readonly #start: SandboxStart;
  readonly #options: SaverOptions;
  readonly #file: OwnMoment;
  readonly #pace = new SavePace();
  #problem: SaveProblem | undefined;
  #savedWork: string;
  #hasSaved = false;
  #dueSinceMs: number | undefined;

  /** @param kind  of a new cluster, such as `website` */
  constructor(cluster: ClusterProvider, kind: string | undefined, start: SandboxStart, options: SaverOptions) {
    const { files, progressPath } = options;
    this.#cluster = cluster;
    this.#start = start;
    this.#options = options;
    this.#file = new OwnMoment(files, sandboxDirectory(progressPath), nameOf(start, kind), start.own);
    this.#savedWork = this.#work(false);
  }

  /** The file that opens this cluster; undefined for a new one without changes. */
  get path(): string | undefined {
    return this.#file.path ?? this.#start.path;
  }

  /** Why the last save has failed. */
  get problem(): SaveProblem | undefined {
    return this.#problem;
  }

  get isChanged(): boolean {
    return this.#cluster.history.changeCount > 0;
  }

  /** Cheap enough to call many times a second. @param isBusy  a command is running */
  saveIfDue(isBusy: boolean): void {
    const isDue = this.#problem ? this.#pace.sinceSaveMs > saveAgainMs : this.#hasNewWork(isBusy);
    if (!isDue) return;
    this.#dueSinceMs ??= performance.now();
    const waits = isBusy && performance.now() - this.#dueSinceMs < waitForCommandMs;
    if (!waits && this.#pace.allowsSave) this.#save(isBusy);
  }

  /** Saves now, with the time that has passed, unless the learner has only looked. @returns the problem if saving failed */
  keep(): SaveProblem | undefined {
    if (this.#hasSaved || this.#hasNewWork(false)) this.#save(false);
    return this.#problem;
  }

  #hasNewWork(isBusy: boolean): boolean {
    return (this.isChanged || this.#start.own !== undefined) && this.#work(isBusy) !== this.#savedWork;
  }

  /** @returns a text that changes with each change, command and undo, and when a command ends */
  #work(isBusy: boolean): string {
    const { changeCount, commands } = this.#cluster.history;
    return [changeCount, commands.length, commands.at(-1)?.atUs, isBusy].join();
  }

  #save(isBusy: boolean): void {
    const { files, onNotice, progressPath } = this.#options;
    const sandbox: SavedSandbox = { commands: this.#cluster.history.commands, folder: this.#start.folder?.path };
    const before = this.#file.path;
    const problem = this.#pace.measure(() =>
      this.#file.save(`${this.#cluster.save(keyFolderBeside(files, progressPath), { sandbox })}\n`),
    );
    const { path = '' } = this.#file;
    if (problem && !this.#problem) onNotice({ kind: 'unsaved', problem });
    if (!problem && this.#problem) onNotice({ kind: 'saved' });
    if (before !== undefined && path !== before) onNotice({ kind: 'renamed', name: momentName(path) });
    this.#problem = problem;
    this.#savedWork = this.#work(isBusy);
    this.#hasSaved = true;
    this.#dueSinceMs = undefined;
  }
}

/** A cluster is named after the file from which it was opened, or else after its folder or its kind. */
function nameOf({ folder, own, path, world }: SandboxStart, kind = world?.spec.name ?? 'small'): string {
  const ofFile = fileNameOf(path ?? '').replace(own ? /(-\d+)?\.\w+$/ : /\.\w+$/, '');
  return fileName(ofFile || fileNameOf(folder?.path ?? '') || kind) || 'cluster';
}
