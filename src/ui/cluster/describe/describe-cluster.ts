/** Describes the cluster and its changes in sentences, for screen readers. */

import type { Language } from '../../../sim/lib/language.ts';
import { isPlain } from '../../words/health.ts';
import { neutraliseLine } from '../../words/line.ts';
import type { ClusterView } from '../parts-view.ts';
import { describeNode, describePart } from './describe-state.ts';
import { spokenWords } from './spoken-words.ts';

/** If more things change at once, only their number is given. */
const maxChanges = 8;

/** @returns a summary, then each unhealthy item; with `isWhole`, also the healthy ones */
export function describeCluster(view: ClusterView, language: Language, isWhole: boolean): string[] {
  const words = spokenWords[language];
  const nodes = view.nodes.filter(({ health }) => isWhole || !isPlain(health));
  const parts = view.nodes
    .flatMap((node) => node.parts)
    .filter(({ health }) => (isWhole && health !== 'unrevealed') || health === 'broken');
  const pods = view.pods.filter(({ health }) => isWhole || (!isPlain(health) && health !== 'off'));
  const isWell = view.task?.isOpen !== true && nodes.length + parts.length + pods.length === 0;
  return [
    words.size(view.nodes.length, view.pods.length, view.services),
    ...(isWell ? [words.allWell] : []),
    ...nodes.map((node) => words.node(node.name, describeNode(node, language))),
    ...parts.map((part) => words.part(part.id, describePart(part, language))),
    ...pods.map((pod) => words.pod(nameOf(pod), pod.node, pod.state, pod.ready)),
  ];
}

/** @returns a sentence for each node, part and pod that changed its state, appeared or disappeared */
export function describeChanges(before: ClusterView, after: ClusterView, language: Language): string[] {
  const words = spokenWords[language];
  const was = statesOf(before, language);
  const is = statesOf(after, language);
  const changes: string[] = [];
  for (const [name, state] of is) {
    const old = was.get(name);
    if (old === undefined) changes.push(words.came(name, state));
    else if (old !== state) changes.push(words.changed(name, old, state));
  }
  for (const name of was.keys()) if (!is.has(name)) changes.push(words.went(name));
  return changes.length > maxChanges
    ? [...changes.slice(0, maxChanges - 1), words.moreChanges(changes.length - maxChanges + 1)]
    : changes;
}

function statesOf(view: ClusterView, language: Language): Map<string, string> {
  const states = new Map<string, string>();
  for (const node of view.nodes) {
    states.set(node.name, describeNode(node, language));
    // Parts change between working states all the time, so report only when one breaks or recovers.
    for (const part of node.parts) states.set(part.id, part.health === 'broken' ? describePart(part, language) : '');
  }
  for (const pod of view.pods) states.set(nameOf(pod), pod.state);
  return states;
}

function nameOf({ namespace, name }: { readonly namespace: string; readonly name: string }): string {
  return neutraliseLine(`${namespace}/${name}`);
}
