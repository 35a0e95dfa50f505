/** Explains a name that a Service asks for and does not get. */

import type { Diagnosis, DiagnosisContext } from '../../diagnosis/diagnosis.ts';
import { type Finding, finding } from '../../diagnosis/finding.ts';
import { CLOUD_FILE, readCloud } from '../../k8s/api/protocols/cloud.ts';
import type { Service } from '../../k8s/api/types.ts';
import { readOptions } from './options.ts';
import { isBelow } from './plan.ts';
import { english } from './words-en.ts';
import { spanish } from './words-es.ts';

const PROGRAM = 'external-dns';
const HOSTNAME = 'external-dns.alpha.kubernetes.io/hostname';

export const externalDnsDiagnosis: Diagnosis = {
  words: { en: english, es: spanish },
  whyObject: (context, object) => (object.kind === 'Service' ? whyNoRecord(context, object as Service) : undefined),
};

function whyNoRecord(context: DiagnosisContext, service: Service): Finding | undefined {
  const { metadata, spec } = service;
  const name = metadata.annotations?.[HOSTNAME]?.split(',')[0]?.trim() ?? '';
  const [process] = context.processes(PROGRAM);
  const file = context.state.hosts.get('cloud')?.files.get(CLOUD_FILE)?.content;
  if (name === '' || spec.type !== 'LoadBalancer' || process === undefined || file === undefined) return undefined;
  const { records, dnsZone } = readCloud(file);
  const options = readOptions(process.args);
  const subject = context.refTo(service);
  if (records.some((record) => record.name === `A ${name}`)) {
    const text = records.find((record) => record.name === `TXT a-${name}`)?.targets[0] ?? '';
    const owner = /external-dns\/owner=([^,"]*)/.exec(text)?.[1] ?? '';
    const own = typeof options === 'string' ? [''] : [options.owner ?? '', options.oldOwner || undefined];
    if (own.includes(owner)) return undefined;
    return finding({ kind: 'recordOfOther', subject, name, owner }, context.lastChangeToCloud('records', `A ${name}`));
  }
  const input = context.lastChangeToObject({
    resource: 'services',
    namespace: metadata.namespace ?? '',
    name: metadata.name,
  });
  if (!isBelow(name.replace(/\.$/, ''), dnsZone))
    return finding({ kind: 'outsideZone', subject, name, zone: dnsZone }, input);
  const filter = typeof options === 'string' ? [] : options.domains;
  if (filter.length > 0 && !filter.some((domain) => isBelow(name, domain)))
    return finding({ kind: 'outsideFilter', subject, name, filter: filter.join(',') }, input);
  return context.whyCloudError(PROGRAM);
}
