/** Explains uploads that ingress-nginx refuses. */

import type { Ingress, KubeObject } from '../../k8s/api/types.ts';
import type { Process } from '../../kernel/state.ts';
import { type Diagnosis, type DiagnosisContext, type Finding, findingsIn, latest } from '../diagnosis.ts';
import type { IngressNginx } from './controller.machine.ts';
import { ingressClassOf } from './ingress-class.ts';
import { english } from './words.en.ts';
import { spanish } from './words.es.ts';

const finding = findingsIn({ en: english, es: spanish });

const RECENT_US = 300_000_000;

export const ingressNginxDiagnosis: Diagnosis = {
  routeController: { name: 'k8s.io/ingress-nginx', serving },
  whyObject: (context, object) => (object.kind === 'Ingress' ? whyTooLarge(context, object as Ingress) : undefined),
};

function serving(context: DiagnosisContext, route: KubeObject): readonly Process[] {
  if (route.kind !== 'Ingress') return [];
  const classes = new Map(context.objects('ingressclasses').map((each) => [each.metadata.name, each]));
  return context
    .processes<IngressNginx>('nginx-ingress-controller')
    .filter(
      ({ memory: { options } }) => options !== undefined && ingressClassOf(route as Ingress, classes, options).ok,
    );
}

/** It has refused an upload since the Ingress was last changed. */
function whyTooLarge(context: DiagnosisContext, ingress: Ingress): Finding | undefined {
  const input = context.inputOnOwner(ingress);
  const settings = context.inputOnObject({ resource: 'configmaps', namespace: 'ingress-nginx' });
  const since = Math.max(context.state.now - RECENT_US, latest(input, settings)?.atUs ?? 0);
  const hosts = (ingress.spec.rules ?? []).map(({ host }) => host);
  for (const { host, log } of serving(context, ingress)) {
    for (const { at, text } of context.state.hosts.get(host)?.logs.get(log) ?? []) {
      const [, bytes, server] = (at >= since && /too large body: (\d+) bytes.*server: ([^,:]*)/.exec(text)) || [];
      if (bytes !== undefined && hosts.some((each) => each === undefined || each === server))
        return finding((words) => words.bodyTooLarge(`ingress/${ingress.metadata.name}`, bytes), input);
    }
  }
  return undefined;
}
