/**
 * Checks every 30 s whether the Service behind each APIService answers discovery requests, and records it as the `Available` condition in
 * the APIService's status.
 * @source staging/src/k8s.io/kube-aggregator/pkg/controllers/status/remote/remote_available_controller.go
 */

import { goQuote } from '../../../lib/go-quote.ts';
import { BOOL, pointer, STRING, slice, struct, unmarshal } from '../../../lib/go-unmarshal.ts';
import type { AppRequest } from '../../../lib/network/http.ts';
import { goClientError } from '../../../lib/network/tls-errors.ts';
import { formatTime } from '../../../lib/time/time.ts';
import { SECOND, type Us } from '../../../lib/units.ts';
import type { APIService } from '../../api/kinds/cluster/apiservices.ts';
import { findCondition } from '../../api/table.ts';
import type { Condition } from '../../api/types.ts';
import { klog } from '../../client/klog.ts';
import type { CheckReply, CheckTag } from '../events.ts';
import type { AggregatedApi, ApiServer, Server, User } from '../memory.ts';
import { requestSelf, SELF } from '../serving.ts';
import { cached, slicesOf } from '../watch/watch-cache.ts';
import { ACCEPT, askService, DISCOVERY_TIMEOUT_MS, serviceAddress, serviceOfApi } from './aggregation-proxy.ts';
import { API_SERVICES, API_SERVICES_PATH } from './api-services.ts';
import { readyEndpoints, type ServiceRef, serviceOf } from './service-address.ts';

const RESOURCE_LIST = struct('v1.APIResourceList', {
  resources: slice(
    struct('v1.APIResource', {
      name: STRING,
      singularName: pointer(STRING),
      namespaced: BOOL,
      group: pointer(STRING),
      version: pointer(STRING),
      kind: STRING,
      verbs: slice(STRING, 'v1.Verbs'),
      shortNames: pointer(slice(STRING)),
      categories: pointer(slice(STRING)),
    }),
  ),
});

const CHECKER: User = { name: 'system:kube-aggregator', uid: '', groups: ['system:masters'], extra: {} };
const RESYNC_US = 30 * SECOND;
/** One endpoint of several may be broken: after a failure this many requests are sent at once, and one success is enough. */
const MORE_ATTEMPTS = 4;
/** Minimum time between two checks of one APIService, so that API servers that disagree do not overwrite each other in a loop. */
const PAUSE_US = SECOND;

/** Schedules a check of the APIService as soon as `PAUSE_US` allows. */
export function checkSoon(server: Server, name: string): undefined {
  const { me, io } = server;
  let known = me.aggregated.get(name);
  if (known === undefined) {
    known = { resources: [], isStale: true, round: 0, open: 0, failures: 0, checkedAt: -PAUSE_US };
    me.aggregated.set(name, known);
  }
  if (known.open === 0) checkIn(server, name, known.checkedAt + PAUSE_US - io.now);
}

/** Checks one APIService; called by its timer. */
export function check(server: Server, name: string): undefined {
  const { me, io } = server;
  const service = cached(me, API_SERVICES, name) as APIService | undefined;
  const known = me.aggregated.get(name);
  if (service?.spec?.service === undefined || known === undefined) {
    me.aggregated.delete(name);
    return;
  }
  if (known.open > 0) return;
  known.checkedAt = io.now;
  known.round++;
  const missing = unreachableCondition(me, serviceOfApi(service.spec));
  if (missing === undefined) askDiscovery(server, service, known, 1);
  else {
    known.isStale = true;
    setAvailable(server, service, missing);
    checkIn(server, name, RESYNC_US);
  }
}

function checkIn({ io }: Server, name: string, delayUs: Us): undefined {
  io.setTimer(`api-service/${name}`, Math.max(0, delayUs), { type: 'API_SERVICE', name });
}

function askDiscovery(server: Server, service: APIService, known: AggregatedApi, times: number): undefined {
  const { metadata, spec } = service;
  const path = `/apis/${spec?.group}/${spec?.version}`;
  const call: AppRequest = {
    method: 'GET',
    path,
    headers: { Accept: ACCEPT.json, 'User-Agent': 'Go-http-client/2.0' },
  };
  for (let i = 0; i < times; i++) {
    const address = serviceAddress(server, serviceOfApi(spec));
    if (typeof address !== 'string') return finishCheck(server, service, known, address.error);
    const url = `https://${address}${path}`;
    const tag: CheckTag = {
      kind: 'api-service',
      name: metadata.name,
      url,
      round: known.round,
      isFirst: times === 1,
    };
    known.open++;
    askService(server, service, address, call, CHECKER, { tag, timeoutMs: DISCOVERY_TIMEOUT_MS });
  }
}

/** Handles the answer or failure of a check. */
export function receiveCheck(server: Server, event: CheckReply): undefined {
  const { me } = server;
  const { name, url, round, isFirst } = event.tag;
  const service = cached(me, API_SERVICES, name) as APIService | undefined;
  const known = me.aggregated.get(name);
  if (known === undefined || known.round !== round) return;
  known.open--;
  if (service === undefined) return;
  const problem = problemIn(event, url);
  if (event.ok && problem === undefined) {
    // Any 2xx answer makes the service available, but discovery needs a list that can be read.
    const list = unmarshal(event.body.body, RESOURCE_LIST);
    if (list.ok) known.resources = list.value.resources;
    finishCheck(server, service, known, undefined);
    known.isStale = !list.ok;
  } else if (isFirst) askDiscovery(server, service, known, MORE_ATTEMPTS);
  else if (known.open === 0) finishCheck(server, service, known, problem);
}

function problemIn(event: CheckReply, url: string): string | undefined {
  const failed = `failing or missing response from ${url}`;
  if (!event.ok) {
    const { error } = event;
    const isLate = error === 'context deadline exceeded' || error.endsWith('i/o timeout');
    const why = isLate
      ? 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)'
      : goClientError(error);
    return `${failed}: Get ${goQuote(url)}: ${why}`;
  }
  const { status } = event.body;
  return status >= 200 && status < 300 ? undefined : `${failed}: bad status from ${url}: ${status}`;
}

function finishCheck(
  server: Server,
  service: APIService,
  known: AggregatedApi,
  problem: string | undefined,
): undefined {
  known.open = 0;
  known.round++;
  known.isStale = problem !== undefined;
  known.failures = problem === undefined ? 0 : known.failures + 1;
  const { name } = service.metadata;
  if (problem === undefined) setAvailable(server, service, condition('True', 'Passed', 'all checks passed'));
  else {
    setAvailable(server, service, condition('False', 'FailedDiscoveryCheck', problem));
    klog(
      server.io,
      'E',
      'remote_available_controller.go:462',
      `"Unhandled Error" err="${name} failed with: ${problem}"`,
    );
  }
  checkIn(server, name, Math.min(RESYNC_US, known.failures === 0 ? RESYNC_US : PAUSE_US * 2 ** known.failures));
}

/** Why the Service cannot be called at all: no such Service, port or endpoints. */
function unreachableCondition(me: ApiServer, { namespace, name, port }: ServiceRef): Condition | undefined {
  const service = serviceOf(me, namespace, name);
  const called = `service/${name} in "${namespace}"`;
  if (service === undefined) return condition('False', 'ServiceNotFound', `${called} is not present`);
  if ((service.spec.type ?? 'ClusterIP') !== 'ClusterIP') return undefined;
  const open = service.spec.ports?.find((each) => each.port === port);
  if (open === undefined) return condition('False', 'ServicePortError', `${called} is not listening on port ${port}`);
  if (slicesOf(me, namespace, name).length === 0)
    return condition('False', 'EndpointsNotFound', `cannot find endpointslices for ${called}`);
  if (readyEndpoints(me, namespace, name, open).length > 0) return undefined;
  const message = `endpointslices for ${called} have no addresses with port name ${goQuote(open.name ?? '')}`;
  return condition('False', 'MissingEndpoints', message);
}

function condition(status: 'True' | 'False', reason: string, message: string): Condition {
  return { type: 'Available', status, reason, message };
}

function setAvailable(server: Server, service: APIService, newCondition: Condition): undefined {
  const known = findCondition(service.status?.conditions, 'Available');
  if (
    known?.status === newCondition.status &&
    known.reason === newCondition.reason &&
    known.message === newCondition.message
  )
    return;
  const lastTransitionTime =
    known?.status === newCondition.status && known.lastTransitionTime !== undefined
      ? known.lastTransitionTime
      : formatTime(server.io.wallMs());
  const body = { ...service, status: { conditions: [{ ...newCondition, lastTransitionTime }] } };
  requestSelf(server, { method: 'PUT', path: `${API_SERVICES_PATH}/${service.metadata.name}/status`, body }, SELF);
}
