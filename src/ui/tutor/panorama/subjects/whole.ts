/** What the picture of a whole cluster shows: the users' own Services and workloads, with whoever last called them. */

import { waysOf } from '../../../../sim/cluster/observe/requests/ways.ts';
import type { KubeObject, Service } from '../../../../sim/k8s/api/types.ts';
import { isOfSystem } from '../tiles.ts';
import { type PictureContext, targetOf } from './context.ts';
import { lightEntries } from './entries.ts';
import { callerOf } from './trips.ts';
import { groupOf, lightPods, workloadsIn } from './workloads.ts';

const mostServices = 3;
const mostWorkloads = 4;
/** A caller stays in the picture for this long after its last request. */
const callerUs = 60_000_000;

export function lightWhole(context: PictureContext): void {
  const { subject } = context;
  const drawn = new Set(subject.chains.flat().map(({ key }) => key));
  const services = newest(context.all('Service'), mostServices).filter((each) => !drawn.has(targetOf(each)));
  for (const service of services) lightEntries(context, wayTo(context, service));
  for (const workload of newest(workloadsIn(context), mostWorkloads))
    if (!subject.workloads.has(targetOf(workload))) lightEntries(context, [targetOf(workload)]);
  lightPods(
    context,
    newest(
      context.all('Pod').filter(({ metadata }) => !metadata.ownerReferences),
      mostWorkloads,
    ),
  );
}

/** The newest of the users' objects, in the order of their names. */
function newest<Item extends KubeObject>(objects: readonly Item[], count: number): Item[] {
  const born = ({ metadata }: Item) => metadata.creationTimestamp ?? '';
  const own = objects.filter(
    (each) => !isOfSystem(each.metadata.namespace ?? '') && targetOf(each) !== 'service/default/kubernetes',
  );
  const kept = own.toSorted((a, b) => born(b).localeCompare(born(a))).slice(0, count);
  return own.filter((each) => kept.includes(each));
}

/** The entries from the last caller of a Service, through its Ingress if it has one. */
export function wayTo(context: PictureContext, service: Service): string[] {
  const { kernel, now } = context.world;
  const { metadata, spec } = service;
  const ingress = context
    .all('Ingress', metadata.namespace)
    .find((each) =>
      each.spec.rules?.some(({ http }) => http?.paths.some(({ backend }) => backend.service?.name === metadata.name)),
    );
  const last = waysOf(kernel.state).findLast(
    ({ at, ip, port, route }) =>
      now - at < callerUs &&
      (ip === spec.clusterIP ||
        spec.ports?.some(({ nodePort }) => nodePort === port) ||
        (ingress && route?.object === targetOf(ingress))),
  );
  const caller = last && callerOf(last);
  // A pod of a workload stays on its node, and its requests start there.
  const isVisitor =
    caller !== undefined &&
    (!last?.from.pod || groupOf(context, caller).pods.some((pod) => !pod.metadata.ownerReferences));
  return [...(isVisitor ? [caller] : []), ...(ingress ? [targetOf(ingress)] : []), targetOf(service)];
}
