import { describe, expect, it } from 'vitest';
import { controlUnit, journal, unitStatus } from '../../../src/sim/linux/systemd/systemd-units.ts';
import { booted, must, runPod } from '../apps/run-pod.ts';

describe('systemd', () => {
  it('starts enabled units, restarts failed ones, and logs both to the journal', () => {
    const node = booted();
    expect(unitStatus(node.kernel, 'node-1', 'containerd')).toMatchObject({
      active: 'active (running)',
      enabled: true,
    });
    node.kernel.processes.signal('node-1/containerd', 'SIGKILL');
    node.run(1);
    expect(unitStatus(node.kernel, 'node-1', 'containerd')?.active).toBe('activating (auto-restart)');
    node.run(6);
    expect(unitStatus(node.kernel, 'node-1', 'containerd')?.active).toBe('active (running)');
    controlUnit(node.kernel, 'node-1', 'stop', 'containerd');
    node.run(1);
    expect(unitStatus(node.kernel, 'node-1', 'containerd')?.active).toBe('inactive (dead)');
    expect(
      journal(node.kernel, 'node-1', 'containerd').map(
        ({ identifier, text }) => `${identifier.replace(/\d+/, 'N')}: ${text}`,
      ),
    ).toEqual([
      'systemd[N]: Started containerd.service - containerd container runtime.',
      'containerd[N]: level=info msg="starting containerd version=v2.2.1"',
      'containerd[N]: level=info msg="containerd successfully booted in 0.300000s"',
      'systemd[N]: containerd.service: Main process exited, code=killed, status=9/KILL',
      "systemd[N]: containerd.service: Failed with result 'signal'.",
      'systemd[N]: containerd.service: Scheduled restart job, restart counter is at 1.',
      'systemd[N]: Started containerd.service - containerd container runtime.',
      'containerd[N]: level=info msg="starting containerd version=v2.2.1"',
      'containerd[N]: level=info msg="containerd successfully booted in 0.300000s"',
      'systemd[N]: Stopping containerd.service - containerd container runtime...',
      'systemd[N]: containerd.service: Deactivated successfully.',
      'systemd[N]: Stopped containerd.service - containerd container runtime.',
    ]);
    expect(controlUnit(node.kernel, 'node-1', 'start', 'dockerd')).toBe(
      'Failed to start dockerd.service: Unit dockerd.service not found.',
    );
  });
});

describe('PullImage', () => {
  it("returns the registry's error for an unknown image or tag", () => {
    const node = booted();
    const pull = (image: string) => {
      const result = node.cri<'PullImage'>({ method: 'PullImage', image });
      return result.ok ? `${result.image.sizeBytes} bytes` : result.error;
    };
    expect(pull('docker.io/library/ngimx:latest')).toBe(
      'rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/library/ngimx:latest": failed to resolve reference "docker.io/library/ngimx:latest": pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed',
    );
    expect(pull('docker.io/library/nginx:1.161')).toBe(
      'rpc error: code = NotFound desc = failed to pull and unpack image "docker.io/library/nginx:1.161": failed to resolve reference "docker.io/library/nginx:1.161": docker.io/library/nginx:1.161: not found',
    );
    expect(pull('nginx:1.27')).toMatch(/^72\d+ bytes$/);
    expect(pull('localhost:5000/app:1')).toContain('dial tcp 127.0.0.1:5000: connect: connection refused');
  });

  it('takes time in proportion to the size, unless the image is there already', () => {
    const node = booted();
    const before = node.kernel.state.now;
    must(node.cri<'PullImage'>({ method: 'PullImage', image: 'python:3.12' }));
    expect((node.kernel.state.now - before) / 1e6).toBeCloseTo(8.8, 0);
    const again = node.kernel.state.now;
    must(node.cri<'PullImage'>({ method: 'PullImage', image: 'python:3.12' }));
    expect((node.kernel.state.now - again) / 1e6).toBeLessThan(1);
  });
});

describe('a container', () => {
  it('keeps its name in all sandboxes of its pod, until it is removed', () => {
    const node = booted();
    const { box, config, id } = runPod(node, 'web', 'nginx');
    must(node.cri<'StopPodSandbox'>({ method: 'StopPodSandbox', id: box.id }));
    const { sandbox } = must(
      node.cri<'RunPodSandbox'>({ method: 'RunPodSandbox', config: { ...box.config, attempt: 1 } }),
    );
    const create = (attempt: number) =>
      node.cri<'CreateContainer'>({ method: 'CreateContainer', sandboxId: sandbox.id, config: { ...config, attempt } });
    expect(create(0)).toEqual({ ok: false, error: expect.stringContaining(`_0" is reserved for "${id}"`) });
    expect(create(1).ok).toBe(true);
    must(node.cri<'RemoveContainer'>({ method: 'RemoveContainer', id }));
    expect(create(0).ok).toBe(true);
  });

  it("responds on its pod's IP address, and writes a log", () => {
    const node = booted();
    const pod = runPod(node, 'web', 'nginx');
    expect(pod.box.ip).toBe('10.244.1.2');
    node.run(0.1);
    const answer = node.ask(`${pod.box.ip}:80`, { method: 'GET', path: '/' });
    expect(answer).toMatchObject({ status: 200, body: expect.stringContaining('Welcome to nginx!') });
    expect(node.log(pod.log).at(-1)).toMatch(/"GET \/ HTTP\/1.1" 200/);
  });

  it('runs a shell script and exits with its status', () => {
    const node = booted();
    const script =
      'i=0; while [ $i -lt 3 ]; do echo "$GREETING $i from $(hostname)"; i=$((i+1)); sleep 1; done; cat /nope || exit 3';
    const pod = runPod(node, 'job', 'busybox:1.36', ['sh', '-c', script]);
    node.run(4);
    expect(node.log(pod.log)).toEqual([
      'hello 0 from job',
      'hello 1 from job',
      'hello 2 from job',
      "cat: can't open '/nope': No such file or directory",
    ]);
    expect(pod.status()).toMatchObject({ state: 'CONTAINER_EXITED', exitCode: 3, reason: 'Error' });
  });

  it("runs the image's server from a shell script, and stops it with SIGTERM", () => {
    const node = booted();
    const script = 'echo hola > /usr/share/nginx/html/index.html; nginx -g "daemon off;"';
    const web = runPod(node, 'web', 'nginx', ['sh', '-c', script]);
    node.run(2);
    const client = runPod(node, 'client', 'busybox', ['wget', '-qO-', `http://${web.box.ip}`]);
    node.run(2);
    expect(node.log(client.log)).toEqual(['hola']);
    expect(node.cri<'StopContainer'>({ method: 'StopContainer', id: web.id, timeoutSeconds: 20 })).toMatchObject({
      ok: true,
    });
    expect(web.status()).toMatchObject({ state: 'CONTAINER_EXITED', exitCode: 0 });
  });

  it("captures the output of the image's programs in a script", () => {
    const node = booted();
    const script = `pi=$(perl -Mbignum=bpi -wle 'print bpi(9)' | cut -c1-4); echo "<$pi>"; nginx; echo $?`;
    const pod = runPod(node, 'pi', 'perl', ['sh', '-c', script]);
    node.run(8);
    expect(node.log(pod.log)).toEqual(['<3.14>', 'sh: nginx: not found', '127']);
  });

  it('exits with status 64 at a command that is not simulated', () => {
    const node = booted();
    const pod = runPod(node, 'openssl', 'busybox', ['sh', '-c', 'echo a; openssl version; echo b']);
    node.run(1);
    expect(node.log(pod.log)).toEqual(['a', 'not simulated: openssl']);
    expect(pod.status().exitCode).toBe(64);
  });

  it('fails to start a program that is not in the image', () => {
    const node = booted();
    const pod = runPod(node, 'bad', 'nginx', ['nope']);
    expect(pod.started).toEqual({
      ok: false,
      error:
        'rpc error: code = Unknown desc = failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: exec: "nope": executable file not found in $PATH: unknown',
    });
    expect(pod.status()).toMatchObject({ exitCode: 128, reason: 'StartError' });
  });

  it('reaches another container over the network', () => {
    const node = booted();
    const web = runPod(node, 'web', 'hashicorp/http-echo', [], { args: ['-text=hi there'] });
    const client = runPod(node, 'client', 'curlimages/curl', [
      'sh',
      '-c',
      `curl -s http://${web.box.ip}:5678/; curl -sS -m 2 ${web.box.ip}:81 || echo failed $?`,
    ]);
    node.run(3);
    expect(node.log(client.log)).toEqual([
      'hi there',
      expect.stringMatching(/^curl: \(7\) Failed to connect to 10.244.1.2 port 81/),
      'failed 7',
    ]);
  });

  it('is killed when it exceeds its memory limit', () => {
    const node = booted();
    const pod = runPod(node, 'hog', 'polinux/stress', ['stress', '--vm', '1', '--vm-bytes', '250M'], {
      memoryLimitBytes: 100_000_000,
    });
    node.run(3);
    expect(pod.status()).toMatchObject({ exitCode: 137, reason: 'OOMKilled' });
  });

  it('exits on SIGTERM, or is killed after the grace period', () => {
    const node = booted();
    const stop = (id: string) => {
      const before = node.kernel.state.now;
      must(node.cri<'StopContainer'>({ method: 'StopContainer', id, timeoutSeconds: 30 }, 60));
      return Math.round((node.kernel.state.now - before) / 1e6);
    };
    const nginx = runPod(node, 'web', 'nginx');
    expect([stop(nginx.id), nginx.status().exitCode]).toEqual([0, 0]);
    const sleeper = runPod(node, 'sleeper', 'busybox', ['sleep', '3600']);
    expect([stop(sleeper.id), sleeper.status().exitCode]).toEqual([30, 137]);
    const trapper = runPod(node, 'trapper', 'busybox', ['sh', '-c', 'trap "echo bye; exit 0" TERM; sleep 1000 & wait']);
    expect([stop(trapper.id), trapper.status().exitCode]).toEqual([0, 0]);
    expect(node.log(trapper.log)).toEqual(['bye']);
  });

  it('survives a restart of containerd, which then reports its state', () => {
    const node = booted();
    const pod = runPod(node, 'web', 'nginx');
    const short = runPod(node, 'short', 'busybox', ['sh', '-c', 'sleep 2; exit 7']);
    node.kernel.processes.signal('node-1/containerd', 'SIGKILL');
    node.run(10);
    expect(pod.status()).toMatchObject({ state: 'CONTAINER_RUNNING' });
    expect(short.status()).toMatchObject({ state: 'CONTAINER_EXITED', exitCode: 7 });
  });

  it('is killed if the client of StartContainer gave up before its shim answered', () => {
    const node = booted();
    const { box, config, id } = runPod(node, 'web', 'nginx');
    must(node.cri<'StopContainer'>({ method: 'StopContainer', id, timeoutSeconds: 0 }));
    const again = { ...config, attempt: 1 };
    const next = must(node.cri<'CreateContainer'>({ method: 'CreateContainer', sandboxId: box.id, config: again }));
    const shim = `node-1/shim-${box.id.slice(0, 12)}`;
    node.kernel.processes.pause(shim);
    expect(node.cri<'StartContainer'>({ method: 'StartContainer', id: next.id }, 5)).toMatchObject({ ok: false });
    node.kernel.processes.resume(shim);
    node.run(1);
    const { container } = must(node.cri<'ContainerStatus'>({ method: 'ContainerStatus', id: next.id }));
    expect(container).toMatchObject({ state: 'CONTAINER_EXITED', exitCode: 128, reason: 'StartError' });
    expect([...node.kernel.state.processes.values()].filter(({ program }) => program === 'nginx')).toEqual([]);
  });

  it('is lost when the node loses power', () => {
    const node = booted();
    const pod = runPod(node, 'web', 'nginx');
    node.kernel.processes.powerOff('node-1');
    node.run(1);
    node.kernel.processes.powerOn('node-1');
    node.kernel.processes.spawn('node-1', { name: 'systemd', program: 'systemd', args: [], log: 'systemd' });
    node.kernel.processes.spawn('node-1', { name: 'tester', program: 'external', args: [], log: 'tester' });
    node.run(2);
    expect(pod.status()).toMatchObject({ state: 'CONTAINER_EXITED', exitCode: 255, reason: 'Unknown' });
  });

  it('runs further commands with ExecSync', () => {
    const node = booted();
    const pod = runPod(node, 'web', 'nginx');
    const exec = (...command: string[]) => node.cri<'ExecSync'>({ method: 'ExecSync', id: pod.id, command });
    expect(exec('sh', '-c', 'echo $GREETING; exit 2')).toMatchObject({ ok: true, stdout: 'hello\n', exitCode: 2 });
    expect(exec('sh', '-c', 'echo out; echo err >&2; printf end')).toMatchObject({
      stdout: 'out\nend',
      stderr: 'err\n',
    });
    expect(exec('seq', '1', '5000')).toMatchObject({ stdout: expect.stringMatching(/^1\n2\n(\d+\n){4997}5000\n$/) });
    expect(exec('nope')).toMatchObject({
      ok: false,
      error: expect.stringContaining('exec: "nope": executable file not found in $PATH'),
    });
  });
});
