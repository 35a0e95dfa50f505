/** Pauses the cluster while the learner reads a step about a timer. It acts only when that begins or ends, so `pause` still works. */
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';

export class ReadingClock {
  readonly #cluster: Pick<ClusterProvider, 'clock' | 'setPaused'>;
  #isWanted = false;
  #hasPaused = false;

  constructor(cluster: Pick<ClusterProvider, 'clock' | 'setPaused'>) {
    this.#cluster = cluster;
  }

  get isHeld(): boolean {
    return this.#hasPaused && this.#cluster.clock().isPaused;
  }

  /** Do not begin to hold while a command runs, because the command would stand too. */
  hold(isWanted: boolean): void {
    if (isWanted === this.#isWanted) return;
    this.#isWanted = isWanted;
    const changes = isWanted ? !this.#cluster.clock().isPaused : this.isHeld;
    this.#hasPaused = isWanted && changes;
    if (changes) this.#cluster.setPaused(isWanted);
  }
}
