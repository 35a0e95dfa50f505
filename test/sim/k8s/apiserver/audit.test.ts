import { expect, test } from 'vitest';
import type { AuditEvent } from '../../../../src/sim/k8s/apiserver/audit/audit.ts';
import { readAuditPolicy } from '../../../../src/sim/k8s/apiserver/audit/audit-policy.ts';
import { createWorld, FLAGS, type World } from './world.ts';

const CMS = '/api/v1/namespaces/default/configmaps';
const LOG = '/var/log/kubernetes/audit.log';
const POLICY = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- level: None
  users: ["system:apiserver"]
- level: RequestResponse
  resources: [{group: "", resources: [configmaps]}]
- level: None
`;

function auditedWorld(policy: string | undefined, ...flags: string[]): World {
  const all = [...FLAGS, '--audit-policy-file=/etc/kubernetes/policy.yaml', `--audit-log-path=${LOG}`, ...flags];
  const world = createWorld(all, false);
  if (policy !== undefined) world.kernel.files.writeHost('cp-1', '/etc/kubernetes/policy.yaml', policy);
  world.run(5);
  return world;
}

function events({ kernel }: World): AuditEvent[] {
  const text = kernel.state.hosts.get('cp-1')?.files.get(LOG)?.content ?? '';
  return text
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as AuditEvent);
}

test('the audit event of a deletion has the Status of the answer', () => {
  const world = auditedWorld(POLICY);
  world.post(CMS, { metadata: { name: 'a' } });
  world.delete(`${CMS}/a`);
  const details = { name: 'a', kind: 'configmaps', uid: expect.any(String) };
  expect(events(world).at(-1)?.responseStatus).toEqual({ metadata: {}, status: 'Success', details, code: 200 });
});

test('the audit log has the requests that the policy selects', () => {
  const world = auditedWorld(POLICY);
  world.post(CMS, { metadata: { name: 'a' }, data: { k: 'v' } });
  world.ask({ path: CMS, method: 'GET' }, 'jane/devs');
  world.get('/api/v1/nodes');
  expect(events(world)).toMatchObject([
    {
      kind: 'Event',
      stage: 'ResponseComplete',
      verb: 'create',
      requestURI: CMS,
      user: { username: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] },
      objectRef: { resource: 'configmaps', namespace: 'default', name: 'a', apiVersion: 'v1' },
      responseStatus: { code: 201 },
      requestObject: { data: { k: 'v' } },
      responseObject: { metadata: { name: 'a' } },
      annotations: { 'authorization.k8s.io/decision': 'allow' },
    },
    {
      verb: 'list',
      user: { username: 'jane' },
      responseStatus: { status: 'Failure', reason: 'Forbidden', code: 403 },
      annotations: { 'authorization.k8s.io/decision': 'forbid' },
    },
  ]);
});

test('a watch is logged when it starts and when it ends', () => {
  const world = auditedWorld(POLICY);
  world.watch(CMS, { timeoutSeconds: '3' });
  world.run(1);
  expect(events(world).map(({ stage }) => stage)).toEqual(['ResponseStarted']);
  world.run(5);
  expect(events(world).map(({ stage, verb }) => `${verb} ${stage}`)).toEqual([
    'watch ResponseStarted',
    'watch ResponseComplete',
  ]);
});

test('when the log cannot be written, requests succeed in mode blocking and fail in mode blocking-strict', () => {
  const everything = POLICY.replace('omitStages: [RequestReceived]\n', '');
  for (const [mode, status] of [
    ['blocking', 201],
    ['blocking-strict', 500],
  ] as const) {
    const world = auditedWorld(everything, `--audit-log-mode=${mode}`);
    world.kernel.state.hosts.get('cp-1')!.smallDisks.set('/var/log/kubernetes', 10);
    const reply = world.post(CMS, { metadata: { name: 'a' } }, { a: '1', b: '2' });
    expect(reply.status).toBe(status);
    if (status === 500)
      expect(reply.body).toBe(`Internal Server Error: "${CMS}?a=1&amp;b=2": failed to store audit event\n`);
    expect(world.log().join('\n')).toContain(
      `Error in audit plugin 'log' affecting 1 audit events: write ${LOG}: no space left on device`,
    );
    world.kernel.state.hosts.get('cp-1')!.smallDisks.clear();
    expect(world.post(CMS, { metadata: { name: 'b' } }).status).toBe(201);
  }
});

test('the log is rotated by size, and old files are deleted', () => {
  const world = auditedWorld(POLICY, '--audit-log-maxsize=1', '--audit-log-maxbackup=2');
  const big = 'x'.repeat(300_000);
  for (let i = 0; i < 8; i++) world.post(CMS, { metadata: { name: `big-${i}` }, data: { big } });
  const files = [...world.kernel.state.hosts.get('cp-1')!.files.keys()].filter((path) => path.startsWith('/var/log/'));
  expect(files.length).toBe(3);
  expect(files.filter((path) => /audit-2026-01-01T09-00-\d\d\.\d{3}\.log$/.test(path))).toHaveLength(2);
});

test('a missing or invalid policy prevents the start with the real error', () => {
  expect(auditedWorld(undefined).log().join('\n')).toContain(
    'loading audit policy file: failed to read file path \\"/etc/kubernetes/policy.yaml\\": open /etc/kubernetes/policy.yaml: no such file or directory',
  );
  const wrong = readAuditPolicy('p.yaml', 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Everything}]\n');
  expect(wrong).toEqual({
    ok: false,
    error:
      'rules[0].level: Unsupported value: "Everything": supported values: "None", "Metadata", "Request", "RequestResponse": from file p.yaml',
  });
});

test('an admission policy writes its failures and annotations into the audit event', () => {
  const world = auditedWorld(POLICY);
  const group = '/apis/admissionregistration.k8s.io/v1';
  const resourceRules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] }];
  world.post(`${group}/validatingadmissionpolicies`, {
    metadata: { name: 'owner' },
    spec: {
      matchConstraints: { resourceRules },
      validations: [{ expression: 'true' }, { expression: 'has(object.metadata.labels)', message: 'no labels' }],
      auditAnnotations: [{ key: 'name', valueExpression: 'string(object.metadata.name)' }],
    },
  });
  world.post(`${group}/validatingadmissionpolicybindings`, {
    metadata: { name: 'all' },
    spec: { policyName: 'owner', validationActions: ['Audit'] },
  });
  world.run(1);
  expect(world.post(CMS, { metadata: { name: 'a' } }).status).toBe(201);
  expect(events(world).at(-1)?.annotations).toMatchObject({
    'owner/name': 'a',
    'validation.policy.admission.k8s.io/validation_failure':
      '[{"message":"no labels","policy":"owner","binding":"all","expressionIndex":1,"validationActions":["Audit"]}]',
  });
});

test('a request that is not authenticated has one event, with the Status of the answer', () => {
  const world = auditedWorld(POLICY);
  world.ask({ path: CMS, token: 'wrong' }, '');
  const responseStatus = { status: 'Failure', message: 'Unauthorized', reason: 'Unauthorized', code: 401 };
  expect(events(world)).toMatchObject([{ stage: 'ResponseStarted', responseStatus, responseObject: responseStatus }]);
});

test('an unknown field in the policy is only a warning', () => {
  const world = auditedWorld(`${POLICY}a: b`);
  expect(world.log().join()).toContain('falling back to lenient decoding: strict decoding error: unknown field "a"');
  expect(world.get(CMS).status).toBe(200);
});

test.each([LOG, `${LOG}.new`])('the server does not start if %s is on a read-only mount', (path) => {
  const world = auditedWorld(POLICY);
  world.kernel.processes.spawn('cp-1', {
    name: 'second',
    program: 'kube-apiserver',
    args: [...FLAGS, `--audit-log-path=${path}`],
    log: 'apiserver',
    mounts: ['/etc', '/var/log'].map((folder) => ({ path: folder, source: folder, readOnly: true })),
  });
  world.run(1);
  expect(world.log().join()).toContain(`ensureLogFile: open ${path}: read-only file system`);
});

test.each([
  [2, ['audit-2025-12-31T09-00-00.000.log']],
  [0, ['audit-2025-12-29T09-00-00.000.log', 'audit-2025-12-31T09-00-00.000.log']],
])('with a maximum age of %i days, a rotation keeps %j and files of other names', (days, kept) => {
  const world = auditedWorld(POLICY, '--audit-log-maxsize=1', `--audit-log-maxage=${days}`);
  const others = ['audit-2025-12-01T09-00-00.000.txt', 'other-2025-12-01T09-00-00.000.log'];
  const earlier = [...others, 'audit-2025-12-29T09-00-00.000.log', 'audit-2025-12-31T09-00-00.000.log'];
  for (const name of earlier) world.kernel.files.writeHost('cp-1', `/var/log/kubernetes/${name}`, '');
  world.kernel.files.writeHost('cp-1', LOG, '\n'.repeat(1024 * 1024));
  world.get(CMS);
  const { files } = world.kernel.state.hosts.get('cp-1')!;
  expect(earlier.filter((name) => files.has(`/var/log/kubernetes/${name}`))).toEqual([...others, ...kept]);
});
