/** Relates the object that a finding is about to the objects that inputs have created. */

import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import type { KubeObject, Pod, Service } from '../../../../sim/k8s/api/types.ts';
import { apiRequestOf, isCreation } from '../../changes/changes.ts';
import type { Finding, Investigation } from '../../core/finding.ts';
import { MAX_OWNERS, objectsLike } from '../../core/object-refs.ts';
import { linesOf } from '../../readers/logs.ts';
import { linkPrefixOf } from '../../readers/variables.ts';

/** The object that an input has created, if it still exists. */
function createdBy({ inputs, state }: Investigation, index: number): KubeObject | undefined {
  const api = isCreation(inputs, index) ? apiRequestOf(inputs[index]!.input) : undefined;
  return api && objectNamed(state, `${api.resource}/${api.namespace}/${api.name}`);
}

/** Whether an input has created the subject of a finding, or an owner of it. */
export function createsSubject(context: Investigation, index: number, found: Finding): boolean {
  const uid = createdBy(context, index)?.metadata.uid;
  const isOwn = ({ metadata }: KubeObject, depth = 0): boolean =>
    metadata.uid === uid ||
    (metadata.ownerReferences ?? []).some(({ kind, name }) => {
      const owner = objectNamed(context.state, `${kind}/${metadata.namespace ?? ''}/${name}`);
      return owner !== undefined && depth < MAX_OWNERS && isOwn(owner, depth + 1);
    });
  return uid !== undefined && objectsLike(context.state, found.subject).some((object) => isOwn(object));
}

/** A new Service with only a cluster IP affects others through the variables that later pods get, such as `REDIS_PORT=tcp://…`. */
export function createsHarmlessService(context: Investigation, index: number): boolean {
  const { metadata } = createdBy(context, index) ?? {};
  const service = context.objects<Service>('services').find((each) => each.metadata.uid === metadata?.uid);
  if (service?.spec.type !== 'ClusterIP' || service.spec.externalIPs !== undefined) return false;
  const prefix = `${linkPrefixOf(service)}_`;
  const mentions = (text: string) => text.includes(prefix) || text.includes(`tcp://${service.spec.clusterIP}`);
  const reads = (pod: Pod) =>
    mentions(JSON.stringify(pod.spec)) ||
    pod.spec.containers.some(({ name }) => linesOf(context, pod, name).some(({ text }) => mentions(text)));
  return !context.objects<Pod>('pods').some((pod) => pod.metadata.namespace === metadata?.namespace && reads(pod));
}
