import { describe, expect, it } from 'vitest';
import { at, objects, text } from '../../../../src/sim/lib/fields.ts';
import { formatTime } from '../../../../src/sim/lib/time/time.ts';
import { containerOf, LoneKubelet, MI, OPEN, podOf } from './lone-kubelet.ts';

const WEB = 'default/web/web';
const open = () => new LoneKubelet({ config: OPEN });
const ok = (body: unknown) => ({ status: 200, body });
const bodyOf = (node: LoneKubelet, path: string) => at(node.ask(`GET ${path}`)[0], 'body');

/** The pod `web` runs two containers, and the pod `done` has completed. */
function busy(): LoneKubelet {
  const node = open().put(podOf('done', { command: ['exit', '0'] }, { restartPolicy: 'Never' }));
  return node.start({}, { containers: [containerOf('web'), containerOf('side')] });
}

describe("the pages of the kubelet's server", () => {
  it('have the status that fits path and method', () => {
    const node = busy();
    // biome-ignore format: one line for each status
    const lines = {
      200: ['GET /healthz/ping', 'POST /healthz', 'GET /metrics/slis', 'GET /metrics/probes', 'GET /metrics/resource'],
      404: ['GET /healthz/x', 'GET /pods/x', 'GET /runningpods/x', 'GET /metrics/x', 'GET /x', 'GET /logs/x', 'POST /run/default/web/x'],
      405: ['POST /pods', `GET /run/${WEB}`, `PUT /exec/${WEB}`],
      500: ['POST /run/default/done/done'],
      501: [`POST /exec/${WEB}`, 'GET /statusz', 'GET /logs/syslog'],
    };
    for (const [status, all] of Object.entries(lines))
      for (const line of all) expect(at(node.ask(line)[0], 'status'), line).toBe(Number(status));
    expect(bodyOf(node, '/healthz')).toBe('ok');
    expect(bodyOf(node, '/healthz?verbose=1')).toContain('[+]syncloop ok');
    expect(bodyOf(node, '/configz')).toMatchObject({ kubeletconfig: { maxPods: 110 } });
    expect(bodyOf(node, '/containerLogs/default/x/x')).toBe('pod "x" does not exist');
    expect(node.ask('POST /run/default/x/x')).toEqual([{ status: 404, body: 'pod does not exist' }]);
  });

  it('list all pods, but count and measure only what runs', () => {
    const node = busy();
    node.runtime.memoryBytes.set('web', MI).set('side', 2 * MI);
    const phases = objects(bodyOf(node, '/pods'), 'items').map((pod) => text(pod, 'status', 'phase'));
    expect(phases).toEqual(['Succeeded', 'Running']);
    expect(bodyOf(node, '/runningpods')).toMatchObject({
      items: [{ spec: { containers: [{ name: 'web' }, { name: 'side' }] } }],
    });
    expect(bodyOf(node, '/metrics')).toContain('kubelet_running_containers{container_state="running"} 2\n');
    expect(bodyOf(node, '/metrics')).toContain('kubelet_running_pods 1\n');
    expect(bodyOf(node, '/stats/summary')).toMatchObject({
      pods: [{ podRef: { name: 'web' }, memory: { usageBytes: 3 * MI } }],
    });
    expect(bodyOf(node, '/metrics/cadvisor')).toMatch(
      /container_memory_usage_bytes\{container="side",id="\/kubepods.slice[^"]+",image="app:1",name="[^"]+",namespace="default",pod="web"\}/,
    );
  });

  it('show the files and the logs of containers in /var/log', () => {
    const node = open().start();
    node.write('/var/log/audit/today', 'entry');
    const link = `web_default_web-${node.container().id}.log`;
    const listing = (path: string) => [...String(bodyOf(node, path)).matchAll(/href="(.*)"/g)].map(([, name]) => name);
    expect(bodyOf(node, `/logs/containers/${link}`)).toBe('');
    node.print('web', ['hello']);
    expect([listing('/logs/'), listing('/logs/containers/')]).toEqual([['audit/', 'containers/', 'pods/'], [link]]);
    expect(bodyOf(node, '/logs/audit/today')).toBe('entry');
    for (const path of [`containers/${link}`, 'pods/default_web_web/web/0.log'])
      expect(bodyOf(node, `/logs/${path}`)).toMatch(/ stdout F hello\n$/);
  });
});

describe("a container's log", () => {
  const LOG = `/containerLogs/${WEB}`;

  it('is cut by lines, bytes and time, with the first moment included', () => {
    const node = open().start();
    node.print('web', ['old']);
    node.run(Math.ceil(node.now) + 5 - node.now).print('web', ['a', 'b']);
    const sinceTime = formatTime(node.act((io) => io.wallMs()));
    const cuts = {
      'sinceSeconds=1': 'a\nb\n',
      [`sinceTime=${sinceTime}`]: 'a\nb\n',
      'tailLines=1': 'b\n',
      'tailLines=0': '',
      'limitBytes=2': 'ol',
      '': 'old\na\nb\n',
    };
    node.run(1);
    for (const [query, log] of Object.entries(cuts)) expect(bodyOf(node, `${LOG}?${query}`), query).toBe(log);
  });

  it('has one timestamp for the parts of a long line', () => {
    const node = open().start();
    node.print('web', ['long '], { isPartial: true });
    node.print('web', ['line']);
    expect(bodyOf(node, `${LOG}?timestamps=true`)).toMatch(/^2026-01-01T09:00:0\d\.\d{9}Z long line\n$/);
  });

  it('is followed until the limit, or until its own container exits', () => {
    const node = busy();
    node.print('web', ['a']);
    const [all, limited, side] = [LOG, LOG, '/containerLogs/default/web/side'].map((path, index) =>
      node.ask(`GET ${path}?follow=true${index === 1 ? '&limitBytes=4' : ''}`),
    );
    for (const line of ['b', 'c']) node.run(1).print('web', [line]);
    expect([all, limited, side]).toEqual([expect.arrayContaining(['a\n', 'b\n']), ['a\n', 'b\n', ok('')], []]);
    node.exit('web', 0);
    expect([all, side]).toEqual([['a\n', 'b\n', 'c\n', ok('')], []]);
    expect(node.ask('GET /containerLogs/default/done/done?follow=true')).toEqual([ok('')]);
  });

  it('of the previous instance is that of the last state in the status', () => {
    const node = open().start();
    const both = () => [bodyOf(node, LOG), bodyOf(node, `${LOG}?previous=true`)];
    expect(both()[1]).toMatchObject({ message: 'previous terminated container "web" in pod "web" not found' });
    node.print('web', ['first']);
    node.exit('web', 1).print('web', ['second']);
    expect(both()).toEqual(['second\n', 'first\n']);
    node.exit('web', 1);
    expect(both()).toEqual(['second\n', 'first\n']);
    node.runtime.errors.set('CreateContainer', 'broken');
    node.run(16);
    expect(both()).toEqual(['second\n', 'second\n']);
  });

  it.each([
    ["is waiting to start: image can't be pulled", { image: 'app:2' }, {}],
    ['is waiting to start: PodInitializing', {}, { initContainers: [containerOf('init')] }],
    ['is not available', {}, { nodeSelector: { no: 'such' } }],
  ])('is refused if the container %s', (why, container, spec) => {
    const node = open();
    node.runtime.errors.set('PullImage', 'denied');
    expect(bodyOf(node.start(container, spec), LOG)).toMatchObject({
      code: 400,
      message: `container "web" in pod "web" ${why}`,
    });
  });
});

describe('a command in a container', () => {
  const exec = (node: LoneKubelet, program: string, query = '', more = {}) =>
    node.ask(`POST /exec/${WEB}?${query}`, { body: { command: [program], ...more } });

  it('sends the wanted streams, and then its exit code', () => {
    const node = busy();
    expect(exec(node, 'true')).toMatchObject([{ stdout: 'out' }, { stderr: 'err' }, ok({ status: 'Success' })]);
    const failed = ok({ reason: 'NonZeroExitCode', details: { causes: [{ message: '1' }] } });
    expect(exec(node, 'false', 'stdout=false&stderr=true&tty=true', { stdin: 'in', keepsStdin: true })).toMatchObject([
      { stderr: 'err' },
      failed,
    ]);
    node.ask(`POST /exec/${WEB}?command=date`, { body: {} });
    expect(node.calls('Exec').map(({ command, tty, stdin, keepsStdin }) => [command, tty, stdin, keepsStdin])).toEqual([
      [['true'], false, undefined, undefined],
      [['false'], true, 'in', true],
      [['date'], false, undefined, undefined],
    ]);
    node.runtime.errors.set('Exec', 'broken');
    expect(exec(node, 'true')).toMatchObject([{ status: 500, body: { message: expect.stringContaining('broken') } }]);
  });

  it('needs a container that runs', () => {
    const node = busy();
    const upgrade = (path: string) => node.ask(`POST ${path}`, { body: { opens: true } })[0];
    expect(upgrade(`/exec/${WEB}`)).toMatchObject({ status: 101 });
    expect(upgrade('/exec/default/done/done')).toEqual({ status: 500, body: 'container not found ("done")' });
    expect(upgrade('/attach/default/done/done')).toEqual({
      status: 500,
      body: 'container done not found in pod done_default',
    });
    expect(node.ask('POST /exec/default/done/done', { body: {} })).toMatchObject([{ status: 500 }]);
    expect(node.calls('Exec')).toEqual([]);
  });

  it('by /run comes from the form or else the query, and answers with all output', () => {
    const node = open().start();
    expect(node.ask(`POST /run/${WEB}?cmd=true`)).toEqual([ok('out err')]);
    expect(node.ask(`POST /run/${WEB}?cmd=false`)).toEqual([
      { status: 500, body: "command 'false' exited with 1: err" },
    ]);
    expect(node.ask(`POST /run/${WEB}?cmd=true`, { body: 'cmd=false -v' })).toEqual([
      { status: 500, body: "command 'false -v' exited with 1: err" },
    ]);
    node.runtime.errors.set('ExecSync', 'broken');
    expect(node.ask(`POST /run/${WEB}?cmd=true`)).toEqual([{ status: 500, body: 'broken' }]);
  });
});

describe('an attachment', () => {
  it('gets only new output, by stream, and ends with the container', () => {
    const node = open().start();
    node.print('web', ['old']);
    const items = node.run(1).ask(`POST /attach/${WEB}`, { body: {} });
    node.print('web', ['out']);
    node.print('web', ['err'], { isError: true });
    node.exit('web', 1);
    expect([items, node.calls('Attach')]).toEqual([[{ stdout: 'out\n' }, { stderr: 'err\n' }, ok('')], []]);
    expect(node.exit('web', 1).ask(`POST /attach/${WEB}`, { body: {} })).toMatchObject([{ status: 500 }]);
  });

  it.each([
    [{ stdinOnce: true }, '', { stdin: 'in' }, { stdin: 'in', ends: true }, [ok('')]],
    [{}, '', { keepsStdin: true }, { stdin: '', keepsStdin: true, ends: false }, []],
    [{ stdinOnce: true, tty: true }, 'tty=true', { keepsStdin: true }, { ends: false }, []],
  ])('to a container with %j passes on its input', (container, query, body, call, answers) => {
    const node = open().start(container);
    expect(node.ask(`POST /attach/${WEB}?${query}`, { body })).toEqual(answers);
    expect(node.calls('Attach')).toMatchObject([call]);
  });

  it('gets nothing more after its client has disconnected, while a later client does', () => {
    const node = open().start();
    const first = node.ask(`POST /attach/${WEB}`, { body: { keepsStdin: true } });
    node.disconnect();
    const second = node.ask(`POST /attach/${WEB}`, { body: {} });
    node.print('web', ['out']);
    node.run(1);
    expect([first, second]).toEqual([[], [{ stdout: 'out\n' }]]);
  });
});

it('forwards a port only to the sandbox for which the tunnel was opened', () => {
  const node = open().start({}, { hostNetwork: true });
  node.listen(80, () => 'page', 'node');
  const forward = (body: object, pod = 'web') => node.ask(`POST /portForward/default/${pod}`, { body });
  const sandbox = node.container().sandboxId;
  const failed = (why: string) => [{ status: 500, body: expect.stringContaining(why) }];
  for (const body of [{ opens: true }, { stays: true }])
    expect(forward(body)).toEqual([{ status: 101, body: sandbox }]);
  expect(forward({ port: 80, request: {}, sandbox })).toEqual([ok('page')]);
  expect(forward({ port: 80 })).toEqual([ok('')]);
  expect(forward({ port: 81 })).toEqual(failed('dial tcp4 127.0.0.1:81: connect: connection refused'));
  expect(forward({ port: 80, sandbox: 'old' })).toEqual(failed('failed to find sandbox "old"'));
  expect(forward({ port: 80 }, 'x')).toMatchObject([{ status: 404 }]);
});
