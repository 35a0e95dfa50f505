/** Explains a call that has reached no server: a wrong address or port, a policy, or a packet that was lost. */

import type { Way } from '../../../../sim/cluster/observe/requests/ways.ts';
import { machineRef } from '../../../../sim/diagnosis/refs.ts';
import type { KubeObject, Pod, Service } from '../../../../sim/k8s/api/types.ts';
import { deepest } from '../../core/deepest.ts';
import { type Finding, finding, type Investigation, remark } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { failedHopOf, isOfPodsPort } from '../../readers/failed-hop.ts';
import { lastChangeToOwner, topOwnerOf } from '../../readers/owners.ts';
import {
  addressOf,
  calledName,
  destinationOf,
  kubectl,
  onMachine,
  placeRef,
  podOf,
  portsOfService,
  serviceMeant,
  serviceNamed,
  serviceOf,
  serviceWithRule,
  shownBy,
  withoutDomain,
} from '../../readers/places.ts';
import { listensOnLoopback, portsOf } from '../../readers/ports.ts';
import { whyNoRules } from '../control-plane/proxy-rules.ts';
import { lastChangeToCni, whyRoutes } from '../network/pod-network.ts';
import { whyUnreachable, whyUnreachableFrom } from '../network/test-packets.ts';
import { whyStopped } from './filters.ts';
import { addressSetting, changeBehind } from './settings.ts';
import { whyNotOnLaptop, whyNoWayToPod } from './way-in.ts';

/** @param route  the Ingress or route that has made a proxy send this call */
export function whyNoConnection(context: Investigation, way: Way, route?: KubeObject): Finding | undefined {
  const called = serviceOf(context, way);
  if (called?.hasPort === false) return wrongServicePort(context, way, called.service);
  const stop = whyStopped(context, way, called?.service);
  return (
    (stop && called === undefined ? whyKeptAddress(context, way) : undefined) ??
    stop ??
    (route && context.examine(context, route)) ??
    whyHostsEntry(context, way) ??
    (called === undefined ? whyNobodyThere(context, way) : whyServiceFails(context, way, called.service)) ??
    whyMachineLacks(context, way) ??
    whyLost(context, way)
  );
}

/** A policy for egress also stops calls to an address that nobody has any more, but opening it would not help. */
function whyKeptAddress(context: Investigation, way: Way): Finding | undefined {
  const found = whyHostsEntry(context, way) ? undefined : whyNobodyThere(context, way);
  return found?.kind === 'staleAddress' ? found : undefined;
}

/** /etc/hosts wins over DNS, so its address for the name of a Service may be another than the Service has. */
function whyHostsEntry(context: Investigation, way: Way): Finding | undefined {
  const { from, ip, asked } = way;
  const pod = podOf(context, from);
  const given = [way.name?.name, 'host' in asked ? asked.host.replace(/:\d+$/, '') : undefined];
  const entries = pod?.spec.hostAliases?.filter((alias) => alias.ip === ip).flatMap(({ hostnames = [] }) => hostnames);
  const name = entries?.find((each) => given.includes(each)) ?? (way.name === undefined ? entries?.[0] : undefined);
  if (pod === undefined || name === undefined) return undefined;
  const service = serviceNamed(context.objects<Service>('services'), withoutDomain(name), pod.metadata.namespace ?? '');
  if (service?.spec.clusterIP === ip) return undefined;
  const owner = topOwnerOf(context, pod);
  const found = finding(
    {
      kind: 'hostsEntry',
      subject: placeRef(context, from),
      name,
      ip,
      owner: refTo(context, owner),
      service: service && refTo(context, service),
    },
    lastChangeToOwner(context, pod),
  );
  return shownBy(kubectl('get', owner, '-o yaml'), found);
}

function wrongServicePort(context: Investigation, way: Way, service: Service): Finding {
  const setting = addressSetting(context, way, 'port');
  const found = finding(
    {
      kind: 'callsOtherPort',
      subject: placeRef(context, way.from),
      service: refTo(context, service),
      port: way.port,
      where: setting?.where,
      ports: portsOfService(service),
    },
    changeBehind(context, [way.from], lastChangeToOwner(context, service)),
  );
  return shownBy(setting?.command ?? kubectl('get', service), found);
}

function whyServiceFails(context: Investigation, way: Way, service: Service): Finding | undefined {
  const { from, ip } = way;
  if (from.host === 'laptop' && ip === service.spec.clusterIP)
    return shownBy(
      kubectl('get', service),
      finding({ kind: 'clusterIpOutside', subject: machineRef(from.host), ip, service: refTo(context, service) }),
    );
  const pod = podOf(context, from);
  // A broken Service also loses packets, so test packets count only if it is sound.
  return (
    context.examine(context, service) ??
    whyMachineLacks(context, way) ??
    (pod && whyUnreachableFrom(context, pod, service)) ??
    whyUnreachable(context, service) ??
    whyPodRefuses(context, way)
  );
}

function whyNobodyThere(context: Investigation, way: Way): Finding | undefined {
  if (way.ip === '127.0.0.1' && way.from.pod !== undefined) return callsItself(context, way);
  const host = way.ip === '127.0.0.1' ? way.from.host : context.state.hostByIp.get(way.ip);
  const { pod, port } = destinationOf(context, way);
  const failed = way.packet && failedHopOf(way.packet.trip);
  if (pod !== undefined && way.from.host === 'laptop' && failed?.lost.host === 'laptop')
    return whyNoWayToPod(context, pod, port);
  if (pod !== undefined) return whyPodRefuses(context, way);
  return host === undefined ? whyNoSuchAddress(context, way) : whyMachineRefuses(context, way, host);
}

function callsItself(context: Investigation, way: Way): Finding {
  const { from, port } = way;
  const pod = podOf(context, from);
  const setting = addressSetting(context, way, 'host');
  const service = context
    .objects<Service>('services')
    .find(
      ({ metadata, spec }) =>
        metadata.namespace === from.pod?.namespace && spec.ports?.some((each) => each.port === port),
    );
  const ports = pod === undefined ? '' : portsOf(context, pod).join(', ');
  const found = finding(
    {
      kind: 'callsItself',
      subject: placeRef(context, from),
      port,
      where: setting?.where,
      ports,
      service: service && refTo(context, service),
    },
    changeBehind(context, [from]),
  );
  return shownBy(setting?.command, found);
}

function whyPodRefuses(context: Investigation, way: Way): Finding | undefined {
  const { pod, port } = destinationOf(context, way);
  if (pod === undefined || !isRefused(way)) return pod && context.examine(context, pod);
  const ports = portsOf(context, pod).join(', ');
  const setting = way.packet?.translation === undefined ? addressSetting(context, way, 'port') : undefined;
  const change = changeBehind(context, [way.from], lastChangeToOwner(context, pod));
  if (listensOnLoopback(context, pod, port))
    return finding({ kind: 'onlyLoopback', subject: refTo(context, pod), port }, lastChangeToOwner(context, pod));
  const found = finding(
    {
      kind: 'callsPodPort',
      subject: placeRef(context, way.from),
      pod: refTo(context, pod),
      port,
      where: setting?.where,
      ports,
    },
    unmappedPort(context, way),
    change,
  );
  return (ports === '' ? context.examine(context, pod) : undefined) ?? shownBy(setting?.command, found);
}

/** The name of a headless Service leads straight to a pod, so its targetPort has no effect. */
function unmappedPort(context: Investigation, way: Way): Finding | undefined {
  const { port } = way;
  const service = serviceMeant(context, way);
  const target = service?.spec.ports?.find((each) => each.port === port)?.targetPort ?? port;
  if (service?.spec.clusterIP !== 'None' || target === port) return undefined;
  return remark({ kind: 'mapsNoPorts', subject: refTo(context, service), port, target: String(target) });
}

/** `kubectl port-forward` connects inside the pod, so its call has no packet. */
function isRefused({ packet, answer }: Way): boolean {
  return packet === undefined ? answer?.error?.endsWith('connection refused') === true : packet.outcome === 'refused';
}

function whyMachineRefuses(context: Investigation, way: Way, host: string): Finding | undefined {
  const node = context.objects('nodes').find(({ metadata }) => metadata.name === host);
  const broken = node && context.examine(context, node);
  if (broken !== undefined || (way.packet?.outcome ?? 'refused') !== 'refused') return broken;
  if (context.state.listeners.has(`${host}@127.0.0.1:${way.port}`))
    return shownBy(
      onMachine(host, 'sudo ss -ltnp'),
      finding({ kind: 'onlyLoopback', subject: machineRef(host), port: way.port }),
    );
  if (host === 'laptop' && way.from.host === host) return whyNotOnLaptop(context, way.port);
  const services = context.objects<Service>('services');
  const ports = services.flatMap(({ metadata, spec }) =>
    (spec.ports ?? []).flatMap(({ port, nodePort }) =>
      nodePort ? { port, text: `${nodePort} (service/${metadata.name})` } : [],
    ),
  );
  const open = [...ports.filter(({ port }) => port === way.port), ...ports.filter(({ port }) => port !== way.port)];
  const list =
    node === undefined
      ? ''
      : open
          .slice(0, MAX_PORTS)
          .map(({ text }) => text)
          .join(', ');
  const found = finding(
    { kind: 'closedPort', subject: machineRef(host), port: way.port, nodePorts: list },
    whyNoProxyThere(context, way),
  );
  return shownBy('kubectl get services -A', found);
}

const MAX_PORTS = 3;

/** The pod that should have the host port. */
function whyNoProxyThere(context: Investigation, { port }: Way): Finding | undefined {
  const pods = context
    .objects<Pod>('pods')
    .filter(({ spec }) => spec.containers.some(({ ports = [] }) => ports.some(({ hostPort }) => hostPort === port)));
  return deepest(...pods.map((pod) => context.examine(context, pod)));
}

/** An address that the caller has looked up once, or was given, outlives the pod or Service that had it. */
function whyNoSuchAddress(context: Investigation, way: Way): Finding | undefined {
  const { from, ip, name } = way;
  const [label, namespace = from.pod?.namespace] = withoutDomain(calledName(way)).split('.');
  const service = context
    .objects<Service>('services')
    .find(({ metadata }) => metadata.name === label && metadata.namespace === namespace);
  const setting = addressSetting(context, way, 'host');
  const caller = placeRef(context, from);
  if (name === undefined || service === undefined || service.spec.type === 'ExternalName') {
    const isRoutable = way.packet?.translation === undefined && from.pod !== undefined;
    const found = finding(
      { kind: 'callsNobody', subject: caller, address: addressOf(way), ip, where: setting?.where },
      changeBehind(context, [from]),
    );
    return isRoutable ? shownBy(setting?.command ?? 'kubectl get services,pods -A -o wide', found) : undefined;
  }
  const now = service.spec.clusterIP === 'None' ? '' : (service.spec.clusterIP ?? '');
  return shownBy(
    kubectl('get', service),
    finding({
      kind: 'staleAddress',
      subject: caller,
      name: calledName(way),
      old: ip,
      service: refTo(context, service),
      now,
    }),
  );
}

/** The rules for one machine know why it lacks a route, or the rule of a Service. */
function whyMachineLacks(context: Investigation, way: Way): Finding | undefined {
  const service = serviceWithRule(context, way);
  const failed = way.packet && failedHopOf(way.packet.trip, service);
  if (failed === undefined) return undefined;
  if (failed.cause === undefined) return service && whyNoRules(context, service);
  const isUnrouted = failed.cause.kind === 'onlyDefaultRoute' || failed.cause.kind === 'forwardingOff';
  return isUnrouted ? whyRoutes(context, failed.lost.host)[0] : undefined;
}

export function whyLost(context: Investigation, way: Way): Finding | undefined {
  const lost = way.packet && failedHopOf(way.packet.trip, serviceWithRule(context, way))?.lost;
  if (lost === undefined) return undefined;
  const [subject, to] = [placeRef(context, way.from), { type: 'address', name: way.ip } as const];
  return finding(
    { kind: 'unreachable', subject, to, port: way.port, ...lost },
    isOfPodsPort(lost) ? lastChangeToCni(context, lost.host) : context.lastChangeToMachine(lost.host),
  );
}
