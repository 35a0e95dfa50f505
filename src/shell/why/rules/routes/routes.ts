/** Explains Ingresses and HTTPRoutes that lead nowhere: no controller serves them, or what they name does not exist or work. */

import { objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import { objectRef } from '../../../../sim/diagnosis/refs.ts';
import type { Ingress, KubeObject, Service } from '../../../../sim/k8s/api/types.ts';
import { lastChangeToObject } from '../../changes/past-inputs.ts';
import { deepest } from '../../core/deepest.ts';
import { type Finding, finding, type Investigation } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';
import { destinationsOf } from '../../readers/ports.ts';
import { whyForbidden } from '../network/policies.ts';
import { whyService } from '../workloads/workloads.ts';
import { proxyOf, whyIngress, whyNotAttached } from './route-controllers.ts';

interface Reference {
  readonly name: string;
  readonly namespace?: string;
  readonly kind?: string;
  readonly port?: number | string | { readonly name?: string; readonly number?: number };
}

type Fields = Readonly<Record<string, unknown>>;

/** References in fields of these names, at any depth. */
function referencesIn(value: unknown, fields: readonly string[]): readonly Reference[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value as Fields).flatMap(([key, inner]) =>
    fields.includes(key) ? ([inner].flat() as Reference[]) : referencesIn(inner, fields),
  );
}

export function whyRoute(context: Investigation, object: KubeObject): Finding | undefined {
  return deepest(
    whyBackends(context, object),
    object.kind === 'Ingress' ? whyIngress(context, object as Ingress) : whyNotAttached(context, object),
  );
}

/** A Service that the route names does not exist or work. */
export function whyBackends(context: Investigation, object: KubeObject): Finding | undefined {
  const proxy = proxyOf(context, object);
  const subject = refTo(context, object);
  const findings = referencesIn(object['spec'], ['service', 'services', 'backendRefs']).map((reference) => {
    if ((reference.kind ?? 'Service') !== 'Service') return undefined;
    const { namespace = object.metadata.namespace ?? '', name, port } = reference;
    const service = (objectsOf(context.state, 'services', namespace) as Service[]).find(
      ({ metadata }) => metadata.name === name,
    );
    const wanted = typeof port === 'object' ? (port.name ?? port.number) : port;
    const hasPort = service?.spec.ports?.some((each) => each.port === wanted || each.name === wanted) === true;
    if (service === undefined || (wanted !== undefined && !hasPort && service.spec.type !== 'ExternalName'))
      return finding(
        {
          kind: 'routeToNowhere',
          subject,
          target: objectRef('Service', namespace, name),
          port: service && String(wanted),
        },
        latest(
          lastChangeToObject(context, { resource: 'services', namespace, name }),
          lastChangeToOwner(context, object),
        ),
      );
    return deepest(
      proxy && whyForbidden(context, proxy, objectRef('Service', namespace, name), destinationsOf(context, service)),
      whyService(context, service),
    );
  });
  return deepest(...findings);
}
