/** Explains objects and namespaces that stay in Terminating. */

import { customObjects, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { objectRef } from '../../../../sim/diagnosis/refs.ts';
import { allKinds } from '../../../../sim/k8s/api/kinds.ts';
import type { KubeObject, Namespace, Pod } from '../../../../sim/k8s/api/types.ts';
import { distinct, type Finding, finding, type Investigation } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';
import { whyNoInstance } from '../control-plane/components.ts';
import { usersOf } from '../storage/claims.ts';
import { whyApiService } from './other-objects.ts';
import { whyPod, whyStillThere } from './pods.ts';
import { lastNamespaceDeletion } from './workloads.ts';

/** Pods and namespaces are left out, because they wait for more than finalizers. */
export function whyFinalizers(context: Investigation, object: KubeObject): Finding | undefined {
  const { deletionTimestamp, finalizers = [] } = object.metadata;
  if (deletionTimestamp === undefined || finalizers.length === 0 || /^(Pod|Namespace)$/.test(object.kind ?? ''))
    return undefined;
  const instances =
    object.kind === 'CustomResourceDefinition' ? customObjects(context.state, object.metadata.name) : [];
  return finding(
    { kind: 'isGoing', subject: refTo(context, object), finalizers: finalizers.join(', ') },
    ...(object.kind === 'PersistentVolumeClaim' ? usersOf(context, object) : []),
    ...distinct(instances.map((instance) => whyFinalizers(context, instance))),
    lastChangeToOwner(context, object),
  );
}

/** The objects of any kind that wait for their finalizers; without a namespace, those of the whole cluster. */
export function whyAllFinalizers(context: Investigation, namespace?: string): readonly Finding[] {
  const definitions = objectsOf(context.state, 'customresourcedefinitions');
  const kinds = allKinds.filter(({ namespaced }) => namespaced || namespace === undefined);
  return [
    ...kinds.flatMap(({ plural }) => objectsOf(context.state, plural, namespace)),
    ...definitions.flatMap(({ metadata }) => customObjects(context.state, metadata.name, namespace)),
  ].flatMap((object) => whyFinalizers(context, object) ?? []);
}

/** A namespace says in its conditions what it waits for. */
export function whyTerminating(context: Investigation, { metadata, status }: Namespace): Finding | undefined {
  const { name, deletionTimestamp } = metadata;
  if (deletionTimestamp === undefined) return undefined;
  const blockers = (status?.conditions ?? []).filter((condition) => condition.status === 'True');
  const needsApis = blockers.some(({ type }) => type === 'NamespaceDeletionDiscoveryFailure');
  const pods = (objectsOf(context.state, 'pods', name) as Pod[]).filter(
    (pod) => whyStillThere(context, pod) !== undefined,
  );
  return finding(
    {
      kind: 'podGoing',
      subject: objectRef('Namespace', undefined, name),
      finalizers: blockers.map(({ message }) => message).join('; '),
    },
    ...distinct([
      whyNoInstance(context, 'kube-controller-manager'),
      ...(needsApis ? objectsOf(context.state, 'apiservices').map((api) => whyApiService(context, api)) : []),
      ...whyAllFinalizers(context, name),
      ...pods.map((pod) => whyPod(context, pod) ?? whyStillThere(context, pod)),
    ]),
    lastNamespaceDeletion(context, name),
  );
}
