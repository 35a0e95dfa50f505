/** Notes in the kernel's record who has begun or ended the deletion of an object. */

import type { DeletedObject } from '../../../kernel/deletions.ts';
import { objects, text } from '../../../lib/fields.ts';
import type { Kind } from '../../api/kind.ts';
import type { KubeObject } from '../../api/types.ts';
import type { ApiRequest, Change, Server } from '../memory.ts';
import { kindOfChange } from '../request.ts';

/** @param change  one that etcd has stored */
export function noteDeletion(server: Server, request: ApiRequest, change: Change): undefined {
  const { old, object, operation, prefix, remove } = change;
  const begins = operation === 'DELETE' && old?.metadata.deletionTimestamp === undefined;
  if (old === undefined || !(begins || remove) || prefix === '/registry/events') return;
  // The server deletes the objects of a collection by requests to itself.
  const { call, http } = (request.parent && server.me.requests.get(request.parent.request)) ?? request;
  const { name, extra } = request.attributes.user;
  server.io.noteDeletion(call, {
    object: summaryOf(kindOfChange(server, request, change), old),
    request: {
      method: http.method,
      path: http.path,
      user: name,
      userAgent: http.userAgent ?? '',
      pod: extra['authentication.kubernetes.io/pod-name']?.[0],
      finalizers: (old.metadata.finalizers ?? []).filter((each) => !object.metadata.finalizers?.includes(each)),
    },
    begins,
    ends: remove,
  });
}

function summaryOf({ group, kind, plural, singular, shortNames }: Kind, object: KubeObject): DeletedObject {
  const { namespace, name, uid = '', ownerReferences = [] } = object.metadata;
  const disruption = objects(object, 'status', 'conditions').find(
    (each) => text(each, 'type') === 'DisruptionTarget' && text(each, 'status') === 'True',
  );
  return {
    type: { group, kind, plural, singular, shortNames },
    namespace,
    name,
    uid,
    owners: ownerReferences.map(({ kind, name, uid, controller }) => ({ kind, name, uid, isController: !!controller })),
    node: text(object, 'spec', 'nodeName'),
    disruption: text(disruption, 'reason'),
  };
}
