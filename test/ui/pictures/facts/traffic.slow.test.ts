/** Visitors, entrances and wires, on a real cluster. */

import { describe, expect, test } from 'vitest';
import type { Predicate } from '../../../../src/lessons/format/task/goal.ts';
import { boot, enter } from '../../../../src/lessons/start/prepare.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import type { Thing, Visitor } from '../../../../src/ui/pictures/facts/thing.ts';
import { calleesOf } from '../../../../src/ui/pictures/facts/traffic/callees.ts';
import { callersOf } from '../../../../src/ui/pictures/facts/traffic/callers.ts';
import { entranceThingOf } from '../../../../src/ui/pictures/facts/traffic/entrances.ts';
import { backendsOf } from '../../../../src/ui/pictures/facts/traffic/services.ts';
import { byOwnerOf } from '../../../../src/ui/pictures/scene/by-owner/by-owner-of.ts';
import { thingsOf } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { viewOf } from '../../../../src/ui/pictures/scene/secrecy/known-view.ts';
import type { Focus } from '../../../../src/ui/pictures/subject/focus.ts';
import { subjectOf } from '../../../../src/ui/pictures/subject/subject.ts';
import { focusOn, lessonOf } from '../scene/path-cluster.ts';

const images = `images:
  menu:1.0: { listens: [80], http: { /: "Menu 1.0: espresso, tea\\n" } }
  menu:2.0: { listens: [80], http: { /: "Menu 2.0: espresso, tea, cake\\n" } }`;
const web = 'kubectl create deployment web --image=menu:1.0 --replicas=2';
const expose = 'kubectl expose deployment web --port=80 --cluster-ip=10.96.0.80';
const pod = (name: string, script: string, node = 'node-1') =>
  `kubectl run ${name} --image=busybox:1.36 --overrides='{"spec":{"nodeName":"${node}"}}' -- sh -c '${script}'`;
const client = pod('client', 'sleep infinity');
const loop = (url: string, pause = 1, timeout = 1) =>
  `while true; do wget -q -T ${timeout} -O /dev/null ${url} && echo ok || echo failed; sleep ${pause}; done`;
const create = (manifest: string) => `kubectl apply -f - <<< '${manifest}'`;
const reach: Predicate = { kind: 'reach', from: 'pod/client', to: 'http://web/', status: 200 };

const nameOf = (key: string) => key.replace(/^gone\/.*/, 'gone').replace(/.*\/|(?<=-)\w+-\w{5}$/g, '');
const rowsOf = (thing: Thing | undefined) =>
  thing?.details.map(({ name, value, word }) => [name, value, word].filter(Boolean).join(' '));
const stripOf = (visitor: Visitor | undefined, cells: number) =>
  (visitor?.visits ?? [])
    .slice(-cells)
    .map(({ outcome, revision }) => ({ answered: revision?.sign ?? '#', failed: 'x', silent: '.', slow: 's' })[outcome])
    .join('');

async function open(spec = 'workers: 1') {
  const { world, shell } = enter(await boot(`${spec}\n${images}`, 1));
  /** Lines that begin with `!` have to fail. */
  const run = async (seconds: number, ...lines: string[]) => {
    for (const line of lines) expect(await shell.runScript(line), line).toMatchObject({ exitCode: 0 });
    world.advance(seconds * SECOND);
  };
  const look = async (lesson?: Focus['lesson'], isSecret = false, targets = ['service/default/web']) => {
    const subject = viewOf(subjectOf(world, lesson && (await focusOn(world, lesson, isSecret)), 'en'));
    const callers = subject.facts.callersOf(subject);
    const traffic = subject.facts.trafficOf(subject, callers, targets);
    const signs = { good: '→', unrevealed: '•', unknown: '?', warning: '▲' };
    const signOf = (health: string) => Object.entries(signs).find(([each]) => each === health)?.[1] ?? '✗';
    return {
      ...traffic,
      /** As the scene has it, which is where secrets are taken out. */
      drawn: (key: string) => thingsOf(byOwnerOf(subject)).find((thing) => thing.key === key),
      subject,
      callers,
      visitor: callers[0]?.visitor,
      thing: (target = 'service/web') => entranceThingOf(subject, target, callers),
      /** A pod of a Deployment is called `web-`. */
      wires: traffic.links.map(({ from, health, to }) => `${nameOf(from)} ${signOf(health)} ${nameOf(to)}`).sort(),
    };
  };
  return { world, run, look };
}

describe('a Service', { timeout: 60_000 }, () => {
  test('that picks nothing has no wire to the workload that it is meant for, and says so only after the secret', async () => {
    const { look, run, world } = await open();
    const lesson = lessonOf([], [reach]);
    await run(10, web, client, `${expose} --selector=app=wbe`);
    expect(backendsOf(world, 'service/default/web')).toEqual(['deployment/default/web']);
    const secret = await look(lesson, true);
    const unknown = ['client • web', 'web ? web-', 'web ? web-'];
    expect(secret).toMatchObject({ visitor: { word: 'refused' }, wires: unknown });
    expect(secret.drawn('service/default/web')).toMatchObject({ health: 'unrevealed', word: '', details: [] });
    const told = await look(lesson);
    expect(told.wires).toEqual(['client ✗ web']);
    expect(told.thing()).toMatchObject({ health: 'broken', word: 'no endpoints' });
    expect(rowsOf(told.thing())).toEqual(['app wbe', '10.96.0.80:80']);
    await run(3, 'kubectl set selector service web app=web');
    const wires = ['client → web', 'web → web-', 'web → web-'];
    expect(await look(lesson)).toMatchObject({ visitor: { word: '200 OK' }, wires });
    expect((await look(lesson, true)).wires).toEqual(unknown);
    expect((await look(lessonOf([], [{ ...reach, status: 0 }]))).visitor?.word).toBe('gets through');
    await run(3, 'kubectl create service clusterip other --tcp=80');
    expect((await look(lessonOf(['pod/client', 'service/other'], [reach]))).visitor?.word).toBe('');
  });

  test('has the pods that it really picks, and while that is secret only its namesake', async () => {
    const { look, run, world } = await open();
    const { facts } = (await look(lessonOf([]), true)).subject;
    const backends = (isSecret = false) =>
      (isSecret ? facts.backendsOf : backendsOf)(world, 'service/default/web').map(nameOf);
    await run(10, web, expose, 'kubectl run green --image=menu:2.0 -l app=web,new=yes');
    expect([backends(), backends(true)]).toEqual([['web', 'green'], ['web']]);
    await run(2, 'kubectl set selector service web new=yes');
    expect((await look()).wires).toEqual(['web → green']);
    await run(2, 'kubectl delete service web', 'kubectl create service externalname web --external-name=web.example');
    expect([backends(), (await look()).wires, rowsOf((await look()).thing())]).toEqual([[], [], ['web.example']]);
  });

  test('has broken wires to pods that listen on another port, and none where its policy wants a local pod', async () => {
    const { look, run } = await open('workers: 2');
    const lesson = lessonOf(['pod/client', 'deployment/web'], [reach]);
    await run(10, 'kubectl cordon node-1', web, client, `${expose} --target-port=81`);
    expect((await look(lesson)).wires).toEqual(['client → web', 'web ✗ web-', 'web ✗ web-']);
    await run(5, `kubectl patch service web -p '{"spec":{"internalTrafficPolicy":"Local"}}'`);
    const local = await look(lesson);
    expect([local.wires, local.thing().word]).toEqual([['client → web'], 'no endpoints on node-1']);
  });

  test.each(['iptables', 'nftables'])('keeps the wire of a stale rule of %s', async (mode) => {
    const { look, run } = await open('workers: 2');
    const proxies = 'kubectl -n kube-system';
    await run(
      15,
      `${proxies} get configmap kube-proxy -o yaml | sed -E 's/^( +mode:).*/\\1 ${mode}/' | kubectl apply -f -`,
      `${proxies} delete pods -l k8s-app=kube-proxy`,
      web,
      expose,
      client,
    );
    await run(0, `ssh node-1 ${mode === 'nftables' ? 'nft list ruleset' : 'iptables-save'} | grep -q 10.96.0.80`);
    await run(60, 'fault inject pause node-1/kube-proxy', 'kubectl scale deployment web --replicas=1');
    const stale = await look(lessonOf(['pod/client', 'service/web']));
    expect(stale.wires).toEqual(['client → web', 'web → web-', 'web ✗ gone']);
    expect(stale.gone).toMatchObject([{ service: 'service/default/web', pod: { lifecycle: 'gone' } }]);
    expect(stale.thing().word).toBe('old rules on node-1');
    expect(stale.proxy).toMatchObject({ word: 'old rules', details: [{ word: 'frozen' }] });
    await run(2, 'kubectl delete service web');
    expect((await look(lessonOf(['pod/client', 'service/web']))).wires).toContain('web ▲ web-');
    await run(5, 'fault heal all');
    expect(await look(lessonOf(['pod/client', 'service/web']))).toMatchObject({ wires: [], gone: [] });
  });

  test('has broken wires to a dead machine, none without rules, and tells a new address from the old', async () => {
    const { look, run } = await open('workers: 2');
    await run(20, web, expose, pod('visitor', loop('10.96.0.80')));
    for (const fault of ['power', 'partition']) {
      await run(0, `fault inject ${fault} node-2`);
      expect((await look()).wires, fault).toEqual(['visitor → web', 'web → web-', 'web ✗ web-']);
      await run(40, 'fault heal all');
    }
    await run(3, 'ssh node-1 iptables -t nat -F');
    expect([(await look()).thing().word, (await look()).wires]).toEqual(['no rule on node-1', ['visitor ✗ web']]);
    await run(5, 'kubectl -n kube-system delete pods -l k8s-app=kube-proxy', 'kubectl delete service web');
    const lesson = lessonOf(['stage', 'service/web'], [], { requests: 'visitor' });
    expect((await look(lesson)).thing().isMissing).toBe(true);
    expect(stripOf((await look(lesson)).visitor, 2)).toBe('xx');
    await run(6, 'kubectl expose deployment web --port=80');
    expect((await look(lesson)).thing().word).toBe('has another IP');
  });
});

describe('a visitor', { timeout: 60_000 }, () => {
  test.each([
    ['a request that waits for a lost node is no wrong page', 'espresso', 'fault inject power node-2', false],
    ['a page that its log refuses is one', 'cake', 'true', true],
  ])('with a log: %s', async (_, wanted, fault, isWrong) => {
    const { look, run } = await open('workers: 2');
    const ask = `wget -q -T 1 -O - 10.96.0.80 | grep -q ${wanted} && echo ok || echo failed`;
    await run(20, web, expose, pod('visitor', `while true; do sleep 1 & ${ask}; wait; done`));
    await run(0, fault);
    const words = new Set();
    for (let moment = 0; moment < 100; moment++) {
      await run(0.13);
      words.add((await look(lessonOf(['service/web'], [], { requests: 'visitor' }))).visitor?.word);
    }
    expect([words.has('wrong page'), words.has('200 OK')]).toEqual([isWrong, !isWrong]);
  });

  test('is any pod that keeps calling, and its strip has the revisions of pods that are gone', async () => {
    const { look, run } = await open();
    await run(20, web, expose, pod('visitor', loop('web')));
    const before = await look();
    expect(before.visitor).toMatchObject({
      name: 'visitor',
      word: '200 OK',
      request: 'http://web/',
      answer: 'Menu 1.0…',
    });
    expect(before.trips.at(-1)?.way.map(nameOf)).toEqual(['visitor', 'web', 'web-']);
    await run(30, 'kubectl set image deployment web menu=menu:2.0');
    const { visitor } = await look();
    expect(visitor).toMatchObject({ answer: 'Menu 2.0…', count: (before.visitor?.count ?? 0) + 30 });
    expect(stripOf(visitor, 40)).toMatch(/^■{10}[■◆x]+◆{10}$/);
    expect((await look(lessonOf(['deployment/web']))).visitor?.name).toBe('visitor');
    const { subject } = await look(lessonOf(['deployment/web']));
    const later = subject.focus && { ...subject.focus, beganAtUs: subject.world.now };
    expect(callersOf({ ...subject, focus: later })).toEqual([]);
    expect((await look(lessonOf(['deployment/other']))).callers).toEqual([]);
    expect((await look(lessonOf(['deployment/web']), true)).callers).toEqual([]);
    const secret = await look(lessonOf(['pod/visitor', 'service/web']), true);
    const drawn = secret.drawn('pod/default/visitor') as typeof visitor;
    expect([stripOf(drawn, 4), drawn?.answer, secret.trips]).toEqual(['####', '', []]);
    await run(12, 'kubectl -n kube-system scale deployment coredns --replicas=0', 'sleep 15');
    expect(stripOf((await look()).visitor, 8)).toBe('xxxxxxxx');
  });

  test.each([undefined, 'visitor'])('leaves gaps only while it sends nothing, with the log of %s', async (requests) => {
    const { look, run } = await open('workers: 2');
    const lesson = lessonOf(['stage'], [], requests ? { requests } : {});
    const strip = async (cells: number) => stripOf((await look(lesson)).visitor, cells);
    await run(30, web, expose, pod('visitor', loop('10.96.0.80', 3, 8)));
    expect(await strip(10)).toBe('■■■■■■■■■■');
    await run(12, 'ssh node-1 pkill -STOP -f while');
    expect((await look(lesson)).visitor).toMatchObject({ word: 'frozen', answer: '' });
    await run(15, 'ssh node-1 pkill -CONT -f while');
    expect(await strip(30)).toMatch(/^■+\.{8,12}■+$/);
    await run(7, 'ssh node-1 iptables -I FORWARD -p tcp --dport 80 -j DROP');
    expect(await strip(10)).toMatch(/^■+x+$/);
    expect((await look(lesson)).visitor?.health).toBe('broken');
    await run(12);
    expect(await strip(25)).toMatch(/^■+x+$/);
    await run(20, 'fault inject power node-1');
    expect((await look(lesson)).visitor).toMatchObject({ isMissing: true, word: 'no power' });
    expect(await strip(4)).toBe('....');
  });

  test("has the result of the user's request only until the cluster changes", async () => {
    const { look, run } = await open();
    await run(10, web, expose, client);
    expect((await look()).callers).toEqual([]);
    await run(2, 'for i in 1 2 3 4; do kubectl exec client -- wget -qO- web; done', 'kubectl get pods');
    expect((await look()).visitor).toMatchObject({ name: 'client', word: '200 OK', answer: 'Menu 1.0…' });
    expect(stripOf((await look()).visitor, 9)).toBe('■■■■');
    await run(0, 'kubectl scale deployment web --replicas=0');
    expect((await look()).visitor).toMatchObject({ name: 'client', word: '', answer: '', visits: [] });
    await run(0, 'sleep 5', 'kubectl scale deployment web --replicas=1', '! kubectl exec client -- wget -qO- web');
    expect(await look()).toMatchObject({ visitor: { word: 'refused' }, wires: ['client ✗ web'] });
    await run(10);
    expect(await look()).toMatchObject({ visitor: { word: '' }, wires: ['client → web', 'web → web-'] });
    await run(0, '! kubectl exec client -- wget -T 2 -qO- web:81');
    expect((await look()).visitor).toMatchObject({ word: 'no answer', request: 'http://web:81/' });
  });

  test('shows no page that may print a Secret, also once the Secret has changed', async () => {
    const { look, run } = await open();
    const serve = 'mkdir /www; echo "token $TOKEN" > /www/index.html; httpd -f -h /www';
    await run(
      45,
      'kubectl create secret generic key --from-literal=TOKEN=moonlight',
      `kubectl create deployment web --image=busybox:1.36 -- sh -c '${serve}'`,
      'kubectl set env deployment/web --from=secret/key',
      expose,
      client,
    );
    await run(0, 'kubectl delete secret key', 'kubectl exec client -- wget -qO- web | grep -q moonlight');
    expect((await look()).visitor).toMatchObject({ word: '200 OK', answer: '' });
  });
});

describe('the way of a request', { timeout: 60_000 }, () => {
  test('breaks behind the first tier if that has passed the request on', async () => {
    const { look, run, world } = await open();
    const proxy = 'server { listen 80; location / { proxy_pass http://api:8080; proxy_connect_timeout 1s; } }';
    const volume = '"volumes":[{"name":"conf","configMap":{"name":"web"}}]';
    const mount = '"containers":[{"name":"nginx","volumeMounts":[{"name":"conf","mountPath":"/etc/nginx/conf.d"}]}]';
    await run(
      25,
      client,
      'kubectl create deployment api --image=menu:1.0; kubectl expose deployment api --port=8888 --target-port=80',
      `kubectl create deployment web --image=nginx:1.27; ${expose}`,
      `kubectl create configmap web --from-literal=default.conf='${proxy}'`,
      `kubectl patch deployment web -p '{"spec":{"template":{"spec":{${volume},${mount}}}}}'`,
    );
    expect(calleesOf(world, 'deployment/default/web')).toEqual(['service/default/api']);
    await run(0, '! kubectl exec client -- wget -qO- web');
    const targets = ['service/default/web', 'deployment/default/web', 'service/default/api'];
    const wires = ['api → api-', 'client → web', 'web → web-', 'web ✗ api'];
    for (const lesson of [undefined, lessonOf(['pod/client', 'service/web', 'service/api'], [reach])])
      expect(await look(lesson, false, targets)).toMatchObject({ visitor: { word: 'HTTP 504' }, wires });
  });

  test('passes the Ingress rule with the longest path, and only a rule that works has a wire', async () => {
    const { look, run } = await open('workers: 1\naddons: { traefik: true, metallb: true }');
    await run(
      25,
      web,
      expose,
      "echo '192.168.56.240 shop.example' >> /etc/hosts",
      'kubectl create ingress shop --rule="shop.example/*=web:80" --rule="shop.example/cart*=cart:80"',
    );
    const lesson = lessonOf(['laptop', 'http://shop.example/cart/1']);
    const ways = async (isSecret: boolean) => (await look(lesson, isSecret)).callers[0]?.way.map(nameOf);
    expect([await ways(false), await ways(true)]).toEqual([['shop', 'cart'], ['shop']]);
    await run(0, 'curl -s shop.example');
    const served = await look();
    expect(served.wires).toEqual(['laptop → shop', 'shop → web', 'web → web-', 'web → web-']);
    expect(served.trips.at(-1)?.way.map(nameOf)).toEqual(['laptop', 'shop', 'web', 'web-']);
    expect(served.visitor?.answer).toBe('Menu 1.0…');
    const rules = ['shop.example/* web', 'shop.example/cart* cart no such Service'];
    expect(rowsOf(served.thing('ingress/shop'))?.slice(0, 2)).toEqual(rules);
    expect(served.thing('ingress/shop')?.details.slice(0, 2)).toMatchObject([{ health: 'good' }, { health: 'broken' }]);
    await run(
      3,
      `kubectl patch service web --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":81}]'`,
    );
    expect((await look()).wires).not.toContain('shop → web');
    expect(rowsOf((await look()).thing('ingress/shop'))?.[0]).toBe('shop.example/* web no port 80');
    await run(3, 'kubectl create ingress exact --rule=exact.example/=web:81');
    expect(rowsOf((await look()).thing('ingress/exact'))?.[0]).toBe('only exact.example/ web');
  });

  test('passes the route that has served it, and a Gateway says whose routes it admits', async () => {
    const { look, run } = await open('workers: 1\naddons: { traefik: true, metallb: true }');
    const api = 'apiVersion: gateway.networking.k8s.io/v1';
    const gateway = (namespaces: string) =>
      create(`{ ${api}, kind: Gateway, metadata: { name: door }, spec: { gatewayClassName: traefik,
        listeners: [{ name: http, port: 80, protocol: HTTP, allowedRoutes: { namespaces: ${namespaces} } }] } }`);
    const route = (name: string, namespace: string) =>
      create(`{ ${api}, kind: HTTPRoute, metadata: { name: ${name}, namespace: ${namespace} }, spec: {
        parentRefs: [{ name: door, namespace: default }], hostnames: [${namespace}.example],
        rules: [{ backendRefs: [{ name: web, port: 80 }] }] } }`);
    const lesson = lessonOf(['laptop', 'ingress/old', 'gateway/door', 'httproute/new', 'service/web']);
    const seen = () => look(lesson, false, ['gateway/default/door']);
    const remarks = async (target: string) => rowsOf((await seen()).thing(target))?.filter((row) => !/\./.test(row));
    await run(25, web, expose, "echo '192.168.56.240 default.example' >> /etc/hosts");
    await run(
      3,
      'kubectl create ingress old --rule="default.example/*=web:80"',
      gateway('{}'),
      route('new', 'default'),
    );
    await run(0, 'curl -s default.example');
    expect((await seen()).trips.at(-1)?.way.map(nameOf)).toEqual(['laptop', 'old', 'web', 'web-']);
    await run(3, 'kubectl delete ingress old');
    await run(0, 'curl -s default.example');
    expect((await seen()).trips.at(-1)?.way.map(nameOf)).toEqual(['laptop', 'door', 'new', 'web', 'web-']);
    expect(await remarks('gateway/door')).toEqual(['GatewayClass traefik']);

    await run(1, 'kubectl create namespace shop', route('guest', 'shop'));
    expect((await seen()).wires).toContain('door ✗ guest');
    expect((await seen()).thing('httproute/shop/guest')).toMatchObject({ health: 'warning', word: 'not allowed' });
    expect(await remarks('gateway/door')).toEqual(['admits only namespace default']);
    await run(
      1,
      'kubectl label namespace shop a=b',
      gateway('{ from: Selector, selector: { matchLabels: { a: b } } }'),
    );
    expect((await seen()).wires).toEqual(expect.arrayContaining(['door → guest', 'door ✗ new']));
    expect(await remarks('gateway/door')).toEqual(['admits namespaces with the label a=b']);
  });

  test('begins at the Deployment whose variable has the URL, also after a rollout', async () => {
    const { look, run } = await open();
    const lesson = lessonOf(['env/board/URL']);
    const board = `kubectl create deployment board --image=busybox:1.36 -- sh -c '${loop('$URL')}'`;
    await run(10, web, expose, board, 'kubectl set env deployment/board URL=http://10.96.0.80');
    const seen = async () =>
      (await look(lesson)).callers.map(({ visitor, way }) => [visitor.key, visitor.word, ...way]);
    expect(await seen()).toEqual([['deployment/default/board', '200 OK', 'service/default/web']]);
    await run(10, 'kubectl set env deployment/board URL=http://web');
    expect(await seen()).toEqual([['deployment/default/board', '200 OK', 'dns', 'service/default/web']]);
  });

  test('begins at a name, which leads on only while DNS answers', async () => {
    const { look, run } = await open();
    const lesson = lessonOf(['dns', 'service/web']);
    await run(10, web, expose, 'kubectl set env deployment/web URL=http://wbe/');
    expect(rowsOf((await look(lesson)).thing('dns'))).toEqual(['web 10.96.0.80']);
    expect(rowsOf((await look(lessonOf(['env/web/URL']))).thing('dns'))).toEqual(['wbe unknown name']);
    expect((await look(lesson, false, ['dns'])).wires).toEqual(['dns → web']);
    await run(10, 'kubectl -n kube-system scale deployment coredns --replicas=0');
    expect((await look(lesson, false, ['dns'])).wires).toEqual([]);
    expect((await look(lesson)).thing('dns').isMissing).toBe(true);
    expect((await look(lesson, true)).drawn('dns')).toMatchObject({
      health: 'unrevealed',
      details: [],
      isMissing: false,
    });
  });

  test.each([
    ['workers: 1\naddons: { calico: true }', '', 'web ✗ web-'],
    ['workers: 1', 'not enforced', 'web → web-'],
  ])('meets a wall with its doors in the cluster %j', async (spec, word, wire) => {
    const { look, run } = await open(spec);
    const doors = 'ingress: [{ from: [{ podSelector: { matchLabels: { run: till } } }], ports: [{ port: 80 }] }]';
    const policy = `podSelector: { matchLabels: { app: web } }, policyTypes: [Ingress, Egress], ${doors}`;
    const head = 'apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: staff }';
    await run(20, web, expose, client, pod('till', 'sleep infinity'), create(`{ ${head}, spec: { ${policy} } }`));
    const wall = async (picture: string[], isSecret = false) => {
      const { subject } = await look(lessonOf(picture), isSecret);
      return subject.facts.wallOf(subject, 'deployment/default/web');
    };
    expect(await wall(['service/web'])).toMatchObject({ name: 'staff', word });
    expect(rowsOf(await wall(['service/web']))).toEqual(['run=till 80 may enter', 'lets nothing out']);
    expect(await wall(['service/web'], true)).toBeUndefined();
    const named = await look(lessonOf(['netpol/staff', 'service/web']), true);
    expect(named.drawn('networkpolicy/default/staff')).toMatchObject({ word: '', details: [{ isUnknown: true }] });
    expect((await look(lessonOf(['pod/client', 'service/web']))).wires).toEqual(['client → web', wire, wire]);
    expect((await look(lessonOf(['pod/till', 'service/web']))).wires).not.toContain('web ✗ web-');
  });
});

describe('the past of a strip', () => {
  const sharesOf = (visitor: Visitor | undefined) =>
    visitor?.shares?.map(({ percent, revision }) => `${revision.sign} ${revision.name} ${percent}`);

  test('answers keep their signs through a rollback, and the shares begin with the last change', async () => {
    const { look, run } = await open();
    await run(20, web, expose, 'kubectl patch deployment web -p \'{"spec":{"revisionHistoryLimit":1}}\'');
    await run(20, pod('client', loop('web')));
    expect(sharesOf((await look()).visitor)).toEqual([]);
    await run(15, 'kubectl set image deployment/web menu=menu:2.0');
    const rolled = (await look()).visitor;
    expect(rolled?.shares?.map(({ revision }) => revision.name)).toEqual(['1.0', '2.0']);
    expect(rolled?.shares?.reduce((sum, { percent }) => sum + percent, 0)).toBe(100);
    const taught = (await look(lessonOf(['pod/client', 'service/web'], [], { mode: 'learn' }), true)).visitor;
    expect(stripOf(taught, 200)).toBe(stripOf(rolled, 200));
    expect(taught?.shares?.map(({ revision }) => revision.name)).toEqual(['1.0', 'version 2']);
    await run(0, 'kubectl scale deployment web --replicas=3');
    expect(sharesOf((await look()).visitor)).toEqual(sharesOf(rolled));
    await run(4);
    expect(sharesOf((await look()).visitor)).toEqual(['■ 1.0 0', '◆ 2.0 100']);
    await run(70, 'kubectl rollout undo deployment/web');
    const { visitor } = await look();
    const past = stripOf(visitor, 200).slice(0, rolled?.visits.length);
    expect(past).toBe(stripOf(rolled, 200));
    expect(stripOf(visitor, 5)).toBe('■■■■■');
    const huesOf = (visits: Visitor['visits'] = []) => visits.map(({ revision }) => revision?.hue);
    expect(huesOf(visitor?.visits.slice(0, past.length))).toEqual(huesOf(rolled?.visits));
  });

  test('a StatefulSet that replaces a pod does not change what the old pod of that name answered', async () => {
    const { look, run } = await open();
    const template = '{metadata: {labels: {app: web}}, spec: {containers: [{name: menu, image: "menu:1.0"}]}}';
    const spec = `{selector: {matchLabels: {app: web}}, template: ${template}}`;
    const set = create(`{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: web}, spec: ${spec}}`);
    await run(20, set, 'kubectl create service clusterip web --tcp=80');
    await run(20, pod('client', loop('web')));
    await run(50, 'kubectl set image statefulset/web menu=menu:2.0');
    expect(stripOf((await look()).visitor, 60)).toMatch(/^■{10,}x*◆{5,}$/);
  });

  test('the totals are those of the log, also when the lost requests have left the strip', async () => {
    const { look, run } = await open();
    await run(20, web, expose);
    await run(20, pod('client', loop('web', 0.2)));
    await run(20, 'kubectl scale deployment web --replicas=0');
    await run(10, 'kubectl scale deployment web --replicas=2');
    const before = (await look()).visitor?.totals;
    expect(before?.lost).toBeGreaterThan(5);
    await run(210);
    const { visitor } = await look();
    expect(stripOf(visitor, 200)).not.toContain('x');
    expect(visitor?.totals?.lost).toBe(before?.lost);
    expect(visitor?.totals?.answered).toBeGreaterThan((before?.answered ?? 0) + 900);
    await run(0, `test $(kubectl logs client | grep -c '^failed') = ${before?.lost}`);
  });
});

test("requests that were lost while the lesson was set up are not the lesson's", async () => {
  const { look, run } = await open();
  await run(10, pod('client', loop('10.96.0.80')));
  await run(20, web, expose);
  const { subject, visitor } = await look();
  expect(visitor?.totals?.lost).toBeGreaterThan(0);
  const { world } = subject;
  const focus = { lesson: lessonOf(['pod/client', 'service/web']), isSecret: false, goals: {}, beganAtUs: world.now };
  expect(callersOf(subjectOf(world, focus, 'en'))[0]?.visitor.totals).toEqual({ ...visitor?.totals, lost: 0 });
});
