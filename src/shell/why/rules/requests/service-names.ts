/** Explains why a name has no address although the Service that it means exists. */

import { lastNslookupFrom, type Way } from '../../../../sim/cluster/observe/requests/ways.ts';
import type { Pod, Service } from '../../../../sim/k8s/api/types.ts';
import { askAddons } from '../../core/addon-rules.ts';
import { type Finding, finding, type Investigation, processOf } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';
import { calledName, inPod, kubectl, placeRef, podOf, shownBy, withoutDomain } from '../../readers/places.ts';
import { addressSetting, changeBehind } from './settings.ts';

export function whyServiceHasNoName(context: Investigation, way: Way, service: Service): Finding | undefined {
  const { name, namespace } = service.metadata;
  const relative = withoutDomain(calledName(way));
  const member = [name, `${name}.${namespace}`].includes(relative) ? undefined : relative.split('.')[0];
  const domain = processOf(context, way.from.host, 'kubelet')?.memory.config?.clusterDomain || 'cluster.local';
  const full = [member, name, namespace, 'svc', domain].filter(Boolean).join('.');
  // A query takes these steps in turn, and only the first that fails has had an effect.
  return (
    whyNotAsked(context, way, full) ??
    whyNotResolved(context, way, full) ??
    context.examine(context, service) ??
    whyNoMember(context, service, member) ??
    whyNoAlias(context, service)
  );
}

/** What the name server that has answered does with this name. */
export function whyNotResolved(context: Investigation, way: Way, name: string): Finding | undefined {
  const { code = '', query } = way.name?.failure ?? {};
  const server = context.state.processes.get(query?.server?.process ?? '');
  if (server === undefined) return undefined;
  const readFile = (path: string) => context.kernel.files.read(server, path);
  return askAddons((addon) => addon.whyNotResolved?.(context, { server, readFile, name, code }));
}

/** None of the caller's queries was for the full name. */
function whyNotAsked(context: Investigation, way: Way, full: string): Finding | undefined {
  const tried = way.name?.failure?.tried ?? [];
  if (tried.length === 0 || [...tried, calledName(way)].includes(full)) return undefined;
  const pod = podOf(context, way.from);
  const setting = addressSetting(context, way, 'host');
  const call = { subject: placeRef(context, way.from), name: calledName(way), where: setting?.where, full };
  const change = changeBehind(context, [way.from]);
  if (!full.startsWith(`${call.name}.`))
    return shownBy(setting?.command, finding({ kind: 'otherFullName', ...call }, change));
  const domain = full.slice(call.name.length + 1);
  if (pod?.spec.dnsPolicy === 'None' && pod.spec.dnsConfig?.searches?.includes(domain) !== true)
    return shownBy(
      inPod(pod, 'cat /etc/resolv.conf'),
      finding({ kind: 'lacksSearchDomain', subject: call.subject, domain }, change),
    );
  const isExact = tried.every((each) => each === call.name);
  if (!isExact) return undefined;
  return lastNslookupFrom(context.state, way.from.ip)?.given === call.name
    ? finding({ kind: 'nslookupAsksExactly', subject: call.subject, name: call.name, full }, change)
    : shownBy(setting?.command, finding({ kind: 'noSearchDomains', ...call }, change));
}

/** A script that waits until `nslookup` of a short name succeeds never ends, although the name resolves. */
export function whyNslookupFails(context: Investigation, pod: Pod): Finding | undefined {
  const { given: name = '', found: full, hasFailed } = lastNslookupFrom(context.state, pod.status?.podIP) ?? {};
  const { initContainers = [], containers } = pod.spec;
  const scripts = [...initContainers, ...containers].map(({ command, args, readinessProbe, startupProbe }) =>
    JSON.stringify([command, args, readinessProbe, startupProbe]),
  );
  if (full === undefined || !hasFailed || !scripts.some((script) => script.includes('nslookup'))) return undefined;
  const subject = refTo(context, pod);
  return finding({ kind: 'nslookupAsksAll', subject, name, full }, lastChangeToOwner(context, pod));
}

/** @param hostname  `db-0` of `db-0.db` */
function whyNoMember(context: Investigation, service: Service, hostname: string | undefined): Finding | undefined {
  if (hostname === undefined || service.spec.selector === undefined) return undefined;
  const { name: subdomain, namespace } = service.metadata;
  const pods = context.objects<Pod>('pods').filter(({ metadata }) => metadata.namespace === namespace);
  const member = pods.find(({ spec }) => spec.hostname === hostname && spec.subdomain === subdomain);
  if (member !== undefined) return context.examine(context, member);
  const near = pods.find(({ metadata, spec }) => (spec.hostname ?? metadata.name) === hostname);
  const found = finding(
    { kind: 'noSuchMember', subject: refTo(context, service), hostname, subdomain },
    near && lastChangeToOwner(context, near),
  );
  return shownBy(near && kubectl('get', near, '-o yaml'), found);
}

function whyNoAlias(context: Investigation, service: Service): Finding | undefined {
  const { type, externalName } = service.spec;
  if (type !== 'ExternalName' || !externalName) return undefined;
  return finding(
    { kind: 'deadAlias', subject: refTo(context, service), target: externalName },
    lastChangeToOwner(context, service),
  );
}
