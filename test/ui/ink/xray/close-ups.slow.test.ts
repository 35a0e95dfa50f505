/** The close-ups follow a real cluster. The tests share it, so their order matters. */
import { beforeAll, describe, expect, test } from 'vitest';
import { createGateway } from '../../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../../src/shell/laptop/prompt/shell.ts';
import { processOf } from '../../../../src/sim/cluster/observe/processes.ts';
import { createWorld, type Fault, NAMED_CLUSTERS, type World } from '../../../../src/sim/cluster/world.ts';
import { createClusterReader } from '../../../../src/ui/cluster/cluster-view.ts';
import { drawCloseUp } from '../../../../src/ui/ink/big-screen/close-ups/draw-close-up.ts';
import { asciiLine, createTheme } from '../../../../src/ui/ink/theme.ts';
import { composeCloseUp } from '../../../../src/ui/ink/xray/compose-close-up.ts';
import type { CloseUp } from '../../../../src/ui/pictures/close-ups/close-up.ts';
import { captionsOf } from '../../../../src/ui/pictures/close-ups/etcd/columns.ts';
import { copyThatMatters } from '../../../../src/ui/pictures/xray/copy-that-matters.ts';
import { inspect } from '../../../../src/ui/pictures/xray/inspect.ts';
import { subjectsOf } from '../../../../src/ui/pictures/xray/subjects.ts';
import { cells } from '../../../../src/ui/words/line.ts';

const SECOND = 1_000_000;
let world: World;
let run: (line: string) => Promise<number>;
/** Every close-up that a test has looked at, in both languages. */
const seen: CloseUp[] = [];

beforeAll(() => {
  world = createWorld(NAMED_CLUSTERS.ha, 4);
  world.advance(45 * SECOND);
  const shell = createShell(createGateway(world));
  run = (line) => shell.run(line, () => {}, new AbortController().signal);
});

async function type(line: string, seconds = 0): Promise<void> {
  expect([line, await run(line)]).toEqual([line, 0]);
  world.advance(seconds * SECOND);
}

const fault = (broken: Fault, heal = false) => world.inject({ type: 'fault', fault: broken, heal });
const idOf = (start: string) => subjectsOf(world).find((id) => id.startsWith(start)) ?? '';

function look<Of extends CloseUp['of']>(id: string, of: Of): Extract<CloseUp, { readonly of: Of }> {
  const view = inspect(world, id)?.view;
  if (view?.kind !== 'closeUp') throw new Error(`the first tab of ${id} is no close-up`);
  const [english, spanish] = [view.describe('en'), view.describe('es')];
  seen.push(english, spanish);
  expect(english.of).toBe(of);
  return english as Extract<CloseUp, { readonly of: Of }>;
}

function leaderOf(program: string): string {
  const lease = inspect(world, `lease/kube-system/${program}`, 'yaml')?.view;
  return `${/holderIdentity: (cp-\d)/.exec(lease?.kind === 'yaml' ? lease.text : '')?.[1]}/${program}`;
}

/** What `xray PROGRAM` opens. */
function copyOf(program: string, isSecret = false): string {
  const view = createClusterReader(
    () => world,
    () => ({ isSecret, isOpen: true }),
  )();
  return copyThatMatters(program, view, world.kernel.state) ?? '';
}

describe('the scheduler', () => {
  test('ranks the nodes for the pod that it placed last, by the sum of their scores', async () => {
    await type('kubectl create deployment web --image=nginx:1.27 --replicas=3', 15);
    expect(copyOf('kube-scheduler')).toBe(leaderOf('kube-scheduler'));
    const { headline, groups, pod } = look('cp-1/kube-scheduler', 'scheduler');
    const ranking = groups.at(-1)?.nodes.items ?? [];
    const [winner] = ranking;
    expect(pod?.name).toMatch(/^web-/);
    expect(headline.text).toBe(`${pod?.shortName} is bound to ${winner?.name}`);
    for (const { scores, total } of ranking) expect(scores.reduce((sum, score) => sum + score)).toBe(total);
    expect(groups[0]?.verdict?.plugin).toBe('TaintToleration');
    expect(groups[0]?.nodes.items.map(({ name }) => name).sort()).toEqual(['cp-1', 'cp-2', 'cp-3']);
  });

  test('strikes out every node for a pod that waits, in the order of the filters', async () => {
    await type('kubectl cordon node-3');
    const spec = { containers: [{ name: 'huge', image: 'nginx', resources: { requests: { cpu: '64' } } }] };
    await type(`kubectl run huge --image=nginx --overrides='${JSON.stringify({ spec })}'`, 1);
    const { headline, groups, pod } = look('pod/default/huge', 'scheduler');
    expect([headline.text, pod?.asks]).toEqual(['huge fits on none of 6 nodes', 'requests 64 CPU']);
    expect(groups.map(({ verdict }) => verdict?.why[0])).toEqual(['cordoned', 'untolerated taint', 'Insufficient cpu']);
    expect(look('cp-2/kube-scheduler', 'scheduler').headline).toEqual(headline);
    await type('kubectl delete pod huge; kubectl uncordon node-3');
  });

  test('leaves the nodes unexamined while it is frozen', async () => {
    const pause: Fault = { kind: 'pause', process: leaderOf('kube-scheduler') };
    fault(pause);
    await type('kubectl run late --image=nginx:1.27');
    const { headline, groups } = look('pod/default/late', 'scheduler');
    expect([headline.text, groups[0]?.nodes.items.length]).toEqual(['late waits: the scheduler is frozen', 6]);
    fault(pause, true);
  });
});

describe('the kubelet', () => {
  const stationOf = (pod: string) => {
    const closeUp = look(`pod/default/${pod}`, 'kubelet');
    const row = closeUp.pods.items[0]!;
    return { ...row, headline: closeUp.headline, station: closeUp.stations[row.track.length] };
  };
  const start = (name: string, container: object, spec: object = {}) => {
    const containers = [{ name, image: 'nginx:1.27', ...container }];
    const overrides = JSON.stringify({ spec: { nodeName: 'node-1', containers, ...spec } });
    return type(`kubectl run ${name} --image=nginx --overrides='${overrides}'`);
  };

  test('shows each pod at the station that holds it, with the real reason', async () => {
    await start('typo', { image: 'ngimx' });
    await start('crash', { command: ['sh', '-c', 'exit 3'] });
    await start('unready', { readinessProbe: { httpGet: { port: 81 }, periodSeconds: 2 } });
    await start('first', {}, { initContainers: [{ name: 'wait', image: 'busybox', command: ['sleep', '999'] }] });
    await start(
      'mount',
      { volumeMounts: [{ name: 'v', mountPath: '/v' }] },
      { volumes: [{ name: 'v', configMap: { name: 'absent' } }] },
    );
    world.advance(25 * SECOND);
    expect([copyOf('kubelet'), copyOf('kubelet', true)]).toEqual(['node-1/kubelet', 'cp-1/kubelet']);
    expect(stationOf('late')).toMatchObject({ station: 'probes', label: 'Ready' });
    expect(stationOf('typo')).toMatchObject({
      station: 'image',
      message: expect.stringContaining('ngimx'),
    });
    expect(stationOf('first')).toMatchObject({ station: 'init', message: '' });
    expect(stationOf('unready')).toMatchObject({
      station: 'probes',
      message: expect.stringContaining('Readiness probe failed'),
    });
    expect(stationOf('mount')).toMatchObject({
      station: 'volumes',
      message: expect.stringContaining('"absent" not found'),
    });
    const { station, backOff, containers } = stationOf('crash');
    expect([station, backOff?.steps[backOff.at]]).toEqual(['start', '20 s']);
    expect(containers[0]?.facts.slice(0, 2)).toEqual(['2 restarts', 'exit 3']);
    expect(look('node-1/kubelet', 'kubelet').headline.text).toMatch(/^(crash|first|mount|typo|unready)\b/);
  });

  test('that is down leaves a new pod at the first station, and the others where they were', async () => {
    await type('ssh node-1 systemctl stop kubelet');
    await start('orphan', {});
    expect(stationOf('orphan')).toMatchObject({
      label: 'not begun',
      headline: { text: expect.stringContaining('is down') },
    });
    expect(stationOf('typo').station).toBe('image');
    await type('ssh node-1 systemctl start kubelet');
    await type('kubectl delete pod typo crash unready first mount orphan late --now', 5);
  });
});

describe('a packet', () => {
  const address = "$(kubectl get service web -o jsonpath='{.spec.clusterIP}')";
  const call = () => run(`ssh node-2 curl -s -m 1 ${address}`);
  const wayAt = (id: string) => {
    const { headline, way } = look(id, 'packet');
    return { headline, ...way! };
  };

  test('takes one branch, whose rules have the probabilities of iptables', async () => {
    await type('kubectl expose deployment web --port=80', 3);
    expect(wayAt('node-2/kube-proxy').request).toBeUndefined();
    await call();
    expect(copyOf('kube-proxy')).toBe('node-2/kube-proxy');
    const { headline, branches, request } = wayAt('service/default/web');
    expect(headline.text).toBe('node-2 spreads connections for web over 3 endpoints');
    expect(branches.items.map(({ chance, share }) => `${chance} ${share}`)).toEqual([
      '1/3 33 %',
      '1/2 33 %',
      'rest 33 %',
    ]);
    expect([request?.text, branches.items.filter(({ isLit }) => isLit).length]).toEqual(['HTTP 200', 1]);
    expect(wayAt('node-3/kube-proxy').request).toBeUndefined();
  });

  test('follows a stale rule to a pod that is gone', async () => {
    const pause: Fault = { kind: 'pause', process: processOf(world.kernel.state, 'node-2/kube-proxy')?.id ?? '' };
    fault(pause);
    await type(`kubectl delete pod ${idOf('pod/default/web-').split('/')[2]}`, 5);
    for (let tries = 0; tries < 20 && (await call()) === 0; tries++);
    const { headline, branches, request, unreached } = wayAt('node-2/kube-proxy');
    expect(headline.text).toBe('1 of 3 rules for web on node-2 is out of date');
    expect(branches.items.find(({ isLit }) => isLit)).toMatchObject({ state: 'stale', pod: { isMissing: true } });
    expect([request?.health, unreached.items.at(-1)?.state]).toEqual(['broken', 'missing']);
    fault(pause, true);
  });

  test('is rejected without endpoints', async () => {
    await type('kubectl create service clusterip empty --tcp=80', 3);
    await run(`ssh node-2 curl -s ${address.replace('web', 'empty')}`);
    const { end, request } = wayAt('service/default/empty');
    expect([end?.text, request?.text]).toEqual(['REJECT', 'rejected']);
  });

  test('meets a map and equal chances in nftables mode', async () => {
    await type(
      `kubectl -n kube-system get cm kube-proxy -o yaml | sed 's/ mode: .*/ mode: nftables/' | kubectl replace -f -`,
    );
    await type('kubectl -n kube-system delete pod -l k8s-app=kube-proxy', 10);
    await call();
    const { chains, branches, request } = wayAt('service/default/web');
    expect([chains[0]?.name, request?.text]).toEqual(['services', 'HTTP 200']);
    expect(branches.items.map(({ chance, state }) => `${chance} ${state}`)).toEqual(Array(3).fill('1/3 current'));
    expect(wayAt('service/default/empty').end?.text).toBe('REJECT');
  });
});

describe('a controller', () => {
  const counts = ({ sum }: Extract<CloseUp, { of: 'controller' }>) => sum.map(({ count }) => count);

  test('that is frozen keeps its old view, and then creates what is missing', async () => {
    const pause: Fault = { kind: 'pause', process: leaderOf('kube-controller-manager') };
    fault(pause);
    await type('kubectl scale deployment web --replicas=4');
    const frozen = look(pause.process, 'controller');
    expect(counts(frozen)).toEqual([3, 3, 0]);
    expect(frozen.notes[0]?.text).toBe('Its cache is out of date: in etcd, 4 are wanted and 3 exist.');
    fault(pause, true);
    world.advance(5 * SECOND);
    const after = look('deployment/default/web', 'controller');
    expect(after.headline.text).toBe('web wants 4 pods and has 4: nothing to do');
    expect(after.actions[0]?.text).toMatch(/^Created pod: web-/);
  });

  test('shows outlines for the pods that a quota refuses', async () => {
    await type('kubectl create quota few --hard=pods=4', 2);
    await type('kubectl scale deployment web --replicas=6', 2);
    const closeUp = look('cp-1/kube-controller-manager', 'controller');
    expect(counts(closeUp)).toEqual([6, 4, 2]);
    expect(closeUp.sets[0]?.pods.items.filter(({ isMissing }) => isMissing)).toHaveLength(2);
    expect(closeUp.actions[0]).toMatchObject({ health: 'broken', text: expect.stringContaining('exceeded quota') });
    await type('kubectl scale deployment web --replicas=4; kubectl delete quota few', 2);
  });

  test('shows the old and the new ReplicaSet of a rollout', async () => {
    await type('kubectl set image deployment/web nginx=ngimx', 5);
    const { headline, sets } = look('deployment/default/web', 'controller');
    expect(headline.text).toBe('web is rolling out: 2 new pods, 3 old');
    expect(sets.map(({ about }) => about)).toEqual(['new · ngimx', 'old · nginx:1.27']);
    expect(counts(look('daemonset/kube-system/kube-proxy', 'controller'))).toEqual([6, 6, 0]);
  });
});

describe('etcd', () => {
  test("still names the user's write after a minute of lease renewals, which get no name", async () => {
    await type('kubectl create configmap mine', 60);
    const named = captionsOf(look('cp-1/etcd', 'etcd')).map(({ what }) => what);
    expect(named).toContain('put configmaps/default/mine');
    expect(named.filter((what) => /lease/i.test(what))).toEqual([]);
  });

  test('shows a leader that is cut off, the election, and a lost majority', () => {
    const before = look('cp-1/etcd', 'etcd');
    const old = before.members.find(({ isLeader }) => isLeader)?.name ?? '';
    const others = before.members.map(({ name }) => name).filter((name) => name !== old);
    expect(before.headline.text).toMatch(/leads in term \d+, with 3 of 3 members/);
    for (const to of others) fault({ kind: 'cut', from: old, to });
    expect(look('cp-1/etcd', 'etcd').headline.text).toBe(`${old} still leads, but reaches only 1 of 3 members`);
    world.advance(5 * SECOND);
    const apart = look(`${old}/etcd`, 'etcd');
    expect(apart.headline.text).toMatch(/with 2 of 3 members/);
    expect(apart.wires.map(({ state }) => state).sort()).toEqual(['cut', 'cut', 'leads']);
    fault({ kind: 'power', host: others[0] ?? '' });
    world.advance(5 * SECOND);
    const lost = look(`${others[0]}/etcd`, 'etcd');
    expect(lost.headline.text).toBe('No leader: 1 of 3 members can vote');
    expect(lost.members.find(({ name }) => name === old)).toMatchObject({
      role: 'pre-candidate',
      vote: '1 of 2 votes',
    });
  });
});

test('every component has a close-up while the machines boot, and before there is a cluster', () => {
  const booted = world;
  for (const spec of [NAMED_CLUSTERS.single, NAMED_CLUSTERS.bare]) {
    world = createWorld(spec, 1);
    for (const seconds of [0, 3, 4]) {
      world.advance(seconds * SECOND);
      look('cp-1/etcd', 'etcd');
      look('cp-1/kube-scheduler', 'scheduler');
      look('cp-1/kubelet', 'kubelet');
      look('cp-1/kube-proxy', 'packet');
      look('cp-1/kube-controller-manager', 'controller');
    }
  }
  expect(look('cp-1/etcd', 'etcd').headline.text).toBe('etcd has no data on cp-1');
  world = booted;
});

test("a Node's close-up shows a call of one of its pods", () => {
  const view = inspect(world, 'node/cp-1', 'closeUp')?.view;
  if (view?.kind !== 'closeUp') throw new Error('the Node has no close-up');
  const closeUps = (['en', 'es'] as const).map((language) => view.describe(language));
  seen.push(...closeUps);
  for (const closeUp of closeUps) expect(closeUp.of === 'podNetwork' && closeUp.way?.machines[0]?.name).toBe('cp-1');
});

test('a secret task has no close-up', () => {
  expect(inspect(world, 'cp-1/etcd', 'closeUp', true)?.tabs).not.toContain('closeUp');
});

describe('in the terminal', () => {
  const theme = createTheme({ hasColour: true, isAscii: false });

  test('every close-up fits a window of 80×24 and of 120×40 without scrolling', () => {
    for (const closeUp of seen) {
      const { lines } = composeCloseUp(closeUp, { width: 76, height: 15 }, theme);
      expect(lines.length, lines.join('\n')).toBeLessThanOrEqual(15);
      expect(composeCloseUp(closeUp, { width: 116, height: 31 }, theme).lines.length).toBeLessThanOrEqual(31);
    }
  });

  test('on the big screen, every close-up keeps to its rows, and is harmless', () => {
    for (const closeUp of seen) {
      const evil: CloseUp = JSON.parse(JSON.stringify(closeUp).replace(/web|cp-|node-/g, '$&\\u001b]0;\\u0007'));
      for (const size of [
        { width: 56, height: 8 },
        { width: 78, height: 14 },
        { width: 198, height: 25 },
      ]) {
        const lines = drawCloseUp(evil, size, theme);
        expect(lines).toHaveLength(size.height);
        for (const line of lines) expect(cells(line)).toBeLessThanOrEqual(size.width);
        expect(lines.join('').replace(/\x1b\[[0-9;]*m/g, '')).not.toMatch(/[\x00-\x1f]/);
      }
      const drawn = drawCloseUp(closeUp, { width: 78, height: 14 }, theme).join('');
      expect(asciiLine(drawn.replace(/[◌?]/g, ''))).not.toContain('?');
    }
  });

  test('no line is too wide, every character has one in ASCII, and text from the cluster is harmless', () => {
    for (const closeUp of seen) {
      const evil: CloseUp = JSON.parse(JSON.stringify(closeUp).replace(/web|cp-|node-/g, '$&\\u001b]0;\\u0007'));
      for (const width of [20, 36, 56, 76, 200]) {
        const { lines } = composeCloseUp(evil, { width, height: 20 }, theme);
        for (const line of lines) expect(cells(line)).toBeLessThanOrEqual(width);
        expect(lines.join('').replace(/\x1b\[[0-9;]*m/g, '')).not.toMatch(/[\x00-\x1f]/);
      }
      const drawn = composeCloseUp(closeUp, { width: 116, height: 36 }, theme).lines.join('');
      expect(asciiLine(drawn.replace(/[◌?]/g, ''))).not.toContain('?');
    }
  });
});
