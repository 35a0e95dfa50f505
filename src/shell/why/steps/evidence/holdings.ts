/** What an object holds, for an answer that names no fault. */

import { objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import type { KubeObject, Pod } from '../../../../sim/k8s/api/types.ts';
import { objects, record, text } from '../../../../sim/lib/fields.ts';
import { fact, listOf } from '../../core/facts.ts';
import { type Finding, type Investigation, nameOf, remark } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { logOf } from '../../readers/logs.ts';
import { lastEvent, topOwnerOf } from '../../readers/owners.ts';
import { kubectl } from '../../readers/places.ts';
import { containersOf } from './failures.ts';
import { emptySubPaths } from './paths.ts';
import { danglingIn, isTarget, referencesOf } from './references.ts';
import { aboutSelector } from './selectors.ts';
import { unexpandedIn } from './variables.ts';

/** @param pods  those that it owns */
export function holdingsOf(context: Investigation, object: KubeObject, pods: readonly Pod[]): readonly Finding[] {
  const describe = kubectl('describe', object);
  // Conditions that are true say least, and an autoscaler's ScaledToZero is always false.
  const conditions = objects(object, 'status', 'conditions')
    .filter(({ type }) => type !== 'ScaledToZero')
    .toSorted((a, b) => Number(a['status'] === 'True') - Number(b['status'] === 'True'))
    .slice(0, 2)
    .map((each) => `${text(each, 'type')}=${text(each, 'status')} ${text(each, 'message') || text(each, 'reason')}`);
  const warning = lastEvent(context, object, ({ type }) => type === 'Warning');
  const keys = listOf(Object.keys(record(object, 'data')));
  const status = conditions.length === 0 ? JSON.stringify(record(object, 'status')) : '{}';
  return [
    ...conditions.map((condition) => fact(describe, { kind: 'hasCondition', condition })),
    ...(status === '{}' ? [] : [fact(describe, { kind: 'hasStatus', status })]),
    ...(warning === '' ? [] : [fact(describe, { kind: 'lastWarning', error: warning })]),
    ...(keys === '' ? [] : [fact(describe, { kind: 'hasKeys', keys })]),
    ...danglingIn(context, object),
    ...aboutSelector(context, object),
    ...usersOf(context, object),
    ...pods.slice(0, 1).flatMap((pod) => lastLineOf(context, pod)),
  ];
}

export function lastLineOf(context: Investigation, pod: Pod): readonly Finding[] {
  return logOf(context, pod)
    .slice(-1)
    .map((line) => fact(kubectl('logs', pod), { kind: 'lastLineOf', subject: refTo(context, pod), error: line }));
}

const USERS =
  'pods deployments statefulsets daemonsets cronjobs ingresses persistentvolumeclaims serviceaccounts rolebindings clusterrolebindings'.split(
    ' ',
  );

function usersOf(context: Investigation, object: KubeObject): readonly Finding[] {
  if (
    !/^(ConfigMap|Secret|ServiceAccount|(Cluster)?Role|(Storage|Ingress|Priority|Runtime)Class)$/.test(
      object.kind ?? '',
    )
  )
    return [];
  const users = USERS.flatMap((resource) => objectsOf(context.state, resource))
    .filter((each) => referencesOf(each).some((reference) => isTarget(reference, object)))
    .map((each) => nameOf(topOwnerOf(context, each)));
  return [remark({ kind: 'usedBy', users: listOf(users) })];
}

/** What a pod that works has not got, although its manifest asks for it. */
export function oddsOf(context: Investigation, pod: Pod): readonly Finding[] {
  return [
    ...containersOf(context, pod).flatMap((each) => [...emptySubPaths(context, each), ...unexpandedIn(context, each)]),
    ...danglingIn(context, pod),
  ];
}
