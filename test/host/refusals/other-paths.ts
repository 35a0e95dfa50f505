/** A rule holds on every path: sends each create of the other tables again as an update, as a patch and by server-side apply. */
import { allKinds } from '../../../src/sim/k8s/api/kinds.ts';
import { at, text } from '../../../src/sim/lib/fields.ts';
import { applied, changed, container, namespace, type Step, type Table } from '../admission/requests.ts';
import { BASE_OBJECTS } from '../serve/api-parity/comparison.ts';

/** 1.37 words the errors of these kinds otherwise than the real server; `version-differences.ts` has the details. */
const CHANGED_SINCE = ['HorizontalPodAutoscaler', 'ResourceClaim', 'StorageClass', 'VolumeAttachment'];

/** Bodies for which the servers differ on other paths. */
const KNOWN_DIFFERENCES = [
  // In an apply, Go lets an int32 overflow, words a wrong type otherwise, and accepts any value as raw data.
  /"priority":2147483648|"creationTimestamp":1\b|"data":\[\]/,
  // The real server keeps the port of a create that it has refused.
  /"healthCheckNodePort":30071/,
];

/** Each kind gets a namespace of its own, so that the valid LimitRange or quota does not apply to the others. */
export function onOtherPaths(tables: readonly Table[]): Table {
  const creates = tables.flatMap((table) => Object.values(table).flat()).filter(isComparedCreate);
  const subjects = allKinds.flatMap(({ apiVersion, kind, plural, group, namespaced, stored }) => {
    const root = `/${group === '' ? 'api' : 'apis'}/${apiVersion}`;
    const sent = creates.filter(({ path }) => path.replace(/\/namespaces\/[^/]+(?=\/)/, '') === `${root}/${plural}`);
    const base = BASE_OBJECTS.find((each) => text(each, 'apiVersion') === apiVersion && text(each, 'kind') === kind);
    if (sent.length === 0 || base === undefined || !stored || CHANGED_SINCE.includes(kind)) return [];
    const inside = `${plural}-${apiVersion.replace(/\W/g, '-')}`.slice(0, 60).replace(/-$/, '');
    const collection = `${root}${namespaced ? `/namespaces/${inside}` : ''}/${plural}`;
    const name = text(base, 'metadata', 'name') || 'valid';
    const valid = changed(base, {
      'metadata.name': name,
      ...(kind === 'Pod' && { spec: { containers: [container()] } }),
    });
    const steps: Step[] = [
      ...(namespaced ? namespace(inside) : []),
      { method: 'POST', path: collection, body: valid },
      ...sent.flatMap(({ body }) => variants(collection, name, changed(body, { apiVersion, kind }))),
    ];
    return [[`${apiVersion} ${kind} on other paths`, steps] as const];
  });
  return Object.fromEntries(subjects);
}

function isComparedCreate({ method, says, differs, reword, user, query, contentType, body }: Step): boolean {
  const isSpecial = [differs, reword, user, query, contentType].some((option) => option !== undefined);
  if (isSpecial || KNOWN_DIFFERENCES.some((pattern) => pattern.test(JSON.stringify(body ?? null)))) return false;
  return method === 'POST' && says !== undefined && at(body, 'metadata', 'name') !== undefined;
}

function variants(collection: string, name: string, created: unknown): Step[] {
  const body = changed(created, { 'metadata.name': name, 'metadata.namespace': undefined });
  const path = `${collection}/${name}`;
  const steps: Step[] = [
    { method: 'PUT', path, body: changed(body, { 'metadata.resourceVersion': `VERSION(${path})` }) },
    { method: 'PATCH', path, body },
    applied(path, body),
    applied(`${collection}/new`, changed(body, { 'metadata.name': 'new' })),
  ];
  return steps.map((step) => ({
    ...step,
    query: { ...step.query, dryRun: 'All' },
    says: '',
    showsCauses: true,
  }));
}
