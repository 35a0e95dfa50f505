/** What cert-manager's objects may ask for, but is not simulated. */
import type { KubeObject } from '../../k8s/api/types.ts';
import { record, text } from '../../lib/fields.ts';
import { durationMs } from '../../lib/time/time.ts';

/** The real webhook refuses less. */
export const SHORTEST_DURATION_MS = 3_600_000;

/** The fields of a Certificate that have an effect. */
const SIMULATED =
  /^(secretName|issuerRef|dnsNames|ipAddresses|commonName|isCA|duration|renewBefore(Percentage)?|subject(\.organizations)?|usages|secretTemplate)$/;

export function unsimulatedFields(certificate: KubeObject): string[] {
  const spec = record(certificate, 'spec');
  const fields = [...Object.keys(spec), ...Object.keys(record(spec, 'subject')).map((field) => `subject.${field}`)];
  const duration = text(spec, 'duration');
  const isInvalid = duration !== '' && (durationMs(duration) ?? 0) < SHORTEST_DURATION_MS;
  const isExternal = !['', 'cert-manager.io'].includes(text(spec, 'issuerRef', 'group'));
  return [
    ...fields.filter((field) => !SIMULATED.test(field)).map((field) => `spec.${field}`),
    ...(isExternal ? ['spec.issuerRef.group'] : []),
    ...(isInvalid ? [`the webhook's refusal of spec.duration ${duration}`] : []),
  ];
}

export function unsimulatedAnnotations({ metadata }: KubeObject): string[] {
  return Object.keys(metadata.annotations ?? {}).filter((key) => /^cert-manager\.io\/(?!(cluster-)?issuer$)/.test(key));
}
