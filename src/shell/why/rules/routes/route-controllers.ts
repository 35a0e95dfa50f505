/** Explains Ingresses that no controller serves, and Gateways and HTTPRoutes that their controller has not accepted. */

import { customObjects, isTrue, objectNamed, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import { objectRef } from '../../../../sim/diagnosis/refs.ts';
import type { Ingress, KubeObject, Pod, Secret } from '../../../../sim/k8s/api/types.ts';
import { wallMs } from '../../../../sim/kernel/kernel.ts';
import type { Process } from '../../../../sim/kernel/state.ts';
import { decodeBase64 } from '../../../../sim/lib/base64.ts';
import { nameProblem, outOfDate, parseCertificates } from '../../../../sim/lib/certificates/certificate.ts';
import { lastChangeToObject } from '../../changes/past-inputs.ts';
import { askAddonsAbout, ROUTE_CONTROLLERS } from '../../core/addon-rules.ts';
import { deepest } from '../../core/deepest.ts';
import { type Finding, finding, type Investigation } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';
import { type Gateway, type ParentReference, whyNotAllowed } from './listeners.ts';

/** The running controllers that take this route as their own. */
function controllersOf(context: Investigation, route: KubeObject): readonly Process[] {
  return ROUTE_CONTROLLERS.flatMap(({ serving }) => serving(context, route));
}

/** The pod from which the requests of a route come. */
export function proxyOf(context: Investigation, route: KubeObject): Pod | undefined {
  const [proxy] = controllersOf(context, route);
  return proxy && (objectsOf(context.state, 'pods') as Pod[]).find(({ status }) => status?.podIP === proxy.ip);
}

export function whyIngress(context: Investigation, ingress: Ingress): Finding | undefined {
  const subject = refTo(context, ingress);
  if (controllersOf(context, ingress).length > 0)
    return deepest(whyNoTls(context, ingress), askAddonsAbout(context, ingress));
  const name = ingress.spec.ingressClassName ?? ingress.metadata.annotations?.['kubernetes.io/ingress.class'] ?? '';
  const classes = objectsOf(context.state, 'ingressclasses');
  const own = classes.find(({ metadata }) => metadata.name === name)?.['spec'] as { controller: string } | undefined;
  if (own !== undefined)
    return ROUTE_CONTROLLERS.some((controller) => controller.name === own.controller)
      ? finding({ kind: 'classIdle', subject, name })
      : undefined;
  const others = classes.map(({ metadata }) => metadata.name).join(', ');
  const target = { resource: 'ingresses', namespace: ingress.metadata.namespace ?? '', name: ingress.metadata.name };
  return finding(
    { kind: 'noIngressClass', subject, name, others },
    latest(
      lastChangeToObject(context, { ...target, field: 'ingressClassName' }),
      lastChangeToObject(context, { resource: 'ingressclasses', namespace: '', name }),
    ),
  );
}

function whyNoTls(context: Investigation, ingress: Ingress): Finding | undefined {
  const { namespace = '' } = ingress.metadata;
  const subject = refTo(context, ingress);
  for (const { secretName: name, hosts = [] } of ingress.spec.tls ?? []) {
    if (!name) continue;
    const secret = objectNamed(context.state, `secret/${namespace}/${name}`) as Secret | undefined;
    const input = () =>
      latest(
        lastChangeToObject(context, { resource: 'secrets', namespace, name }),
        lastChangeToOwner(context, ingress),
      );
    if (secret === undefined)
      return finding(
        { kind: 'routeToNowhere', subject, target: objectRef('Secret', namespace, name), port: undefined },
        input(),
      );
    const [certificate] = parseCertificates(decodeBase64(secret.data?.['tls.crt'] ?? '') ?? '');
    const names = hosts.filter((host) => !host.startsWith('*'));
    const problem =
      certificate &&
      (outOfDate(certificate, wallMs(context.state, 'laptop')) ??
        names.map((host) => nameProblem(certificate, host)).find(Boolean));
    if (problem)
      return finding({ kind: 'wrongCertificate', subject, secret: refTo(context, secret), error: problem }, input());
  }
  return undefined;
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
function whyNotAccepted(context: Investigation, object: KubeObject, cause?: Finding): Finding | undefined {
  const status = (object['status'] ?? {}) as Conditions &
    Partial<Record<'listeners' | 'parents', readonly Conditions[]>>;
  const failed = [...(status.listeners ?? []), ...(status.parents ?? []), status]
    .flatMap(({ conditions = [] }) => conditions)
    .find(({ type, status }) => /^(Accepted|ResolvedRefs|Programmed)$/.test(type) && status !== 'True');
  if (failed === undefined) return undefined;
  const subject = refTo(context, object);
  const text = [`${failed.type}=${failed.status} (${failed.reason})`, failed.message].filter(Boolean).join(': ');
  return finding({ kind: 'says', subject, error: text }, cause ?? lastChangeToOwner(context, object));
}

export function whyGateway(context: Investigation, gateway: KubeObject): Finding | undefined {
  const subject = refTo(context, gateway);
  const { gatewayClassName: name } = gateway['spec'] as { readonly gatewayClassName: string };
  const own = customObjects(context.state, 'gatewayclasses').find(({ metadata }) => metadata.name === name);
  if (own !== undefined && !isTrue(own, 'Accepted') && whyNotAccepted(context, own) === undefined) {
    const { controllerName } = own['spec'] as { readonly controllerName: string };
    return finding(
      { kind: 'gatewayIdle', subject, name, controller: controllerName },
      latest(lastChangeToOwner(context, own), lastChangeToOwner(context, gateway)),
    );
  }
  if (own !== undefined)
    return whyNotAccepted(context, own) ?? whyNotAccepted(context, gateway, askAddonsAbout(context, gateway));
  return finding(
    { kind: 'routeToNowhere', subject, target: objectRef('GatewayClass', undefined, name), port: undefined },
    latest(
      lastChangeToOwner(context, gateway),
      lastChangeToObject(context, { resource: 'gatewayclasses', namespace: '', name }),
    ),
  );
}

export const GATEWAYS = 'gateways.gateway.networking.k8s.io';

export function whyNotAttached(context: Investigation, route: KubeObject): Finding | undefined {
  const { parentRefs = [] } = route['spec'] as { readonly parentRefs?: readonly ParentReference[] };
  for (const parent of parentRefs) {
    const { name, namespace = route.metadata.namespace ?? '', kind = 'Gateway' } = parent;
    if (kind !== 'Gateway') continue;
    const gateway = objectNamed(context.state, `${GATEWAYS}/${namespace}/${name}`) as Gateway | undefined;
    if (gateway === undefined)
      return finding(
        {
          kind: 'routeToNowhere',
          subject: refTo(context, route),
          target: `gateway/${namespace}/${name}`,
          port: undefined,
        },
        latest(
          lastChangeToObject(context, { resource: 'gateways', namespace, name }),
          lastChangeToOwner(context, route),
        ),
      );
    const cause = whyGateway(context, gateway);
    if (cause !== undefined)
      return finding(
        { kind: 'behindGateway', subject: refTo(context, route), gateway: refTo(context, gateway) },
        cause,
      );
    const refusal = whyNotAllowed(context, route, parent, gateway);
    if (refusal !== undefined) return whyNotAccepted(context, route, refusal) ?? refusal;
  }
  return whyNotAccepted(context, route);
}
