/** The specs of a Certificate and of its request, and where they differ. @source cert-manager/cert-manager pkg/util/pki/match.go */
import type { StringMap } from '../../k8s/api/types.ts';
import { canonicalIp } from '../../lib/address.ts';
import { decodeBase64 } from '../../lib/base64.ts';
import { parseSigningRequest } from '../../lib/certificates/certificate.ts';
import { durationMs } from '../../lib/time/time.ts';

export interface IssuerRef {
  readonly name: string;
  readonly kind?: string;
  readonly group?: string;
}

export interface CertificateSpec {
  readonly secretName: string;
  readonly issuerRef: IssuerRef;
  readonly dnsNames?: readonly string[];
  readonly ipAddresses?: readonly string[];
  readonly commonName?: string;
  readonly isCA?: boolean;
  /** Duration such as `2160h`. */
  readonly duration?: string;
  readonly renewBefore?: string;
  readonly renewBeforePercentage?: number;
  readonly subject?: { readonly organizations?: readonly string[] };
  readonly usages?: readonly string[];
  readonly secretTemplate?: { readonly labels?: StringMap; readonly annotations?: StringMap };
}

export interface RequestSpec {
  readonly request: string;
  readonly issuerRef: IssuerRef;
  readonly isCA?: boolean;
  readonly duration?: string;
  readonly usages?: readonly string[];
}

export const issuerName = ({ kind = 'Issuer', name }: IssuerRef) => `${kind}.cert-manager.io/${name}`;

/** The fields of a Certificate that have changed since this request was made. */
export function changedFields(request: RequestSpec, spec: CertificateSpec): string[] {
  const asked = parseSigningRequest(decodeBase64(request.request) ?? '');
  if (asked === undefined) return [];
  const differ = (one: readonly string[] = [], other: readonly string[] = []) =>
    [...one].sort().join() !== [...other].sort().join();
  const addresses = asked.sans.filter(
    (name) => spec.dnsNames?.includes(name) !== true && canonicalIp(name) !== undefined,
  );
  const [before, now] = [request, spec].map(({ duration }) => durationMs(String(duration)));
  const changes = {
    ipAddresses: differ(addresses, spec.ipAddresses),
    dnsNames: differ(
      asked.sans.filter((name) => !addresses.includes(name)),
      spec.dnsNames,
    ),
    commonName: asked.subject.cn !== (spec.commonName ?? ''),
    'subject.organizations': differ(asked.subject.o, spec.subject?.organizations),
    isCA: (request.isCA === true) !== (spec.isCA === true),
    usages: differ(request.usages, spec.usages),
    duration: before !== undefined && now !== undefined && before !== now,
    issuerRef: issuerName(request.issuerRef) !== issuerName(spec.issuerRef),
  };
  return Object.entries(changes).flatMap(([field, isChanged]) => (isChanged ? `spec.${field}` : []));
}
