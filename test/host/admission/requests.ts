/** Builds the requests that parity.test.ts sends to both servers. */
import type { HttpRequest } from '../../../src/sim/k8s/api/http.ts';

export interface Step extends Pick<HttpRequest, 'method' | 'path' | 'body'> {
  /** `name/group`; absent: the administrator. */
  readonly user?: string;
  /** Part of the answer, which shows that the step tests what it should. Absent: the request only has to succeed. */
  readonly says?: string;
  /** Why the real server answers otherwise. Then the request is only sent to ours. */
  readonly differs?: string;
}

const ROOTS: Readonly<Record<string, string>> = {
  leases: 'coordination.k8s.io',
  csinodes: 'storage.k8s.io',
  storageclasses: 'storage.k8s.io',
  priorityclasses: 'scheduling.k8s.io',
  runtimeclasses: 'node.k8s.io',
  ingresses: 'networking.k8s.io',
  ingressclasses: 'networking.k8s.io',
  deployments: 'apps',
  resourceslices: 'resource.k8s.io',
  resourceclaims: 'resource.k8s.io',
  certificatesigningrequests: 'certificates.k8s.io',
  clusterroles: 'rbac.authorization.k8s.io',
  clusterrolebindings: 'rbac.authorization.k8s.io',
  customresourcedefinitions: 'apiextensions.k8s.io',
};

/** The path of `nodes/n/status`, or of `team:pods/a` in the namespace `team`. */
function pathOf(short: string): string {
  if (short.startsWith('/')) return short;
  const [rest = '', namespace] = short.split(':').reverse();
  const group = ROOTS[rest.split('/')[0] ?? ''];
  return `${group ? `/apis/${group}` : '/api'}/v1/${namespace ? `namespaces/${namespace}/` : ''}${rest}`;
}

export const get = (path: string): Step => ({ method: 'GET', path: pathOf(path) });
export const remove = (path: string): Step => ({ method: 'DELETE', path: pathOf(path) });
/** A JSON merge patch, which replaces whole lists. */
export const patch = (path: string, body: object): Step => ({ method: 'PATCH', path: pathOf(path), body });

export function create(path: string, name: string, fields: object = {}, metadata: object = {}): Step {
  return { method: 'POST', path: pathOf(path), body: { metadata: { name, ...metadata }, ...fields } };
}

export const says = (text: string, step: Step): Step => ({ ...step, says: text });
export const differs = (reason: string, step: Step): Step => ({ ...step, differs: reason });
export const by = (user: string, steps: readonly Step[]): Step[] => steps.map((step) => ({ ...step, user }));
/** Stands for the UID that the object has in each server. */
export const uidOf = (path: string): string => `UID(${pathOf(path)})`;

/** No controller runs, so the account is created here. */
export const namespace = (name: string, labels: object = {}): Step[] => [
  create('namespaces', name, {}, { labels }),
  create(`${name}:serviceaccounts`, 'default', { automountServiceAccountToken: false }),
];

export const container = (fields: object = {}) => ({ name: 'c', image: 'nginx', ...fields });
export const sized = (requests: object, limits: object = {}, name = 'c') =>
  container({ name, resources: { requests, limits } });

export function pod(inside: string, name: string, spec: object = {}, metadata: object = {}): Step {
  return create(`${inside}:pods`, name, { spec: { containers: [container()], ...spec } }, metadata);
}

export function claim(inside: string, name: string, storage: string, spec: object = {}): Step {
  const resources = { requests: { storage } };
  return create(`${inside}:persistentvolumeclaims`, name, {
    spec: { accessModes: ['ReadWriteOnce'], resources, ...spec },
  });
}

/** A quota with the status that its controller would write. */
export function quota(inside: string, name: string, hard: Readonly<Record<string, string>>, spec: object = {}): Step[] {
  const used = Object.fromEntries(Object.keys(hard).map((resource) => [resource, '0']));
  return [
    create(`${inside}:resourcequotas`, name, { spec: { hard, ...spec } }),
    patch(`${inside}:resourcequotas/${name}/status`, { status: { hard, used } }),
  ];
}

const REQUESTS = {
  /** `/O=system:masters/CN=jane` */
  masters:
    'LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHbk1Gc0NBUUF3S0RFWE1CVUdBMVVFQ2d3T2MzbHpkR1Z0T20xaGMzUmxjbk14RFRBTEJnTlZCQU1NQkdwaApibVV3S2pBRkJnTXJaWEFESVFBQlQ1UXFuS0djSEdBZzNLMmVGdXEwNER3VHlacVhnV2dEUzZVQThXRkZKYUFBCk1BVUdBeXRsY0FOQkFOSlhyemRCTzBlTEVaM041bnJaaUlpUkN2Y2pUOXM1dGNUKzQzTjFoWFFGMHVSSldJRGsKZkhsZ21xSVRrZEUyUC9CcldWOVd6TUVWNFhxQlhqSTZMd1E9Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=',
  /** `/O=developers/CN=system:masters` */
  developers:
    'LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHdE1HRUNBUUF3TGpFVE1CRUdBMVVFQ2d3S1pHVjJaV3h2Y0dWeWN6RVhNQlVHQTFVRUF3d09jM2x6ZEdWdApPbTFoYzNSbGNuTXdLakFGQmdNclpYQURJUUNNWGl1T3A4ck9VQ0FMOTZiWXVjMmVLUlBuS3BzOXprQmRhRDBYCkNPOU15YUFBTUFVR0F5dGxjQU5CQUdPWS90b3h6SXJ6UnNCRG8rcHJjSnVkNW90NFFFVEJ3d0RRUjM3RHBDTFIKVWZoUjkvd1IwMXVTV2plb3REYXExNzBzOWYySHV0RThqV1l0WkpnWExRTT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==',
};

export function signingRequest(name: string, subject: keyof typeof REQUESTS, signer = 'kube-apiserver-client'): Step {
  const spec = { request: REQUESTS[subject], signerName: `kubernetes.io/${signer}`, usages: ['client auth'] };
  return create('certificatesigningrequests', name, { spec });
}
