/** Explains requests and listeners that miss Traefik's entry points, and requests that miss a condition of a router. */

import { isHttpRequest } from '../../apps/shared/server.ts';
import { type DiagnosisContext, type ProcessWith, type ProxiedRequest, runsIn } from '../../diagnosis/diagnosis.ts';
import { type Finding, finding } from '../../diagnosis/finding.ts';
import { matchesSelector, selectorOfMap } from '../../k8s/api/selector.ts';
import type { KubeObject, Pod, Service } from '../../k8s/api/types.ts';
import { integer, objects, text } from '../../lib/fields.ts';
import type { EntryPoint } from './options.ts';
import { type Router, routerFor } from './routers.ts';
import type { Traefik } from './traefik.machine.ts';

type Proxy = ProcessWith<Traefik>;

/** Traefik's own API answers on the first, and the second is for Prometheus. */
const INTERNAL = ['traefik', 'metrics'];

export function whyNoRouter(
  context: DiagnosisContext,
  { server, sent: { body, tls } }: ProxiedRequest,
  nearest?: KubeObject,
): Finding | undefined {
  const proxy = context.processes<Traefik>('traefik').find(({ id }) => id === server?.process);
  const points = proxy?.memory.options?.entryPoints ?? [];
  const called = points.find(({ port }) => port === server?.port);
  if (proxy === undefined || called === undefined || !isHttpRequest(body)) return undefined;
  const routers = proxy.memory.routers.filter(({ source }) => nearest === undefined || source === sourceOf(nearest));
  const [match] = [called, ...points].flatMap((point) =>
    [false, true].flatMap((isTls) => {
      const router = routerFor(routers, body, point.name, isTls);
      return router === undefined ? [] : { router, point };
    }),
  );
  if (match === undefined) return nearest && whyNoMatch(context, nearest, routers, body.path);
  const { router, point } = match;
  const route = routesIn(context).find((each) => sourceOf(each) === router.source);
  if (route === undefined) return undefined;
  const subject = context.refTo(route);
  if (point === called)
    return router.isTls === (tls !== undefined)
      ? undefined
      : finding({ kind: 'otherScheme', subject, isTls: router.isTls });
  const [ports, way] = [{ port: point.port, called: called.port }, wayTo(context, proxy, point, router.isTls)];
  const [attached] = listenersOf(context, route).filter(({ listener }) => integer(listener, 'port') === point.port);
  if (attached === undefined)
    return finding({ kind: 'otherEntryPoint', subject, entryPoint: point.name, ...ports }, way);
  const { gateway, listener } = attached;
  return finding(
    {
      kind: 'otherListener',
      subject: context.refTo(gateway),
      route: subject,
      listener: text(listener, 'name'),
      ...ports,
    },
    way,
  );
}

function sourceOf({ kind, metadata }: KubeObject): string {
  return `${kind.toLowerCase()}/${metadata.namespace}/${metadata.name}`;
}

function routesIn(context: DiagnosisContext): readonly KubeObject[] {
  return [
    ...context.objects('ingresses'),
    ...['httproutes', 'ingressroutes'].flatMap((kind) => context.customObjects(kind)),
  ];
}

function listenersOf(context: DiagnosisContext, route: KubeObject) {
  const isParent = ({ metadata }: KubeObject) =>
    objects(route, 'spec', 'parentRefs').some(
      ({ name, namespace = route.metadata.namespace }) => name === metadata.name && namespace === metadata.namespace,
    );
  return context
    .customObjects('gateways.gateway.networking.k8s.io')
    .filter(isParent)
    .flatMap((gateway) => objects(gateway, 'spec', 'listeners').map((listener) => ({ gateway, listener })));
}

/** What a route asks of a request besides its path. Its hosts may be those of its listener. */
function whyNoMatch(
  context: DiagnosisContext,
  route: KubeObject,
  routers: readonly Router[],
  path: string,
): Finding | undefined {
  const router = routers.find((each) => each.problem === '' && path.startsWith(each.path.value));
  if (router === undefined) return undefined;
  const { hosts, method, headers, query } = router;
  const conditions = [
    ...(hosts.length > 0 ? [`Host: ${hosts.join(' | ')}`] : []),
    ...(method === undefined ? [] : [`method ${method}`]),
    ...headers.map(({ name, value }) => `${name}: ${value}`),
    ...query.map(({ name, value }) => `?${name}=${value}`),
  ];
  if (conditions.length === 0) return undefined;
  const isOfListener = listenersOf(context, route).some(({ listener }) => hosts.includes(text(listener, 'hostname')));
  return finding(
    { kind: 'asksMore', subject: context.refTo(route), conditions: conditions.join(', '), isOfListener },
    context.lastChangeToOwner(route),
  );
}

/** The port of a Service that leads to an entry point. */
function wayTo(context: DiagnosisContext, proxy: Proxy, { port }: EntryPoint, isTls: boolean): Finding {
  const way = servicePortsOf(context, proxy).find(({ target }) => target === port);
  const said = finding(
    way === undefined
      ? { kind: 'portUnpublished', port }
      : { kind: 'portPublished', subject: context.refTo(way.service), port: way.port, isTls },
  );
  return { ...said, isRemark: true };
}

function servicePortsOf(context: DiagnosisContext, proxy: Proxy) {
  const pod = context.objects<Pod>('pods').find((each) => runsIn(proxy, each));
  const named = (pod?.spec.containers ?? []).flatMap(({ ports }) => ports ?? []);
  return context
    .objects<Service>('services')
    .filter(({ metadata, spec }) => metadata.namespace === pod?.metadata.namespace && spec.selector !== undefined)
    .filter(({ spec }) => matchesSelector(selectorOfMap(spec.selector), pod?.metadata.labels))
    .flatMap((service) =>
      (service.spec.ports ?? []).map(({ port, targetPort = port }) => ({
        service,
        port,
        target: named.find(({ name }) => name === targetPort)?.containerPort ?? targetPort,
      })),
    );
}

/** A listener names a port in Traefik's pod, which need not be the port of its Service. */
export function whyNoEntryPoint(context: DiagnosisContext, gateway: KubeObject): Finding | undefined {
  const [proxy] = context.processes<Traefik>('traefik');
  const refused = objects(gateway, 'status', 'listeners').find((each) =>
    objects(each, 'conditions').some(({ reason }) => reason === 'PortUnavailable'),
  );
  const listener = objects(gateway, 'spec', 'listeners').find(({ name }) => name === refused?.['name']);
  if (proxy === undefined || listener === undefined) return undefined;
  const port = integer(listener, 'port');
  const usable = (proxy.memory.options?.entryPoints ?? []).filter(
    ({ name, isTls }) => !INTERNAL.includes(name) && !(isTls && listener['protocol'] === 'HTTP'),
  );
  const behind = servicePortsOf(context, proxy).find((each) => each.port === port && each.target !== port);
  return finding(
    {
      kind: 'noEntryPoint',
      subject: context.refTo(gateway),
      listener: text(listener, 'name'),
      port,
      usable: usable.map((each) => `${each.port} (${each.name})`).join(', '),
      isOfService: behind !== undefined,
    },
    context.lastChangeToOwner(gateway),
  );
}
