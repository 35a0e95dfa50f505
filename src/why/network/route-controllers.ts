/** Explains Ingresses that no controller serves, and Gateways and HTTPRoutes that their controller has not accepted. */

import type { IngressNginx } from '../../addons/ingress-nginx/controller.machine.ts';
import { ingressClassOf } from '../../addons/ingress-nginx/ingress-class.ts';
import { isOwnIngress } from '../../addons/traefik/ingress-routers.ts';
import type { Traefik } from '../../addons/traefik/traefik.machine.ts';
import { customObjects, isTrue, objectNamed, objectsOf } from '../../cluster/observe/objects.ts';
import { nameProblem, outOfDate, parseCertificates } from '../../k8s/api/certificates/certificate.ts';
import type { Ingress, KubeObject, Pod, Secret } from '../../k8s/api/types.ts';
import { wallMs } from '../../kernel/kernel.ts';
import type { Process } from '../../kernel/state.ts';
import { decodeBase64 } from '../../lib/base64.ts';
import { type Case, type Finding, finding, processesOf } from '../finding.ts';
import { inputOnObject, latest } from '../past-inputs.ts';
import { inputOnOwner } from '../workloads/owners.ts';

const SIMULATED = /^(traefik\.io\/ingress-controller|k8s\.io\/ingress-nginx)$/;
const TRAEFIK_TLS = 'traefik.ingress.kubernetes.io/router.tls';

/** The running controllers that take this Ingress as their own. */
function controllersOf(the: Case, ingress: Ingress): readonly Process[] {
  const classes = new Map(objectsOf(the.state, 'ingressclasses').map((each) => [each.metadata.name, each]));
  return [
    ...processesOf(the, 'traefik').filter(({ memory }) => {
      const { options } = memory as Traefik;
      return options !== undefined && isOwnIngress(ingress, classes, options);
    }),
    ...processesOf(the, 'nginx-ingress-controller').filter(({ memory }) => {
      const { options } = memory as IngressNginx;
      return options !== undefined && ingressClassOf(ingress, classes, options).ok;
    }),
  ];
}

/** The pod from which the requests of a route come. */
export function proxyOf(the: Case, route: KubeObject): Pod | undefined {
  const [proxy] = route.kind === 'Ingress' ? controllersOf(the, route as Ingress) : processesOf(the, 'traefik');
  return proxy && (objectsOf(the.state, 'pods') as Pod[]).find(({ status }) => status?.podIP === proxy.ip);
}

export function whyIngress(the: Case, ingress: Ingress): Finding | undefined {
  const subject = `ingress/${ingress.metadata.name}`;
  const [controller] = controllersOf(the, ingress);
  if (controller !== undefined) return whyNoTls(the, ingress, controller) ?? whyTooLarge(the, ingress);
  const name = ingress.spec.ingressClassName ?? ingress.metadata.annotations?.['kubernetes.io/ingress.class'] ?? '';
  const classes = objectsOf(the.state, 'ingressclasses');
  const own = classes.find(({ metadata }) => metadata.name === name)?.['spec'] as { controller: string } | undefined;
  if (own !== undefined)
    return SIMULATED.test(own.controller) ? finding((words) => words.classIdle(subject, name)) : undefined;
  const others = classes.map(({ metadata }) => metadata.name).join(', ');
  return finding(
    (words) => words.noIngressClass(subject, name, others),
    latest(inputOnOwner(the, ingress), inputOnObject(the, { resource: 'ingressclasses', namespace: '', name })),
  );
}

const RECENT_US = 300_000_000;

/** ingress-nginx has refused an upload since the Ingress was last changed. */
function whyTooLarge(the: Case, ingress: Ingress): Finding | undefined {
  const input = inputOnOwner(the, ingress);
  const settings = inputOnObject(the, { resource: 'configmaps', namespace: 'ingress-nginx' });
  const since = Math.max(the.state.now - RECENT_US, latest(input, settings)?.atUs ?? 0);
  const hosts = (ingress.spec.rules ?? []).map(({ host }) => host);
  for (const { host, log } of controllersOf(the, ingress)) {
    for (const { at, text } of the.state.hosts.get(host)?.logs.get(log) ?? []) {
      const [, bytes, server] = (at >= since && /too large body: (\d+) bytes.*server: ([^,:]*)/.exec(text)) || [];
      if (bytes !== undefined && hosts.some((each) => each === undefined || each === server))
        return finding((words) => words.bodyTooLarge(`ingress/${ingress.metadata.name}`, bytes), input);
    }
  }
  return undefined;
}

function whyNoTls(the: Case, ingress: Ingress, { program, memory }: Process): Finding | undefined {
  const { namespace = '', annotations } = ingress.metadata;
  const subject = `ingress/${ingress.metadata.name}`;
  const entries = ingress.spec.tls ?? [];
  for (const { secretName: name, hosts = [] } of entries) {
    if (!name) continue;
    const secret = objectNamed(the.state, `secret/${namespace}/${name}`) as Secret | undefined;
    const input = () =>
      latest(inputOnObject(the, { resource: 'secrets', namespace, name }), inputOnOwner(the, ingress));
    if (secret === undefined)
      return finding((words) => words.routeToNowhere(subject, `secret/${name}`, undefined), input());
    const [certificate] = parseCertificates(decodeBase64(secret.data?.['tls.crt'] ?? '') ?? '');
    const names = hosts.filter((host) => !host.startsWith('*'));
    const problem =
      certificate &&
      (outOfDate(certificate, wallMs(the.state, 'laptop')) ??
        names.map((host) => nameProblem(certificate, host)).find(Boolean));
    if (problem) return finding((words) => words.wrongCertificate(subject, name, problem), input());
  }
  if (entries.length === 0 || program !== 'traefik' || annotations?.[TRAEFIK_TLS] === 'true') return undefined;
  if ((memory as Traefik).options?.entryPoints.some(({ isTls }) => isTls) === true) return undefined;
  return finding((words) => words.plainRouter(subject, TRAEFIK_TLS), inputOnOwner(the, ingress));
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
function whyNotAccepted(the: Case, object: KubeObject): Finding | undefined {
  const status = (object['status'] ?? {}) as Conditions &
    Partial<Record<'listeners' | 'parents', readonly Conditions[]>>;
  const failed = [...(status.listeners ?? []), ...(status.parents ?? []), status]
    .flatMap(({ conditions = [] }) => conditions)
    .find(({ type, status }) => /^(Accepted|ResolvedRefs|Programmed)$/.test(type) && status !== 'True');
  if (failed === undefined) return undefined;
  const subject = `${object.kind?.toLowerCase()}/${object.metadata.name}`;
  const text = [`${failed.type}=${failed.status} (${failed.reason})`, failed.message].filter(Boolean).join(': ');
  return finding((words) => words.says(subject, text), inputOnOwner(the, object));
}

export function whyGateway(the: Case, gateway: KubeObject): Finding | undefined {
  const subject = `gateway/${gateway.metadata.name}`;
  const { gatewayClassName: name } = gateway['spec'] as { readonly gatewayClassName: string };
  const own = customObjects(the.state, 'gatewayclasses').find(({ metadata }) => metadata.name === name);
  if (own !== undefined && !isTrue(own, 'Accepted') && whyNotAccepted(the, own) === undefined) {
    const { controllerName } = own['spec'] as { readonly controllerName: string };
    return finding(
      (words) => words.gatewayIdle(subject, name, controllerName),
      latest(inputOnOwner(the, own), inputOnOwner(the, gateway)),
    );
  }
  if (own !== undefined) return whyNotAccepted(the, own) ?? whyNotAccepted(the, gateway);
  return finding(
    (words) => words.routeToNowhere(subject, `gatewayclass/${name}`, undefined),
    latest(inputOnOwner(the, gateway), inputOnObject(the, { resource: 'gatewayclasses', namespace: '', name })),
  );
}

export const GATEWAYS = 'gateways.gateway.networking.k8s.io';

interface Parent {
  readonly name: string;
  readonly namespace?: string;
  readonly kind?: string;
}

export function whyNotAttached(the: Case, route: KubeObject): Finding | undefined {
  const { parentRefs = [] } = route['spec'] as { readonly parentRefs?: readonly Parent[] };
  for (const { name, namespace = route.metadata.namespace ?? '', kind = 'Gateway' } of parentRefs) {
    if (kind !== 'Gateway') continue;
    const gateway = objectNamed(the.state, `${GATEWAYS}/${namespace}/${name}`);
    if (gateway === undefined)
      return finding(
        (words) => words.routeToNowhere(`httproute/${route.metadata.name}`, `gateway/${namespace}/${name}`, undefined),
        latest(inputOnObject(the, { resource: 'gateways', namespace, name }), inputOnOwner(the, route)),
      );
    const cause = whyGateway(the, gateway);
    if (cause !== undefined) return cause;
  }
  return whyNotAccepted(the, route);
}
