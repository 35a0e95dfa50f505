/** Explains Ingresses whose TLS Traefik does not serve, and IngressRoutes that name something missing. */

import type { Diagnosis, DiagnosisContext, ProcessWith } from '../../diagnosis/diagnosis.ts';
import { type Finding, finding } from '../../diagnosis/finding.ts';
import { objectRef } from '../../diagnosis/refs.ts';
import type { Ingress, KubeObject, Service } from '../../k8s/api/types.ts';
import { whyNoEntryPoint, whyNoRouter } from './diagnose-ports.ts';
import { isOwnIngress } from './ingress-routers.ts';
import type { Traefik } from './traefik.machine.ts';
import { english } from './words-en.ts';
import { spanish } from './words-es.ts';

const TLS_ANNOTATION = 'traefik.ingress.kubernetes.io/router.tls';

export const traefikDiagnosis: Diagnosis = {
  words: { en: english, es: spanish },
  resources: ['ingressroutes'],
  routeController: { name: 'traefik.io/ingress-controller', serving, whyNoRouter },
  whyObject(context, object) {
    if (object.kind === 'Ingress') return whyIngress(context, object as Ingress);
    if (object.kind === 'Gateway') return whyNoEntryPoint(context, object);
    if (object.kind !== 'IngressRoute') return undefined;
    return context.whyBackends(object) ?? whyNoMiddleware(context, object);
  },
};

function serving(context: DiagnosisContext, route: KubeObject): readonly ProcessWith<Traefik>[] {
  const processes = context.processes<Traefik>('traefik');
  if (route.kind !== 'Ingress') return processes;
  const classes = new Map(context.objects('ingressclasses').map((each) => [each.metadata.name, each]));
  return processes.filter(
    ({ memory: { options } }) => options !== undefined && isOwnIngress(route as Ingress, classes, options),
  );
}

function whyIngress(context: DiagnosisContext, ingress: Ingress): Finding | undefined {
  const names = (ingress.spec.rules ?? [])
    .flatMap(({ http }) => http?.paths ?? [])
    .map(({ backend }) => backend.service?.name);
  const alias = context
    .objects<Service>('services')
    .find(
      ({ metadata, spec }) =>
        spec.type === 'ExternalName' &&
        metadata.namespace === ingress.metadata.namespace &&
        names.includes(metadata.name),
    );
  if (alias === undefined || serving(context, ingress).length === 0) return whyNoTls(context, ingress);
  return finding(
    { kind: 'aliasRefused', subject: context.refTo(ingress), service: context.refTo(alias) },
    context.lastChangeToOwner(alias),
  );
}

function whyNoTls(context: DiagnosisContext, ingress: Ingress): Finding | undefined {
  const { annotations } = ingress.metadata;
  if ((ingress.spec.tls ?? []).length === 0 || annotations?.[TLS_ANNOTATION] === 'true') return undefined;
  const options = serving(context, ingress)[0]?.memory.options;
  if (options === undefined || options.entryPoints.some(({ isTls }) => isTls)) return undefined;
  return finding(
    { kind: 'plainRouter', subject: context.refTo(ingress), annotation: TLS_ANNOTATION },
    context.lastChangeToOwner(ingress),
  );
}

interface RouteWithMiddlewares extends KubeObject {
  readonly spec?: {
    readonly routes?: readonly {
      readonly middlewares?: readonly { readonly name: string; readonly namespace?: string }[];
    }[];
  };
}

function whyNoMiddleware(context: DiagnosisContext, route: RouteWithMiddlewares): Finding | undefined {
  const existing = context.customObjects('middlewares.traefik.io');
  const references = (route.spec?.routes ?? []).flatMap(({ middlewares }) => middlewares ?? []);
  for (const { name, namespace = route.metadata.namespace ?? '' } of references)
    if (!existing.some(({ metadata }) => metadata.name === name && metadata.namespace === namespace))
      return finding(
        { kind: 'noMiddleware', subject: context.refTo(route), middleware: objectRef('Middleware', namespace, name) },
        context.lastChangeToObject({ resource: 'middlewares', namespace, name }) ?? context.lastChangeToOwner(route),
      );
  return undefined;
}
