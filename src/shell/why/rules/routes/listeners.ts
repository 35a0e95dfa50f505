/** Explains why the listeners of a Gateway do not allow a route. */

import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import { formatSelector, matchesSelector, selectorOf } from '../../../../sim/k8s/api/selector.ts';
import type { KubeObject, LabelSelector } from '../../../../sim/k8s/api/types.ts';
import { lastChangeToObject } from '../../changes/past-inputs.ts';
import { type Finding, finding, type Investigation, type Statement } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';
import { kubectl, shownBy } from '../../readers/places.ts';

export interface Gateway extends KubeObject {
  readonly spec: { readonly listeners: readonly Listener[] };
}

interface Listener {
  readonly name: string;
  readonly port: number;
  readonly allowedRoutes?: {
    readonly namespaces?: { readonly from?: string; readonly selector?: LabelSelector };
    readonly kinds?: readonly { readonly kind: string }[];
  };
}

export interface ParentReference {
  readonly name: string;
  readonly namespace?: string;
  readonly kind?: string;
  readonly sectionName?: string;
  readonly port?: number;
}

/** @returns undefined if one of the listeners that the route names allows it */
export function whyNotAllowed(
  context: Investigation,
  route: KubeObject,
  { sectionName, port }: ParentReference,
  gateway: Gateway,
): Finding | undefined {
  const obstacles = gateway.spec.listeners
    .filter((each) => (sectionName ?? each.name) === each.name && (port ?? each.port) === each.port)
    .map((listener) => obstacleIn(context, gateway, listener, route));
  const [first] = obstacles;
  if (first === undefined || obstacles.includes(undefined)) return undefined;
  const namespace = { resource: 'namespaces', namespace: '', name: route.metadata.namespace ?? '' };
  const change = latest(
    lastChangeToOwner(context, gateway),
    lastChangeToOwner(context, route),
    first.kind === 'namespaceNotSelected' ? lastChangeToObject(context, namespace) : undefined,
  );
  return shownBy(kubectl('get', gateway, '-o yaml'), finding(first, change));
}

function obstacleIn(
  context: Investigation,
  gateway: Gateway,
  { name: listener, allowedRoutes }: Listener,
  { kind, metadata: { namespace = '' } }: KubeObject,
): Statement | undefined {
  const subject = refTo(context, gateway);
  const kinds = allowedRoutes?.kinds?.map((each) => each.kind) ?? [];
  if (kinds.length > 0 && !kinds.includes(kind))
    return { kind: 'onlyOtherKinds', subject, listener, kinds: kinds.join(', ') };
  const { from = 'Same', selector: written } = allowedRoutes?.namespaces ?? {};
  const own = gateway.metadata.namespace ?? '';
  if (from === 'Same' && own !== namespace) return { kind: 'onlyOwnNamespace', subject, listener, own, namespace };
  const selector = selectorOf(written);
  const labels = objectNamed(context.state, `namespace/${namespace}`)?.metadata.labels;
  return from === 'Selector' && !matchesSelector(selector, labels)
    ? { kind: 'namespaceNotSelected', subject, listener, selector: formatSelector(selector), namespace }
    : undefined;
}
