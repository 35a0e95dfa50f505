/**
 * The types of the variables in admission policies and in the match conditions of webhooks.
 * @source staging/src/k8s.io/apiserver/pkg/admission/plugin/cel/{compile,composition}.go
 */
import { BOOL, type CelType, celType, DYN, STRING } from './cel-types.ts';

export type Declared = ReadonlyMap<string, CelType>;

function objectType(name: string, fields: Readonly<Record<string, CelType>>): CelType {
  return { ...celType('object'), object: { path: `kubernetes.${name}`, fields: new Map(Object.entries(fields)) } };
}

const all = (type: CelType, ...names: string[]) => Object.fromEntries(names.map((name) => [name, type]));

const STRINGS = celType('list', STRING);
const TIME = celType('timestamp');

const REQUEST = objectType('AdmissionRequest', {
  ...all(objectType('GroupVersionKind', all(STRING, 'group', 'version', 'kind')), 'kind', 'requestKind'),
  ...all(
    objectType('GroupVersionResource', all(STRING, 'group', 'version', 'resource')),
    'resource',
    'requestResource',
  ),
  ...all(STRING, 'subResource', 'requestSubResource', 'name', 'namespace', 'operation'),
  userInfo: objectType('UserInfo', {
    ...all(STRING, 'username', 'uid'),
    groups: STRINGS,
    extra: celType('map', STRING, STRINGS),
  }),
  dryRun: BOOL,
  options: DYN,
});

const CONDITION = objectType('NamespaceCondition', {
  ...all(STRING, 'status', 'type', 'message', 'reason'),
  lastTransitionTime: TIME,
});

const NAMESPACE = objectType('Namespace', {
  metadata: objectType('NamespaceMetadata', {
    ...all(STRING, 'name', 'generateName', 'namespace', 'UID', 'resourceVersion'),
    ...all(celType('map', STRING, STRING), 'labels', 'annotations'),
    ...all(TIME, 'creationTimestamp', 'deletionTimestamp'),
    ...all(celType('int'), 'deletionGracePeriodSeconds', 'generation'),
    finalizers: STRINGS,
  }),
  spec: objectType('NamespaceSpec', { finalizers: STRINGS }),
  status: objectType('NamespaceStatus', { conditions: celType('list', CONDITION), phase: STRING }),
});

export function admissionVariables(hasParams: boolean): Declared {
  const objects = all(DYN, 'object', 'oldObject', ...(hasParams ? ['params'] : []));
  const checks = { authorizer: celType('authorizer'), 'authorizer.requestResource': celType('resourceCheck') };
  return new Map(Object.entries({ ...objects, ...checks, request: REQUEST, namespaceObject: NAMESPACE }));
}

/** Declares the types whose literals mutating policies may use. */
export function withPatchTypes(declared: Declared): Declared {
  return new Map(declared).set('Object', DYN).set('JSONPatch', DYN);
}

/** Declares one more field of `variables`. */
export function withVariable(declared: Declared, name: string, type: CelType): Declared {
  const known = Object.fromEntries(declared.get('variables')?.object?.fields ?? []);
  return withVariables(declared, { ...known, [name]: simplified(type) });
}

export function withVariables(declared: Declared, fields: Readonly<Record<string, CelType>>): Declared {
  return new Map(declared).set('variables', objectType('variables', fields));
}

const SIMPLE: ReadonlySet<string> = new Set(
  'bool bytes double duration int null string timestamp uint list map'.split(' '),
);

/** A variable keeps only the types that JSON-like data has. */
function simplified({ name, params }: CelType): CelType {
  return SIMPLE.has(name) ? celType(name, ...params.map(simplified)) : DYN;
}
