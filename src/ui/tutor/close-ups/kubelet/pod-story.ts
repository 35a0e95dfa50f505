/** The steps of one pod in a replay. Only an exit and Ready are told more than once. */
import type { Still } from '../../slowly/narrator.ts';
import type { KubeletCloseUp } from './data.ts';
import { pictureOfNode } from './kubelet.ts';
import type { NodeReading } from './node.ts';
import { type PlacedPod, termsOf } from './pod-row.ts';
import { type SituationKind, situationOf } from './situation.ts';
import type { KubeletWords } from './words.ts';

/** After these, the pod stays as it is, or repeats itself. */
const endings: readonly SituationKind[] = ['crashBackOff', 'pullBackOff', 'blocked', 'completed', 'failed'];
/** These look almost like the step after them. */
const untold: readonly SituationKind[] = ['findingImage', 'started', 'stopping'];
/** The seconds to wait in a situation that may well be the last. */
const shortWaits: Partial<Record<SituationKind, number>> = {
  ready: 12,
  unseen: 3,
  unwatched: 3,
  dead: 3,
  halted: 3,
  off: 0,
  unready: 12,
};
const longWaitSeconds = 40;

export class PodStory {
  readonly uid: string;
  readonly #words: KubeletWords;
  readonly #told = new Set<string>();
  #kind: SituationKind | undefined;
  #name = '';
  #isDeleted: boolean;
  #isOver = false;

  /** @param before  undefined for a new pod */
  constructor(uid: string, before: PlacedPod | undefined, words: KubeletWords) {
    this.uid = uid;
    this.#words = words;
    this.#kind = before?.situation.kind;
    this.#isDeleted = before?.pod.isStatic === false && isDeleted(before);
  }

  get patienceSeconds(): number {
    return this.#isOver ? 0 : (shortWaits[this.#kind ?? 'unseen'] ?? longWaitSeconds);
  }

  stepsAt(node: NodeReading): Still<KubeletCloseUp>[] {
    if (this.#isOver) return [];
    const pod = node.pods.find(({ uid }) => uid === this.uid);
    if (!pod) {
      // A static pod is unknown for a moment while its kubelet starts.
      if (!this.#isDeleted) return [];
      this.#isOver = true;
      return this.#name ? [this.#still(node, this.#words.gone(this.#name))] : [];
    }
    const placed = { pod, situation: situationOf(node, pod) };
    this.#name ||= termsOf(node, placed, this.#words).pod;
    if (isDeleted(placed) && !this.#isDeleted) {
      this.#isDeleted = true;
      return [this.#still(node, pod.isStatic ? this.#words.manifestChanged : this.#words.deleted)];
    }
    return placed.situation.kind === this.#kind ? [] : this.#enter(node, placed);
  }

  #enter(node: NodeReading, placed: PlacedPod): Still<KubeletCloseUp>[] {
    const { kind, container } = placed.situation;
    if (untold.includes(kind) || (this.#kind === 'off' && kind === 'dead')) return [];
    const sentence = this.#sentenceOn(node, placed);
    const key = kind === 'exited' ? `${kind} ${container?.newest?.id}` : kind;
    const isRepeated = this.#told.has(key) && kind !== 'ready';
    this.#kind = kind;
    this.#told.add(key);
    this.#isOver = !this.#isDeleted && (endings.includes(kind) || (isRepeated && kind === 'sigterm'));
    return isRepeated ? [] : [this.#still(node, sentence)];
  }

  #sentenceOn(node: NodeReading, placed: PlacedPod): string {
    const { kind } = placed.situation;
    if (this.#kind === 'unwatched' && kind === 'ready') return this.#words.adopted;
    if (this.#kind === 'network' && kind === 'starting') return this.#words.imagePresent;
    return this.#words.situations[kind](termsOf(node, placed, this.#words)).sentence;
  }

  #still(node: NodeReading, sentence: string): Still<KubeletCloseUp> {
    return { picture: pictureOfNode(node, { followed: this.uid, lit: 'pod' }, this.#words), sentence };
  }
}

function isDeleted({ pod }: PlacedPod): boolean {
  return pod.isStatic
    ? pod.worker?.removed === true
    : !pod.stored || pod.stored.metadata.deletionTimestamp !== undefined;
}
