/**
 * The plugin OwnerReferencesPermissionEnforcement. An owner can get an object deleted, and a blocking one delays its own deletion,
 * so setting them needs the rights to do that directly.
 * @source plugin/pkg/admission/gc/gc_admission.go
 */
import { semanticEqual } from '../../api/equal.ts';
import type { KubeObject, Status } from '../../api/types.ts';
import { authorize } from '../authorize/authorization.ts';
import type { Attributes } from '../memory.ts';
import { servedKind } from '../resources.ts';
import { type Admission, forbid, lacksRight } from './admission-plugin.ts';

export function checkOwnerPermissions(admission: Admission, object: KubeObject | undefined): Status | undefined {
  const { server, request, kind, subresource, old, name } = admission;
  const [owners = [], oldOwners = []] = [object?.metadata.ownerReferences, old?.metadata.ownerReferences];
  if (object === undefined || semanticEqual(owners, oldOwners)) return undefined;
  if (kind.group === '' && kind.plural === 'pods' && subresource === 'status') return undefined;
  const denial = (what: string, asked: Partial<Attributes>) => {
    const { allowed, reason } = authorize(server.me, { ...request.attributes, ...asked });
    return allowed ? undefined : lacksRight(admission, `cannot set ${what}: ${reason}, <nil>`);
  };
  const undeletable = old && denial("an ownerRef on a resource you can't delete", { verb: 'delete', name });
  if (undeletable !== undefined) return undeletable;
  const what = "blockOwnerDeletion if an ownerReference refers to a resource you can't set finalizers on";
  const finalize = { verb: 'update', subresource: 'finalizers' };
  if (denial(what, { ...finalize, group: '*', resource: '*', namespace: '', name: '*' }) === undefined)
    return undefined;
  for (const owner of owners) {
    const wasBlocking = oldOwners.some(({ uid, blockOwnerDeletion }) => uid === owner.uid && blockOwnerDeletion);
    if (owner.blockOwnerDeletion !== true || wasBlocking) continue;
    const type = servedKind(server.me, owner.apiVersion, owner.kind);
    if (type === undefined) {
      const why = `cannot find RESTMapping for APIVersion ${owner.apiVersion} Kind ${owner.kind}: no matches for kind "${owner.kind}" in version "${owner.apiVersion}"`;
      return forbid(admission, `cannot set blockOwnerDeletion in this case because ${why}`);
    }
    const namespace = type.namespaced ? admission.namespace : '';
    const refused = denial(what, {
      ...finalize,
      group: type.group,
      resource: type.plural,
      namespace,
      name: owner.name,
    });
    if (refused !== undefined) return refused;
  }
  return undefined;
}
