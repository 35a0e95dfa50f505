/** While the cause is secret, wires and values are a `?` until a command has printed them. */
import { stripVTControlCharacters } from 'node:util';
import { expect, test } from 'vitest';
import { boot, enter } from '../../../../src/lessons/start/prepare.ts';
import { History } from '../../../../src/ui/cluster/time/history.ts';
import { drawScene } from '../../../../src/ui/ink/scene/draw-scene.ts';
import { createTheme } from '../../../../src/ui/ink/theme.ts';
import { Footprints } from '../../../../src/ui/pictures/scene/attention/footprints.ts';
import { byNodeOf } from '../../../../src/ui/pictures/scene/by-node/by-node-of.ts';
import { byOwnerOf } from '../../../../src/ui/pictures/scene/by-owner/by-owner-of.ts';
import { type ClusterScene, thingsOf } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { describeScene } from '../../../../src/ui/pictures/scene/describe-scene.ts';
import { subjectOf } from '../../../../src/ui/pictures/subject/subject.ts';
import { lessonOf, openCluster } from './path-cluster.ts';

const nameOf = (key: string) => key.replace('/default/', '/').replace(/^pod\/web-.*/, 'pod/web');

const open = (picture: string[], ...setUp: string[]) => openOn('single', picture, ...setUp);

async function openOn(cluster: string, picture: string[], ...setUp: string[]) {
  const { gateway, shell, world } = enter(await boot(cluster, 1));
  const history = new History(world, { earliestUs: world.now, onBranchChange() {}, playedWorld: () => undefined });
  const footprints = new Footprints(gateway, history);
  const type = async (line: string, isSecret = true) => {
    history.typed(line);
    const run = (print: (text: string) => void) => shell.run(line, print, new AbortController().signal);
    expect(await footprints.record(shell, run, isSecret), line).toBe(0);
  };
  for (const line of [...setUp, 'sleep 20']) await type(line, false);
  const subject = () => ({
    ...subjectOf(world, { lesson: lessonOf(picture), isSecret: true, goals: {} }, 'en'),
    looks: footprints.looksIn(world, true),
  });
  const links = () =>
    byOwnerOf(subject())
      .links.filter(({ from }) => from !== 'laptop')
      .map(({ from, health, to }) => `${nameOf(from)} ${health} ${nameOf(to)}`);
  const values = () =>
    thingsOf(byOwnerOf(subject())).flatMap(({ details, key }) =>
      details
        .filter(({ kind }) => kind !== 'node')
        .map(({ isMasked, isUnknown, name, value, word = '' }) =>
          `${nameOf(key)} ${isUnknown ? '?' : `${name}=${isMasked ? 'masked' : value} ${word}`}`.trim(),
        ),
    );
  return { links, subject, type, values };
}

const web = 'kubectl create deployment web --image=nginx:1.27';
const expose = 'kubectl expose deployment web --port=80';

test('a value appears once a command has printed it, and its link once both ends are known', async () => {
  const { links, type, values } = await open(
    ['configmap/today', 'secret/till', 'deployment/web'],
    'kubectl create configmap today --from-literal=SPECIAL=cheesecake',
    'kubectl create secret generic till --from-literal=PIN=swordfish',
    `${web}; kubectl set env deployment/web --from=configmap/today`,
    'kubectl describe configmap today',
  );
  const unknown = ['configmap/today ?', 'secret/till ?', 'pod/web ?'];
  await type(`kubectl patch configmap today -p '{"data":{"SPECIAL":"brownie"}}'`);
  await type('kubectl get configmap,pods; kubectl get configmap today -o name; echo cheesecake');
  expect(values()).toEqual(unknown);
  await type('kubectl describe configmap today');
  await type('kubectl get secret till -o yaml');
  await type('kubectl describe pods');
  expect(values()).toEqual(['configmap/today SPECIAL=brownie', 'secret/till PIN=masked', 'pod/web ?']);
  expect(links()).toEqual(['configmap/today unknown pod/web', 'secret/till unknown pod/web']);
  await type('kubectl exec deploy/web -- printenv SPECIAL');
  expect(values().at(-1)).toBe('pod/web SPECIAL=cheesecake');
  expect(links()).toEqual(['configmap/today warning pod/web']);
  await type(`kubectl patch configmap today -p '{"data":{"SPECIAL":"flan"}}'`);
  expect(values()[0]).toBe('configmap/today ?');
});

test('a page shows the values of the pod that has served it', async () => {
  const { type, values } = await open(
    ['configmap/today', 'deployment/web'],
    'kubectl create configmap today --from-literal=SERVER=nginx',
    `${web}; kubectl set env deployment/web --from=configmap/today; ${expose}`,
    'kubectl run client --image=curlimages/curl -- sleep infinity',
  );
  await type('kubectl exec client -- curl -s web');
  expect(values()).toEqual(['configmap/today ?', 'pod/web SERVER=nginx']);
});

test('unknown wires are the same whether they exist or not, and every medium marks them', async () => {
  const { links, subject, type } = await open(
    ['laptop', 'ingress/web', 'service/web'],
    web,
    expose,
    "kubectl create ingress web --rule='cafe.example/*=web:80'",
  );
  const unknown = ['ingress/web unknown service/web', 'service/web unknown pod/web'];
  expect(links()).toEqual(unknown);
  const theme = createTheme({ hasColour: false, isAscii: false });
  const drawn = (scene: ClusterScene) =>
    stripVTControlCharacters(
      drawScene(scene, { width: 78, height: 12, theme })
        .map(({ text }) => text)
        .join('\n'),
    );
  for (const scene of [byOwnerOf(subject()), byNodeOf(subject())]) {
    expect(drawn(scene)).toMatch(/[─╌]\?|\?[─╌]/);
    expect(drawn(scene)).not.toContain('✗');
    expect(describeScene(scene).join(' ')).toContain('Not looked at yet: the link from Service web to pod');
  }
  await type('kubectl get endpoints web');
  expect(links()).toEqual([unknown[0], 'service/web unrevealed pod/web']);
  await type('kubectl set selector service web app=wbe; sleep 3');
  expect(links()).toEqual(unknown);
  await type('kubectl describe ingress web');
  expect(links()).toEqual(unknown);
  await type('kubectl describe service web');
  expect(links().filter((link) => link.includes('unknown') || link.includes('pod/'))).toEqual([]);
});

test('an Ingress stands before the Service that the entries name, wherever it leads, and a look adds or removes no thing', async () => {
  const { subject, type } = await open(
    ['ingress/web', 'service/web', 'labels'],
    web,
    expose,
    "kubectl create ingress web --rule='cafe.example/*=wbe:80'",
  );
  const { entrances, links } = byNodeOf(subject());
  const [from, to] = ['ingress/default/web', 'service/default/web'];
  expect(entrances.map((way) => way.map(({ key }) => key))).toEqual([[from, to]]);
  expect(links).toContainEqual(expect.objectContaining({ from, to, health: 'unknown' }));
  const keys = () => [byOwnerOf, byNodeOf].map((arrange) => thingsOf(arrange(subject())).map(({ key }) => key));
  const before = keys();
  await type('kubectl describe ingress web; kubectl describe service web; kubectl get pods -o yaml');
  expect(byNodeOf(subject()).links.filter((link) => link.from === from)).toEqual([]);
  expect(keys()).toEqual(before);
});

test('a rule that names a wrong port says so once both of its ends have been read', async () => {
  const { links, subject, type, values } = await open(
    ['laptop', 'ingress/web', 'service/web'],
    web,
    expose,
    "kubectl create ingress web --rule='cafe.example/*=web:81'",
  );
  await type('kubectl describe ingress web');
  expect(JSON.stringify(byOwnerOf(subject()))).not.toContain('no port');
  await type('kubectl get service web');
  expect(links()).toContain('ingress/web broken service/web');
  expect(values()).toContain('ingress/web cafe.example/*=web no port 81');
});

test("a workload's template shows which claim its pod mounts, and ends the wire to another", async () => {
  const claim = (name: string) =>
    `echo '{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"${name}"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}' | kubectl apply -f -`;
  const { links, type, values } = await openOn(
    '{ workers: 1, addons: { localPath: true } }',
    ['deployment/web', 'pvc/orders'],
    claim('orders'),
    claim('photos'),
    `${web}; kubectl patch deployment web -p '{"spec":{"template":{"spec":{"volumes":[{"name":"disk","persistentVolumeClaim":{"claimName":"photos"}}],"containers":[{"name":"nginx","volumeMounts":[{"name":"disk","mountPath":"/data"}]}]}}}}'; sleep 30`,
  );
  await type('kubectl get deployment,pvc');
  expect(values()).toContain('pod/web ?');
  expect(links().filter((link) => link.startsWith('pod/web unknown'))).toHaveLength(1);
  await type('kubectl describe deployment web | grep ClaimName');
  expect(values()).toContain('pod/web /data=photos');
  expect(links().filter((link) => link.startsWith('pod/web'))).toEqual([]);
});

test('a blocked request ends at the wall once its policy has been read', async () => {
  const { links, subject, type } = await openOn(
    '{ workers: 1, addons: { calico: true } }',
    ['pod/till', 'service/web', 'pod/guest', 'networkpolicy/web', 'service/web'],
    web,
    expose,
    'for name in till guest; do kubectl run $name --image=curlimages/curl -- sleep infinity; done',
    `echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"web"},"spec":{"podSelector":{"matchLabels":{"app":"web"}},"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"till"}}}]}]}}' | kubectl apply -f -`,
  );
  const wires = () => links().filter((link) => link.startsWith('service/'));
  await type('kubectl exec till -- curl -s -m 2 web; kubectl get networkpolicy');
  expect(wires()).toEqual(['service/web unknown pod/web']);
  await type('kubectl describe networkpolicy web');
  expect(wires()).toEqual(['service/web broken networkpolicy/web']);
  expect(byOwnerOf(subject()).links.flatMap(({ senders = [] }) => senders.map(nameOf))).toEqual([
    'pod/till',
    'pod/guest',
  ]);
});

test("a visitor's requests do not bring the backend that is missing into the scene", async () => {
  const { run, scene, subject } = await openCluster('{ workers: 1, addons: { ingressNginx: true } }');
  await run(
    web,
    "kubectl create ingress web --class=nginx --rule='cafe.example/*=wbe:80'",
    `kubectl run visitor --image=curlimages/curl -- sh -c 'while true; do curl -s -H "Host: cafe.example" ingress-nginx-controller.ingress-nginx; sleep 1; done'`,
  );
  const lesson = lessonOf(['ingress/web', 'deployment/web'], [], { requests: 'visitor' });
  expect(JSON.stringify(await scene(lesson))).toContain('service/default/wbe');
  const secret = await subject(lesson, true);
  expect(JSON.stringify([byOwnerOf(secret), byNodeOf(secret)])).not.toContain('wbe');
});
