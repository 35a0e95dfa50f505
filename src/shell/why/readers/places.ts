/** Finds the objects behind the processes and addresses of a way, and the commands that show them. */

import { customObjects, objectNamed } from '../../../sim/cluster/observe/objects.ts';
import type { Asked, Place, Way } from '../../../sim/cluster/observe/requests/ways.ts';
import { componentRef, machineRef, type ObjectRef, objectRef, type Ref } from '../../../sim/diagnosis/refs.ts';
import type { Ingress, KubeObject, Pod, Service } from '../../../sim/k8s/api/types.ts';
import { joinHostPort, splitHostPort } from '../../../sim/lib/address.ts';
import { type Finding, type Investigation, nameOf, nodeOfMachine } from '../core/finding.ts';
import { objectOf, refTo } from '../core/object-refs.ts';
import { type FailedHop, failedHopOf } from './failed-hop.ts';

export const PORT_FORWARD = 'kubectl port-forward';

export function placeRef(context: Investigation, { pod, host, program }: Place): Ref {
  if (program === PORT_FORWARD) return componentRef(program);
  return pod === undefined ? machineRef(host) : podRef(context, pod);
}

/** If the pod is gone, the Event of its creation still names its owner. */
export function podRef(context: Investigation, { namespace, name }: { namespace: string; name: string }): ObjectRef {
  const ref = objectRef('Pod', namespace, name);
  const pod = objectOf(context.state, ref);
  if (pod !== undefined) return refTo(context, pod);
  const creator = context
    .objects<KubeObject & { readonly involvedObject: { kind: string; name: string } }>('events')
    .find(
      ({ metadata, message }) => metadata.namespace === namespace && message === `Created pod: ${name}`,
    )?.involvedObject;
  const owner = creator && objectOf(context.state, objectRef(creator.kind, namespace, creator.name));
  if (owner === undefined) return ref;
  return { ...ref, family: refTo(context, owner).family ?? `${owner.kind}/${owner.metadata.name}` };
}

export function podOf({ state }: Investigation, { pod }: Place): Pod | undefined {
  return pod && (objectNamed(state, `pod/${pod.namespace}/${pod.name}`) as Pod | undefined);
}

export function podAt(context: Investigation, ip: string): Pod | undefined {
  return context
    .objects<Pod>('pods')
    .find(
      ({ spec, status }) => !spec.hostNetwork && status?.podIP === ip && !/Succeeded|Failed/.test(status.phase ?? ''),
    );
}

/** The pod and port to which the packet went, after the node had changed its destination. */
export function destinationOf(
  context: Investigation,
  way: Way,
): { readonly pod: Pod | undefined; readonly port: number } {
  const { ip, port } = way.packet?.translation ?? way.packet ?? way;
  return { pod: way.server === undefined ? podAt(context, ip) : podOf(context, way.server), port };
}

export interface CalledService {
  readonly service: Service;
  readonly hasPort: boolean;
}

/** The Service that has the address: as its cluster IP, its external address or its node port. */
export function serviceOf(context: Investigation, { ip, port, from, packet }: Way): CalledService | undefined {
  const services = context.objects<Service>('services');
  const host = ip === '127.0.0.1' && !from.ownNetwork ? from.host : context.state.hostByIp.get(ip);
  // A machine keeps the rules of kube-proxy after its Node is deleted.
  const isNode =
    host !== undefined &&
    (packet?.translation !== undefined ||
      objectNamed(context.state, `node/${nodeOfMachine(context, host)}`) !== undefined);
  const byNodePort = isNode
    ? services.find(({ spec }) => spec.ports?.some(({ nodePort }) => nodePort === port))
    : undefined;
  if (byNodePort !== undefined) return { service: byNodePort, hasPort: true };
  const owners = services
    .filter((service) => addressesOf(service).includes(ip))
    .map((service) => ({ service, hasPort: service.spec.ports?.some((each) => each.port === port) === true }));
  return owners.find(({ hasPort }) => hasPort) ?? (host === undefined ? owners[0] : undefined);
}

/** The Service of `api`, `api.shop` or `db-0.db`, for a pod in this namespace. */
export function serviceNamed(services: readonly Service[], name: string, own: string): Service | undefined {
  const labels = name.split('.');
  const is = ({ metadata }: Service, [service, namespace = own, more]: readonly string[]) =>
    metadata.name === service && metadata.namespace === namespace && more === undefined;
  return services.find((each) => is(each, labels) || (each.spec.clusterIP === 'None' && is(each, labels.slice(1))));
}

function addressesOf({ spec, status }: Service): readonly (string | null | undefined)[] {
  const external = status?.loadBalancer?.ingress?.map(({ ip }) => ip) ?? [];
  return [spec.clusterIP, ...(spec.clusterIPs ?? []), ...(spec.externalIPs ?? []), ...external];
}

export function portsOfService({ spec }: Service): string {
  return [...new Set(spec.ports?.map(({ port }) => port))].join(', ');
}

/** The Ingress or route that a proxy has chosen; of an Ingress, only the chosen rule. */
export function routeOf({ state }: Investigation, { route, asked }: Way): KubeObject | undefined {
  const [kind = '', namespace, name] = route?.object?.split('/') ?? [];
  if (name === undefined) return undefined;
  if (kind === 'ingress') {
    const ingress = objectNamed(state, `ingress/${namespace}/${name}`);
    return ingress && partFor(ingress, asked, route?.path);
  }
  return customObjects(state, `${kind}s`).find(
    ({ metadata }) => metadata.namespace === namespace && metadata.name === name,
  );
}

/** An Ingress without the rules and certificates that a request does not use, because their faults do not explain it. */
export function partFor(route: KubeObject, asked: Asked, rulePath: string | undefined): KubeObject {
  if (!isIngress(route) || !('path' in asked)) return route;
  const rules = (route.spec.rules ?? [])
    .filter(({ host }) => coversHost(host ?? '', asked.host))
    .map((rule) => ({
      ...rule,
      http: { paths: (rule.http?.paths ?? []).filter(({ path }) => (path ?? '/') === rulePath) },
    }));
  if (rules.every(({ http }) => http.paths.length === 0)) return route;
  const { ingressClassName, tls } = route.spec;
  return { ...route, spec: { ingressClassName, rules, tls: asked.protocol === 'https' ? tls : [] } };
}

function isIngress(object: KubeObject): object is Ingress {
  return object.kind === 'Ingress';
}

/** @param own  the host of a rule; '' for any */
export function coversHost(own: string, header: string): boolean {
  const { host } = splitHostPort(header);
  return ['', host, host.replace(/^[^.]+/, '*')].includes(own);
}

/** What the caller was told to call: `api:8080`. */
export function addressOf(way: Way): string {
  const { ip, port } = way;
  const host = calledName(way) || (ip === '127.0.0.1' ? 'localhost' : ip);
  return port === 0 ? host : joinHostPort(host, port);
}

/** '' for an address. The record has the search domain with which a name was found, so that is removed. A rejected name stays as it is. */
export function calledName({ name: lookup, from: { pod } }: Way): string {
  const name = lookup?.name.replace(/\.$/, '') ?? '';
  if (pod === undefined || lookup?.failure?.code) return name;
  const domain = [`.${pod.namespace}.svc.cluster.local`, '.svc.cluster.local'].find((each) => name.endsWith(each));
  return domain === undefined ? name : name.slice(0, -domain.length);
}

/** `api.shop`, also if the domain after it is wrong or incomplete. */
export function withoutDomain(name: string): string {
  return name.replace(/\.svc(\.(?!svc\b)[^.]*)*$|\.cluster\.local\.?$/, '');
}

/** The Service that the name of a call means. */
export function serviceMeant(context: Investigation, way: Way): Service | undefined {
  return serviceNamed(
    context.objects<Service>('services'),
    withoutDomain(calledName(way)),
    way.from.pod?.namespace ?? '',
  );
}

/** `GET http://api:8080/orders`, `postgres://db:5432/shop` */
export function describeRequest(way: Way): string {
  const { asked } = way;
  const address = addressOf(way);
  if ('path' in asked) {
    const isNamed = way.from.pod === undefined && asked.host !== '';
    const place = (isNamed ? joinHostPort(splitHostPort(asked.host).host, way.port) : address).replace(
      asked.protocol === 'http' ? /:80$/ : /:443$/,
      '',
    );
    return `${asked.method} ${asked.protocol}://${place}${asked.path}`;
  }
  return 'database' in asked ? `${asked.protocol}://${address}${asked.database && `/${asked.database}`}` : address;
}

/** `kubectl logs pod/web -n shop` */
export function kubectl(verb: string, object: KubeObject, rest = ''): string {
  const { namespace = 'default' } = object.metadata;
  return [`kubectl ${verb} ${nameOf(object)}`, namespace === 'default' ? '' : `-n ${namespace}`, rest]
    .filter(Boolean)
    .join(' ');
}

/** Few images have network tools, so the command brings its own. */
export function inPod(pod: Pod, command: string, image = 'busybox'): string {
  return kubectl('debug', pod, `-qi --image=${image} -- ${command}`);
}

export function onMachine(host: string, command: string): string {
  return host === 'laptop' ? command.replace(/^sudo /, '') : `ssh ${host} ${command}`;
}

/** Adds the command that shows what a finding says. */
export function shownBy(command: string | undefined, found: Finding): Finding {
  return command === undefined ? found : { ...found, command };
}

/** The Service that was called, if the caller's machine should have a rule for it. */
export function serviceWithRule(context: Investigation, way: Way): Ref | undefined {
  const called = serviceOf(context, way);
  const isNode = objectNamed(context.state, `node/${nodeOfMachine(context, way.from.host)}`) !== undefined;
  return isNode && called?.hasPort === true ? refTo(context, called.service) : undefined;
}

/** The interface that is too narrow, if the connection has opened and its caller has waited in vain. */
export function narrowHopOf({ answer, packet }: Way): FailedHop | undefined {
  return packet?.outcome === 'delivered' && answer?.isFromServer !== true ? failedHopOf(packet.trip) : undefined;
}
