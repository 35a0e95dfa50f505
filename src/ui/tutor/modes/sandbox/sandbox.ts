/** The cluster of the sandbox, and its saver. The cluster stands still while a lesson is open. */
import type { TutorPlatform } from '../../../../platform/platform.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';
import { type SavedMoment, sandboxDirectory, savedMoments } from '../../saving/clusters/sandbox-files.ts';
import { type SandboxNotice, SandboxSaver } from '../../saving/clusters/sandbox-saver.ts';
import type { SandboxStart } from '../../saving/clusters/saved-sandbox.ts';

export interface SandboxOptions {
  readonly platform: TutorPlatform;
  readonly progressPath: string;
  /** The sandbox's first cluster, if the command line or the link names one. */
  readonly sandboxStart?: SandboxStart | undefined;
  /** Creates a cluster for the sandbox. */
  readonly openCluster: (start: SandboxStart) => ClusterProvider;
  /** Opens a new copy of the first screen's cluster, for the sandbox. */
  readonly openWebsite?: (() => Promise<ClusterProvider>) | undefined;
}

/** What opens the sandbox's cluster again: its file, or else the name of a new cluster. Without both, it is what the tutor was started with. */
export interface SandboxPlace {
  readonly path?: string | undefined;
  readonly newCluster?: string | undefined;
  /** The path of its real folder. */
  readonly folder?: string | undefined;
}

/** The name of the first screen's cluster. */
const WEBSITE = 'website';

interface OpenCluster {
  readonly cluster: ClusterProvider;
  readonly saver: SandboxSaver;
  readonly place: SandboxPlace;
}

export class Sandbox {
  /** True from the moment at which the learner enters the sandbox until they open a lesson. */
  wasOpenedLast = false;
  readonly #options: SandboxOptions;
  readonly #notices: SandboxNotice[] = [];
  #open: OpenCluster | undefined;

  constructor(options: SandboxOptions) {
    this.#options = options;
  }

  get cluster(): ClusterProvider {
    const { openCluster, platform, sandboxStart } = this.#options;
    if (this.#open) return this.#open.cluster;
    const start = { folder: platform.sharedFolder, ...sandboxStart };
    return this.#take(openCluster(start), start, undefined);
  }

  get place(): SandboxPlace {
    return { ...this.#open?.place, path: this.#open?.saver.path };
  }

  get isWebsite(): boolean {
    return this.#open?.place.newCluster === WEBSITE;
  }

  /** Whether the learner has changed the cluster since it was opened. */
  get isChanged(): boolean {
    return this.#open?.saver.isChanged === true;
  }

  /** Why the last save has failed. */
  get problem(): SaveProblem | undefined {
    return this.#open?.saver.problem;
  }

  get hasOtherClusters(): boolean {
    return this.savedMoments().some(({ path }) => path !== this.place.path);
  }

  savedMoments(): readonly SavedMoment[] {
    const { platform, progressPath } = this.#options;
    return savedMoments(platform.files, sandboxDirectory(progressPath));
  }

  /** Call `keep` first. @param newCluster  its name, unless it is a saved one */
  replaceCluster(start: SandboxStart, newCluster?: string): void {
    this.#take(this.#options.openCluster(start), start, newCluster);
  }

  /** Call `keep` first. */
  async replaceByWebsite(): Promise<void> {
    const { openWebsite, platform } = this.#options;
    if (openWebsite) this.#take(await openWebsite(), { folder: platform.sharedFolder }, WEBSITE);
  }

  /** @param isBusy  a command is running */
  saveIfDue(isBusy: boolean): void {
    this.#open?.saver.saveIfDue(isBusy);
  }

  /** Saves the learner's work now. @returns the problem if that failed */
  keep(): SaveProblem | undefined {
    return this.#open?.saver.keep();
  }

  /** @returns what has happened to the cluster's file since the last call */
  takeNotices(): readonly SandboxNotice[] {
    return this.#notices.splice(0);
  }

  #take(cluster: ClusterProvider, start: SandboxStart, newCluster: string | undefined): ClusterProvider {
    const { platform, progressPath } = this.#options;
    const options = {
      files: platform.files,
      progressPath,
      onNotice: (notice: SandboxNotice) => this.#notices.push(notice),
    };
    const saver = new SandboxSaver(cluster, newCluster, start, options);
    this.#open = { cluster, saver, place: { newCluster, folder: start.folder?.path } };
    return cluster;
  }
}
