/** Explains requests that ingress-nginx refuses or cannot pass on. */

import type { Diagnosis, DiagnosisContext, ProcessWith } from '../../diagnosis/diagnosis.ts';
import { type Finding, finding, latest } from '../../diagnosis/finding.ts';
import { objectRef } from '../../diagnosis/refs.ts';
import type { Ingress, KubeObject } from '../../k8s/api/types.ts';
import type { IngressNginx } from './controller.machine.ts';
import { ingressClassOf } from './ingress-class.ts';
import { english } from './words-en.ts';
import { spanish } from './words-es.ts';

const RECENT_US = 300_000_000;

export const ingressNginxDiagnosis: Diagnosis = {
  words: { en: english, es: spanish },
  routeController: { name: 'k8s.io/ingress-nginx', serving },
  whyObject: (context, object) =>
    object.kind === 'Ingress'
      ? (whyOtherProtocol(context, object as Ingress) ?? whyTooLarge(context, object as Ingress))
      : undefined,
};

function serving(context: DiagnosisContext, route: KubeObject): readonly ProcessWith<IngressNginx>[] {
  if (route.kind !== 'Ingress') return [];
  const classes = new Map(context.objects('ingressclasses').map((each) => [each.metadata.name, each]));
  return context
    .processes<IngressNginx>('nginx-ingress-controller')
    .filter(
      ({ memory: { options } }) => options !== undefined && ingressClassOf(route as Ingress, classes, options).ok,
    );
}

/** The pods of a backend expect TLS, and the controller sends them plain HTTP. */
function whyOtherProtocol(context: DiagnosisContext, ingress: Ingress): Finding | undefined {
  const { namespace } = ingress.metadata;
  const [controller] = serving(context, ingress);
  const services = (ingress.spec.rules ?? [])
    .flatMap(({ http }) => http?.paths ?? [])
    .map(({ backend }) => backend.service?.name);
  const listeners = [...context.state.listeners];
  for (const { host, locations } of controller?.memory.servers ?? [])
    for (const { upstream, rules } of hostsOf(ingress).includes(host) ? locations : []) {
      const service = services.find((each) => upstream?.name.startsWith(`${namespace}-${each}-`));
      const [address] = upstream?.addresses ?? [];
      const [, { tls, process } = {}] = listeners.find(([key]) => key === address || key.endsWith(`/${address}`)) ?? [];
      // nginx reads a plain request only to refuse it.
      const isRefused = tls !== undefined && (tls.acceptsPlain !== true || process?.program === 'nginx');
      if (service !== undefined && isRefused && !rules.isSecureBackend)
        return finding(
          { kind: 'needsHttps', subject: context.refTo(ingress), service: objectRef('Service', namespace, service) },
          context.lastChangeToOwner(ingress),
        );
    }
  return undefined;
}

function hostsOf({ spec }: Ingress): readonly string[] {
  return (spec.rules ?? []).map(({ host }) => host ?? '_');
}

/** It has refused an upload or a response's headers since the Ingress was last changed. */
function whyTooLarge(context: DiagnosisContext, ingress: Ingress): Finding | undefined {
  const input = context.lastChangeToOwner(ingress);
  const settings = context.lastChangeToObject({ resource: 'configmaps', namespace: 'ingress-nginx' });
  const since = Math.max(context.askedUs - RECENT_US, latest(input, settings)?.atUs ?? 0);
  const hosts = (ingress.spec.rules ?? []).map(({ host }) => host);
  for (const { host, log } of serving(context, ingress)) {
    for (const { at, text } of context.state.hosts.get(host)?.logs.get(log) ?? []) {
      const [, bytes, server] =
        (at >= since && /too (?:big header|large body: (\d+)).*server: ([^,:]*)/.exec(text)) || [];
      if (server === undefined || !hosts.some((each) => each === undefined || each === server)) continue;
      const subject = context.refTo(ingress);
      return finding(
        bytes === undefined ? { kind: 'headerTooLarge', subject } : { kind: 'bodyTooLarge', subject, bytes },
        input,
      );
    }
  }
  return undefined;
}
