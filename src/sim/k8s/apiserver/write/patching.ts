/** Applies JSON, merge and strategic merge patches, chosen by media type. Server-side apply is in managed-fields.ts. */
import type { Kind } from '../../api/kind.ts';
import { withManagedFields } from '../../api/managed-fields/ledger.ts';
import { applyPatch, patchTypeOf } from '../../api/patch/patch.ts';
import { unsupportedMediaType } from '../../api/status.ts';
import type { KubeObject, Status } from '../../api/types.ts';
import { tooDeep } from '../body-limits.ts';

/** Patch types for custom resources. Strategic merge patches need merge keys, which only built-in types define. */
export const FOR_CUSTOM = [
  'application/json-patch+json',
  'application/merge-patch+json',
  'application/apply-patch+yaml',
];

export type Patched =
  | { readonly ok: true; readonly object: KubeObject }
  | { readonly ok: false; readonly status: Status };

/** The patched object, not decoded yet. */
export function patchObject(
  contentType: string,
  patch: unknown,
  object: KubeObject,
  kind: Pick<Kind, 'schema' | 'custom'>,
): Patched {
  const type = patchTypeOf(contentType);
  if (type === undefined)
    return { ok: false, status: { ...unsupportedMediaType('415: Unsupported Media Type'), details: {} } };
  if (kind.custom !== undefined && type === 'strategic') {
    const text = `the body of the request was in an unknown format - accepted media types include: ${FOR_CUSTOM.join(', ')}`;
    return { ok: false, status: unsupportedMediaType(text) };
  }
  const target = changesManagedFields(patch) ? withManagedFields(object) : object;
  const patched = applyPatch(type, target, patch, kind.schema);
  if (!patched.ok) return patched;
  // A merged object is no deeper than the object and the patch, which have both been checked.
  const problem = type === 'json' ? tooDeep(patched.value) : undefined;
  if (problem !== undefined) return { ok: false, status: problem };
  return { ok: true, object: patched.value as KubeObject };
}

/** Whether the patch touches managedFields; only then they are computed, because that is slow. */
function changesManagedFields(patch: unknown): boolean {
  if (Array.isArray(patch)) return patch.some((operation) => JSON.stringify(operation).includes('managedFields'));
  const metadata = (patch as Partial<KubeObject> | null)?.metadata;
  return typeof metadata === 'object' && metadata !== null && 'managedFields' in metadata;
}
