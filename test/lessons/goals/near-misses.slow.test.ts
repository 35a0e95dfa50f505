import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { explainerOf } from '../../../src/lessons/exam/failure-cause.ts';
import { grade } from '../../../src/lessons/exam/grade.ts';
import { loadTasks } from '../../../src/lessons/exam/library.ts';
import { repairTemplates } from '../../../src/lessons/exam/repairs.ts';
import type { ExamTask } from '../../../src/lessons/exam/task.ts';
import { openCatalogue } from '../../../src/lessons/incidents/catalogue.ts';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { setUp } from '../../../src/lessons/start/set-up.ts';
import { typeScript } from '../../../src/lessons/verify/proving.ts';
import { oneIn, sweep, VARIATION } from '../../support/sweep.ts';

/** Grades the first solution with one text replaced. */
async function lacksOf(task: ExamTask, right: string | RegExp, wrong: string): Promise<string> {
  const prepared = enter((await setUp(task, nodeFiles)).world);
  await typeScript(prepared, [task.solutions[0]!.join('\n').replace(right, wrong), 'sleep 15']);
  const { found } = await grade(prepared.world, task, [], { patienceSeconds: 0, explain: explainerOf(task) });
  for (const { en, es } of Object.values(found)) expect(es).not.toBe(en);
  return Object.values(found)
    .map(({ en }) => en)
    .join('\n');
}

const MISTAKES = [
  ['claim', /, persistentVolumeClaim: \{.*?\}/, '', 'mounts the volume data (emptyDir)'],
  ['cluster-ip', / --target-port=\d+/, '', 'where nobody listens'],
  ['cluster-ip', /$/, '\necho more >> /opt/answer', 'local\\nmore'],
  ['dns-entry', 'fallthrough', '', /^[^.]*the hosts block has no fallthrough[^.]*\.$/],
  ['external-name', '.cluster.local', '', '.svc” does not resolve'],
  ['helm-install', 'replicaCount', 'replicas', 'set “replicas: '],
  ['helm-upgrade', '--reuse-values', '--reset-values', 'lost its value ui.message='],
  ['image-command', ' --command', '', 'the entrypoint of the image still runs'],
  ['ingress-tls', ':80', ':81', 'which has no port 81'],
  ['kustomize-generator', 'POOL_SIZE', 'POOLSIZE', /generates “POOLSIZE.*\n.*has “POOLSIZE=/],
  ['policy-egress', ', { port: 53, protocol: TCP }', '', 'No egress rule allows TCP to port 53'],
  ['policy-ingress', '  podSelector: { matchLabels: { role', '- podSelector: { matchLabels: { role', 'Merge them'],
  ['prepare-machine', /k8s\.conf/g, 'k8s', /k8s”.*end in .conf.\n.*k8s”.*end in .conf/],
  ['read-secret', '"}}', '\\n"}}', 'In the running pod, TOKEN has a line break'],
  ['read-secret', /$/, '\nprintf "\\nmore" >> /opt/answer', 'has more than the answer: “more”'],
  ['repair-dns', /(.*replace.*)\n.*rollout.*/, 'sleep 200\n$1', 'CoreDNS were not restarted'],
  ['repair-kube-proxy', '/config.conf/', '/config.yaml/', /config.yaml, but .* “config.conf, kubeconfig.conf”/],
  ['repair-kubelet-config', /sed -i \S+/, 'sed -i /clientCAFile/d', 'has no clientCAFile'],
  [
    'repair-node-connection',
    'restart kubelet',
    'daemon-reload',
    'kubelet was not restarted after /etc/kubernetes/kubelet.conf changed',
  ],
  ['repair-node-connection', /6443(.*)\n.*restart kubelet/, '6445$1', /^(?!.*not restarted).+/],
  [
    'search-images',
    /cut(.*) > (.*)([\s\S]*)check=/,
    'cut$1 | head -n 2 > $2$3main=',
    /not have “\S+”.\n.*in an init container/,
  ],
  ['sidecar', /volumeMounts.*/, '', 'busybox mounts no volume at /var/log/app'],
  ['statefulset', /serviceName.*/, 'serviceName: other', 'the StatefulSet has “other”'],
  ['static-volume', /1Gi.*\n.*/, '1Gi } }', /storageClassName: "", but the free volume \S+ has storageClassName: \w/],
  ['upgrade-worker', 'systemctl restart kubelet', 'true', 'it was not restarted'],
] as const;

test.each(sweep(MISTAKES, oneIn(7)))('the result of %s names the mistake at %s', async (name, right, wrong, said) => {
  const [template] = loadTasks(nodeFiles, [], [`exam-${name}`]);
  expect(await lacksOf(template!.draw(1), right, wrong)).toMatch(said);
});

test('a failed lookup gets the cause of its full name', async () => {
  const task = loadTasks(nodeFiles, [], ['exam-dns-entry'])[0]!.draw(1);
  const { diagnosis: _diagnosis, ...entry } = task.goals['entry']!;
  expect(await lacksOf({ ...task, goals: { ...task.goals, entry } }, 'fallthrough', '')).toMatch(
    /SERVFAIL”, not 10.96.0.1. The hosts block of CoreDNS has no entry and no fallthrough for kubernetes.default.svc.cluster.local.$/,
  );
});

test('a repair names the stuck pod of a corrected StatefulSet, and counts for a competence', VARIATION, async () => {
  const template = repairTemplates(openCatalogue(nodeFiles), nodeFiles).find(({ id }) => id === 'incident-workloads');
  const task = template!.draw(1, 7702);
  expect(await lacksOf(task, /.*delete pod.*/, '')).toMatch('HTTP 502. pod/ledger-0 has an earlier template');
  expect(task.certs).toContain('CKA/self-healing');
});
