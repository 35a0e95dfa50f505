/** Finds the object that the user has named, among namesakes of other kinds and namespaces. */

import type { ObjectName } from '../../../../sim/cluster/observe/deletions.ts';
import { currentNamespace } from '../../../../sim/cluster/observe/machines.ts';
import { customObjects, definitionCalled, objectNamed, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { allKinds, findKind } from '../../../../sim/k8s/api/kinds.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import type { Finding, Investigation } from '../../core/finding.ts';
import { whyGone } from '../gone/gone.ts';

/**
 * Reads `NAME`, `KIND/NAME`, `NAMESPACE/NAME` or `KIND/NAMESPACE/NAME`; a space may replace a slash.
 * @param namespace  the value of `-n`
 */
export function objectNameIn({ state }: Investigation, query: string, namespace?: string): ObjectName {
  const words = query.trim().split(/[\s/]+/);
  const [first = '', name = ''] = [words[0], words.at(-1)];
  if (words.length === 1) return { kind: undefined, namespace, name };
  if (words.length > 2) return { kind: first, namespace: namespace ?? words.at(-2), name };
  const isKind = namespace !== undefined || (findKind(first) ?? definitionCalled(state, first)) !== undefined;
  return isKind ? { kind: first, namespace, name } : { kind: undefined, namespace: first, name };
}

/** For a name without a kind: the kinds that users ask about most. */
const KINDS_SEARCHED_FIRST = ['nodes', 'namespaces', 'deployments', 'services', 'statefulsets', 'daemonsets', 'pods'];

/** Of several namesakes, the one that kubectl would mean. If there is none, the name may be the beginning of a pod's. */
export function objectCalled(context: Investigation, named: ObjectName): KubeObject | undefined {
  const candidates = candidatesFor(context, named);
  const exact = candidates.filter(({ metadata }) => metadata.name === named.name);
  // The pods of `web` have shorter names than those of `web-db`.
  const abbreviated = candidates
    .filter(({ kind, metadata }) => kind === 'Pod' && metadata.name.startsWith(`${named.name}-`))
    .sort((one, other) => one.metadata.name.length - other.metadata.name.length);
  const namesakes = exact.length > 0 ? exact : abbreviated;
  const [first] = namesakes;
  if (named.namespace === undefined && first?.metadata.namespace === undefined) return first;
  const meant = named.namespace ?? currentNamespace(context.state);
  return namesakes.find(({ metadata }) => metadata.namespace === meant) ?? first;
}

function candidatesFor({ state }: Investigation, { kind, namespace }: ObjectName): readonly KubeObject[] {
  // The word before the name may also be a kind that this cluster lacks.
  if (kind === undefined && namespace !== undefined && objectNamed(state, `namespace/${namespace}`) === undefined)
    return [];
  const definitions = objectsOf(state, 'customresourcedefinitions').map(({ metadata }) => metadata.name);
  const kinds = kind ? [kind] : [...KINDS_SEARCHED_FIRST, ...allKinds.map(({ plural }) => plural), ...definitions];
  return kinds
    .flatMap((each) => (findKind(each) === undefined ? customObjects(state, each) : objectsOf(state, each)))
    .filter(({ metadata }) => namespace === undefined || (metadata.namespace ?? namespace) === namespace);
}

/** Whether the object is in another namespace than kubectl would search. */
export function isElsewhere({ state }: Investigation, named: ObjectName, object: KubeObject | undefined): boolean {
  const meant = named.namespace ?? currentNamespace(state);
  return (object?.metadata.namespace ?? meant) !== meant;
}

/**
 * The object that the user means has gone, although a pod whose name begins alike, or a namesake in another namespace, may exist.
 * @param found  what exists under that name
 */
export function goneCalled(context: Investigation, named: ObjectName, found?: KubeObject): Finding | undefined {
  const { kind, namespace, name } = named;
  if (found?.metadata.name === name)
    return kind !== undefined && isElsewhere(context, named, found)
      ? whyGone(context, { ...named, namespace: currentNamespace(context.state) })
      : undefined;
  if (kind !== undefined || namespace === undefined) return whyGone(context, named);
  // The word before the name may be a kind whose definition has gone too.
  const inside = whyGone(context, named);
  const isInside = inside?.subject?.type === 'object' && inside.subject.namespace === namespace;
  return isInside ? inside : whyGone(context, { kind: namespace, namespace: undefined, name });
}
