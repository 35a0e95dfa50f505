/**
 * The symptom of each built-in cause, in the draft that the exam sets. An incident measures its symptom, but the exam also shows the text of a task
 * whose cluster never starts. `every-cause.slow.test.ts` compares this table with the measured symptoms.
 */
import type { Draft, Fence, Journey, Symptom } from '../../incidents/incident.ts';

export interface StatedSymptom extends Pick<Symptom, 'kind' | 'status'> {
  readonly journey: Journey | undefined;
  readonly fence: Fence | undefined;
}

interface Row extends Pick<Symptom, 'kind' | 'status'> {
  readonly journey?: number;
  readonly fence?: number;
  readonly causes: readonly string[];
}

/** The order of the journeys and of the fences in every built-in system. */
const [HOME, LIST, FORM] = [0, 1, 2];
const [ADMIN, APPLICATION, DATABASE] = [0, 1, 2];

const ROWS: readonly Row[] = [
  { kind: 'data', journey: LIST, causes: ['empty-dir', 'mount-path', 'sub-path'] },
  {
    kind: 'error',
    journey: LIST,
    status: 500,
    causes: [
      'claim-class',
      'corefile-typo',
      'dns-policy',
      'dns-rights',
      'dns-scaled-to-zero',
      'dns-selector',
      'host-alias',
      'password-half-changed',
      'policy-dns',
      'policy-port',
      'read-only-mount',
      'secret-newline',
      'service-deleted',
      'store-node-selector',
      'store-scaled-to-zero',
      'store-selector',
    ],
  },
  {
    kind: 'gateway',
    journey: HOME,
    status: 503,
    causes: ['ingress-backend', 'named-port', 'selector-too-narrow'],
  },
  {
    kind: 'gateway',
    journey: LIST,
    status: 502,
    causes: [
      'claim-missing',
      'dead-webhook',
      'dns-zone',
      'init-waits',
      'kubelet-server',
      'kubelet-stopped',
      'limit-range',
      'localhost',
      'memory-limit',
      'pod-security',
      'pool-renamed',
      'proxy-server',
      'quota-pods',
      'read-only-root',
      'scheduler-kubeconfig',
      'scheduler-manifest',
      'scheduler-name',
      'service-protocol',
      'store-memory-limit',
      'store-on-loopback',
      'target-port',
      'wrong-namespace',
    ],
  },
  {
    kind: 'kubectl',
    causes: ['api-certificate', 'api-etcd-port', 'api-flag', 'etcd-client-port', 'etcd-moved', 'etcd-quota'],
  },
  {
    kind: 'no-answer',
    journey: HOME,
    causes: [
      'blackhole-route',
      'door-not-exposed',
      'door-scaled-to-zero',
      'kubelet-threshold',
      'no-endpoints-controller',
      'no-execute',
      'policy-namespace',
    ],
  },
  {
    kind: 'no-answer',
    journey: LIST,
    causes: ['policy-label', 'proxy-gone', 'scaled-to-zero', 'service-port', 'service-selector'],
  },
  {
    kind: 'not-found',
    journey: HOME,
    status: 404,
    causes: ['gateway-class', 'ingress-class', 'ingress-host', 'route-hostname', 'route-parent'],
  },
  { kind: 'not-found', journey: LIST, status: 404, causes: ['ingress-exact', 'proxy-path'] },
  { kind: 'open', fence: ADMIN, causes: ['admin-open', 'ingress-bypass'] },
  { kind: 'open', fence: APPLICATION, causes: ['policy-left-over'] },
  { kind: 'open', fence: DATABASE, causes: ['policy-too-open'] },
  {
    kind: 'release',
    causes: [
      'args-as-command',
      'cni-renamed',
      'containerd-stopped',
      'cordoned',
      'impatient-probe',
      'kubelet-flag',
      'manager-kubeconfig',
      'must-specify',
      'no-replicaset-controller',
      'probe-port',
      'run-as-non-root',
      'scheduler-flag',
    ],
  },
  { kind: 'sometimes', journey: HOME, causes: ['foreign-pods', 'ip-forward'] },
  { kind: 'sometimes', journey: HOME, status: 503, causes: ['route-canary'] },
  { kind: 'sometimes', journey: LIST, causes: ['firewall'] },
  { kind: 'sometimes', journey: LIST, status: 500, causes: ['cluster-dns', 'cluster-domain'] },
  {
    kind: 'timeout',
    journey: LIST,
    status: 504,
    causes: [
      'account-deleted',
      'configmap-deleted',
      'cpu-request',
      'host-path',
      'image-tag',
      'proxy-port',
      'proxy-rights',
      'pull-never',
      'secret-key',
    ],
  },
  { kind: 'write', journey: FORM, status: 500, causes: ['store-frozen'] },
  { kind: 'write', journey: FORM, status: 502, causes: ['store-read-only'] },
];

/** @returns undefined for a cause that the exam does not set */
export function statedSymptom({ system, causes }: Draft): StatedSymptom | undefined {
  const row = ROWS.find((each) => causes.some(({ id }) => each.causes.includes(id)));
  if (row === undefined) return undefined;
  const { kind, status, journey = -1, fence = -1 } = row;
  return { kind, status, journey: system.journeys[journey], fence: system.fences[fence] };
}
