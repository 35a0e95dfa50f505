/** Explains objects and namespaces that stay in Terminating. */

import { customObjects, objectsOf } from '../../cluster/observe/objects.ts';
import { allKinds } from '../../k8s/api/kinds.ts';
import type { KubeObject, Namespace } from '../../k8s/api/types.ts';
import { whyNoInstance } from '../control-plane/components.ts';
import { type Case, distinct, type Finding, finding, nameOf } from '../finding.ts';
import { whyApiService } from '../other-objects.ts';
import { usersOf } from './claims.ts';
import { inputOnOwner } from './owners.ts';
import { inputOnNamespace } from './workloads.ts';

/** Pods and namespaces are left out, because they wait for more than finalizers. */
export function whyFinalizers(the: Case, object: KubeObject): Finding | undefined {
  const { deletionTimestamp, finalizers = [] } = object.metadata;
  if (deletionTimestamp === undefined || finalizers.length === 0 || /^(Pod|Namespace)$/.test(object.kind ?? ''))
    return undefined;
  const instances = object.kind === 'CustomResourceDefinition' ? customObjects(the.state, object.metadata.name) : [];
  return finding(
    (words) => words.isGoing(nameOf(object), finalizers.join(', ')),
    ...(object.kind === 'PersistentVolumeClaim' ? usersOf(the, object) : []),
    ...distinct(instances.map((instance) => whyFinalizers(the, instance))),
    inputOnOwner(the, object),
  );
}

/** The objects of any kind that wait for their finalizers; without a namespace, those of the whole cluster. */
export function whyAllFinalizers(the: Case, namespace?: string): readonly Finding[] {
  const definitions = objectsOf(the.state, 'customresourcedefinitions');
  const kinds = allKinds.filter(({ namespaced }) => namespaced || namespace === undefined);
  return [
    ...kinds.flatMap(({ plural }) => objectsOf(the.state, plural, namespace)),
    ...definitions.flatMap(({ metadata }) => customObjects(the.state, metadata.name, namespace)),
  ].flatMap((object) => whyFinalizers(the, object) ?? []);
}

/** A namespace says in its conditions what it waits for. */
export function whyTerminating(the: Case, { metadata, status }: Namespace): Finding | undefined {
  const { name, deletionTimestamp } = metadata;
  if (deletionTimestamp === undefined) return undefined;
  const waits = (status?.conditions ?? []).filter((condition) => condition.status === 'True');
  const needsApis = waits.some(({ type }) => type === 'NamespaceDeletionDiscoveryFailure');
  return finding(
    (words) => words.podGoing(`namespace/${name}`, waits.map(({ message }) => message).join('; ')),
    ...distinct([
      whyNoInstance(the, 'kube-controller-manager'),
      ...(needsApis ? objectsOf(the.state, 'apiservices').map((api) => whyApiService(the, api)) : []),
      ...whyAllFinalizers(the, name),
    ]),
    inputOnNamespace(the, name),
  );
}
