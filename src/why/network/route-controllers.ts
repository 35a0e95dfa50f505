/** Explains Ingresses that no controller serves, and Gateways and HTTPRoutes that their controller has not accepted. */

import type { IngressNginx } from '../../addons/ingress-nginx/controller.machine.ts';
import { ingressClassOf } from '../../addons/ingress-nginx/ingress-class.ts';
import { isOwnIngress } from '../../addons/traefik/ingress-routers.ts';
import type { Traefik } from '../../addons/traefik/traefik.machine.ts';
import { customObjects, isTrue, objectNamed, objectsOf } from '../../cluster/observe/objects.ts';
import type { Ingress, KubeObject, Pod, Secret } from '../../k8s/api/types.ts';
import { wallMs } from '../../kernel/kernel.ts';
import type { Process } from '../../kernel/state.ts';
import { decodeBase64 } from '../../lib/base64.ts';
import { nameProblem, outOfDate, parseCertificates } from '../../lib/certificates/certificate.ts';
import { type Finding, finding, type Investigation, processesOf } from '../finding.ts';
import { inputOnObject, latest } from '../past-inputs.ts';
import { inputOnOwner } from '../workloads/owners.ts';

const SIMULATED = /^(traefik\.io\/ingress-controller|k8s\.io\/ingress-nginx)$/;
const TRAEFIK_TLS = 'traefik.ingress.kubernetes.io/router.tls';

/** The running controllers that take this Ingress as their own. */
function controllersOf(context: Investigation, ingress: Ingress): readonly Process[] {
  const classes = new Map(objectsOf(context.state, 'ingressclasses').map((each) => [each.metadata.name, each]));
  return [
    ...processesOf(context, 'traefik').filter(({ memory }) => {
      const { options } = memory as Traefik;
      return options !== undefined && isOwnIngress(ingress, classes, options);
    }),
    ...processesOf(context, 'nginx-ingress-controller').filter(({ memory }) => {
      const { options } = memory as IngressNginx;
      return options !== undefined && ingressClassOf(ingress, classes, options).ok;
    }),
  ];
}

/** The pod from which the requests of a route come. */
export function proxyOf(context: Investigation, route: KubeObject): Pod | undefined {
  const [proxy] = route.kind === 'Ingress' ? controllersOf(context, route as Ingress) : processesOf(context, 'traefik');
  return proxy && (objectsOf(context.state, 'pods') as Pod[]).find(({ status }) => status?.podIP === proxy.ip);
}

export function whyIngress(context: Investigation, ingress: Ingress): Finding | undefined {
  const subject = `ingress/${ingress.metadata.name}`;
  const [controller] = controllersOf(context, ingress);
  if (controller !== undefined) return whyNoTls(context, ingress, controller) ?? whyTooLarge(context, ingress);
  const name = ingress.spec.ingressClassName ?? ingress.metadata.annotations?.['kubernetes.io/ingress.class'] ?? '';
  const classes = objectsOf(context.state, 'ingressclasses');
  const own = classes.find(({ metadata }) => metadata.name === name)?.['spec'] as { controller: string } | undefined;
  if (own !== undefined)
    return SIMULATED.test(own.controller) ? finding((words) => words.classIdle(subject, name)) : undefined;
  const others = classes.map(({ metadata }) => metadata.name).join(', ');
  return finding(
    (words) => words.noIngressClass(subject, name, others),
    latest(inputOnOwner(context, ingress), inputOnObject(context, { resource: 'ingressclasses', namespace: '', name })),
  );
}

const RECENT_US = 300_000_000;

/** ingress-nginx has refused an upload since the Ingress was last changed. */
function whyTooLarge(context: Investigation, ingress: Ingress): Finding | undefined {
  const input = inputOnOwner(context, ingress);
  const settings = inputOnObject(context, { resource: 'configmaps', namespace: 'ingress-nginx' });
  const since = Math.max(context.state.now - RECENT_US, latest(input, settings)?.atUs ?? 0);
  const hosts = (ingress.spec.rules ?? []).map(({ host }) => host);
  for (const { host, log } of controllersOf(context, ingress)) {
    for (const { at, text } of context.state.hosts.get(host)?.logs.get(log) ?? []) {
      const [, bytes, server] = (at >= since && /too large body: (\d+) bytes.*server: ([^,:]*)/.exec(text)) || [];
      if (bytes !== undefined && hosts.some((each) => each === undefined || each === server))
        return finding((words) => words.bodyTooLarge(`ingress/${ingress.metadata.name}`, bytes), input);
    }
  }
  return undefined;
}

function whyNoTls(context: Investigation, ingress: Ingress, { program, memory }: Process): Finding | undefined {
  const { namespace = '', annotations } = ingress.metadata;
  const subject = `ingress/${ingress.metadata.name}`;
  const entries = ingress.spec.tls ?? [];
  for (const { secretName: name, hosts = [] } of entries) {
    if (!name) continue;
    const secret = objectNamed(context.state, `secret/${namespace}/${name}`) as Secret | undefined;
    const input = () =>
      latest(inputOnObject(context, { resource: 'secrets', namespace, name }), inputOnOwner(context, ingress));
    if (secret === undefined)
      return finding((words) => words.routeToNowhere(subject, `secret/${name}`, undefined), input());
    const [certificate] = parseCertificates(decodeBase64(secret.data?.['tls.crt'] ?? '') ?? '');
    const names = hosts.filter((host) => !host.startsWith('*'));
    const problem =
      certificate &&
      (outOfDate(certificate, wallMs(context.state, 'laptop')) ??
        names.map((host) => nameProblem(certificate, host)).find(Boolean));
    if (problem) return finding((words) => words.wrongCertificate(subject, name, problem), input());
  }
  if (entries.length === 0 || program !== 'traefik' || annotations?.[TRAEFIK_TLS] === 'true') return undefined;
  if ((memory as Traefik).options?.entryPoints.some(({ isTls }) => isTls) === true) return undefined;
  return finding((words) => words.plainRouter(subject, TRAEFIK_TLS), inputOnOwner(context, ingress));
}

interface Conditions {
  readonly conditions?: readonly {
    readonly type: string;
    readonly status: string;
    readonly reason?: string;
    readonly message?: string;
  }[];
}

/** The first condition of the Gateway API that is not true. Those of listeners and parents say more than the object's own. */
function whyNotAccepted(context: Investigation, object: KubeObject): Finding | undefined {
  const status = (object['status'] ?? {}) as Conditions &
    Partial<Record<'listeners' | 'parents', readonly Conditions[]>>;
  const failed = [...(status.listeners ?? []), ...(status.parents ?? []), status]
    .flatMap(({ conditions = [] }) => conditions)
    .find(({ type, status }) => /^(Accepted|ResolvedRefs|Programmed)$/.test(type) && status !== 'True');
  if (failed === undefined) return undefined;
  const subject = `${object.kind?.toLowerCase()}/${object.metadata.name}`;
  const text = [`${failed.type}=${failed.status} (${failed.reason})`, failed.message].filter(Boolean).join(': ');
  return finding((words) => words.says(subject, text), inputOnOwner(context, object));
}

export function whyGateway(context: Investigation, gateway: KubeObject): Finding | undefined {
  const subject = `gateway/${gateway.metadata.name}`;
  const { gatewayClassName: name } = gateway['spec'] as { readonly gatewayClassName: string };
  const own = customObjects(context.state, 'gatewayclasses').find(({ metadata }) => metadata.name === name);
  if (own !== undefined && !isTrue(own, 'Accepted') && whyNotAccepted(context, own) === undefined) {
    const { controllerName } = own['spec'] as { readonly controllerName: string };
    return finding(
      (words) => words.gatewayIdle(subject, name, controllerName),
      latest(inputOnOwner(context, own), inputOnOwner(context, gateway)),
    );
  }
  if (own !== undefined) return whyNotAccepted(context, own) ?? whyNotAccepted(context, gateway);
  return finding(
    (words) => words.routeToNowhere(subject, `gatewayclass/${name}`, undefined),
    latest(inputOnOwner(context, gateway), inputOnObject(context, { resource: 'gatewayclasses', namespace: '', name })),
  );
}

export const GATEWAYS = 'gateways.gateway.networking.k8s.io';

interface Parent {
  readonly name: string;
  readonly namespace?: string;
  readonly kind?: string;
}

export function whyNotAttached(context: Investigation, route: KubeObject): Finding | undefined {
  const { parentRefs = [] } = route['spec'] as { readonly parentRefs?: readonly Parent[] };
  for (const { name, namespace = route.metadata.namespace ?? '', kind = 'Gateway' } of parentRefs) {
    if (kind !== 'Gateway') continue;
    const gateway = objectNamed(context.state, `${GATEWAYS}/${namespace}/${name}`);
    if (gateway === undefined)
      return finding(
        (words) => words.routeToNowhere(`httproute/${route.metadata.name}`, `gateway/${namespace}/${name}`, undefined),
        latest(inputOnObject(context, { resource: 'gateways', namespace, name }), inputOnOwner(context, route)),
      );
    const cause = whyGateway(context, gateway);
    if (cause !== undefined) return cause;
  }
  return whyNotAccepted(context, route);
}
