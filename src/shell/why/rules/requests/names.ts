/** Explains a call whose name has no address. */

import type { Way } from '../../../../sim/cluster/observe/requests/ways.ts';
import { machineRef } from '../../../../sim/diagnosis/refs.ts';
import type { Ingress, Service } from '../../../../sim/k8s/api/types.ts';
import { lastChangeToObject } from '../../changes/past-inputs.ts';
import { deepest } from '../../core/deepest.ts';
import { listOf, nearestFirst } from '../../core/facts.ts';
import { type Finding, finding, type Investigation } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { calledName, kubectl, placeRef, podOf, serviceMeant, shownBy, withoutDomain } from '../../readers/places.ts';
import { whyNoDns } from '../network/names.ts';
import { whyNoLookups } from '../network/policies.ts';
import { whyNoConnection } from './connections.ts';
import { whyNotResolved, whyServiceHasNoName } from './service-names.ts';
import { addressSetting, changeBehind } from './settings.ts';

export function whyNoName(context: Investigation, way: Way): Finding | undefined {
  const { from } = way;
  const { code, query } = way.name?.failure ?? {};
  const name = calledName(way);
  const pod = podOf(context, from);
  const isUnanswered = code === '' && query !== undefined;
  if (from.pod === undefined)
    return isUnanswered && from.host !== 'laptop'
      ? whyNoConnection(context, query)
      : whyUnknownOutside(context, way, name);
  const called = serviceMeant(context, way);
  const broken = pod && deepest(whyNoLookups(context, pod), whyNoDns(context, pod, called !== undefined));
  if (broken !== undefined || isUnanswered) return broken ?? (query && whyNoConnection(context, query));
  return called === undefined
    ? whyNoService(context, way, from.pod.namespace)
    : whyServiceHasNoName(context, way, called);
}

/** @param own  the namespace of the caller */
function whyNoService(context: Investigation, way: Way, own: string): Finding {
  const { from } = way;
  const name = calledName(way);
  const [label = '', namespace = own, more] = withoutDomain(name).split('.');
  const isKnown = context.objects('namespaces').some(({ metadata }) => metadata.name === namespace);
  const ofServer = isKnown ? undefined : whyNotResolved(context, way, name);
  if (ofServer !== undefined) return ofServer;
  const services = context.objects<Service>('services');
  const setting = addressSetting(context, way, 'host');
  const caller = placeRef(context, from);
  const change = changeBehind(
    context,
    [from],
    lastChangeToObject(context, { resource: 'services', namespace: isKnown ? namespace : own, name: label }),
  );
  const elsewhere = services.find(({ metadata }) => metadata.name === label);
  // `api.example.org` does not mean the Service `api`.
  if (elsewhere !== undefined && (isKnown || more === undefined)) {
    const right = `${label}.${elsewhere.metadata.namespace}`;
    const found = finding(
      {
        kind: 'callsOtherNamespace',
        subject: caller,
        name,
        where: setting?.where,
        service: refTo(context, elsewhere),
        namespace: elsewhere.metadata.namespace ?? '',
        right,
      },
      change,
    );
    return shownBy(setting?.command ?? 'kubectl get services -A', found);
  }
  if (!isKnown)
    return shownBy(
      setting?.command,
      finding({ kind: 'callsOutside', subject: caller, name, where: setting?.where }, change),
    );
  const others = services
    .filter(({ metadata }) => metadata.namespace === namespace && metadata.name !== 'kubernetes')
    .map(({ metadata }) => metadata.name);
  const list = listOf(nearestFirst(label, others));
  const found = finding(
    { kind: 'callsUnknown', subject: caller, name, where: setting?.where, namespace, others: list },
    change,
  );
  return shownBy(setting?.command ?? `kubectl get services -n ${namespace}`, found);
}

/** A machine asks another name server than pods do. */
function whyUnknownOutside(context: Investigation, { from: { host } }: Way, name: string): Finding {
  const ingress = context
    .objects<Ingress>('ingresses')
    .find(({ spec }) => spec.rules?.some((rule) => rule.host === name));
  const ip = ingress?.status?.loadBalancer?.ingress?.[0]?.ip ?? '';
  if (ingress !== undefined)
    return shownBy(
      kubectl('get', ingress),
      finding(
        { kind: 'hostOfIngress', subject: machineRef(host), name, ingress: refTo(context, ingress), ip },
        context.examine(context, ingress),
      ),
    );
  const service = context.objects<Service>('services').find(({ metadata }) => metadata.name === name.split('.')[0]);
  if (service !== undefined)
    return shownBy(
      kubectl('get', service),
      finding({ kind: 'nameOfService', subject: machineRef(host), service: refTo(context, service) }),
    );
  return finding({ kind: 'callsOutside', subject: machineRef(host), name, where: undefined });
}
