/** What the kubelet tells its clients: its pages, logs, and the refusals of containers. */
import { describe, expect, it } from 'vitest';
import { simplePod, testCluster } from './cluster.ts';

const cluster = testCluster();
const AGNHOST = 'registry.k8s.io/e2e-test-images/agnhost:2.63.0';
const shell = (script: string) => ({ image: 'busybox:1.36', command: ['sh', '-c', script] });
const mainOf = (name: string) => cluster.pod(name)?.status?.containerStatuses?.[0];
const page = (path: string) => cluster.ask('GET', `/api/v1/nodes/node-1/proxy/${path}`);
const log = (name: string, query: string) => cluster.ask('GET', `/api/v1/namespaces/default/pods/${name}/log?${query}`);

function start(name: string, container: object, spec: object = {}, seconds = 10): void {
  cluster.create(simplePod(name, container, { nodeName: 'node-1', ...spec }));
  cluster.run(seconds);
}

describe('what is not simulated', () => {
  const once = { restartPolicy: 'Never' };

  it.each([
    ['subcommand', { image: AGNHOST, args: ['external-metrics'] }, 'not simulated: agnhost external-metrics'],
    ['pipeline', shell('git log | grep x'), 'not simulated: git'],
    ['binary', shell("printf '\\177ELF(' > /x; chmod +x /x; /x"), 'not simulated: the machine code in /x'],
    ['tool', { image: AGNHOST, command: ['sh', '-c', 'lscpu'] }, 'not simulated: lscpu'],
    ['own-failure', shell('echo no; exit 64'), undefined],
  ])('is the termination message, if it ended the container: %s', (name, container, message) => {
    start(name, container, once);
    expect(mainOf(name)?.state?.terminated?.reason).toBe('Error');
    expect(mainOf(name)?.state?.terminated?.message).toBe(message);
  });

  it('stays in the last state while the next container runs', () => {
    const volumeMounts = [{ name: 'v', mountPath: '/v' }];
    const script = 'test -e /v/ran && sleep 999; touch /v/ran; git';
    start('again', { ...shell(script), volumeMounts }, { volumes: [{ name: 'v', emptyDir: {} }] }, 30);
    const lastState = { terminated: { message: 'not simulated: git' } };
    expect(mainOf('again')).toMatchObject({ state: { running: {} }, lastState });
  });

  it('is in the event of a hook or a probe', () => {
    start('hook', { ...shell('sleep 999'), lifecycle: { postStart: { exec: { command: ['sh', '-c', 'git'] } } } });
    expect(cluster.events('hook').join()).toContain('PostStartHook failed (not simulated: git)');
    start('probe', { image: AGNHOST, args: ['nettest'], readinessProbe: { httpGet: { port: 8080, path: '/status' } } });
    expect(cluster.events('probe').join()).toContain('statuscode: 501 (not simulated: ');
  });
});

describe("the kubelet's server", () => {
  it('cuts a log at a number of bytes, also when it is followed, and reads a time in any zone', () => {
    const readinessProbe = { exec: { command: ['true'] }, periodSeconds: 1 };
    start('talker', { ...shell('echo año; echo mal >&2; sleep 999'), readinessProbe });
    expect(log('talker', 'limitBytes=3').body).toBe('añ');
    expect(log('talker', 'limitBytes=3&follow=true').status).toBe(200);
    const started = Date.parse(mainOf('talker')?.state?.running?.startedAt ?? '');
    const inZone = (ms: number) => new Date(ms - 5 * 3_600_000).toISOString().replace('.000Z', '-05:00');
    expect(log('talker', `sinceTime=${inZone(started - 2_000)}`).body).toBe('año\nmal\n');
    expect(log('talker', `sinceTime=${inZone(started + 2_000)}`).body).toBe('');
    expect(log('talker', 'sinceTime=today').status).toBe(400);
  });

  it('counts the results of probes', () => {
    expect(page('metrics/probes').body).toMatch(/pod="talker",.*probe_type="Readiness",result="successful"\} [1-9]/);
  });

  it('serves the links to logs, whose lines name their stream', () => {
    const [link] = /talker_default_[^"]+/.exec(String(page('logs/containers/').body)) ?? [];
    expect(page(`logs/containers/${link}`).body).toMatch(/ stdout F año\n\S+ stderr F mal\n$/);
  });

  it('lists only pods with a running container as running', () => {
    start('done', shell('true'), { restartPolicy: 'Never' });
    const running = JSON.stringify(page('runningpods/').body);
    expect([running.includes('"talker"'), running.includes('"done"')]).toEqual([true, false]);
  });

  it.each([
    ['healthz/syncloop', 200],
    ['healthz/etcd', 404],
    ['constructor', 404],
    ['run/default/talker/c', 405],
    ['debug/pprof/', 501],
    ['portForward/default/talker', 501],
  ])('answers GET /%s with %i', (path, status) => {
    expect(page(path).status).toBe(status);
  });
});
