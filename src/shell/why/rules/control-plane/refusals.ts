/** Explains why the API server refuses the pods or Jobs that a controller creates. */

import { objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import type { KubeEvent, KubeObject } from '../../../../sim/k8s/api/types.ts';
import { lastChangeToControlPlaneFile, lastChangeToObject } from '../../changes/past-inputs.ts';
import { deepest } from '../../core/deepest.ts';
import { defined, type Finding, type Investigation } from '../../core/finding.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';
import { whySwitchedOff } from './controllers.ts';

/** The error of a controller's last attempt to create something. Only ReplicaSets have a condition for it; the others record an event. */
export function failedCreation({ state }: Investigation, { metadata }: KubeObject): string | undefined {
  const events = (objectsOf(state, 'events', metadata.namespace) as (KubeEvent & KubeObject)[])
    .filter(({ involvedObject }) => involvedObject.uid === metadata.uid)
    .filter(({ reason }) => reason === 'FailedCreate' || reason === 'SuccessfulCreate');
  const isLast = (event: KubeEvent) =>
    events.every((other) => (other.lastTimestamp ?? '') <= (event.lastTimestamp ?? ''));
  const failure = events.findLast((event) => event.reason === 'FailedCreate' && isLast(event));
  return failure?.message?.replace(/^.*?(Error creating( job)?|failed error): /, '');
}

/** The input on whatever refuses. If that was there first, the later change of the workload is a cause too. */
export function inputsOnRefusal(context: Investigation, workload: KubeObject, refused: string): readonly Finding[] {
  const { namespace = '' } = workload.metadata;
  const own = lastChangeToOwner(context, workload);
  const blocker = lastChangeToQuota(context, refused, namespace) ?? lastChangeToWebhook(context, refused);
  if (blocker !== undefined) return [blocker];
  const rule =
    (refused.includes('serviceaccount "default"')
      ? whySwitchedOff(context, /^serviceaccount-controller/)
      : undefined) ?? lastChangeToRule(context, refused, namespace);
  return defined([rule, latest(rule, own) === own ? own : undefined]);
}

/** What refuses a request, according to the error. */
export function whyRequestRefused(context: Investigation, error: string, namespace: string): Finding | undefined {
  const refused = error.replaceAll('\\"', '"');
  return (
    lastChangeToQuota(context, refused, namespace) ??
    lastChangeToWebhook(context, refused) ??
    lastChangeToRule(context, refused, namespace)
  );
}

function lastChangeToQuota(context: Investigation, refused: string, namespace: string): Finding | undefined {
  const name = /(?:exceeded|failed) quota: ([^,:]+)/.exec(refused)?.[1];
  return name === undefined ? undefined : lastChangeToObject(context, { resource: 'resourcequotas', namespace, name });
}

function lastChangeToWebhook(context: Investigation, refused: string): Finding | undefined {
  const webhook = /(?:failed calling|admission) webhook "([^"]+)"/.exec(refused)?.[1];
  if (webhook === undefined) return undefined;
  const kinds = ['validatingwebhookconfigurations', 'mutatingwebhookconfigurations'];
  const configurations = kinds
    .flatMap((resource) => objectsOf(context.state, resource))
    .filter((each) => JSON.stringify(each).includes(`"name":"${webhook}"`));
  const down = refused.includes('failed calling')
    ? deepest(...configurations.map((each) => context.examine(context, each)))
    : undefined;
  return down ?? latest(...configurations.map((each) => lastChangeToOwner(context, each)));
}

/** Messages of admission plugins, with the kind of object that each one reads. The group is that object's name. */
const plugins = [
  { message: /serviceaccount "([^"]+)" not found/, resource: 'serviceaccounts', isNamespaced: true },
  {
    message: /usage per (?:Container|Pod)|limit to request ratio|must be less than or equal to \S+ limit/,
    resource: 'limitranges',
    isNamespaced: true,
  },
  { message: /no PriorityClass with name (\S+)/, resource: 'priorityclasses', isNamespaced: false },
  { message: /RuntimeClass "([^"]+)" not found/, resource: 'runtimeclasses', isNamespaced: false },
  { message: /with binding '([^']+)'/, resource: 'validatingadmissionpolicybindings', isNamespaced: false },
];

function lastChangeToRule(context: Investigation, refused: string, namespace: string): Finding | undefined {
  if (refused.includes('disallowed by cluster policy'))
    return lastChangeToControlPlaneFile(context, /\/kube-apiserver\./);
  if (refused.includes('violates PodSecurity'))
    return lastChangeToObject(context, { resource: 'namespaces', namespace, name: namespace });
  for (const { message, resource, isNamespaced } of plugins) {
    const [match, name] = message.exec(refused) ?? [];
    if (match !== undefined)
      return lastChangeToObject(context, { resource, namespace: isNamespaced ? namespace : '', ...(name && { name }) });
  }
  return undefined;
}
