/** One key for the website's switches, for the media without buttons: it breaks something, fixes it, and then breaks something else. */
import type { WebsiteWords } from './words.ts';

/** A switch that was flipped. */
export interface Flip {
  /** A part such as `cp-1/etcd`, or a machine such as `node-1`. */
  readonly id: string;
  readonly isOff: boolean;
  /** The command that did it. */
  readonly line: string;
}

interface WebsiteKeyView {
  /** What the next press does. */
  readonly offer: string;
  /** The command of the last press, and a sentence that says what to watch. */
  readonly done?: { readonly line: string; readonly sentence: string };
}

/** The visitor notices a lost node, but not a lost API server, so the key breaks them in turn. */
const apiServer = 'cp-1/kube-apiserver';

/** @returns the switch that the next press flips; undefined for any node that runs the website */
export function switchAfter(last: Flip | undefined): string | undefined {
  if (last?.isOff) return last.id;
  return last === undefined || last.id === apiServer ? undefined : apiServer;
}

export function websiteKeyOf(last: Flip | undefined, words: WebsiteWords): WebsiteKeyView {
  const wordsFor = (id: string | undefined) => (id === apiServer ? words.apiServer : words.node);
  if (last?.isOff) {
    const { broken, fix } = wordsFor(last.id);
    return { offer: fix(last.id), done: { line: last.line, sentence: broken(last.id) } };
  }
  const offer = wordsFor(switchAfter(last)).break;
  return last ? { offer, done: { line: last.line, sentence: wordsFor(last.id).fixed(last.id) } } : { offer };
}
