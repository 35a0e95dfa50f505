import { expect, test } from 'vitest';
import type { SeenRequest } from '../../../../src/sim/cluster/observe/close-ups/api-requests.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { apiServerCloseUp, type Choice } from '../../../../src/ui/pictures/close-ups/api-server/api-server.ts';
import { apiServerMechanism } from '../../../../src/ui/pictures/close-ups/api-server/mechanism.ts';
import { labelOf, rowOf, verdictOf } from '../../../../src/ui/pictures/close-ups/api-server/row.ts';
import { apiServerWords } from '../../../../src/ui/pictures/close-ups/api-server/words.ts';
import { objectOf } from '../../../support/plain-objects.ts';
import { cases, outline, outlines } from './cases.ts';
import { changeOf, eventFor, type PlainCluster, plainCluster } from './plain-cluster.ts';

const words = apiServerWords.en;
const target = (verb: string, resource: string, name = '', fields: object = {}) => ({
  target: { verb, group: '', resource, subresource: '', namespace: 'default', name, path: '', ...fields },
});
const refused = (gate: string, code: number, reason: string, message = '', field = '') => ({
  gate,
  outcome: { kind: 'refused', code, reason, message, field },
});
const ended = (kind: string, fields: object = {}) => ({ outcome: { kind, ...fields } });
const by = (kind: string, name = '') => ({ ...refused('admission', 403, 'Forbidden'), refusedBy: { kind, name } });
const read = { ...target('list', 'pods'), ...ended('read'), checked: undefined, wantsTable: true };
const forbidden = refused('authorization', 403, 'Forbidden');
const unauthorized = refused('authentication', 401, 'Unauthorized');

/** Unless the fields say otherwise, the administrator has created a pod. */
function requestOf(fields: object): SeenRequest {
  return {
    ...{ id: 1, count: 1, host: 'cp-1', user: 'kubernetes-admin', credential: 'certificate', client: 'kubectl' },
    ...{ isByUser: true, wantsTable: false, gate: 'storage', checked: 'admission', mutations: [] },
    ...target('create', 'pods', 'web'),
    ...ended('stored', { revision: 7 }),
    ...fields,
  } as unknown as SeenRequest;
}

cases(
  'the row of a request',
  (fields: object) => {
    const { marks, end, detail } = rowOf(requestOf(fields), words);
    const signs = marks.map((mark) => ({ passed: '✓', changed: '+', skipped: '-' })[mark]).join('');
    return outlines(
      [signs, end.sign, `${end.health}:`, end.texts.join(' / ')].join(' ').trim(),
      detail,
      verdictOf(requestOf(fields), words),
    );
  },
  [
    ['ends with its revision', {}, ['✓✓✓✓✓✓ ■ good: rev. 7 / 7', 'etcd stores the change as revision 7.']],
    [
      'skips admission for a read',
      read,
      ['✓✓✓--- ✓ good: read / OK', 'A read changes nothing, so it skips the checks of the object.'],
    ],
    [
      'skips validation for a deletion',
      { ...target('delete', 'pods'), ...ended('dryRun') },
      ['✓✓✓✓-✓ □ good: dry run', 'A dry run passes every check, but nothing is stored.'],
    ],
    [
      'says that nothing has changed',
      ended('unchanged'),
      ['✓✓✓✓✓✓ □ good: same', 'The object would stay the same, so nothing is written.'],
    ],
    [
      'passes all gates if it is served',
      { ...ended('served'), gate: 'authorization', checked: undefined },
      ['✓✓✓--- ▸ good: answer / OK', 'The request is allowed, and is answered or passed on.'],
    ],
    [
      'waits',
      { ...ended('waiting'), gate: 'admission' },
      ['✓✓✓✓✓ ◐ working: waits', 'The request is still waiting at this gate.'],
    ],
    [
      'names unusual mutations first',
      {
        mutations: [
          { by: 'ServiceAccount', fields: ['serviceAccount', 'volumes'] },
          { by: 'LimitRanger', fields: ['cpu', 'memory'] },
        ],
      },
      [
        '✓✓✓+✓✓ ■ good: rev. 7 / 7',
        'LimitRanger set cpu, memory; ServiceAccount set volumes',
        'etcd stores the change as revision 7.',
      ],
    ],
    [
      'has an error of its handler',
      refused('handler', 400, 'BadRequest', 'no such container'),
      [
        '✓✓✓✓-✓ ▸ ✗ broken: 400 BadRequest / 400',
        'no such container',
        'The request is allowed, but its answer is an error.',
      ],
    ],
    [
      'finds no role',
      refused('authorization', 403, 'Forbidden', 'pods "web" is forbidden: cannot get "pods" in API group ""'),
      [
        '✓✓ ✗ broken: 403 no role allows it / 403',
        'cannot get "pods"',
        'The user is known, but no role allows this request.',
      ],
    ],
    [
      'names an invalid field',
      refused('validation', 422, 'Invalid', 'Pod "A" is invalid: bad name', 'metadata.name'),
      [
        '✓✓✓✓ ✗ broken: 422 metadata.name / 422 Invalid / 422',
        'bad name',
        'The user may do this, but what was sent is not valid.',
      ],
    ],
    [
      'has no credentials',
      unauthorized,
      [
        '✓ ✗ broken: 401 no credentials / 401 Unauthorized / 401',
        'The API server cannot tell who asks, so it goes no further.',
      ],
    ],
    [
      'names the component whose certificate has expired',
      {
        ...unauthorized,
        isByUser: false,
        client: 'kubelet',
        accessReason: 'x509: certificate has expired: since noon',
      },
      [
        '✓ ✗ broken: 401 kubelet: certificate has expired / 401 kubelet: Unauthorized / 401',
        'since noon',
        'The API server cannot tell who asks, so it goes no further.',
      ],
    ],
    [
      'names no component without a user agent',
      { ...unauthorized, isByUser: false, client: '', accessReason: 'invalid bearer token' },
      [
        '✓ ✗ broken: 401 invalid bearer token / 401 Unauthorized / 401',
        'The API server cannot tell who asks, so it goes no further.',
      ],
    ],
    [
      'is refused on arrival',
      refused('authentication', 413, 'RequestEntityTooLarge'),
      ['✓ ✗ broken: 413 RequestEntityTooLarge / 413', 'The API server refuses the request as soon as it arrives.'],
    ],
    [
      'times out',
      refused('storage', 504, 'Timeout'),
      ['✓✓✓✓✓✓ ✗ broken: 504 Timeout / 504', 'The request waits at this gate until its time is up.'],
    ],
    [
      'conflicts',
      refused('storage', 409, 'Conflict', 'Operation cannot be fulfilled on pods "web": modified'),
      [
        '✓✓✓✓✓✓ ✗ broken: 409 Conflict / 409',
        'modified',
        'It conflicts with an earlier write, which must not be lost.',
      ],
    ],
    [
      'finds its name taken',
      refused('storage', 409, 'AlreadyExists'),
      ['✓✓✓✓✓✓ ✗ broken: 409 AlreadyExists / 409', 'It passes every check, but etcd already has that name.'],
    ],
    [
      'finds no object',
      refused('storage', 404, 'NotFound'),
      ['✓✓✓✓✓✓ ✗ broken: 404 NotFound / 404', 'The request is allowed, but etcd has no such object.'],
    ],
    [
      'fails at the storage',
      refused('storage', 500, 'InternalError'),
      ['✓✓✓✓✓✓ ✗ broken: 500 InternalError / 500', 'The request is allowed, but fails at the storage.'],
    ],
    [
      'is refused by a quota',
      by('plugin', 'ResourceQuota'),
      ['✓✓✓✓✓ ✗ broken: 403 ResourceQuota / 403 quota / 403', 'The user may do this, but ResourceQuota refuses it.'],
    ],
    [
      'is denied by a webhook',
      { ...by('webhook'), ...refused('admission', 400, '', 'admission webhook "guard" denied the request: no') },
      [
        '✓✓✓✓✓ ✗ broken: 400 webhook / 400',
        'webhook "guard": no',
        'The API server asks a webhook, and the webhook says no.',
      ],
    ],
    [
      'cannot call a webhook',
      { ...by('unreachableWebhook', 'guard'), ...refused('admission', 500, '', 'failed: dial: refused') },
      [
        '✓✓✓✓✓ ✗ broken: 500 webhook / 500',
        'cannot call webhook guard: refused',
        'The call to a webhook fails, and its failurePolicy is Fail.',
      ],
    ],
    [
      'may not impersonate',
      { ...by('impersonation'), gate: 'authentication' },
      ['✓ ✗ broken: 403 --as / 403', 'The user may not act as somebody else.'],
    ],
    [
      'has no connection',
      { gate: 'connection', ...ended('lost', { error: 'dial tcp: connection refused' }) },
      [
        '✗ broken: connection refused / no reply',
        'dial tcp: connection refused',
        'The connection fails, so no API server sees the request.',
      ],
    ],
    [
      'does not repeat a short error',
      { gate: 'connection', ...ended('lost', { error: 'timeout' }) },
      ['✗ broken: timeout / no reply', 'The connection fails, so no API server sees the request.'],
    ],
    [
      "rejects the server's certificate",
      { gate: 'connection', ...ended('lost', { error: 'tls: x509: certificate has expired: since noon' }) },
      [
        '✗ broken: certificate has expired / no reply',
        'since noon',
        'The connection fails, so no API server sees the request.',
      ],
    ],
    [
      'is lost while it waits',
      ended('lost', { error: 'EOF' }),
      ['✓✓✓✓✓✓ ✗ broken: no reply', 'EOF', 'The connection ended while the request waited at this gate.'],
    ],
  ],
);

test.each(['Conflict', 'AlreadyExists', 'NotFound'])(
  '%s has the sentence of its gate outside of the storage',
  (reason) => {
    expect(verdictOf(requestOf(refused('handler', 409, reason)), words)).toBe(words.refusedAt.handler);
  },
);

cases(
  'a row names',
  (fields: object) => {
    const { verb, kinds, name, user } = rowOf(requestOf(fields), words);
    return outline([verb, kinds.join(' '), name, user]);
  },
  [
    ['one object in the singular', target('get', 'configmaps', 'menu'), 'get | configmap cm | menu | admin'],
    ['a list in the plural', { ...target('list', 'configmaps'), user: 'ana:b' }, 'list | configmaps cm | ana:b'],
    ['a subresource', target('get', 'pods', 'web', { subresource: 'log' }), 'get | pod/log log | web | admin'],
    [
      'a generated name',
      { ...target('create', 'pods', 'web-7d4b9c6f5-'), user: 'system:serviceaccount:kube-system:job-controller' },
      'create | pod | web-… | job',
    ],
    ['a path', target('get', '', '', { path: '/healthz' }), 'get | /healthz | admin'],
    ['can-i', target('create', 'selfsubjectaccessreviews'), 'auth | can-i | admin'],
    ['whoami', target('create', 'selfsubjectreviews'), 'auth | whoami | admin'],
    [
      'a webhook',
      target('get', 'validatingwebhookconfigurations', 'a'),
      'get | validatingwebhookconfigurations webhook | a | admin',
    ],
  ],
);

const program = (client: string, fields: object = forbidden) => ({
  ...fields,
  client,
  user: `system:${client}`,
  isByUser: false,
});
const named = (name: string) => target('create', 'pods', name);

/** The requests begin at 100, 101… seconds, and take a tenth of a second. */
function clusterAfter(...requests: object[]): PlainCluster {
  const cluster = plainCluster();
  cluster.run('cp-1/kube-apiserver');
  const calls = requests.map((fields, id) => {
    const { isByUser, client, ...handling } = requestOf({ at: (100 + id) * SECOND, ...fields });
    const { at } = handling;
    return {
      id,
      at,
      count: 1,
      end: { at: at + SECOND / 10 },
      address: '',
      userAgent: client,
      topic: isByUser ? undefined : 'topic',
      handling,
    };
  });
  const history = { ofUsers: calls.filter(({ topic }) => !topic), ofPrograms: calls.filter(({ topic }) => topic) };
  Object.assign(cluster.state.recording, { history });
  return cluster;
}

const rowsIn = ({ state }: PlainCluster, choice: Choice = {}) =>
  apiServerCloseUp(state, choice, words).rows.map(
    (row) => `${row.rank} ${row.user} ${labelOf(row)}${row.count > 1 ? ` ×${row.count}` : ''}`,
  );
const eviction = { ...by('budget'), ...target('create', 'pods', 'a', { subresource: 'eviction' }) };
const quiet = (resource: string, fields: object = {}) => ({
  ...read,
  ...target('get', resource, 'b', fields),
  wantsTable: false,
});

cases(
  'the rows and their ranks',
  ([requests, choice]: [object[], Choice?]) => rowsIn(clusterAfter(...requests), choice),
  [
    [
      "put the user's latest request last, and keep the latest action",
      [[named('a'), named('b'), quiet('nodes'), read]],
      ['3 admin create pod a', '1 admin create pod b', '2 admin get node b', '0 admin list pods'],
    ],
    ['fold repeats', [[{}, {}, {}, read]], ['1 admin create pod web ×3', '0 admin list pods']],
    [
      "explain a program's refusal that follows a success",
      [[program('old'), named('a'), program('first'), program('job')]],
      ['3 old create pod web', '1 admin create pod a', '2 first create pod web', '0 job create pod web'],
    ],
    [
      "keep the user's failure first",
      [[{ ...read, ...forbidden }, program('job')]],
      ['1 job create pod web', '0 admin list pods'],
    ],
    [
      'keep a waiting request first',
      [[ended('waiting'), program('job')]],
      ['1 job create pod web', '0 admin create pod web'],
    ],
    [
      "put a read before a program's earlier refusal",
      [[{}, program('kubelet', unauthorized), program('other'), program('job'), read]],
      [
        '3 admin create pod web',
        '2 kubelet create pod web',
        '4 other create pod web',
        '1 job create pod web',
        '0 admin list pods',
      ],
    ],
    [
      'explain the request that is asked for',
      [[named('a'), named('b'), named('c')], { about: 0, untilUs: 101 * SECOND }],
      ['1 admin create pod b', '0 admin create pod a'],
    ],
    [
      "leave out the user's requests before a lesson",
      [[program('job'), named('a'), named('b')], { sinceUs: 102 * SECOND }],
      ['1 job create pod web', '0 admin create pod b'],
    ],
    [
      'leave out the reads of a refused drain',
      [[quiet('pods'), eviction, quiet('pods'), quiet('daemonsets'), { ...quiet('pods'), at: 106.5 * SECOND }]],
      ['2 admin get pod b', '1 admin create pod/eviction a', '0 admin get pod b'],
    ],
    [
      'keep other requests during a drain',
      [
        [
          eviction,
          read,
          quiet('nodes'),
          quiet('pods', { subresource: 'log' }),
          {},
          program('job', { ...quiet('pods'), ...forbidden }),
        ],
      ],
      [
        '5 admin create pod/eviction a',
        '4 admin list pods',
        '3 admin get node b',
        '2 admin get pod/log b',
        '1 admin create pod web',
        '0 job get pod b',
      ],
    ],
  ],
);

test('there are at most twelve rows', () => {
  expect(
    rowsIn(clusterAfter(...Array.from({ length: 14 }, (_, at) => named(`p${at}`)))).map((row) =>
      Number.parseInt(row, 10),
    ),
  ).toEqual([11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1, 0]);
});

test.each([
  ['kubelet', 101, program('kubelet', unauthorized), 0],
  ['kubelet', 100.1, program('kubelet', unauthorized), 1],
  ['kube-proxy', 101, program('kubelet', unauthorized), 1],
  ['kubelet', 101, program('kubelet'), 1],
  ['kubectl', 101, unauthorized, 1],
])('only a component that has restarted since its 401 loses the row: %s at %d s', (started, seconds, request, rows) => {
  const cluster = clusterAfter(request);
  cluster.run(`node-1/${started}`, {}, { startedAt: seconds * SECOND });
  expect(rowsIn(cluster)).toHaveLength(rows);
});

test('three rows are spoken, with the user once that is known', () => {
  const { headline, spoken } = apiServerMechanism.pictureOf(
    clusterAfter(named('a'), named('b'), forbidden, unauthorized).subject(),
  )!;
  expect(outlines(headline, spoken)).toEqual([
    'broken: The API server cannot tell who asks, so it goes no further',
    'create pod web: 401 no credentials. The API server cannot tell who asks, so it goes no further.',
    'create pod web (kubernetes-admin): 403 no role allows it. The user is known, but no role allows this request.',
    'create pod b (kubernetes-admin): rev. 7. etcd stores the change as revision 7.',
  ]);
});

const CERTIFICATE = '/etc/kubernetes/pki/apiserver.crt';
const serve = (fields: object) => (cluster: PlainCluster) => void cluster.run('cp-1/kube-apiserver', {}, fields);

cases(
  'after a write, the picture',
  (arrange: (cluster: PlainCluster) => void) => {
    const cluster = clusterAfter({});
    arrange(cluster);
    const { headline, rows } = apiServerMechanism.pictureOf(cluster.subject())!;
    return [outline(headline), rows[0]?.isOutdated];
  },
  [
    ['tells its end', () => {}, ['good: etcd stores the change as revision 7', false]],
    [
      'calls it earlier after a minute',
      ({ state }) => void Object.assign(state, { now: state.now + 120 * SECOND }),
      ['off: Earlier: etcd stores the change as revision 7', false],
    ],
    [
      'dims it once etcd is gone',
      ({ state }) => void Object.assign(state.processes.get('cp-1/kube-apiserver')!, { state: 'storageUnavailable' }),
      ['broken: etcd does not answer, so nothing can be stored', true],
    ],
  ],
);

cases(
  'before a lesson introduces admission, its gates',
  (fields: object) => {
    const { gates, rows } = apiServerCloseUp(clusterAfter(fields).state, { hidesAdmission: true }, words);
    return [gates.length, gates[rows[0]!.marks.length]?.key];
  },
  [
    ['are left out', {}, [5, 'storage']],
    ['are left out for an invalid object', refused('validation', 422, 'Invalid'), [5, 'validation']],
    ['appear when one refuses', by('webhook'), [7, 'admission']],
    ['appear when one changes the object', { mutations: [{ by: 'Priority', fields: ['priority'] }] }, [7, 'storage']],
  ],
);

cases(
  'the servers',
  (arrange: (cluster: PlainCluster) => void) => {
    const cluster = plainCluster();
    arrange(cluster);
    const { headline, servers, notes } = apiServerMechanism.pictureOf(cluster.subject())!;
    return outlines(headline, servers, notes);
  },
  [
    ['are one unnamed server before there is any', () => {}, ['broken: No API server is serving', 'broken: stopped']],
    ['serve', serve({}), ['good: Every request passes the same gates', 'good · cp-1']],
    [
      'start',
      serve({ state: 'starting' }),
      ['broken: No API server is serving', 'working: starting · cp-1', 'working: API server on cp-1: starting'],
    ],
    [
      'wait for etcd',
      serve({ state: 'waitingForEtcd' }),
      ['broken: No API server is serving', 'working: starting · cp-1', 'working: API server on cp-1: starting'],
    ],
    [
      'are frozen',
      serve({ paused: true }),
      ['broken: No API server is serving', 'broken: frozen · cp-1', 'broken: API server on cp-1: frozen'],
    ],
    [
      'have ended',
      serve({ hasEnded: true }),
      ['broken: No API server is serving', 'broken: stopped · cp-1', 'broken: API server on cp-1: stopped'],
    ],
    [
      'have lost etcd',
      serve({ state: 'storageUnavailable' }),
      [
        'broken: etcd does not answer, so nothing can be stored',
        'warning: no etcd · cp-1',
        'warning: API server on cp-1: no etcd',
      ],
    ],
    [
      'include a stopped one, but none in a pod or in another cluster',
      (cluster) => {
        serve({})(cluster);
        cluster.host('cp-2').files.set(CERTIFICATE, '');
        cluster.run('node-1/kube-apiserver', {}, { ownNetwork: true });
        cluster.run('node-2/kube-apiserver');
        cluster.host('node-2').cluster = 'west';
      },
      [
        'good: Every request passes the same gates',
        'good · cp-1',
        'broken: stopped · cp-2',
        'broken: API server on cp-2: stopped',
      ],
    ],
  ],
);

const linesOf = (cluster: PlainCluster) => {
  for (const host of ['cp-1', 'cp-2'])
    for (const name of ['etcd', 'kube-apiserver'])
      cluster.host(host).files.set(`/etc/kubernetes/manifests/${name}.yaml`, '');
  const subject = cluster.subject('deployment/web', 'deployment/other');
  return apiServerMechanism.controlsOf!(subject, apiServerMechanism.pictureOf(subject)!).map(
    (each) => `${each.name}: ${'line' in each ? each.line : each.count}`,
  );
};

test('the buttons create the next note, and a single control plane has a switch for etcd', () => {
  const cluster = clusterAfter({});
  cluster.put(
    ...['note-10', 'note-2', 'note-x'].map((name) => objectOf('ConfigMap', name)),
    objectOf('Deployment', 'web'),
    objectOf('Deployment', 'other'),
  );
  expect(linesOf(cluster)).toEqual([
    'web: 1',
    'Read: kubectl get pods',
    'Write: kubectl create configmap note-11',
    'No rights: kubectl create configmap note-11 --as=guest',
    'Invalid: kubectl create configmap Bad_Name',
    'kube-apiserver: ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/',
    'etcd: ssh cp-1 mv /etc/kubernetes/manifests/etcd.yaml /root/',
  ]);
  expect(apiServerMechanism.pictureOf(cluster.subject())?.rows[0]?.server).toBe('');
});

test('with a second server that is down, the buttons give up early, and a row names its server', () => {
  const cluster = clusterAfter({});
  cluster.host('cp-2').files.set(CERTIFICATE, '');
  expect(linesOf(cluster)).toEqual([
    'Read: kubectl get pods --request-timeout=3s',
    'Write: kubectl create configmap note-1 --request-timeout=3s',
    'No rights: kubectl create configmap note-1 --as=guest --request-timeout=3s',
    'Invalid: kubectl create configmap Bad_Name --request-timeout=3s',
    'cp-1: ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/',
    'cp-2: ssh cp-2 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/',
  ]);
  expect(apiServerMechanism.pictureOf(cluster.subject())?.rows[0]?.server).toBe('cp-1');
});

cases(
  'the replay',
  (requests: object[]) => {
    const cluster = clusterAfter(...requests);
    cluster.state.now = 110 * SECOND;
    const narrator = apiServerMechanism.narrate(cluster.subject(), changeOf({ endUs: 102 * SECOND }));
    for (const [client, resourceVersion] of [
      ['kubelet', '7'],
      ['coredns', '7'],
      ['kube-proxy', '8'],
    ]) {
      cluster.state.calls.set(1 as never, { body: { userAgent: client } } as never);
      narrator.after(
        eventFor(
          '',
          { type: 'STREAM', call: 1, item: [{ object: { metadata: { resourceVersion } } }] },
          'cp-1/kube-apiserver',
        ),
      );
    }
    const stills = narrator.end!().map(({ sentence, picture: { headline, lit, move, rows } }) => {
      const { marks, end, detail } = rows.at(-1)!;
      return outline([
        sentence,
        move,
        `${headline.health} at ${lit} after ${marks.length}`,
        `${end.sign} ${end.texts[0] ?? ''}`.trim(),
        detail,
      ]);
    });
    return [`waits ${narrator.patienceUs() / SECOND} s`, ...stills];
  },
  [
    [
      'has no steps for requests outside of the command',
      [{ at: 99 * SECOND }, program('job'), { at: 103 * SECOND }],
      ['waits 0 s'],
    ],
    [
      'follows a write to the watches, and to the next refusal',
      [
        program('old'),
        read,
        { accessReason: 'allowed by RoleBinding "editors" of', mutations: [{ by: 'Priority', fields: ['priority'] }] },
        program('fine', {}),
        forbidden,
        program('job', { ...forbidden, ...named('b') }),
      ],
      [
        'waits 0.6 s',
        'The client connects to the API server on cp-1, with TLS encryption. | client → connection=TLS: create pod | working at 0 after 0 | ✓',
        'The client’s certificate says who asks: kubernetes-admin. | connection=TLS → authentication: create pod | working at 1 after 1 | ✓ admin',
        'RoleBinding "editors" allows it. | authentication → authorization: create pod | working at 2 after 2 | ✓',
        'Mutating admission changes the object before it is checked. | authorization → mutation=mutate: create pod | working at 3 after 3 | ✓+ | Priority set priority',
        'The object’s fields obey the rules of its kind. | mutation=mutate → validation: create pod | working at 4 after 4 | ✓ | Priority set priority',
        'No quota, policy or webhook objects to it. | validation → admission=admit: create pod | working at 5 after 5 | ✓ | Priority set priority',
        'etcd stores the change as revision 7. | admission=admit → storage=etcd: create pod | good at 6 after 6 | ■ rev. 7 | Priority set priority',
        'Only now do those who watch this object hear of the change. | storage=etcd → watches: rev. 7 | good at undefined after 6 | ■ rev. 7 | watches told: coredns, kubelet',
        'Then a request of job is refused. | client ✗ authorization: create pod | broken at undefined after 2 | ✗ 403 no role allows it',
      ],
    ],
    [
      'names no watches if nobody has heard',
      [{ ...target('delete', 'configmaps', 'a'), ...ended('stored', { revision: 9 }), credential: 'token' }],
      [
        'waits 0.5 s',
        'The client connects to the API server on cp-1, with TLS encryption. | client → connection=TLS: delete cm | working at 0 after 0 | ✓',
        'The token says who asks: kubernetes-admin. | connection=TLS → authentication: delete cm | working at 1 after 1 | ✓ admin',
        'The authorizers allow this user to do this. | authentication → authorization: delete cm | working at 2 after 2 | ✓',
        'Mutating admission could change it, and leaves it as it is. | authorization → mutation=mutate: delete cm | working at 3 after 3 | ✓',
        'No quota, policy or webhook objects to it. | mutation=mutate → admission=admit: delete cm | working at 5 after 5 | ✓',
        'etcd stores the change as revision 9. | admission=admit → storage=etcd: delete cm | good at 6 after 6 | ■ rev. 9',
      ],
    ],
    [
      'prefers a failure to a write',
      [{}, { ...unauthorized, ...target('deletecollection', 'pods') }],
      [
        'waits 0 s',
        'The client connects to the API server on cp-1, with TLS encryption. | client → connection=TLS: deleteco…ction | working at 0 after 0 | ✓',
        'The API server cannot tell who asks, so it goes no further. | connection=TLS ✗ authentication: deleteco…ction | broken at 1 after 1 | ✗ 401 no credentials',
      ],
    ],
    [
      'takes the last read, and passes over skipped gates',
      [quiet('nodes'), { ...read, ...ended('waiting') }],
      [
        'waits 65 s',
        'The client connects to the API server on cp-1, with TLS encryption. | client → connection=TLS: list pods | working at 0 after 0 | ✓',
        'The client’s certificate says who asks: kubernetes-admin. | connection=TLS → authentication: list pods | working at 1 after 1 | ✓ admin',
        'The authorizers allow this user to do this. | authentication → authorization: list pods | working at 2 after 2 | ✓',
        'The request is still waiting at this gate. | authorization → storage=etcd: list pods | working at 6 after 6 | ◐ waits',
      ],
    ],
  ],
);
