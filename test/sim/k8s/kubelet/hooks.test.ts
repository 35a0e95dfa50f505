import { describe, expect, it } from 'vitest';
import { httpGetRequest, localRedirect } from '../../../../src/sim/k8s/kubelet/containers/http-get.ts';
import type { AppRequest } from '../../../../src/sim/lib/network/http.ts';
import { POD_IP } from './fake-runtime.ts';
import { containerOf, gaps, LoneKubelet, NODE_IP } from './lone-kubelet.ts';

const exec = (...command: string[]) => ({ exec: { command } });
const sleep = (seconds: number) => ({ sleep: { seconds } });

describe('a postStart hook', () => {
  it('holds back the report of its container, and the start of the next one', () => {
    const containers = [containerOf('web', { lifecycle: { postStart: sleep(5) } }), containerOf('next')];
    const node = new LoneKubelet().start({}, { containers });
    expect(node.running()).toEqual(['web']);
    expect(node.summary()).toBe('Pending next=ContainerCreating web=ContainerCreating');
    expect(node.run(4).summary()).toBe('Running next=running web=running');
    expect(gaps(node.calls('StartContainer'))).toEqual([5]);
  });

  // biome-ignore format: one line for each case
  it.each([
    [exec('false', 'x'), 'Exec lifecycle hook ([false x])', `command 'false x' exited with 1: err, message: "out err"`],
    [{ httpGet: { path: '/up', port: 81 } }, 'HTTP lifecycle hook (/up)', `Get "http://${POD_IP}:81/up": dial tcp ${POD_IP}:81: connect: connection refused`],
    [{ httpGet: { path: '/up', port: 'www' } }, 'HTTP lifecycle hook (/up)', 'strconv.Atoi: parsing "www": invalid syntax'],
  ])('that fails has its container killed: %j', (postStart, hook, error) => {
    const node = new LoneKubelet().start({ lifecycle: { postStart } }).run(1);
    expect(node.warnings()[0]).toBe('FailedPostStartHook: PostStartHook failed');
    expect(node.events('Killing')[0]).toBe('FailedPostStartHook');
    const message = `${hook} for Container "web" in Pod "web_default(web)" failed - error: ${error}`;
    const reported = node.requests('PATCH pods/web/status').map(({ body }) => JSON.stringify(body));
    expect(reported.join()).toContain(JSON.stringify({ reason: 'PostStartHookError', message }));
  });

  it('ends with its container, and does not keep the pod from being deleted', () => {
    const node = new LoneKubelet().start({ lifecycle: { postStart: exec('hang') } });
    expect(node.exit('web', 1).calls('ExecSync')).toHaveLength(2);
    expect(node.terminate().run(4).has('pods/web')).toBe(false);
  });
});

describe('an HTTP hook', () => {
  function hooked(httpGet: object, respond: (path: string) => object, spec: object = {}) {
    const node = new LoneKubelet();
    const requests: AppRequest[] = [];
    const serve = (request: AppRequest) => requests.push(request) && respond(request.path);
    node.listen(80, serve);
    node.listen(8080, serve, 'node');
    node.start(
      { lifecycle: { postStart: { httpGet: { port: 80, ...httpGet } } } },
      { restartPolicy: 'Never', ...spec },
    );
    return { node, requests };
  }

  it.each([
    [{}, {}, `${POD_IP}:80`],
    [{ host: NODE_IP, port: 8080 }, {}, `${NODE_IP}:8080`],
    [{ port: 8080 }, { hostNetwork: true }, `${NODE_IP}:8080`],
  ])('succeeds with any status: %j %j', (httpGet, spec, Host) => {
    const { node, requests } = hooked(httpGet, () => ({ status: 500 }), spec);
    expect(requests).toMatchObject([{ path: '/', headers: { Host, 'User-Agent': 'kube-lifecycle/1.37' } }]);
    expect([node.summary(), ...node.warnings()]).toEqual(['Running web=running']);
  });

  it('falls back from HTTPS to HTTP, without its credentials', () => {
    const httpHeaders = ['Authorization', 'X-Own'].map((name) => ({ name, value: 'x' }));
    const { node, requests } = hooked({ scheme: 'HTTPS', httpHeaders }, () => ({ status: 200 }));
    expect(Object.keys(requests[0]?.headers ?? {})).toEqual(['Host', 'User-Agent', 'Accept', 'X-Own']);
    expect(node.warnings()).toEqual([
      `LifecycleHTTPFallback: request to HTTPS lifecycle hook ${POD_IP}:80 got HTTP response, retry with HTTP succeeded`,
    ]);
  });

  it('fails after ten requests that are redirected', () => {
    const { node, requests } = hooked({}, (path) => ({ status: 307, headers: { location: `${path}x` } }));
    expect(requests).toHaveLength(10);
    expect(node.warnings()).toEqual(['FailedPostStartHook: PostStartHook failed']);
  });
});

describe('the request of a probe or hook', () => {
  // biome-ignore format: one line for each case
  it.each([
    [301, '/new', { path: '/new', port: 81 }],
    [308, 'new', { path: '/old/new', port: 81 }],
    [302, 'http://pod', { scheme: 'HTTP', path: '/', port: 80 }],
    [302, 'https://pod/new', { scheme: 'HTTPS', path: '/new', port: 443 }],
    [303, 'https://pod:8443/new', { scheme: 'HTTPS', path: '/new', port: 8443 }],
    [302, 'http://other/new', undefined],
    [304, '/new', undefined],
    [302, undefined, undefined],
  ])('follows only a redirect to the same host: %i %s', (status, Location, to) => {
    const response = { status, headers: Location === undefined ? {} : { Location } };
    expect(localRedirect(response, { path: '/old/page?a=/', port: 81 }, 'pod')).toEqual(to);
  });

  it.each([
    [
      { host: 'shop', accept: 'a/b' },
      { Host: 'shop', 'User-Agent': 'kube-probe/1.37', Accept: 'a/b' },
    ],
    [
      { Accept: '', 'user-agent': '', Own: '' },
      { Host: 'pod:80', Own: '' },
    ],
  ])('has default headers that its own replace or turn off: %j', (own, headers) => {
    const httpHeaders = Object.entries(own).map(([name, value]) => ({ name, value }));
    expect(httpGetRequest({ port: 80, httpHeaders }, 'pod:80', 'probe').headers).toEqual(headers);
  });
});

describe('the termination of a pod', () => {
  /** Name, whole seconds since the deletion, and timeout of each call that sends SIGTERM. */
  function signals(node: LoneKubelet, graceSeconds: number): string[] {
    const { now } = node;
    const calls = node
      .terminate(graceSeconds)
      .run(graceSeconds + 6)
      .calls('StopContainer');
    expect(node.has('pods/web')).toBe(false);
    return calls.map(
      ({ id, second, timeoutSeconds }) => `${id.split('-')[0]} ${Math.floor(second - now)} ${timeoutSeconds}`,
    );
  }

  // biome-ignore format: one line for each case
  it.each<[string, object | undefined, number, string, string?]>([
    ['without a hook, SIGTERM comes at once', undefined, 10, 'web 0 10'],
    ['a preStop hook uses up part of the grace period', sleep(4), 10, 'web 4 6'],
    ['a hook ends with the grace period, and two seconds are added', sleep(60), 10, 'web 10 2'],
    ['a command that succeeds is no event', exec('true'), 10, 'web 0 10'],
    ['a hook that fails does not hold up the signal', exec('false'), 10, 'web 0 10', 'FailedPreStopHook: PreStopHook failed'],
    ['a command that hangs is given up', exec('hang'), 5, 'web 5 2', 'FailedPreStopHook: PreStopHook failed'],
    ['a grace period of zero counts as one second', sleep(60), 0, 'web 1 2'],
  ])('%s', (_, preStop, graceSeconds, signal, warning) => {
    const node = new LoneKubelet().start({ lifecycle: { preStop } });
    expect(signals(node, graceSeconds)).toEqual([signal]);
    expect(node.warnings()[0]).toBe(warning);
    expect(node.events('Killing')).toEqual(['Stopping container web']);
  });

  const initContainers = ['first', 'second'].map((name) => containerOf(name, { restartPolicy: 'Always' }));

  it('stops the sidecars after the main containers, in reverse order', () => {
    const node = new LoneKubelet().start({}, { initContainers }).run(2);
    node.runtime.stopSeconds.set('web', 3).set('second', 2);
    expect(signals(node, 10)).toEqual(['web 0 10', 'second 3 7', 'first 5 5']);
  });

  it('stops the sidecars anyway when the grace period is over', () => {
    const node = new LoneKubelet().start({ lifecycle: { preStop: sleep(60) } }, { initContainers }).run(2);
    node.runtime.stopSeconds.set('web', 60);
    expect(signals(node, 4).sort()).toEqual(['first 4 2', 'second 4 2', 'web 4 2']);
  });

  it('keeps the phase, and shows exited containers as running, until all have exited', () => {
    const node = new LoneKubelet().start({}, { containers: [containerOf('web'), containerOf('slow')] });
    node.runtime.stopSeconds.set('slow', 60);
    node.api.answers.set('DELETE pods/web', () => ({ status: 404, body: '' }));
    expect(node.terminate(5).run(3).summary()).toBe('Running slow=running web=running');
    expect(node.run(20).summary()).toBe('Failed slow=Error web=Completed');
    expect(node.requests('DELETE pods/web')).toMatchObject([{ body: { preconditions: { uid: 'web' } } }]);
    expect(node.condition('PodReadyToStartContainers')?.status).toBe('False');
  });

  it('is not shortened by a second deletion', () => {
    const node = new LoneKubelet().start({ lifecycle: { preStop: sleep(8) } });
    expect(node.terminate(30).run(1).terminate(1).run(5).running()).toEqual(['web']);
    expect(node.logged('SyncLoop DELETE')).toHaveLength(2);
  });

  it('removes the sandbox and the files of a pod that is deleted by force', () => {
    const node = new LoneKubelet().start().remove('pods/web').run(3);
    expect(node.calls('StopContainer')).toMatchObject([{ timeoutSeconds: 2 }]);
    expect(node.runtime.sandboxes.size).toBe(0);
    expect(node.read('/var/lib/kubelet/pods/web/etc-hosts')).toBeUndefined();
  });

  it.each([
    ['StopPodSandbox', ['error killing pod: failed to "KillPodSandbox" for "web" with KillPodSandboxError: "ERROR"']],
    ['StopContainer', []],
  ])('is tried again after %s has failed', (method, events) => {
    const error = 'rpc error: code = Unavailable desc = down';
    const node = new LoneKubelet().start();
    node.runtime.errors.set(method, error);
    expect(node.terminate().run(5).has('pods/web')).toBe(true);
    expect(node.events('FailedKillPod')).toEqual(events.map((event) => event.replace('ERROR', error)));
    node.runtime.errors.clear();
    expect(node.run(16).has('pods/web')).toBe(false);
  });

  it.each(['RunPodSandbox', 'CreateContainer', 'StartContainer'])(
    'leaves nothing behind if it begins during %s',
    (method) => {
      const node = new LoneKubelet();
      node.runtime.delays.set(method, 5);
      node.start().terminate().run(10);
      expect([node.has('pods/web'), node.runtime.sandboxes.size, node.running()]).toEqual([false, 0, []]);
    },
  );
});
