/** The steps of one pod in a replay. Only an exit and Ready are told more than once. */
import type { Still } from '../../mechanism/mechanism.ts';
import type { KubeletCloseUp } from './data.ts';
import { pictureOfNode } from './kubelet.ts';
import { type Message, messageOf, moveOf } from './moves.ts';
import type { NodeReading } from './node.ts';
import { type PlacedPod, termsOf, wordingOf } from './pod-row.ts';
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

export class PodNarrator {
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
    const { deleted, gone, manifestChanged, manifestRead, messages } = this.#words;
    const pod = node.pods.find(({ uid }) => uid === this.uid);
    if (!pod) {
      // A static pod is unknown for a moment while its kubelet starts.
      if (!this.#isDeleted) return [];
      this.#isOver = true;
      return this.#name ? [this.#still(node, gone(this.#name), ['kubelet', 'api', messages.gone])] : [];
    }
    const placed = { pod, situation: situationOf(node, pod) };
    this.#name ||= termsOf(node, placed, this.#words).pod;
    if (isDeleted(placed) && !this.#isDeleted) {
      this.#isDeleted = true;
      const message: Message = [pod.isStatic ? 'manifests' : 'api', 'kubelet', messages.deletion];
      return [this.#still(node, pod.isStatic ? manifestChanged : deleted, message)];
    }
    if (placed.situation.kind === this.#kind) return [];
    const isRead = pod.isStatic && this.#kind === undefined && placed.situation.station === 'volumes';
    const read = isRead ? [this.#still(node, manifestRead(this.#name), ['manifests', 'kubelet', messages.spec])] : [];
    return [...read, ...this.#enter(node, placed)];
  }

  #enter(node: NodeReading, placed: PlacedPod): Still<KubeletCloseUp>[] {
    const { kind, container } = placed.situation;
    if (untold.includes(kind) || (this.#kind === 'off' && kind === 'dead')) return [];
    const [sentence, message] = this.#stepOn(node, placed);
    const key = kind === 'exited' ? `${kind} ${container?.newest?.id}` : kind;
    const isRepeated = this.#told.has(key) && kind !== 'ready';
    this.#kind = kind;
    this.#told.add(key);
    this.#isOver = !this.#isDeleted && (endings.includes(kind) || (isRepeated && kind === 'sigterm'));
    return isRepeated ? [] : [this.#still(node, sentence, message)];
  }

  #stepOn(node: NodeReading, placed: PlacedPod): readonly [sentence: string, message: Message] {
    const { kind } = placed.situation;
    const words = this.#words;
    const terms = termsOf(node, placed, words);
    if (this.#kind === 'unwatched' && kind === 'ready') return [words.adopted, messageOf('unwatched', terms, words)];
    const hasImage = this.#kind === 'network' && kind === 'starting';
    return [
      hasImage ? words.imagePresent : wordingOf(node, placed, terms, words).sentence,
      messageOf(kind, terms, words),
    ];
  }

  #still(node: NodeReading, sentence: string, message: Message): Still<KubeletCloseUp> {
    const picture = pictureOfNode(node, { followed: this.uid, lit: 'pod' }, this.#words);
    return { picture: { ...picture, move: moveOf(message, node, this.#name) }, sentence };
  }
}

function isDeleted({ pod }: PlacedPod): boolean {
  return pod.isStatic
    ? pod.worker?.removed === true
    : !pod.stored || pod.stored.metadata.deletionTimestamp !== undefined;
}
