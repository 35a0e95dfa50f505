/** Builds the requests that both-servers.ts sends to both servers. */
import type { HttpRequest } from '../../../src/sim/k8s/api/http.ts';
import { allKinds } from '../../../src/sim/k8s/api/kinds.ts';
import { at, record } from '../../../src/sim/lib/fields.ts';

export interface Step extends Pick<HttpRequest, 'method' | 'path' | 'query' | 'body' | 'contentType'> {
  /** `name/group`; absent: the administrator. */
  readonly user?: string;
  /** Part of the answer, which shows that the step tests what it should. Absent: the request only has to succeed. */
  readonly says?: string;
  /** Why the real server answers otherwise. Then the request is only sent to ours. */
  readonly differs?: string;
  /** Words of the real answer, and what 1.37 says instead. */
  readonly reword?: readonly [real: string, ours: string];
  /** The path of the field in a successful answer that is compared, instead of its metadata and spec. */
  readonly shows?: string;
  /** Only the status, the warnings and the causes are compared, in any order and without the values that they quote. */
  readonly showsCauses?: true;
  /** A dry run would be answered otherwise, so the real server gets none first. */
  readonly hasNoDryRun?: true;
  /** Later bodies can name the token in the answer as `TOKEN(name)`. */
  readonly keepsTokenAs?: string;
  /** A body that is not JSON. */
  readonly bytes?: Buffer;
  /** The body is the stored object with these changes. */
  readonly changes?: Changes;
}

/** Steps by their subject. */
export type Table = Readonly<Record<string, readonly Step[]>>;
/** New values by their path, such as `spec.ports.0.name`; undefined removes a field. */
export type Changes = Readonly<Record<string, unknown>>;

export function changed(whole: unknown, changes: Changes): unknown {
  return Object.entries(changes).reduce((result, [path, value]) => withValue(result, path.split('.'), value), whole);
}

function withValue(whole: unknown, [step, ...rest]: readonly string[], value: unknown): unknown {
  if (step === undefined) return value;
  if (!/^\d+$/.test(step)) {
    const fields = { ...record(whole), [step]: withValue(at(whole, step), rest, value) };
    return Object.fromEntries(Object.entries(fields).filter(([, field]) => field !== undefined));
  }
  const items: readonly unknown[] = Array.isArray(whole) ? whole : [];
  return items.toSpliced(Number(step), 1, withValue(items[Number(step)], rest, value));
}

/** The path of `nodes/n/status`, or of `team:pods/a` in the namespace `team`. */
function pathOf(short: string): string {
  if (short.startsWith('/')) return short;
  const [rest = '', namespace] = short.split(':').reverse();
  const { group = '', version = 'v1' } = allKinds.find(({ plural }) => plural === rest.split('/')[0]) ?? {};
  return `${group ? `/apis/${group}` : '/api'}/${version}/${namespace ? `namespaces/${namespace}/` : ''}${rest}`;
}

export const get = (path: string): Step => ({ method: 'GET', path: pathOf(path) });
export const remove = (path: string): Step => ({ method: 'DELETE', path: pathOf(path) });
/** A JSON merge patch, which replaces whole lists. */
export const patch = (path: string, body: object): Step => ({ method: 'PATCH', path: pathOf(path), body });

/** Server-side apply, which takes over the fields of other managers. */
export const applied = (path: string, body: unknown): Step => ({
  method: 'PATCH',
  path: pathOf(path),
  body,
  contentType: 'application/apply-patch+yaml',
  query: { fieldManager: 'test', force: 'true' },
});

export function create(path: string, name: string, fields: object = {}, metadata: object = {}): Step {
  return { method: 'POST', path: pathOf(path), body: { metadata: { name, ...metadata }, ...fields } };
}

/** Reads the object or its subresource, changes it, and writes it back. */
export const update = (path: string, changes: Changes): Step => ({ method: 'PUT', path: pathOf(path), changes });
/** The same request with another body. */
export const vary = (base: Step, changes: Changes): Step => ({ ...base, body: changed(base.body, changes) });

/** A list that is long enough to pass a limit. */
export const many = <Item>(length: number, item: (i: number) => Item): Item[] =>
  Array.from({ length }, (_, i) => item(i));

export const says = (text: string, step: Step): Step => ({ ...step, says: text });
export const differs = (reason: string, step: Step): Step => ({ ...step, differs: reason });
export const reworded = (real: string, ours: string, step: Step): Step => ({ ...step, reword: [real, ours] });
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
