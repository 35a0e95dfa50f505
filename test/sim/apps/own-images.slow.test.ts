/** Images that the cluster file describes. */
import { beforeAll, describe, expect, it } from 'vitest';
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../src/shell/laptop/prompt/shell.ts';
import { openSession } from '../../../src/shell/laptop/sessions/open-session.ts';
import { sessionFromText, sessionToText } from '../../../src/shell/laptop/sessions/session-text.ts';
import { registryOf } from '../../../src/sim/cluster/programs.ts';
import { parseClusterSpec, parseOwnImages, type World } from '../../../src/sim/cluster/world.ts';
import { openLaptop, say } from '../../shell/laptop/transcript.ts';

const CLUSTER = `
workers: 1
addons: { metricsServer: true }
images:
  registry.example/app:1.2:
    listens: [8080]
    readyAfter: 20s
    stopsAfter: 10s
    logs: [starting the shop]
    http: { /orders: '[]', /admin/: 403, /tea: { status: 418, body: short and stout } }
    writes: { /tmp/ready: yes }
    size: 1M
    memory: 64Mi
    cpu: 250m
    commands:
      migrate: { logs: [3 tables migrated], exits: { after: 2s } }
  registry.example/crash: { exits: { code: 3, after: 5s }, size: 1M }
  registry.example/tired: { unhealthyAfter: 20s, size: 1M }
  registry.example/picky: { needs: DATABASE_URL, user: root, shell: false, size: 1M }
  ghcr.io/acme/*: { size: 1M }
`;

let world: World;
const run = (line: string, on = world.fork()) => say(createShell(createGateway(on)), line);
const pod = (name: string, container: object, spec: object = {}) =>
  `echo '${JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers: [{ name, ...container }], ...spec } })}' | kubectl apply -f -`;
const state = (name: string, path: string) =>
  `kubectl get pod ${name} -o jsonpath='{.status.containerStatuses[0].${path}}'`;
const APP = 'registry.example/app:1.2';
const EXEC = { exec: { command: ['/app/healthcheck'] }, periodSeconds: 2 };

beforeAll(async () => {
  world = openLaptop({ cluster: CLUSTER, seed: 1, bootSeconds: 40 }).world;
  const pods = [
    pod(
      'shop',
      {
        image: APP,
        readinessProbe: { httpGet: { port: 8080 }, periodSeconds: 2 },
        volumeMounts: [{ name: 'c', mountPath: '/app/config' }],
      },
      { volumes: [{ name: 'c', emptyDir: {} }] },
    ),
    pod('script', { image: APP, command: ['sh', '-c', '/app/manage migrate && exec /app/sync'], readinessProbe: EXEC }),
    pod('greedy', { image: APP, resources: { limits: { memory: '32Mi' } } }, { restartPolicy: 'Never' }),
    pod('crash', { image: 'registry.example/crash:7' }, { restartPolicy: 'Never' }),
    pod('picky', { image: 'registry.example/picky' }, { restartPolicy: 'Never' }),
    pod('root', { image: 'registry.example/picky', securityContext: { runAsNonRoot: true } }),
    pod(
      'any',
      {
        image: 'ghcr.io/acme/tools/any:3',
        readinessProbe: { grpc: { port: 9555 }, periodSeconds: 1 },
        securityContext: { runAsNonRoot: true },
      },
      { initContainers: [{ name: 'first', image: 'ghcr.io/acme/first:1' }] },
    ),
    ...Object.entries({ http: { httpGet: { port: 81 } }, grpc: { grpc: { port: 81 } }, exec: EXEC }).map(
      ([name, probe]) =>
        pod(name, { image: 'registry.example/tired:1', readinessProbe: { ...probe, periodSeconds: 2 } }),
    ),
    'kubectl create job report --image=ghcr.io/acme/report',
  ];
  await run(`${pods.join(';')}; sleep 19`, world);
});

const readyPods = async (wait: number) =>
  run(
    `sleep ${wait}; kubectl get pods -o jsonpath='{.items[?(@.status.containerStatuses[0].ready==true)].metadata.name}'`,
  );

describe('an own image', () => {
  it('passes HTTP, gRPC and exec probes from `readyAfter` until `unhealthyAfter`', async () => {
    expect(await readyPods(0)).toBe('any exec grpc http');
    expect(await readyPods(35)).toBe('any script shop');
  });

  it('logs, answers HTTP on its ports only, and writes its files', async () => {
    const curl = (path: string) => `kubectl exec shop -- curl -s -w ' %{http_code}\\n' localhost:${path}`;
    const paths = ['8080/orders?page=2', '8080/admin/users', '8080/tea', '8080/', '80/'];
    expect(
      await run(`sleep 20; kubectl logs shop; kubectl exec shop -- cat /tmp/ready; echo; ${paths.map(curl).join(';')}`),
    ).toBe(
      `starting the shop\nyes\n[] 200\n 403\nshort and stout 418\n${APP} on shop\n 200\n 000\ncommand terminated with exit code 7\n[exit 7]`,
    );
  });

  it('behaves differently for the words in `commands`, also in a script and with kubectl exec', async () => {
    expect(
      await run('kubectl logs script; kubectl exec shop -- ./manage migrate; kubectl exec shop -- ./manage seed'),
    ).toBe(
      '3 tables migrated\nstarting the shop\n3 tables migrated\nnot simulated: manage seed\ncommand terminated with exit code 64\n[exit 64]',
    );
  });

  it('exits with its code, without a variable that it needs, and at the end of a Job', async () => {
    expect(await run(state('crash', 'state.terminated.exitCode'))).toBe('3');
    expect(await run(`kubectl logs picky; ${state('picky', 'state.terminated.exitCode')}`)).toBe(
      'picky: the environment variable DATABASE_URL is not set\n1',
    );
    expect(await run('kubectl get job report -o jsonpath={.status.succeeded}')).toBe('1');
  });

  it('uses memory and CPU, and has a user', async () => {
    expect(await run('sleep 60; kubectl top pod shop --no-headers')).toMatch(/^shop +25\dm +6[45]Mi/);
    expect(await run(state('greedy', 'state.terminated.reason'))).toBe('OOMKilled');
    expect(await run(state('root', 'state.waiting.message'))).toContain('runAsNonRoot');
  });

  it('takes `stopsAfter` to stop', async () => {
    const copy = world.fork();
    await run('kubectl delete pod shop', copy);
    expect((copy.now - world.now) / 1_000_000).toBeGreaterThan(10);
    expect((copy.now - world.now) / 1_000_000).toBeLessThan(14);
  });

  it('still runs after the session was shared, in this version and in another', async () => {
    const read = await sessionFromText(await sessionToText(world.save(), undefined), undefined);
    if (!read.ok) throw new Error(read.problem);
    expect((await openSession(read.session)).world.hashChain()).toBe(world.hashChain());
    const { world: later, continued } = await openSession({
      ...read.session,
      simulator: 'another',
      hash: 'another',
    } as typeof read.session);
    expect(continued).toEqual({ lost: [] });
    expect(await run('sleep 30; kubectl exec shop -- curl -s localhost:8080/orders', later)).toBe('[]');
    expect(later.crashes).toEqual([]);
  });
});

describe('the names of own images', () => {
  const [tag, any, below, all] = [{ cpu: '1' }, { cpu: '2' }, { cpu: '3' }, { cpu: '4' }];
  const found = (name: string, images: Parameters<typeof registryOf>[0]) => {
    const result = registryOf(images).lookUp(name);
    return result.ok ? (result.image.own ?? 'catalogue') : result.error.replace(/.*: /, '');
  };

  it('are matched from the most exact to the most general, and wildcards leave the catalogue alone', () => {
    const images = {
      '*': all,
      'localhost:5000/*': below,
      'localhost:5000/shop': any,
      'localhost:5000/shop:1': tag,
      redis: any,
    };
    const digest = `@sha256:${'a'.repeat(64)}`;
    const names = [
      'localhost:5000/shop:1',
      `localhost:5000/shop:1${digest}`,
      `localhost:5000/shop${digest}`,
      'localhost:5000/a/b',
      'shop',
      'docker.io/library/redis:7',
      'nginx',
    ];
    expect(names.map((name) => found(name, images))).toEqual([tag, tag, any, below, all, any, 'catalogue']);
  });

  it('make their registry exist, so that another tag is not found', () => {
    const images = { [APP]: tag, 'acme/shop:1': tag };
    const names = ['registry.example/app:1.3', 'registry.example/other', 'acme/shop:2', 'other.example/app:1.2'];
    expect(names.map((name) => found(name, images))).toEqual([
      'not found',
      'not found',
      'not found',
      'unknown registry',
    ]);
    expect(found(APP, undefined)).toBe('unknown registry');
  });
});

describe('the description of own images', () => {
  it('is absent from a cluster that has none, so that its saved form stays', () => {
    expect(parseClusterSpec('workers: 1')).not.toHaveProperty('spec.images');
  });

  it.each([
    [['shop'], 'images: must be a map of fields'],
    [{ Shop: {} }, 'images["Shop"]: must be a name such as'],
    [{ 'shop-*': {} }, 'images["shop-*"]: must be a name such as'],
    [{ shop: {}, 'docker.io/library/shop': {} }, 'is the same image as shop'],
    [{ 'registry.k8s.io/etcd': {} }, 'is a component of the cluster'],
    [{ shop: { ports: [80] } }, 'images["shop"].ports: unknown field; known here: listens,'],
    [{ shop: { listens: [80, 70_000] } }, 'images["shop"].listens[1]: must be a port from 1 to 65535, not 70000'],
    [{ shop: { readyAfter: 3000 } }, 'readyAfter: must be a duration of up to a year, such as 3s or 1m30s, not 3000'],
    [{ shop: { exits: 1 } }, 'exits: must be a map of fields'],
    [{ shop: { memory: '64MB' } }, 'memory: must be a quantity such as 64Mi, not "64MB"'],
    [{ shop: { http: { healthz: 200 } } }, 'a key of images["shop"].http: must be a path that starts with /'],
    [{ shop: { commands: { migrate: { memory: '1Gi' } } } }, 'commands["migrate"].memory: unknown'],
  ])('%j is refused', (images, error) => {
    expect(parseOwnImages(images)).toMatchObject({ ok: false, errors: [expect.stringContaining(error)] });
  });
});
