/** The cluster of the sandbox, and its saved file. The cluster stands still while a lesson is open. */
import type { TutorPlatform } from '../../../../platform/platform.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';
import { type LastCluster, openLastCluster } from '../../saving/clusters/last-cluster.ts';
import {
  hasLastMoment,
  lastMoment,
  type SavedMoment,
  sandboxDirectory,
  savedMoments,
} from '../../saving/clusters/sandbox-files.ts';
import { type KeptAside, keepLastAside } from '../../saving/clusters/unopened-session.ts';

export interface SandboxOptions {
  readonly platform: TutorPlatform;
  readonly progressPath: string;
  /** The name under which the sandbox saves its cluster (default `last-cluster`). */
  readonly sandboxName?: string | undefined;
  /** Creates a cluster for the sandbox. */
  readonly openCluster: (world?: World, isOld?: boolean, lost?: readonly string[]) => ClusterProvider;
  /** Opens a new copy of the first screen's cluster, for the sandbox. */
  readonly openWebsite?: (() => Promise<ClusterProvider>) | undefined;
}

export class Sandbox {
  readonly #options: SandboxOptions;
  readonly #directory: string;
  #cluster: ClusterProvider | undefined;
  /** The cluster that was last opened as the first screen's website. */
  #website: ClusterProvider | undefined;
  #file: LastCluster | undefined;
  /** The names under which the cluster was saved, because another tutor had taken its file. */
  readonly #copies: string[] = [];
  /** The changes that the cluster had when it was opened from the menu, or saved there. */
  #savedChanges = '';

  constructor(options: SandboxOptions) {
    this.#options = options;
    this.#directory = sandboxDirectory(options.progressPath);
  }

  get cluster(): ClusterProvider {
    this.#cluster ??= this.#options.openCluster();
    return this.#cluster;
  }

  /** Undefined until the learner has entered the sandbox. */
  get file(): LastCluster | undefined {
    return this.#file;
  }

  /** Whether a cluster was saved when the learner last left the sandbox. */
  get hasLastCluster(): boolean {
    return hasLastMoment(this.#options.platform.files, this.#directory);
  }

  savedMoments(): readonly SavedMoment[] {
    return savedMoments(this.#options.platform.files, this.#directory);
  }

  /** @param isOld  true for a saved world, which starts paused */
  replaceCluster(world: World, isOld: boolean, lost: readonly string[]): void {
    this.#cluster = this.#options.openCluster(world, isOld, lost);
    this.markAsSaved();
  }

  async replaceByWebsite(): Promise<void> {
    this.#website = await this.#options.openWebsite?.();
    this.#cluster = this.#website ?? this.#cluster;
    this.markAsSaved();
  }

  get isWebsite(): boolean {
    return this.#website !== undefined && this.#cluster === this.#website;
  }

  /** Such a cluster can be opened again without a file, so it must not replace the saved one. */
  get isUnchangedWebsite(): boolean {
    return this.isWebsite && this.#changes() === '';
  }

  /** Whether another cluster would replace work that has no name in the menu. */
  get hasUnsavedChanges(): boolean {
    return ![this.#savedChanges, ''].includes(this.#changes());
  }

  markAsSaved(): void {
    this.#savedChanges = this.#changes();
  }

  /** Call when the learner first gets a prompt in this cluster. @returns the saved file, if it had to be set aside */
  claimFile(): KeptAside | undefined {
    const { platform, progressPath, sandboxName = lastMoment } = this.#options;
    const aside = keepLastAside(platform.files, this.#directory);
    this.#file?.leaveCopy();
    this.#file ??= openLastCluster(platform.files, progressPath, sandboxName, (name) => this.#copies.push(name));
    return aside;
  }

  /** Saves the cluster for the next start. */
  save(): void {
    this.#file?.save(this.cluster);
  }

  saveIfChanged(): void {
    if (this.#changes() !== '') this.save();
  }

  /** @returns the names of the copies since the last call */
  takeCopies(): readonly string[] {
    return this.#copies.splice(0);
  }

  /** @returns the learner's commands that changed the cluster, and its faults, as a text to compare; empty without any */
  #changes(): string {
    const marks = this.#cluster?.history.marks() ?? [];
    return marks.flatMap(({ atUs, kind }) => (kind === 'command' || kind === 'fault' ? `${kind} ${atUs}` : [])).join();
  }
}
