/** The DNS records that Services and Ingresses ask for. @source external-dns:source/{service,ingress}.go */
import type { Ingress, ObjectMeta, Service } from '../../k8s/api/types.ts';
import { type GoType, int, map, pointer, STRING, slice, struct } from '../../lib/go-unmarshal.ts';
import { isIpv4 } from '../../lib/network/resolver.ts';
import { durationMs } from '../../lib/time/time.ts';

/** A record as ExternalDNS and its webhooks exchange it. @source external-dns:endpoint/endpoint.go */
export interface Endpoint {
  readonly dnsName: string;
  readonly recordType: string;
  readonly targets: readonly string[];
  readonly recordTTL?: number;
  readonly labels?: Readonly<Record<string, string>>;
  /** Tells apart several records of one name and type. */
  readonly setIdentifier?: string;
  readonly providerSpecific?: readonly { readonly name: string; readonly value: string }[];
}

export const ENDPOINTS: GoType<readonly Endpoint[]> = slice(
  struct('endpoint.Endpoint', {
    dnsName: STRING,
    recordType: STRING,
    targets: slice(STRING, 'endpoint.Targets'),
    recordTTL: pointer(int(64)),
    labels: pointer(map(STRING, 'endpoint.Labels')),
    setIdentifier: pointer(STRING),
    providerSpecific: pointer(
      slice(struct('endpoint.ProviderSpecificProperty', { name: STRING, value: STRING }), 'endpoint.ProviderSpecific'),
    ),
  }),
  '[]*endpoint.Endpoint',
);

const PREFIX = 'external-dns.alpha.kubernetes.io/';
const WEBHOOK_PREFIX = `${PREFIX}webhook-`;
const NAME_ANNOTATIONS = ['hostname', 'internal-hostname'];
const SIMULATED_ANNOTATIONS = [...NAME_ANNOTATIONS, 'target', 'ttl', 'controller', 'set-identifier'];

export function serviceEndpoints(services: readonly Service[]): Endpoint[] {
  const all = services.flatMap((service) =>
    NAME_ANNOTATIONS.flatMap((annotation) => {
      const { metadata } = service;
      const targets = targetsOf(metadata, addressesOf(service, annotation === 'internal-hostname'));
      return endpointsOf('service', metadata, listOf(metadata, annotation), targets);
    }),
  );
  // Services that ask for the same name share it.
  const merged = new Map<string, Endpoint>();
  for (const each of all) {
    const key = `${each.recordType} ${each.dnsName} ${each.setIdentifier}`;
    const known = merged.get(key);
    const targets = [...new Set([...(known?.targets ?? []), ...each.targets])].sort();
    merged.set(key, { ...(known ?? each), targets });
  }
  return [...merged.values()];
}

/** @param isInternal  for a name that stands for the cluster IP */
function addressesOf({ spec, status }: Service, isInternal: boolean): readonly string[] {
  const external = spec.externalIPs ?? [];
  if (spec.type === 'ExternalName') return external.length > 0 ? external : [spec.externalName ?? ''];
  if (needsNodesOrPods(spec)) return [];
  if (isInternal) return [spec.clusterIP ?? ''];
  if (spec.type !== 'LoadBalancer') return [];
  return external.length > 0 ? external : balancerAddresses(status?.loadBalancer?.ingress);
}

function needsNodesOrPods({ type, clusterIP }: Service['spec']): boolean {
  return type === 'NodePort' || clusterIP === 'None';
}

/** What a Service asks for in vain, besides its annotations. */
export function absentRecords({ metadata, spec }: Service): string[] {
  const hasName = NAME_ANNOTATIONS.some((annotation) => listOf(metadata, annotation).length > 0);
  const isAbsent = hasName && needsNodesOrPods(spec) && listOf(metadata, 'target').length === 0;
  return isAbsent ? ["ExternalDNS's records for a headless Service or one of type NodePort"] : [];
}

export function absentAnnotations({ annotations }: ObjectMeta): string[] {
  return Object.keys(annotations ?? {})
    .filter((key) => key.startsWith(PREFIX) && !key.startsWith(WEBHOOK_PREFIX))
    .filter((key) => !SIMULATED_ANNOTATIONS.includes(key.slice(PREFIX.length)))
    .map((key) => `the annotation ${key}`);
}

export function ingressEndpoints(ingresses: readonly Ingress[]): Endpoint[] {
  return ingresses.flatMap(({ metadata, spec, status }) => {
    const hosts = [
      ...(spec.rules?.flatMap(({ host }) => host ?? []) ?? []),
      ...(spec.tls?.flatMap((each) => each.hosts ?? []) ?? []),
      ...listOf(metadata, 'hostname'),
    ];
    return endpointsOf(
      'ingress',
      metadata,
      hosts,
      targetsOf(metadata, balancerAddresses(status?.loadBalancer?.ingress)),
    );
  });
}

type Addresses = readonly { readonly ip?: string | null | undefined; readonly hostname?: string | null | undefined }[];

function listOf(metadata: ObjectMeta, annotation: string): string[] {
  const text = metadata.annotations?.[`${PREFIX}${annotation}`] ?? '';
  return text
    .split(',')
    .map((each) => each.trim().replace(/\.$/, ''))
    .filter((each) => each !== '');
}

function balancerAddresses(places: Addresses | null | undefined): string[] {
  return places?.flatMap(({ ip, hostname }) => ip || hostname || []) ?? [];
}

function targetsOf(metadata: ObjectMeta, own: readonly string[]): readonly string[] {
  const wanted = listOf(metadata, 'target');
  return wanted.length > 0 ? wanted : own;
}

function endpointsOf(
  kind: string,
  metadata: ObjectMeta,
  hosts: readonly string[],
  targets: readonly string[],
): Endpoint[] {
  const ttlText = metadata.annotations?.[`${PREFIX}ttl`] ?? '';
  const ttl = Math.floor((durationMs(ttlText) ?? Number(ttlText) * 1_000) / 1_000);
  const controller = metadata.annotations?.[`${PREFIX}controller`] ?? 'dns-controller';
  if (controller !== 'dns-controller') return [];
  const labels = { resource: `${kind}/${metadata.namespace}/${metadata.name}` };
  const setIdentifier = metadata.annotations?.[`${PREFIX}set-identifier`] ?? '';
  const providerSpecific = Object.entries(metadata.annotations ?? {})
    .filter(([key]) => key.startsWith(WEBHOOK_PREFIX))
    .map(([key, value]) => ({ name: `webhook/${key.slice(WEBHOOK_PREFIX.length)}`, value }));
  const byType = { A: targets.filter(isIpv4), CNAME: targets.filter((target) => !isIpv4(target)) };
  return [...new Set(hosts)].flatMap((dnsName) =>
    Object.entries(byType)
      .filter(([, some]) => some.length > 0)
      .map(([recordType, some]) => ({
        dnsName: dnsName.toLowerCase(),
        recordType,
        targets: [...new Set(some)].sort(),
        ...(ttl > 0 && { recordTTL: ttl }),
        labels,
        ...(setIdentifier !== '' && { setIdentifier }),
        ...(providerSpecific.length > 0 && { providerSpecific }),
      })),
  );
}
