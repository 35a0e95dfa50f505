/** Errors for objects whose apiVersion or kind is not the expected one. */
import { utf8Bytes } from '../../../lib/utf8.ts';
import { invalid } from '../field-error.ts';
import type { Kind } from '../kind.ts';
import { kindOf } from '../kinds.ts';
import { badRequest, invalidObject } from '../status.ts';
import type { KubeObject, Status } from '../types.ts';

/** Where the servers that are built into kube-apiserver declare their own schemes. */
const SCHEMES: Readonly<Record<string, string>> = {
  CustomResourceDefinition: 'pkg/apiserver/apiserver.go:55',
  APIService: 'pkg/apiserver/scheme/scheme.go:28',
};

/**
 * Go's error when an object of the given apiVersion and name cannot be converted to the kind; undefined when it can.
 * @source staging/src/k8s.io/apimachinery/pkg/runtime/error.go, pkg/conversion/converter.go
 */
export function wrongType(
  kind: Pick<Kind, 'apiVersion' | 'kind'>,
  apiVersion: string,
  name: string,
): string | undefined {
  if (name === kind.kind && apiVersion === kind.apiVersion) return undefined;
  if (kindOf(apiVersion, name) === undefined)
    return `no kind "${name}" is registered for version "${apiVersion}" in scheme "${SCHEMES[kind.kind] ?? 'pkg/api/legacyscheme/scheme.go:30'}"`;
  if (name === kind.kind && groupOf(apiVersion) === groupOf(kind.apiVersion)) return undefined;
  const version = apiVersion.slice(apiVersion.indexOf('/') + 1);
  return `converting (${version}.${name}) to (${packageOf(kind.apiVersion)}.${kind.kind}): unknown conversion`;
}

/**
 * The refusal of a body that is a list. It quotes the start of the body in hexadecimal.
 * @source staging/src/k8s.io/apiserver/pkg/endpoints/handlers/rest.go summarizeData
 */
export function listInsteadOf(kind: string, body: readonly unknown[]): Status {
  const bytes = utf8Bytes(JSON.stringify(body));
  const start = Array.from(bytes.slice(0, 30), (byte) => byte.toString(16).padStart(2, '0')).join('');
  return badRequest(
    `the object provided is unrecognized (must be of type ${kind}): couldn't get version/kind; json parse error: json: cannot unmarshal array into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" } (${start}${bytes.length > 30 ? ' ...' : ''})`,
  );
}

/**
 * The refusal of a custom resource without the right apiVersion and kind. Unlike built-in kinds, it does not get them from the path.
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/registry/customresource/validator.go ValidateTypeMeta
 */
export function wrongCustomType(
  kind: Pick<Kind, 'apiVersion' | 'custom' | 'kind'>,
  object: Partial<KubeObject>,
): Status | undefined {
  if (kind.custom === undefined || (object.kind === kind.kind && object.apiVersion === kind.apiVersion))
    return undefined;
  if (!object.kind) {
    const text = JSON.stringify(object);
    const start = text.length > 30 ? `${text.slice(0, 30)} ...` : text;
    return badRequest(
      `the object provided is unrecognized (must be of type ${kind.kind}): Object 'Kind' is missing in '${text}' (${start})`,
    );
  }
  if (object.apiVersion !== kind.apiVersion)
    return badRequest(
      `the API version in the data (${object.apiVersion ?? ''}) does not match the expected API version (${kind.apiVersion})`,
    );
  const error = invalid('kind', object.kind, `must be ${kind.kind}`);
  return invalidObject({ group: groupOf(kind.apiVersion), kind: object.kind }, object.metadata?.name ?? '', [error]);
}

function groupOf(apiVersion: string): string {
  return apiVersion.includes('/') ? apiVersion.slice(0, apiVersion.indexOf('/')) : '';
}

/** The Go package of a group's types: `core`, `apps`, `rbac`. */
function packageOf(apiVersion: string): string {
  const [first = ''] = groupOf(apiVersion).split('.');
  return first === '' || first === 'events' ? 'core' : first;
}

/** As Go prints a GroupVersionKind: `/v1, Kind=Pod`. */
export function groupVersionKindText({
  apiVersion = '',
  kind = '',
}: Partial<Record<'apiVersion' | 'kind', string>>): string {
  return `${apiVersion.includes('/') ? apiVersion : `/${apiVersion}`}, Kind=${kind}`;
}
