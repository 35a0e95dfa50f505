/**
 * The FlowSchemas and PriorityLevelConfigurations that every cluster starts with.
 * @source staging/src/k8s.io/apiserver/pkg/apis/flowcontrol/bootstrap/default.go
 */

import { record } from '../../../../lib/fields.ts';
import { semanticEqual } from '../../equal.ts';
import { type FieldError, invalid } from '../../field-error.ts';
import type { FlowRule, FlowSubject } from '../../flow-control.ts';
import type { KubeObject } from '../../types.ts';
import { internalObject } from '../../validation/internal-form.ts';

const API_VERSION = 'flowcontrol.apiserver.k8s.io/v1';
const EVERYTHING = ['*'];

const group = (name: string): FlowSubject => ({ kind: 'Group', group: { name } });
const user = (name: string): FlowSubject => ({ kind: 'User', user: { name } });
const ANYBODY = [group('system:unauthenticated'), group('system:authenticated')];
const NODES = [group('system:nodes')];
const SYSTEM_ACCOUNTS: FlowSubject = {
  kind: 'ServiceAccount',
  serviceAccount: { namespace: 'kube-system', name: '*' },
};

const anything = (subjects: readonly FlowSubject[]): FlowRule => ({
  subjects,
  resourceRules: [resources(EVERYTHING, '*', ['*'], true)],
  nonResourceRules: [{ verbs: EVERYTHING, nonResourceURLs: EVERYTHING }],
});

function resources(verbs: readonly string[], apiGroup: string, names: readonly string[], clusterScope: boolean) {
  const rule = { verbs, apiGroups: [apiGroup], resources: names, namespaces: EVERYTHING };
  return clusterScope ? { ...rule, clusterScope } : rule;
}

const LEASES = 'coordination.k8s.io';

/** Name, priority level, matching precedence, flow distinguisher, rule. */
const SCHEMAS: readonly (readonly [string, string, number, '' | 'ByUser' | 'ByNamespace', FlowRule])[] = [
  ['exempt', 'exempt', 1, '', anything([group('system:masters')])],
  [
    'probes',
    'exempt',
    2,
    '',
    { subjects: ANYBODY, nonResourceRules: [{ verbs: ['get'], nonResourceURLs: ['/healthz', '/readyz', '/livez'] }] },
  ],
  [
    'system-leader-election',
    'leader-election',
    100,
    'ByUser',
    {
      subjects: [user('system:kube-controller-manager'), user('system:kube-scheduler'), SYSTEM_ACCOUNTS],
      resourceRules: [resources(['get', 'create', 'update'], LEASES, ['leases'], false)],
    },
  ],
  [
    'system-node-high',
    'node-high',
    400,
    'ByUser',
    {
      subjects: NODES,
      resourceRules: [
        resources(EVERYTHING, '', ['nodes', 'nodes/status'], true),
        resources(EVERYTHING, LEASES, ['leases'], false),
      ],
    },
  ],
  ['system-nodes', 'system', 500, 'ByUser', anything(NODES)],
  ['kube-controller-manager', 'workload-high', 800, 'ByNamespace', anything([user('system:kube-controller-manager')])],
  ['kube-scheduler', 'workload-high', 800, 'ByNamespace', anything([user('system:kube-scheduler')])],
  ['kube-system-service-accounts', 'workload-high', 900, 'ByNamespace', anything([SYSTEM_ACCOUNTS])],
  ['service-accounts', 'workload-low', 9000, 'ByUser', anything([group('system:serviceaccounts')])],
  ['global-default', 'global-default', 9900, 'ByUser', anything(ANYBODY)],
  ['catch-all', 'catch-all', 10_000, 'ByUser', anything(ANYBODY)],
];

/** Name, concurrency shares, lendable percent, and for levels that queue: number of queues, hand size, queue length limit. */
const LEVELS: readonly (readonly [string, number, number, (readonly [number, number, number])?])[] = [
  ['catch-all', 5, 0],
  ['global-default', 20, 50, [128, 6, 50]],
  ['leader-election', 10, 0, [16, 4, 50]],
  ['node-high', 40, 25, [64, 6, 50]],
  ['system', 30, 33, [64, 6, 50]],
  ['workload-high', 40, 50, [128, 6, 50]],
  ['workload-low', 100, 90, [128, 6, 50]],
];

export const AUTOUPDATE_SPEC = 'apf.kubernetes.io/autoupdate-spec';

const metadata = (name: string) => ({ name, annotations: { [AUTOUPDATE_SPEC]: 'true' } });

/** @param now  RFC 3339, the transition time of the conditions */
export function flowObjects(now: string): readonly KubeObject[] {
  const levels = LEVELS.map(([name, nominalConcurrencyShares, lendablePercent, queues]) => {
    const [count, handSize, queueLengthLimit] = queues ?? [];
    const limitResponse =
      queues === undefined
        ? { type: 'Reject' }
        : { type: 'Queue', queuing: { queues: count, handSize, queueLengthLimit } };
    const limited = { nominalConcurrencyShares, limitResponse, lendablePercent };
    return level(name, { type: 'Limited', limited });
  });
  const exempt = level('exempt', { type: 'Exempt', exempt: { nominalConcurrencyShares: 0, lendablePercent: 0 } });
  const schemas = SCHEMAS.map(([name, levelName, matchingPrecedence, type, rule]) => {
    return {
      apiVersion: API_VERSION,
      kind: 'FlowSchema',
      metadata: metadata(name),
      spec: {
        priorityLevelConfiguration: { name: levelName },
        matchingPrecedence,
        ...(type !== '' && { distinguisherMethod: { type } }),
        rules: [rule],
      },
      status: { conditions: [danglingCondition(levelName, true, now)] },
    };
  });
  return [exempt, ...levels, ...schemas];
}

/** The objects named `exempt` and `catch-all` are mandatory: only the shares of the exempt level may change. */
export function validateMandatory({ kind, metadata: { name }, spec }: KubeObject): readonly FieldError[] {
  if (name !== 'exempt' && name !== 'catch-all') return [];
  const fixed = flowObjects('').find((each) => each.kind === kind && each.metadata.name === name)?.['spec'];
  const isExemptLevel = name === 'exempt' && kind !== 'FlowSchema';
  const compared = (value: unknown) => (isExemptLevel ? { ...record(value), exempt: undefined } : value);
  if (semanticEqual(compared(spec), compared(fixed))) return [];
  const detail = `spec of '${name}' ${isExemptLevel ? "except the 'spec.exempt' field " : ''}must equal the fixed value`;
  return [invalid('spec', internalObject(`flowcontrol.${kind}Spec`, spec), detail)];
}

/** The condition of a FlowSchema that says whether its priority level exists. */
export function danglingCondition(levelName: string, exists: boolean, now: string) {
  const finding = exists ? 'and it exists' : 'but there is no such object';
  return {
    type: 'Dangling',
    status: exists ? 'False' : 'True',
    lastTransitionTime: now,
    reason: exists ? 'Found' : 'NotFound',
    message: `This FlowSchema references the PriorityLevelConfiguration object named ${JSON.stringify(levelName)} ${finding}`,
  };
}

function level(name: string, spec: object): KubeObject {
  return { apiVersion: API_VERSION, kind: 'PriorityLevelConfiguration', metadata: metadata(name), spec, status: {} };
}
