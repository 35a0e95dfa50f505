/** A detail that has only a word or a short phrase. */
import type { Detail } from './thing.ts';

export function remark(word: string, health?: Detail['health']): Detail {
  return { kind: 'remark', name: '', value: '', word, health };
}

/** A remark that a plain `kubectl get` prints too. */
export function printedRemark(word: string, health?: Detail['health']): Detail {
  return { ...remark(word, health), isSymptom: true };
}
