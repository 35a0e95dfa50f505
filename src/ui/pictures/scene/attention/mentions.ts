/** Finds the things that a step's text names. A name counts only in a code span of its own, such as `web` or `deployment/web`. */

import { findKind } from '../../../../sim/k8s/api/kinds.ts';
import type { Thing } from '../../facts/thing.ts';
import type { Mention } from '../cluster-scene.ts';

const codeBlocks = /^ *```.*?^ *```/gms;
/** A code span, and the word before it. */
const spans = /(?:(\p{L}+)\s+)?`([^`]+)`/gu;
/** After these words, a name is that of a part of an object, or of something outside the cluster. */
const otherKinds = /^(container|contenedor|image|imagen|label|etiqueta|key|clave|verb|verbo|chart|port|puerto)$/i;

/** @param markdown  the step's text */
export function mentionsIn(markdown: string, things: readonly Thing[]): Mention[] {
  const keysByWord = new Map<string, Set<string>>();
  for (const [, before = '', word = ''] of markdown.replace(codeBlocks, '').matchAll(spans))
    for (const { key } of thingsCalled(word, before, things))
      keysByWord.set(word, (keysByWord.get(word) ?? new Set<string>()).add(key));
  return [...keysByWord].map(([word, keys]) => ({ word, keys: [...keys] }));
}

/** "The Service `web`" is not the Deployment of that name. */
function thingsCalled(word: string, before: string, things: readonly Thing[]): Thing[] {
  if (otherKinds.test(before)) return [];
  const [name, prefix] = word.split('/').reverse();
  // A short name, such as `no` for nodes, is also a common word.
  const said = findKind(before.toLowerCase());
  const kind = prefix === undefined ? (said?.singular === before.toLowerCase() ? said : undefined) : findKind(prefix);
  if (prefix !== undefined && !kind) return [];
  return things.filter(
    ({ key, name: shown, shape }) =>
      (shape === 'pod' ? key.endsWith(`/${name}`) : shown === name) && (!kind || key.startsWith(`${kind.singular}/`)),
  );
}
