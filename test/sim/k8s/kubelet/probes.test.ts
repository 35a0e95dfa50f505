import { describe, expect, it } from 'vitest';
import { PLAIN_RESPONSE } from '../../../../src/sim/lib/network/tls-errors.ts';
import { POD_IP } from './fake-runtime.ts';
import { containerOf, gaps, LoneKubelet, NODE_IP } from './lone-kubelet.ts';

const check = (more: object = {}) => ({ exec: { command: ['check'] }, periodSeconds: 5, ...more });
const ports = [
  { name: 'other', containerPort: 81 },
  { name: 'http', containerPort: 80 },
];
const redirect = (Location: string, status = 302) => ({ status, headers: { Location }, body: 'moved' });
const PAGES: Readonly<Record<string, object>> = {
  '/local': redirect('/500'),
  '/away': redirect('http://192.0.2.9/'),
  '/loop': redirect('/loop'),
  '/garbage': {},
};

/** A kubelet that is old enough not to spread its probes. The path `/404` on its pods' port 80 has that status. */
function probing(): LoneKubelet {
  const node = new LoneKubelet().run(10);
  const serve = (request?: { readonly path: string }) => {
    const path = request?.path ?? '';
    return path === '/hang' ? undefined : (PAGES[path] ?? { status: Number(path.slice(1)) || 200 });
  };
  node.listen(80, serve);
  node.listen(8080, serve, 'node');
  return node;
}

describe('the result of a probe', () => {
  const get = (path: string, more: object = {}) => ({ httpGet: { path, port: 80, ...more } });
  const failed = (why: string) => `Unhealthy: Readiness probe failed: ${why}`;
  // biome-ignore format: one line for each case
  it.each<[string, object, boolean, string?]>([
    ['status 200 passes', get('/200'), true],
    ['status 199 fails', get('/199'), false, failed('HTTP probe failed with statuscode: 199')],
    ['status 400 fails', get('/400'), false, failed('HTTP probe failed with statuscode: 400')],
    ['status 300 passes with a warning', get('/300'), true, 'ProbeWarning: Readiness probe warning: Probe terminated redirects, Response body: '],
    ['a redirect to another host is not followed', get('/away'), true, 'ProbeWarning: Readiness probe warning: Probe terminated redirects, Response body: moved'],
    ['a local redirect is followed', get('/local'), false, failed('HTTP probe failed with statuscode: 500')],
    ['endless redirects fail', get('/loop'), false, failed('Get "/loop": stopped after 10 redirects')],
    ['a port may have a name', get('/', { port: 'http' }), true],
    ['an unknown name of a port gives no result', get('/', { port: 'www' }), false, 'Unhealthy: Readiness probe errored and resulted in unknown state: strconv.Atoi: parsing "www": invalid syntax'],
    ['`host` replaces the address of the pod', get('/', { host: NODE_IP, port: 8080 }), true],
    ['a closed port fails', get('x', { port: 81 }), false, failed(`Get "http://${POD_IP}:81/x": dial tcp ${POD_IP}:81: connect: connection refused`)],
    ['a late response fails', get('/hang'), false, failed(`Get "http://${POD_IP}:80/hang": context deadline exceeded (Client.Timeout exceeded while awaiting headers)`)],
    ['a response that is not HTTP fails', get('/garbage'), false, failed(`Get "http://${POD_IP}:80/garbage": malformed HTTP response`)],
    ['HTTPS to a plain server fails', get('/', { scheme: 'HTTPS' }), false, failed(`Get "https://${POD_IP}:80/": ${PLAIN_RESPONSE}`)],
    ['an open TCP port passes', { tcpSocket: { port: 'http' } }, true],
    ['a TCP probe may name a host', { tcpSocket: { host: NODE_IP, port: 8080 } }, true],
    ['a closed TCP port fails', { tcpSocket: { port: 81 } }, false, failed(`dial tcp ${POD_IP}:81: connect: connection refused`)],
    ['gRPC to another kind of server fails', { grpc: { port: 80 }, timeoutSeconds: 2 }, false, failed(`timeout: failed to connect service "${POD_IP}:80" within 2s: context deadline exceeded`)],
    ['exit status 0 passes', { exec: { command: ['true'] } }, true],
    ['another exit status fails with the output', { exec: { command: ['false'] } }, false, failed('out err')],
    ['a command has one second', { exec: { command: ['hang', 'on'] } }, false, failed('command timed out: "hang on" timed out after 1s')],
  ])('%s', (_, readinessProbe, isReady, warning) => {
    const node = probing().start({ ports, readinessProbe }).run(1);
    expect(node.containerStatus().ready).toBe(isReady);
    expect(node.warnings()[0]).toBe(warning);
  });

  it("goes to the node's address for a pod with the host's network", () => {
    const node = probing().start({ readinessProbe: get('/', { port: 8080 }) }, { hostNetwork: true });
    expect(node.status()).toMatchObject({ podIP: NODE_IP, containerStatuses: [{ ready: true }] });
  });

  it('passes a gRPC server that is serving', () => {
    const node = probing();
    node.listen(90, () => ({ status: 200, headers: { 'grpc-status': '0' }, body: '{"status":"SERVING"}' }));
    expect(node.start({ readinessProbe: { grpc: { port: 90 } } }).containerStatus().ready).toBe(true);
  });

  it('sends ten requests at most for one probe', () => {
    const node = probing();
    let count = 0;
    node.listen(90, () => redirect(`/${++count}`));
    node.start({ livenessProbe: get('/', { port: 90 }) }).run(10);
    expect(count).toBe(10);
  });

  it('does not count a command that the runtime cannot run', () => {
    const node = probing();
    node.runtime.errors.set('ExecSync', 'no such file');
    node.start({ livenessProbe: check({ failureThreshold: 1 }) }).run(5);
    expect(node.warnings()).toEqual(['Unhealthy: Liveness probe errored and resulted in unknown state: no such file']);
    expect(node.events('Killing')).toEqual([]);
  });
});

describe('a readiness probe', () => {
  it('changes readiness after failureThreshold failures and successThreshold successes, and restarts nothing', () => {
    const node = probing().start({ readinessProbe: check({ successThreshold: 3, failureThreshold: 2 }) });
    const readiness = (isPassing: boolean, probes: number) => {
      node.runtime.failing[isPassing ? 'delete' : 'add']('check');
      const end = node.calls('ExecSync').length + probes;
      while (node.calls('ExecSync').length < end && node.now < 200) node.run(0.25);
      return node.run(0.1).condition('Ready')?.status;
    };
    expect([readiness(true, 3), readiness(false, 1), readiness(false, 1)]).toEqual(['True', 'True', 'False']);
    expect([readiness(true, 2), readiness(true, 1)]).toEqual(['False', 'True']);
    expect(node.containerStatus().restartCount).toBe(0);
  });

  it('goes on while the container stops, unlike the liveness probe', () => {
    const node = probing();
    node.runtime.stopSeconds.set('web', 25);
    node.start({ readinessProbe: check({ failureThreshold: 1 }), livenessProbe: check({ failureThreshold: 1 }) });
    node.runtime.failing.add('check');
    node.terminate().run(8);
    expect(node.containerStatus().ready).toBe(false);
    expect(new Set(node.events('Unhealthy'))).toEqual(new Set(['Readiness probe failed: out err']));
  });

  it('makes a container unready that has exited while another one of its terminating pod still runs', () => {
    const node = probing();
    node.runtime.stopSeconds.set('slow', 25);
    const readinessProbe = check({ failureThreshold: 1 });
    node.start({}, { containers: [containerOf('web', { readinessProbe }), containerOf('slow')] });
    node.terminate().run(2);
    expect(node.containerStatus()).toMatchObject({ ready: true, state: { running: {} } });
    node.runtime.failing.add('check');
    expect(node.run(6).containerStatus()).toMatchObject({ ready: false, state: { running: {} } });
    expect(node.containerStatus('slow').ready).toBe(true);
  });

  it('starts from unready with each new instance, and ends with the container', () => {
    const node = probing().start({ readinessProbe: check() }, { restartPolicy: 'OnFailure' });
    node.runtime.failing.add('check');
    expect(node.exit('web', 1).containerStatus()).toMatchObject({ restartCount: 1, started: true, ready: false });
    const before = node.exit('web', 0).calls('ExecSync').length;
    expect(node.run(20).calls('ExecSync')).toHaveLength(before);
  });
});

describe('a failed liveness or startup probe', () => {
  const failing = check({ exec: { command: ['false'] } });

  // biome-ignore format: one line for each case
  it.each([
    ['Always', { livenessProbe: failing }, 'Container web failed liveness probe, will be restarted', 1, 30],
    ['OnFailure', { startupProbe: failing }, 'Container web failed startup probe, will be restarted', 1, 30],
    ['Never', { livenessProbe: { ...failing, terminationGracePeriodSeconds: 7 } }, 'Container web failed liveness probe', 0, 7],
    ['Always', { livenessProbe: failing, restartPolicy: 'Never' }, 'Container web failed liveness probe', 0, 30],
  ])('kills the container at the third failure: %s %j', (restartPolicy, container, message, restartCount, grace) => {
    const node = probing().start(container, { restartPolicy }).run(11);
    expect(node.events('Killing')).toEqual([]);
    expect(node.run(4).events('Killing')).toEqual([message]);
    expect(node.calls('StopContainer')).toMatchObject([{ timeoutSeconds: grace }]);
    expect(node.containerStatus().restartCount).toBe(restartCount);
    expect(gaps(node.calls('ExecSync'))).toEqual([5, 5]);
  });

  it('restarts a container twice before the first back-off, and counts the failures anew each time', () => {
    const node = probing()
      .start({ livenessProbe: { ...failing, periodSeconds: 2, failureThreshold: 2 } })
      .run(11);
    expect(node.containerStatus()).toMatchObject({
      restartCount: 2,
      state: { waiting: { reason: 'CrashLoopBackOff' } },
    });
    expect(node.calls('ExecSync')).toHaveLength(6);
  });

  it('of a sidecar keeps the main containers waiting', () => {
    const initContainers = [containerOf('proxy', { restartPolicy: 'Always', startupProbe: check() })];
    const node = probing();
    node.runtime.failing.add('check');
    node.start({}, { initContainers }).run(14);
    expect(node.events('Killing')).toEqual(['Init container proxy failed startup probe']);
    expect(node.summary()).toBe('Pending proxy=running web=PodInitializing');
    node.runtime.failing.clear();
    expect(node.run(6).summary()).toBe('Running proxy=running web=running');
  });
});

it('runs no other probe before the startup probe has passed, and that one never again', () => {
  const node = probing();
  node.runtime.failing.add('up');
  node.start({ startupProbe: check({ exec: { command: ['up'] } }), readinessProbe: check() }).run(4);
  expect(node.containerStatus()).toMatchObject({ started: false, ready: false });
  node.runtime.failing.clear();
  expect(node.run(12).containerStatus()).toMatchObject({ started: true, ready: true });
  expect(
    node
      .calls('ExecSync')
      .map(({ command }) => command[0])
      .join(' '),
  ).toMatch(/^up up( check)+$/);
});

it('spreads the first probes of a kubelet that has just started over one period', () => {
  const containers = ['a', 'b', 'c'].map((name) => containerOf(name, { livenessProbe: check({ periodSeconds: 60 }) }));
  const calls = new LoneKubelet().start({}, { containers }).run(59).calls('ExecSync');
  expect(new Set(calls.map(({ second }) => Math.round(second))).size).toBe(3);
});
