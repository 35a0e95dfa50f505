/** Whose routes a Gateway admits, and which routes it has turned away. */

import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { neutraliseLine } from '../../../words/line.ts';
import { targetOf, textAt, textsAt, valuesAt } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { remark } from '../remark.ts';
import type { Detail, Thing } from '../thing.ts';
import { gatewayOf, gatewaysOf, routesIn } from './routes.ts';
import { type TrafficWords, trafficWords } from './words.ts';

const mostAdmissions = 3;

/** The Gateways whose listeners do not allow this route, as its status says. */
export function refusersOf(route: KubeObject): string[] {
  return valuesAt(route, 'status.parents')
    .filter((parent) => textsAt(parent, 'conditions.reason').includes('NotAllowedByListeners'))
    .map((parent) => gatewayOf(route, valuesAt(parent, 'parentRef')[0]));
}

/** Whom it admits, or else its class. */
export function remarksOnGateway(world: World, gateway: KubeObject, words: TrafficWords): Detail[] {
  const admissions = admissionsOf(world, gateway, words).slice(0, mostAdmissions);
  const said = admissions.length > 0 ? admissions : [`GatewayClass ${textAt(gateway, 'spec.gatewayClassName')}`];
  return said.map((word) => remark(neutraliseLine(word)));
}

/** A namespace shows those of its labels by which the drawn Gateways admit routes. @param drawn  targets of any kind */
export function withAdmittingLabels({ language, world }: Subject, frame: Thing, drawn: readonly string[]): Thing {
  const { state } = world.kernel;
  const keys = drawn
    .filter((target) => frame.shape === 'namespace' && target.startsWith('gateway/'))
    .flatMap((target) => valuesAt(objectNamed(state, target), 'spec.listeners.allowedRoutes.namespaces.selector'))
    .flatMap((selector) => [
      ...Object.keys(valuesAt(selector, 'matchLabels')[0] ?? {}),
      ...textsAt(selector, 'matchExpressions.key'),
    ]);
  if (keys.length === 0) return frame;
  const labels = Object.entries(objectNamed(state, frame.key)?.metadata.labels ?? {}).filter(([key]) =>
    keys.includes(key),
  );
  const remarks = labels.map((pair) => remark(neutraliseLine(trafficWords[language].label(pair.join('=')))));
  return { ...frame, details: [...remarks, ...frame.details] };
}

/** The default, its own namespace, is worth a row only once a route of another namespace asks. */
function admissionsOf(world: World, gateway: KubeObject, words: TrafficWords): string[] {
  const { namespace = '' } = gateway.metadata;
  const isAsked = routesIn(world).some(
    (route) => route.metadata.namespace !== namespace && gatewaysOf(route).includes(targetOf(gateway)),
  );
  const admissions = valuesAt(gateway, 'spec.listeners').flatMap((listener) => {
    const [allowed] = valuesAt(listener, 'allowedRoutes.namespaces');
    const from = textAt(allowed, 'from');
    if (from === 'All') return words.admitsAll;
    if (from === 'Selector') return words.admitsLabelled(labelsOf(valuesAt(allowed, 'selector')[0]));
    return isAsked ? words.admitsOnly(namespace) : [];
  });
  return [...new Set(admissions)];
}

/** Of an expression, only the key. */
function labelsOf(selector: unknown): string {
  const pairs = Object.entries(valuesAt(selector, 'matchLabels')[0] ?? {}).map((pair) => pair.join('='));
  return [...pairs, ...textsAt(selector, 'matchExpressions.key').map((key) => `${key}…`)].join(',');
}
