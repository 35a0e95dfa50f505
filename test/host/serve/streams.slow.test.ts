import { type ChildProcess, spawn } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { connect } from 'node:net';
import { join } from 'node:path';
import { spawn as spawnTerminal } from '@lydell/node-pty';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { WebSocket } from 'ws';
import { VARIATION } from '../../support/sweep.ts';
import { ask } from './https-client.ts';
import { environmentFor, unpacked } from './real-tools.ts';
import { type ServedCluster, serveCluster, wordsOf } from './served-cluster.ts';

let cluster: ServedCluster;
beforeAll(async () => {
  cluster = await serveCluster('single');
  await cluster.kubectl('run web --image=nginx:1.27');
  await cluster.kubectl('run box --image=busybox:1.36 -- sleep 10000');
  await cluster.kubectl('wait --for=condition=Ready pod/web pod/box --timeout=30s');
});
afterAll(() => cluster.end());

const carriers = {
  websocket: {},
  'SPDY/3.1': { KUBECTL_REMOTE_COMMAND_WEBSOCKETS: 'false', KUBECTL_PORT_FORWARD_WEBSOCKETS: 'false' },
};

describe.each(Object.entries(carriers))('over %s', (_name, env) => {
  it('runs commands in a pod, with input, output and exit status', async () => {
    const failing = await cluster.kubectl(`exec box -- sh -c 'echo hi; exit 3'`, '', env);
    expect(failing).toEqual({ stdout: 'hi\n', stderr: 'command terminated with exit code 3\n', exitCode: 3 });
    const piped = await cluster.kubectl('exec -i box -- cat', 'one\ntwo\n', env);
    expect(piped).toEqual({ stdout: 'one\ntwo\n', stderr: '', exitCode: 0 });
  });

  it('sends input and its end to a new container', VARIATION, async () => {
    const run = (command: string, input: string) =>
      cluster.kubectl(`run typed -i --rm --quiet --image=busybox:1.36 --restart=Never -- ${command}`, input, env);
    expect((await run('cat', 'hola\n')).stdout).toContain('hola\n');
    expect((await run('sh', 'echo $((20 + 3))\n')).stdout).toContain('23\n');
  });

  it('detaches at the end of the input if the container keeps its own open', VARIATION, async () => {
    const name = `open-${Object.keys(env).length}`;
    const line = `run ${name} -iq --leave-stdin-open --image=busybox:1.36 -- sh -c 'read a; echo $a; echo bad >&2; cat; echo closed'`;
    expect(await cluster.kubectl(line, 'hola\n', env)).toEqual({ stdout: 'hola\n', stderr: 'bad\n', exitCode: 0 });
    expect((await cluster.kubectl(`logs ${name}`)).stdout).toBe('hola\nbad\n');
  });

  it('sends output as soon as it is written, and stderr separately', VARIATION, async () => {
    const args = ['exec', 'box', '--', 'sh', '-c', 'echo one; echo wrong >&2; sleep 2; echo two'];
    const child = spawn(unpacked('kubectl'), args, { env: { ...environmentFor(cluster.kubeconfig), ...env } });
    const received: [text: string, ms: number][] = [];
    child.stdout.on('data', (text) => received.push([String(text), performance.now()]));
    let errors = '';
    child.stderr.on('data', (text) => {
      errors += String(text);
    });
    await new Promise((resolve) => child.on('close', resolve));
    expect(received.map(([text]) => text)).toEqual(['one\n', 'two\n']);
    expect((received[1]?.[1] ?? 0) - (received[0]?.[1] ?? 0)).toBeGreaterThan(1_000);
    expect(errors).toBe('wrong\n');
  });

  it('forwards ports, and reports why a connection failed', async () => {
    const forwarding = forward('port-forward pod/web :80 :81', env);
    const [open = 0, closed = 0] = await forwarding.ports(2);
    expect(await fetchText(open, '/')).toContain('Welcome to nginx!');
    expect(await fetchText(open, '/nope')).toContain('404 Not Found');
    await expect(fetchText(closed, '/')).rejects.toThrow();
    await expect.poll(() => forwarding.errors()).toMatch(/error forwarding port 81 to pod .*connection refused/);
    forwarding.end();
  });
});

it(
  'answers a half-closed connection from inside the pod, and does not reach a new pod of the same name',
  VARIATION,
  async () => {
    const run = async () => {
      await cluster.kubectl('run inner --image=python:3.12 -- python -m http.server 8000 --bind 127.0.0.1');
      await cluster.kubectl('wait --for=condition=Ready pod/inner --timeout=60s');
    };
    await run();
    const forwarding = forward('port-forward pod/inner :8000', {});
    const [port = 0] = await forwarding.ports(1);
    const halfClosed = async () => (await connect(port, '127.0.0.1').end('GET / HTTP/1.0\r\n\r\n').toArray()).join('');
    expect(await halfClosed()).toContain('200 OK');
    expect((await cluster.kubectl('logs inner')).stdout).toContain('127.0.0.1 - - ');
    await cluster.kubectl('delete pod inner --now');
    await run();
    expect(await halfClosed()).toBe('');
    await expect.poll(() => forwarding.errors()).toContain('failed to find sandbox');
    forwarding.end();
  },
);

it.each([
  ['queue', 'nats:2.10'],
  ['listener', 'busybox:1.36 -- nc -l -p 4222'],
  ['named', 'registry.k8s.io/e2e-test-images/agnhost:2.53 -- serve-hostname --tcp --http=false --port=4222'],
])(
  'ends a forwarded connection whose client waits for the greeting of the %s server',
  VARIATION,
  async (name, image) => {
    await cluster.kubectl(`run ${name} --image=${image}`);
    await cluster.kubectl(`wait --for=condition=Ready pod/${name} --timeout=60s`);
    const errorOfConnection = async () => {
      const forwarding = forward(`port-forward pod/${name} :4222`, {});
      const [port = 0] = await forwarding.ports(1);
      await connect(port, '127.0.0.1').toArray();
      await vi.waitUntil(() => forwarding.errors().includes('\n'), 10_000);
      forwarding.end();
      return forwarding.errors();
    };
    // A pod without a probe is ready before its server listens.
    await expect
      .poll(errorOfConnection, { timeout: 30_000 })
      .toContain('not simulated: anything but HTTP through port 4222');
  },
);

it('checks the query of a websocket, and closes it when its forwarded ports have failed', async () => {
  const pod = `${cluster.endpoints[0]?.server.replace('https', 'wss')}/api/v1/namespaces/default/pods/web`;
  const options = { headers: await administrator(), rejectUnauthorized: false };
  const open = (path: string) => new WebSocket(`${pod}/${path}`, ['v4.channel.k8s.io'], options);
  for (const path of ['portforward', 'portforward?ports=0', 'portforward?ports=web', 'exec?command=ls'])
    expect(String(await once(open(path), 'error'))).toContain('response: 400');
  const socket = open('portforward?ports=81');
  const frames: string[] = [];
  socket.on('message', (data: Buffer) => frames.push(`${data[0]} ${data.subarray(1)}`));
  await once(socket, 'close');
  expect(frames).toEqual(['0 Q\0', '1 Q\0', expect.stringMatching(/^1 error forwarding port 81 .*refused$/)]);
});

it('sends watch events over a websocket, one message per event', async () => {
  await cluster.kubectl('create clusterrolebinding viewer --clusterrole=view --serviceaccount=default:default');
  const token = (await cluster.kubectl('create token default')).stdout.trim();
  const open = (path: string) =>
    new WebSocket(`${cluster.endpoints[0]?.server.replace('https', 'wss')}${path}`, {
      headers: { authorization: `Bearer ${token}` },
      rejectUnauthorized: false,
    });
  const told: string[] = [];
  const watch = open('/api/v1/namespaces/default/configmaps?watch=true&fieldSelector=metadata.name=news');
  watch.on('message', (text) => {
    const { type, object } = JSON.parse(String(text)) as { type: string; object: { data: { a: string } } };
    told.push(`${type} ${object.data.a}`);
  });
  await new Promise((resolve) => watch.on('open', resolve));
  await cluster.kubectl('create configmap news --from-literal=a=1');
  await cluster.kubectl(`patch configmap news -p '{"data":{"a":"2"}}'`);
  await expect.poll(() => told, { timeout: 10_000 }).toEqual(['ADDED 1', 'MODIFIED 2']);
  watch.close();
  const refused = open('/api/v1/secrets?watch=true');
  const error = await new Promise<Error>((resolve) => refused.on('error', resolve));
  expect(error.message).toBe('Unexpected server response: 403');
});

it('sends a log over a websocket, as bytes or in base64', async () => {
  await cluster.kubectl('run hello --image=busybox:1.36 -- sh -c "echo hola; sleep 1000"');
  await cluster.kubectl('wait --for=condition=Ready pod/hello --timeout=30s');
  const url = `${cluster.endpoints[0]?.server.replace('https', 'wss')}/api/v1/namespaces/default/pods/hello/log`;
  const headers = await administrator();
  const read = async (protocol: string) => {
    const socket = new WebSocket(url, [protocol], { headers, rejectUnauthorized: false });
    const messages: string[] = [];
    socket.on('message', (data, isBinary) => messages.push(`${isBinary ? 'binary' : 'text'} ${data}`));
    await once(socket, 'close');
    return messages;
  };
  expect(await read('binary.k8s.io')).toEqual(['binary ', 'binary hola\n']);
  expect(await read('base64.binary.k8s.io')).toEqual(['text ', `text ${btoa('hola\n')}`]);
});

it('passes any method and body through the proxy subresource, and keeps links inside it', VARIATION, async () => {
  const page = '<a href="/next">a</a><img src="near.png"><a href="https://example.com/far">b</a>';
  const image = '--image=registry.k8s.io/e2e-test-images/agnhost:2.55';
  await cluster.kubectl(`run page ${image} '--env=SERVE_PORT_80=${page}' -- porter`);
  await cluster.kubectl(`run echo ${image} --env=SERVE_PORT_80=hi -- porter --json-response`);
  await cluster.kubectl('wait --for=condition=Ready pod/page pod/echo --timeout=30s');
  const headers = { ...(await administrator()), accept: 'text/html' };
  const pods = '/api/v1/namespaces/default/pods';
  const send = (method: string, path: string, body = '') =>
    ask(cluster.endpoints[0]?.server ?? '', `${pods}/${path}`, { method, headers, body });
  expect((await send('OPTIONS', 'echo/proxy/x')).text).toBe('{"Method":"OPTIONS","Body":"hi"}');
  expect((await send('PATCH', 'echo/proxy', 'no JSON')).text).toBe('{"Method":"PATCH","Body":"hi"}');
  expect(await send('GET', 'echo/proxy?a=1&a=2')).toMatchObject({
    status: 301,
    headers: { location: `${pods}/echo/proxy/?a=1&a=2` },
  });
  expect((await send('GET', 'page:80/proxy/')).text).toBe(page.replace('/next', `${pods}/page:80/proxy/next`));
});

async function administrator() {
  await cluster.kubectl('create serviceaccount chief');
  await cluster.kubectl('create clusterrolebinding chief --clusterrole=cluster-admin --serviceaccount=default:chief');
  return { authorization: `Bearer ${(await cluster.kubectl('create token chief')).stdout.trim()}` };
}

it('speaks the older and the base64 protocols of exec, and takes a token as a subprotocol', VARIATION, async () => {
  await cluster.kubectl('create serviceaccount browser');
  await cluster.kubectl('create clusterrolebinding browser --clusterrole=admin --serviceaccount=default:browser');
  const token = Buffer.from((await cluster.kubectl('create token browser')).stdout.trim()).toString('base64url');
  const command = ['sh', '-c', 'read a; echo $a; exit 3']
    .map((word) => `command=${encodeURIComponent(word)}`)
    .join('&');
  const url = `${cluster.endpoints[0]?.server.replace('https', 'wss')}/api/v1/namespaces/default/pods/box/exec?stdin=True&stdout=True&${command}`;
  const run = async (protocol: string) => {
    const isText = protocol.includes('base64');
    const socket =
      protocol === ''
        ? new WebSocket(url, {
            rejectUnauthorized: false,
            headers: { authorization: `Bearer ${Buffer.from(token, 'base64url')}` },
          })
        : new WebSocket(url, [`base64url.bearer.authorization.k8s.io.${token}`, protocol], {
            rejectUnauthorized: false,
          });
    const frames: string[] = [];
    socket.on('open', () => socket.send(isText ? `0${btoa('hi\n')}` : Buffer.from('\0hi\n')));
    socket.on('message', (data: Buffer) =>
      frames.push(
        isText
          ? `${data.toString('latin1', 0, 1)}${atob(data.toString('latin1', 1))}`
          : `${data[0]}${data.subarray(1)}`,
      ),
    );
    await once(socket, 'close');
    return [socket.protocol, ...frames];
  };
  for (const protocol of ['', 'channel.k8s.io', 'base64.channel.k8s.io'])
    expect(await run(protocol)).toEqual([protocol, '1', '1hi\n', expect.stringMatching(/^3command terminated .* 3$/)]);
  expect(await run('v4.base64.channel.k8s.io')).toEqual([
    'v4.base64.channel.k8s.io',
    '1',
    '1hi\n',
    expect.stringMatching(/^3\{.*"NonZeroExitCode"/),
  ]);
});

it('passes requests on to any port of a node', VARIATION, async () => {
  const raw = async (port: string, path = '') => {
    const { stdout, stderr } = await cluster.kubectl(`get --raw /api/v1/nodes/cp-1:${port}/proxy/${path}`);
    return stdout + stderr;
  };
  await cluster.kubectl('expose pod web --port=80 --type=NodePort');
  const { stdout: nodePort } = await cluster.kubectl('get service web -o jsonpath={.spec.ports[0].nodePort}');
  await expect.poll(() => raw(nodePort), { timeout: 10_000 }).toContain('Welcome to nginx!');
  expect(await raw('10256', 'healthz')).toContain('"nodeEligible":true');
  expect(await raw('10250', 'healthz')).toBe('ok');
  expect(await raw('1')).toContain(
    'error trying to reach service: dial tcp 192.168.56.11:1: connect: connection refused',
  );
});

it('follows a log, and shows earlier lines', async () => {
  await cluster.kubectl(`run talker --image=busybox:1.36 --restart=Never -- sh -c 'echo one; sleep 2; echo two'`);
  await cluster.kubectl('wait --for=condition=Ready pod/talker --timeout=30s');
  expect((await cluster.kubectl('logs -f talker')).stdout).toBe('one\ntwo\n');
  expect((await cluster.kubectl('logs --tail=1 talker')).stdout).toBe('two\n');
  expect((await cluster.kubectl('logs -p talker')).stderr).toContain('previous terminated container "talker"');
});

it('copies binary files and directories into a pod and back, byte for byte', async () => {
  const bytes = randomBytes(3_000_001);
  const [there, back] = [join(cluster.directory, 'there'), join(cluster.directory, 'back')];
  mkdirSync(join(there, 'sub'), { recursive: true });
  writeFileSync(join(there, 'sub/bytes'), bytes);
  writeFileSync(join(there, 'run.sh'), '#!/bin/sh\necho ran\n', { mode: 0o755 });
  expect((await cluster.kubectl(`cp ${there} box:/srv`)).exitCode).toBe(0);
  const sum = createHash('sha256').update(bytes).digest('hex');
  expect((await cluster.kubectl('exec box -- sha256sum /srv/sub/bytes')).stdout).toBe(`${sum}  /srv/sub/bytes\n`);
  expect((await cluster.kubectl('exec box -- /srv/run.sh')).stdout).toBe('ran\n');
  expect((await cluster.kubectl(`cp box:/srv ${back}`)).exitCode).toBe(0);
  expect(readFileSync(join(back, 'sub/bytes')).equals(bytes)).toBe(true);
});

it('opens an interactive terminal in a pod', async () => {
  const { terminal, screen, left } = openTerminal('exec -it box -- sh');
  await expect.poll(screen, { timeout: 20_000 }).toContain('/ # ');
  terminal.write('cd /etc\rX=5\recho "$X in $PWD" tpyo\u007f\u007f\u007f\u007ftypo\r');
  await expect.poll(screen, { timeout: 10_000 }).toContain('5 in /etc typo\r\n/etc # ');
  terminal.write('while true; do echo again; sleep 3000; done\r');
  await expect.poll(screen, { timeout: 10_000 }).toContain('again\r\n');
  terminal.write('\u0003');
  await expect.poll(screen, { timeout: 10_000 }).toMatch(/\^C\s+\/etc # $/);
  terminal.write('exit 7\r');
  expect(await left).toBe(7);
});

it('does not exit with the status of a shell that it was attached to', VARIATION, async () => {
  const { terminal, screen, left } = openTerminal('run -it --rm typist --image=busybox:1.36 --restart=Never -- sh');
  await expect.poll(screen, { timeout: 20_000 }).toContain('/ # ');
  terminal.write('false\rexit\r');
  await left;
  expect(screen()).toContain('pod "typist" deleted');
  expect(screen()).not.toContain('command terminated');
});

it('returns the connection error if the kubelet is down', async () => {
  cluster.world.inject({ type: 'unit', host: 'node-1', verb: 'stop', unit: 'kubelet' });
  const logs = await cluster.kubectl('logs box');
  expect(logs.stderr).toMatch(/Get "https:\/\/[\d.]+:10250\/containerLogs\/default\/box\/box": dial tcp .*refused/);
  const exec = await cluster.kubectl('exec box -- ls');
  expect(exec.stderr).toMatch(/error dialing backend: dial tcp [\d.]+:10250: connect: connection refused/);
});

function openTerminal(line: string) {
  const env = environmentFor(cluster.kubeconfig);
  const terminal = spawnTerminal(unpacked('kubectl'), wordsOf(line), { env, cols: 80 });
  let screen = '';
  terminal.onData((text) => {
    screen += text;
  });
  const left = new Promise<number>((resolve) => terminal.onExit(({ exitCode }) => resolve(exitCode)));
  return { terminal, screen: () => screen, left };
}

function forward(line: string, env: Readonly<Record<string, string>>) {
  const child: ChildProcess = spawn(unpacked('kubectl'), wordsOf(line), {
    env: { ...environmentFor(cluster.kubeconfig), ...env },
  });
  let [out, err] = ['', ''];
  child.stdout?.on('data', (text) => {
    out += String(text);
  });
  child.stderr?.on('data', (text) => {
    err += String(text);
  });
  return {
    async ports(count: number): Promise<number[]> {
      const found = () => [...out.matchAll(/127\.0\.0\.1:(\d+) ->/g)].map(([, port]) => Number(port));
      await expect.poll(() => found().length, { timeout: 20_000 }).toBe(count);
      return found();
    },
    errors: () => err,
    end: () => child.kill(),
  };
}

function fetchText(port: number, path: string): Promise<string> {
  return new Promise((resolve, reject) => {
    const asked = get({ host: '127.0.0.1', port, path, agent: false }, (response) => {
      let text = '';
      response.on('data', (piece) => {
        text += String(piece);
      });
      response.on('end', () => resolve(text));
      response.on('error', reject);
    });
    asked.on('error', reject);
  });
}
