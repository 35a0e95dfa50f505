/** Explains what Prometheus lacks: new settings, or metrics from its targets. */

import { type Diagnosis, type DiagnosisContext, runsIn } from '../../diagnosis/diagnosis.ts';
import { type Finding, finding, latest } from '../../diagnosis/finding.ts';
import type { Pod } from '../../k8s/api/types.ts';
import type { Prometheus } from './memory.ts';
import { urlOf } from './scrape/targets.ts';
import { english } from './words-en.ts';
import { spanish } from './words-es.ts';

export const prometheusDiagnosis: Diagnosis = {
  words: { en: english, es: spanish },
  whyObject: (context, object) => (object.kind === 'Pod' ? whyPrometheus(context, object as Pod) : undefined),
  problems: (context) =>
    context.processes('prometheus').length === 0
      ? []
      : context.objects<Pod>('pods').map((pod) => whyPrometheus(context, pod)),
};

/** @returns undefined if no Prometheus runs in the pod, or if it reads its files and reaches its targets */
function whyPrometheus(context: DiagnosisContext, pod: Pod): Finding | undefined {
  const { namespace = '', name } = pod.metadata;
  return context.once(`monitoring ${namespace}/${name}`, () => {
    const memory = context.processes<Prometheus>('prometheus').find((process) => runsIn(process, pod))?.memory;
    if (memory?.config === undefined) return undefined;
    const subject = context.refTo(pod);
    if (memory.reloadError !== '') {
      const configMaps = (pod.spec.volumes ?? []).flatMap(({ configMap }) => configMap?.name ?? []);
      const inputs = configMaps.map((name) => context.lastChangeToObject({ resource: 'configmaps', namespace, name }));
      return finding({ kind: 'scrapeConfigIgnored', subject, error: memory.reloadError }, latest(...inputs));
    }
    const target = [...memory.targets.values()].find(({ health }) => health === 'down');
    if (target === undefined) return undefined;
    const cause = /HTTP status 40[13]/.test(target.lastError)
      ? context.whyDenied(pod)
      : context.whyUnreachable(pod, target.address);
    return finding({ kind: 'noMetrics', subject, url: urlOf(target), error: target.lastError }, cause);
  });
}
