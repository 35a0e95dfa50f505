/**
 * NodeRestriction gives a kubelet only tokens that are bound to one of its pods, for an audience that the pod uses.
 * @source plugin/pkg/admission/noderestriction/admission.go admitServiceAccount
 */
import { objects, text, texts } from '../../../../lib/fields.ts';
import { claimNameOf } from '../../../api/pods/pod-claims.ts';
import { forbidden, notFound } from '../../../api/status.ts';
import type { KubeObject, Pod, Status } from '../../../api/types.ts';
import { authorize } from '../../authorize/authorization.ts';
import { nodeIdentity } from '../../authorize/node-authorizer.ts';
import type { ApiServer, Attributes } from '../../memory.ts';
import { cached } from '../../watch/watch-cache.ts';

export function refuseNodeToken(me: ApiServer, attributes: Attributes, request: KubeObject): Status | undefined {
  const { user, namespace, name } = attributes;
  const node = nodeIdentity(user);
  if (node === undefined || !me.options.admissionPlugins.includes('NodeRestriction')) return undefined;
  const forbid = (detail: string) => forbidden({ group: '', resource: 'serviceaccounts' }, name, detail);
  const bound = (field: string) => text(request, 'spec', 'boundObjectRef', field);
  if (bound('apiVersion') !== 'v1' || bound('kind') !== 'Pod' || bound('name') === '')
    return forbid('node requested token not bound to a pod');
  if (bound('uid') === '') return forbid('node requested token with a pod binding without a uid');
  const pod = cached(me, '/registry/pods', `${namespace}/${bound('name')}`) as Pod | undefined;
  if (pod === undefined) return notFound({ group: '', resource: 'pod' }, bound('name'));
  if (bound('uid') !== pod.metadata.uid)
    return forbid(
      `the UID in the bound object reference (${bound('uid')}) does not match the UID in record. The object might have been deleted and then recreated`,
    );
  if (pod.spec.nodeName !== node) return forbid('node requested token bound to a pod scheduled on a different node');
  const [audience = '', second] = texts(request, 'spec', 'audiences');
  if (second !== undefined) return forbid('node may only request 0 or 1 audiences');
  if (audiencesOf(me, pod).includes(audience)) return undefined;
  const asked = { ...attributes, verb: 'request-serviceaccounts-token-audience', resource: audience, subresource: '' };
  if (authorize(me, asked).allowed) return undefined;
  return forbid(
    `audience "${audience}" not found in pod spec volume, ${user.name} is not authorized to request tokens for this audience`,
  );
}

/** Those of the pod's projected tokens, and those that the CSI drivers of its volumes ask for. */
function audiencesOf(me: ApiServer, pod: Pod): string[] {
  return (pod.spec.volumes ?? []).flatMap((volume) => {
    const claim = cached(
      me,
      '/registry/persistentvolumeclaims',
      `${pod.metadata.namespace}/${claimNameOf(pod, volume)}`,
    );
    const bound = cached(me, '/registry/persistentvolumes', text(claim, 'spec', 'volumeName'));
    const driver = cached(
      me,
      '/registry/csidrivers',
      text(volume, 'csi', 'driver') || text(bound, 'spec', 'csi', 'driver'),
    );
    const projected = (volume.projected?.sources ?? []).flatMap((source) => source['serviceAccountToken'] ?? []);
    return [...projected, ...objects(driver, 'spec', 'tokenRequests')].map((token) => text(token, 'audience'));
  });
}
