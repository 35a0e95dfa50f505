/** Fake data for each tab, small enough for one frame; some names contain escape sequences. */
import type { TabView } from '../../../../src/ui/pictures/xray/inspection.ts';

export const evil = 'evil\x1b]0;title\x07';

const chart = {
  machine: 'etcd',
  initial: 'follower',
  current: 'leader',
  states: [
    {
      name: 'follower',
      transitions: [
        { label: 'HEARTBEAT', guard: '', target: 'follower' },
        { label: 'after electionTimeout', guard: '', target: 'candidate' },
      ],
    },
    { name: 'candidate', transitions: [{ label: 'VOTE', guard: 'hasMajority', target: 'leader' }] },
    {
      name: 'leader',
      transitions: [
        { label: 'HIGHER_TERM', guard: '', target: 'follower' },
        { label: 'always', guard: 'isRemoved', target: 'follower' },
      ],
    },
  ],
};

export const fakeTabs: readonly TabView[] = [
  {
    kind: 'machine',
    atUs: 42_000_000,
    charts: [{ title: '', ...chart }],
    memory: [{ key: 'term', value: '3' }],
    recent: [
      {
        atUs: 41_990_000,
        event: 'VOTE',
        sender: 'etcd@cp-2',
        from: 'candidate',
        to: 'leader',
        causes: [{ atUs: 41_900_000, from: 'you', to: 'cp-3', what: `stop ${evil}`, kind: 'fault' }],
      },
    ],
  },
  {
    kind: 'raft',
    members: [
      {
        name: 'cp-1',
        role: 'leader',
        term: 3,
        vote: 'cp-1',
        votes: [],
        last: 843,
        committed: 842,
        applied: 841,
        conflicts: 0,
        progress: undefined,
      },
      {
        name: 'cp-2',
        role: 'follower',
        term: 3,
        vote: 'cp-1',
        votes: [],
        last: 842,
        committed: 841,
        applied: 841,
        conflicts: 0,
        progress: { match: 841, next: 843 },
      },
      {
        name: 'cp-3',
        role: 'down',
        term: 2,
        vote: '',
        votes: [],
        last: 842,
        committed: 840,
        applied: 840,
        conflicts: 2,
        progress: { match: 840, next: 841 },
      },
    ],
    rows: [
      {
        index: 840,
        cells: [
          { term: 2, state: 'applied' },
          { term: 2, state: 'applied' },
          { term: 2, state: 'applied' },
        ],
        what: `put pods/default/${evil}`,
      },
      {
        index: 841,
        cells: [
          { term: 3, state: 'applied' },
          { term: 3, state: 'applied' },
          { term: 2, state: 'conflict' },
        ],
        what: '',
      },
      {
        index: 842,
        cells: [
          { term: 3, state: 'committed' },
          { term: 3, state: 'written' },
          { term: 2, state: 'conflict' },
        ],
        what: 'put leases/kube-system/kube-scheduler',
      },
      {
        index: 843,
        cells: [{ term: 3, state: 'unwritten' }, undefined, undefined],
        what: 'delete pods/default/web',
      },
    ],
  },
  {
    kind: 'decisions',
    decisions: [
      {
        atUs: 41_000_000,
        pod: `default/${evil}`,
        attempt: 2,
        node: 'node-1',
        filters: ['NodeUnschedulable', 'TaintToleration', 'NodeResourcesFit'],
        scorers: ['TaintToleration', 'NodeResourcesFit'],
        nodes: [
          { name: 'node-1', passed: 3, refusal: undefined, scores: [300, 95], total: 395 },
          { name: 'node-3', passed: 3, refusal: undefined, scores: [300, 40], total: 340 },
          {
            name: 'node-2',
            passed: 2,
            refusal: { plugin: 'NodeResourcesFit', reasons: ['Insufficient cpu', 'Insufficient memory'] },
            scores: [],
            total: undefined,
          },
        ],
        message: '',
        nominatedNode: '',
        victims: [],
      },
      {
        atUs: 40_000_000,
        pod: 'default/huge',
        attempt: 1,
        node: '',
        filters: ['NodeResourcesFit'],
        scorers: [],
        nodes: [
          {
            name: 'node-1',
            passed: 0,
            refusal: { plugin: 'NodeResourcesFit', reasons: ['Insufficient cpu'] },
            scores: [],
            total: undefined,
          },
        ],
        message: '0/1 nodes are available: 1 Insufficient cpu.',
        nominatedNode: 'node-1',
        victims: ['default/small'],
      },
    ],
  },
  {
    kind: 'queue',
    atUs: 42_000_000,
    idle: ['job-controller', 'cronjob-controller'],
    items: [
      {
        queue: 'replicaset-controller',
        key: `default/${evil}`,
        state: 'retrying',
        dueUs: 50_000_000,
        failures: 3,
        error: 'POST /api/v1/namespaces/default/pods: pods is forbidden: exceeded quota',
        opens: 'replicaset/default/web',
      },
      {
        queue: 'deployment-controller',
        key: 'default/web',
        state: 'again',
        dueUs: 642_000_000,
        failures: 0,
        error: '',
        opens: 'deployment/default/web',
      },
    ],
  },
  {
    kind: 'caches',
    revision: 845,
    caches: [
      {
        resource: 'pods',
        kind: 'pod',
        count: 12,
        revision: 812,
        state: 'waiting',
        error: 'connection refused',
        differences: [
          { key: `default/${evil}`, seen: 0, stored: 845 },
          { key: 'default/old', seen: 700, stored: 0 },
          { key: 'default/web', seen: 800, stored: 844 },
        ],
      },
      { resource: 'nodes', kind: 'node', count: 4, revision: 840, state: 'watching', error: '', differences: [] },
      { resource: 'secrets', kind: 'secret', count: 0, revision: 0, state: 'listing', error: '', differences: [] },
    ],
  },
  {
    kind: 'config',
    source: '/etc/kubernetes/manifests/kube-apiserver.yaml',
    flags: [
      { name: '--authorization-mode', value: 'AlwaysAllow', written: 'Node,RBAC' },
      { name: '--tls-cert-file', value: '/etc/kubernetes/pki/apiserver.crt', written: undefined },
    ],
    files: [
      {
        path: '/etc/kubernetes/pki/apiserver.crt',
        kind: 'certificate',
        content: '',
        certificates: [{ subject: 'kube-apiserver', issuer: 'kubernetes', isCa: false, expiresInUs: -86_400_000_000 }],
      },
      { path: '/etc/kubernetes/scheduler.conf', kind: 'missing', content: '', certificates: [] },
      { path: '/etc/config.yaml', kind: 'text', content: `kind: ${evil}\n`, certificates: [] },
    ],
  },
  {
    kind: 'log',
    command: 'journalctl -u kubelet',
    lines: [
      { text: `Jan 01 09:00:41 node-1 kubelet[444]: ${evil} ${'long '.repeat(30)}`, severity: 'plain' },
      {
        text: 'E0101 09:00:42.000000       1 reflector.go:204] "Failed to watch" err="connection refused"',
        severity: 'bad',
      },
    ],
  },
  {
    kind: 'node',
    leaseRenewedUs: 63_000_000,
    taints: ['node.kubernetes.io/unreachable:NoSchedule'],
    conditions: [
      {
        type: 'Ready',
        status: 'Unknown',
        isGood: false,
        reason: 'NodeStatusUnknown',
        message: evil,
        forUs: 20_000_000,
      },
      {
        type: 'DiskPressure',
        status: 'False',
        isGood: true,
        reason: 'KubeletHasNoDiskPressure',
        message: '',
        forUs: undefined,
      },
    ],
    resources: [
      { name: 'cpu', requested: '3500m', allocatable: '4', share: 0.875 },
      { name: 'pods', requested: '3', allocatable: '110', share: 3 / 110 },
    ],
    pods: [
      {
        id: `pod/default/${evil}`,
        health: 'broken',
        state: 'CrashLoopBackOff',
        ready: '0/1',
        restarts: 4,
        cpu: '250m',
        memory: '64Mi',
      },
    ],
  },
  {
    kind: 'iptables',
    others: ['filter: -A INPUT -p tcp -m tcp --dport 80 -j DROP'],
    services: [
      {
        port: 'default/web:http',
        address: '10.96.0.20:80/tcp',
        chain: 'KUBE-SVC-LOLE4ISW44XBNF3G',
        state: 'current',
        endpoints: [
          {
            chain: 'KUBE-SEP-MQ4W7Q2CV67URU6Q',
            target: '10.244.1.2:80',
            share: 1,
            pod: `default/${evil}`,
            state: 'stale',
          },
          { chain: '', target: '10.244.2.2:80', share: 0, pod: 'default/web-2', state: 'missing' },
        ],
      },
      { port: 'default/empty', address: '10.96.0.21:80/tcp', chain: '', state: 'refused', endpoints: [] },
    ],
  },
  {
    kind: 'watchers',
    revision: 845,
    clients: [
      {
        name: `kubelet@${evil}`,
        opens: 'node-1/kubelet',
        watches: [{ what: 'pods spec.nodeName=node-1', sentRevision: 840 }],
      },
    ],
  },
  { kind: 'yaml', text: `apiVersion: v1\nkind: ConfigMap\ndata:\n  evil: ${evil}\n  list:\n  - name: one\n` },
  {
    kind: 'owners',
    nodes: [
      { depth: 0, id: '', kind: 'Deployment', name: 'web', isSelf: false, unlisted: 0, state: undefined },
      {
        depth: 1,
        id: 'replicaset/default/web-1',
        kind: 'ReplicaSet',
        name: 'web-1',
        isSelf: false,
        unlisted: 0,
        state: { health: 'working', word: '0/1' },
      },
      {
        depth: 2,
        id: 'pod/default/web-1-x',
        kind: 'Pod',
        name: evil,
        isSelf: true,
        unlisted: 7,
        state: { health: 'working', word: 'Pending 0/1' },
      },
    ],
  },
  {
    kind: 'history',
    compacted: 700,
    steps: [
      { revision: 845, what: 'deleted', writer: { atUs: 41_000_000, manager: 'kubectl', host: 'laptop' }, fields: [] },
      {
        revision: 812,
        what: 'changed',
        writer: undefined,
        fields: [
          { path: 'spec.replicas', before: '2', after: '3' },
          { path: 'metadata.annotations.note', before: evil, after: '' },
        ],
      },
      { revision: 700, what: 'kept', writer: undefined, fields: [] },
    ],
  },
  {
    kind: 'fields',
    owners: [
      { manager: 'kube-scheduler', fields: [{ path: 'spec.nodeName', revision: 812 }] },
      { manager: '', fields: [{ path: 'spec.containers[nginx]', revision: 700 }] },
    ],
  },
  {
    kind: 'events',
    events: [
      {
        atUs: 41_000_000,
        isWarning: true,
        reason: 'BackOff',
        message: `Back-off restarting ${evil}`,
        source: 'kubelet',
        count: 7,
      },
      {
        atUs: 30_000_000,
        isWarning: false,
        reason: 'Pulled',
        message: 'Container image already present',
        source: 'kubelet',
        count: 1,
      },
    ],
  },
];
