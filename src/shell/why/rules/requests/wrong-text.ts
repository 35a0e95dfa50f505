/** The text that an incident's visitors expect, and why an answer without an error may lack it. */

import { askedIn } from '../../../../sim/cluster/observe/requests/contents.ts';
import type { Way } from '../../../../sim/cluster/observe/requests/ways.ts';
import type { Pod, Service } from '../../../../sim/k8s/api/types.ts';
import type { AppRequest } from '../../../../sim/lib/network/http.ts';
import { deepest } from '../../core/deepest.ts';
import { type Finding, type Investigation, processOf } from '../../core/finding.ts';
import { podOf, serviceOf } from '../../readers/places.ts';
import { destinationsOf } from '../../readers/ports.ts';
import { whySeveralWorkloads } from '../network/services.ts';
import { whyDataNotKept } from '../storage/data-directories.ts';
import type { TestRequest } from './send.ts';

/** Undefined outside an incident and the sandbox's website. */
export function visitorsRequest(context: Investigation): TestRequest | undefined {
  const visitors = processOf(context, 'laptop', 'visitors')?.memory;
  if (visitors === undefined) return undefined;
  const { host, path, port, says } = visitors;
  const body: AppRequest = { method: 'GET', path, headers: { host } };
  const sent = { body, tls: undefined, protocol: 'tcp', stopsAfter: undefined } as const;
  return { from: 'laptop', host, port, sent, expected: says };
}

/** Every request for the visitors' page should get their text. */
export function withExpectedText(context: Investigation, request: TestRequest): TestRequest {
  const visit = visitorsRequest(context);
  const pageOf = ({ host, sent }: TestRequest) => {
    const asked = askedIn(sent.body, false);
    return 'path' in asked ? `${asked.method} ${asked.host || host}${asked.path}` : '';
  };
  return visit?.expected !== undefined && pageOf(visit) === pageOf(request)
    ? { ...request, expected: visit.expected }
    : request;
}

/** Examines the servers on the way, from the front to the database. */
export function whyWrongText(context: Investigation, way: Way): Finding | undefined {
  const pod = way.server && podOf(context, way.server);
  // The proxy of an Ingress calls pods, not their Service.
  const called = serviceOf(context, way)?.service;
  const services = called === undefined && pod !== undefined ? servicesOf(context, pod) : [called];
  return deepest(
    ...services.map((service) => service && whySeveralWorkloads(context, service)),
    pod && whyDataNotKept(context, pod),
    ...way.calls.map((call) => whyWrongText(context, call)),
  );
}

function servicesOf(context: Investigation, { metadata }: Pod): readonly Service[] {
  return context
    .objects<Service>('services')
    .filter((service) => destinationsOf(context, service).some(({ pod }) => pod.metadata.uid === metadata.uid));
}
