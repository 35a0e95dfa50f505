/** Facts and stories as plain data. */
import type { Fact, FactKind } from '../../../../src/sim/cluster/observe/consequences/fact.ts';
import type { Hop } from '../../../../src/ui/pictures/slowly/hops.ts';
import type { Story } from '../../../../src/ui/pictures/slowly/story.ts';

export const MANAGER = 'cp-1/kube-controller-manager';
export const SCHEDULER = 'cp-1/kube-scheduler';

/** @param object  `Pod a` */
export function factOf(kind: FactKind, object: string, actor = MANAGER, detail = '', seconds = 0): Fact {
  const [objectKind = '', name = ''] = object.split(' ');
  return { kind, atUs: seconds * 1e6, subject: { kind: objectKind, namespace: 'default', name }, actor, detail };
}

/** A hop of the facts' kind, at the time of the last. */
export const hopOf = (...facts: Fact[]): Hop => ({ kind: facts[0]!.kind, facts, atUs: facts.at(-1)!.atUs });

export function storyWith(hops: readonly Hop[], more: object = {}): Story {
  return { kind: 'story', change: { line: 'ls', hosts: [] }, hops, isPartial: false, nowUs: 0, ...more } as never;
}
