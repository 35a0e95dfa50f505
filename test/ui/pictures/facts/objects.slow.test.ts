/** Settings, volumes, roles, manifests and other objects, compared with what a real cluster holds. */

import { expect, test } from 'vitest';
import { boot, enter } from '../../../../src/lessons/start/prepare.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { accessOf } from '../../../../src/ui/pictures/facts/objects/access.ts';
import { objectThingOf } from '../../../../src/ui/pictures/facts/objects/object-of.ts';
import { chainOf, usesOf } from '../../../../src/ui/pictures/facts/objects/references.ts';
import { linksOfUse } from '../../../../src/ui/pictures/facts/objects/use-links.ts';
import { justDeletedPods } from '../../../../src/ui/pictures/facts/pods/deleted.ts';
import { podOf } from '../../../../src/ui/pictures/facts/pods/pod-of.ts';
import type { Detail, Thing } from '../../../../src/ui/pictures/facts/thing.ts';
import { byOwnerOf } from '../../../../src/ui/pictures/scene/by-owner/by-owner-of.ts';
import { thingsOf } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { viewOf } from '../../../../src/ui/pictures/scene/secrecy/known-view.ts';
import type { Focus } from '../../../../src/ui/pictures/subject/focus.ts';
import { all } from '../../../../src/ui/pictures/subject/objects.ts';
import { subjectOf } from '../../../../src/ui/pictures/subject/subject.ts';

const create = (manifest: string) => `kubectl apply -f - <<< '${manifest}'`;
const busybox = (name: string, container: string, spec = '') =>
  create(
    `{ apiVersion: v1, kind: Pod, metadata: { name: ${name} }, spec: { terminationGracePeriodSeconds: 0, ${spec}
       containers: [{ name: main, image: "busybox:1.36", command: [sleep, infinity], ${container} }] } }`,
  );

function focusOn(picture: string[], rest: Partial<Focus['lesson']> = {}, isSecret = false): Focus {
  return { lesson: { track: 'tour', mode: 'fix', picture, goals: {}, ...rest }, isSecret, goals: {} };
}

const rowOf = ({ name, value, word }: Detail) =>
  [value ? `${name}=${value}` : name, word && `(${word})`].filter(Boolean).join(' ');
const lineOf = ({ details, isMissing, name, word }: Thing) =>
  [`${name}${isMissing ? '?' : ''}${word && `: ${word}`}`, ...details.map(rowOf)].join('; ');

async function open(cluster = 'single') {
  const { world, shell } = enter(await boot(cluster, 1));
  const subject = (focus?: Focus) => subjectOf(world, focus, 'en');
  const type = async (...lines: string[]) => {
    for (const line of lines) expect(await shell.runScript(line), line).toMatchObject({ exitCode: 0 });
  };
  const pods = (focus?: Focus) =>
    [...all(world, 'Pod', 'default'), ...justDeletedPods(subject(focus))].map((pod) => podOf(subject(focus), pod));
  const things = (targets: readonly string[], focus?: Focus) =>
    targets.map((target) => objectThingOf(subject(focus), target));
  const linksBetween = (drawn: readonly Thing[], focus?: Focus) =>
    linksOfUse(subject(focus), drawn).map(
      ({ from, health, to }) => `${from.split('/').at(-1)} ${health} ${to.split('/').at(-1)}`,
    );
  return {
    world,
    subject,
    type,
    pods,
    things,
    linksBetween,
    async run(...lines: string[]) {
      await type(...lines);
      world.advance(15 * SECOND);
    },
    line: (target: string, focus?: Focus) => lineOf(objectThingOf(subject(focus), target)),
    links: (targets: readonly string[], focus?: Focus) =>
      linksBetween([...things(targets, focus), ...pods(focus)], focus),
    inPod: (name: string, kind: Detail['kind']) =>
      pods()
        .find((pod) => pod.name === name)
        ?.details.filter((detail) => detail.kind === kind)
        .map(rowOf),
  };
}

test('a value is in its ConfigMap, and in each pod as its container has it', async () => {
  const { inPod, line, links, run, subject, type, world } = await open();
  const today = 'configmap/default/today';
  const mounted = 'volumes: [{ name: v, configMap: { name: today } }],';
  await run('kubectl create configmap today --from-literal=SPECIAL=cake');
  expect(line(today)).toBe('today: no pod uses it; SPECIAL=cake');
  await run(
    busybox('env', 'envFrom: [{ prefix: A_, configMapRef: { name: today } }]'),
    busybox('own', 'envFrom: [{ configMapRef: { name: today } }], env: [{ name: SPECIAL, value: soup }]'),
    busybox(
      'file',
      'volumeMounts: [{ name: v, mountPath: /day }, { name: v, mountPath: /one, subPath: SPECIAL }]',
      mounted,
    ),
  );
  expect(links([today])).toEqual(['today good env', 'today good file']);
  expect(inPod('own', 'value')).toEqual([]);
  await type(`kubectl patch configmap today -p '{"data":{"SPECIAL":"brownie"}}'`);
  expect(line(today)).toBe('today: old copy in use; SPECIAL=brownie');
  expect(inPod('env', 'value')).toEqual(['A_SPECIAL=cake (old copy)']);
  expect(inPod('file', 'value')).toEqual(['/day/SPECIAL=cake (not updated yet)', '/one=cake (old copy)']);
  world.advance(120 * SECOND);
  expect(inPod('file', 'value')).toEqual(['/one=cake (old copy)', '/day/SPECIAL=brownie']);
  expect(links([today])).toEqual(['today warning env', 'today warning file']);
  expect(usesOf(world, 'pod/default/env')).toEqual({ settings: [today], claims: [] });

  const secret = focusOn([today], {}, true);
  const drawn = byOwnerOf(subject(secret));
  expect([thingsOf(drawn).map(lineOf), drawn.links]).toEqual([['today; (values: ?)'], []]);
  expect(viewOf(subject(secret)).facts.usesOf(world, 'pod/default/env').settings).toEqual([]);

  await type('kubectl delete configmap today');
  expect(links([today])).toEqual([]);
  expect(inPod('env', 'value')).toEqual(['A_SPECIAL=cake (copied at its start)']);
});

test('a Secret has only keys, and a link only to a pod that has its values', async () => {
  const { inPod, line, links, pods, run, things, type } = await open();
  const db = 'secret/default/db';
  const user = (name: string) =>
    busybox(name, 'envFrom: [{ configMapRef: { name: plain } }, { secretRef: { name: db } }]');
  await run(
    'kubectl create secret generic db --from-literal=KEY=espresso',
    'kubectl create configmap plain --from-literal=KEY=public',
    busybox('other', ''),
  );
  expect([line(db), links([db])]).toEqual(['db: no pod uses it; KEY', []]);
  await run(user('app'));
  await type(`kubectl exec app -- sh -c 'echo $KEY > /tmp/key'`);
  expect([inPod('app', 'value'), inPod('app', 'file'), links([db])]).toEqual([
    ['KEY (current)'],
    ['/tmp/key'],
    ['db good app'],
  ]);
  const drawn = () => JSON.stringify([pods(), things([db, 'configmap/default/plain'])]);
  expect(drawn()).not.toMatch(/espresso|ZXNwcmVzc28/);
  await type(`kubectl patch secret db -p '{"stringData":{"KEY":"latte"}}'`);
  expect(inPod('app', 'value')).toEqual(['KEY (old copy)']);
  await run('kubectl delete secret db', user('late'));
  expect([line(db), links([db])]).toEqual(['db?: does not exist', ['db broken late']]);
  expect(drawn()).not.toMatch(/espresso|latte/);
});

test('a copy of a Secret’s value is not drawn, wherever the user has put it', async () => {
  const { inPod, line, pods, run, things, type } = await open();
  const probes = `readinessProbe: { httpGet: { path: "/ok?token=espresso", port: 80 } },
    livenessProbe: { exec: { command: [check espresso] }, failureThreshold: 99 }`;
  await run(
    'kubectl create secret generic db --from-literal=KEY=espresso --from-literal=TLS=true',
    'kubectl create configmap plain --from-literal=URL=db://sam:espresso@db --from-literal=DEBUG=true',
    busybox('app', `envFrom: [{ configMapRef: { name: plain } }], ${probes}`),
    'kubectl create deployment web --image=nginx:1.27',
    'kubectl set env deployment/web A=espresso B=tea',
    `kubectl get deployment web -o yaml | sed 's/: tea/: espresso/; t; s/: espresso/: tea/' > web.yaml`,
  );
  await type(`kubectl exec app -- sh -c 'echo espresso > /tmp/key'`);
  expect(line('configmap/default/plain')).toBe('plain; DEBUG=true; URL=••••');
  expect(inPod('app', 'file')).toEqual(['/tmp/key=••••']);
  expect(line('file/web.yaml')).toContain('A=tea');
  expect(JSON.stringify([pods(), things(['file/web.yaml'])])).not.toContain('espresso');
});

test('the files on a volume outlive a pod, and its own files go with it', async () => {
  const { inPod, line, links, run, subject, type, world } = await open('{ workers: 1, addons: { localPath: true } }');
  const claim = 'persistentvolumeclaim/default/orders';
  await run(
    create(
      '{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: orders }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }',
    ),
  );
  expect(line(claim)).toBe('orders: 1Gi Pending');
  await run(
    busybox(
      'app',
      'volumeMounts: [{ name: v, mountPath: /data }]',
      'volumes: [{ name: v, persistentVolumeClaim: { claimName: orders } }],',
    ),
  );
  await run(`kubectl exec app -- sh -c 'echo 2 teas | tee /data/a /tmp/a /tmp/b'`);
  const [, volume = '', ...more] = chainOf(world, claim);
  expect([line(claim), more]).toEqual(['orders: Bound', []]);
  expect(line(volume)).toMatch(/^…\w{5}: 1Gi; a=2 teas$/);
  expect(links([claim, volume])).toEqual(['app good orders', `orders good ${volume.split('/')[2]}`]);
  expect([inPod('app', 'mount'), inPod('app', 'file')]).toEqual([['/data=orders'], ['/tmp/a=2 teas', '/tmp/b=2 teas']]);
  await type('kubectl exec app -- rm /tmp/b');
  expect(inPod('app', 'file')).toEqual(['/tmp/a=2 teas']);
  await type('kubectl delete pod app');
  world.advance(3 * SECOND);
  expect(inPod('app', 'file')).toEqual(['/tmp/a (lost)']);
  expect(line(volume)).toMatch(/a=2 teas$/);
  expect(links([claim])).toEqual([]);
  // Where files are the subject, the pod stays long enough to be read.
  const gone = (...picture: string[]) =>
    justDeletedPods(subject(focusOn(picture))).map(({ metadata }) => metadata.name);
  world.advance(30 * SECOND);
  expect([gone('pod/app'), gone('pod/app', 'volumes')]).toEqual([[], ['app']]);
  world.advance(30 * SECOND);
  expect(gone('pod/app', 'volumes')).toEqual([]);
});

test('a restart loses the changes to a file of the image, and not the file', async () => {
  const { inPod, run } = await open();
  const page = '/usr/share/nginx/html/index.html';
  await run('kubectl run web --image=nginx:1.27');
  await run(`kubectl exec web -- sh -c 'echo Luna > ${page}'`);
  expect(inPod('web', 'file')).toEqual([`${page}=Luna`]);
  await run('kubectl exec web -- nginx -s stop');
  expect(inPod('web', 'file')).toEqual([`${page} (lost its changes at the restart)`]);
});

test('a claim that is not bound leads to the volume that it is meant for, without a link', async () => {
  const { line, links, run, world } = await open();
  const data = (kind: string, spec: string) =>
    create(`{ apiVersion: v1, kind: ${kind}, metadata: { name: data }, spec: { ${spec} } }`);
  await run(
    data('PersistentVolume', 'accessModes: [ReadWriteOnce], capacity: { storage: 1Gi }, hostPath: { path: /data }'),
    data('PersistentVolumeClaim', 'accessModes: [ReadWriteMany], resources: { requests: { storage: 2Gi } }'),
  );
  const chain = chainOf(world, 'persistentvolumeclaim/default/data');
  expect([chain.map((target) => line(target)), links(chain)]).toEqual([
    ['data: 2Gi Pending', 'data: 1Gi Available'],
    [],
  ]);
});

test('a permission needs a binding, a role and a rule', async () => {
  const { linksBetween, subject, type } = await open();
  const predicate = {
    kind: 'canI',
    as: 'ines',
    verb: 'get',
    resource: 'pods/log',
    namespace: 'default',
    allowed: true,
  } as const;
  const asking = (isSecret = false) =>
    focusOn(['access'], { goals: { may: { predicate, stableForSeconds: 0 } } }, isSecret);
  const drawn = (focus?: Focus) => {
    const view = viewOf(subject(focus));
    const things = view.facts.accessOf(view).flat();
    return [things.map(lineOf).join(' | '), ...linksBetween(things, focus)];
  };
  expect(drawn()).toEqual(['']);
  expect(drawn(asking())).toEqual([
    'ines: get pods/log: Forbidden | RoleBinding?: does not exist',
    'ines broken (ines)',
  ]);
  await type('kubectl create rolebinding hers --role=reader --user=ines');
  expect(drawn(asking(true))).toEqual(['ines: Forbidden | RBAC']);
  expect(drawn(asking()).slice(1)).toEqual(['ines good hers', 'hers broken reader']);
  await type('kubectl create role reader --verb=get,list --resource=pods');
  expect(drawn(asking())[0]).toMatch(/\| hers \| reader: no rule allows get pods\/log; get, list=pods$/);
  await type('kubectl delete role reader', 'kubectl create role reader --verb=get --resource=pods/log');
  const links = ['ines good hers', 'hers good reader'];
  expect(drawn(asking())).toEqual(['ines: get pods/log: allowed | hers | reader; get=pods/log', ...links]);
  expect(drawn()).toEqual(['ines | hers | reader; get=pods/log', ...links]);
  const typed = (verb: string, namespace: string) => {
    const access = { as: 'ines', verb, resource: 'pods/log', namespace, name: '' };
    const lastCommand = { atUs: 0, read: new Map(), changed: new Map(), selection: undefined, access };
    return accessOf({ ...subject(asking()), lastCommand })
      .flat()
      .map(lineOf)
      .slice(1)
      .join(' | ');
  };
  expect(typed('delete', 'default')).toBe('hers | reader: no rule allows delete pods/log; get=pods/log');
  expect(typed('get', 'kube-system')).toBe('RoleBinding?: none in kube-system');
  expect(typed('get', '')).toBe('ClusterRoleBinding?: does not exist');
});

test('a manifest says how it differs from the object that was made of it', async () => {
  const { line, links, run, type } = await open();
  const file = 'file/web.yaml';
  expect(line(file)).toBe('web.yaml?: not there yet');
  await type(`echo 'image: nginx' > web.yaml`);
  expect(line(file)).toBe('web.yaml: not a valid manifest');
  await type('kubectl run web --image=nginx:1.27 --dry-run=client -o yaml > web.yaml');
  expect([line(file), links([file])]).toEqual(['web.yaml: not applied; kind=Pod; name=web; image=nginx:1.27', []]);
  await run('kubectl apply -f web.yaml');
  expect(links([file])).toEqual(['web.yaml good web']);
  await type(`sed -i 's/1.27/1.28/' web.yaml`);
  expect(line(file)).toBe(
    'web.yaml: differs from the cluster; kind=Pod; name=web; image=nginx:1.28 (cluster: nginx:1.27)',
  );
  expect(links([file])).toEqual(['web.yaml warning web']);
  await type('kubectl create secret generic db --from-literal=a=latte');
  await type('kubectl create secret generic db --from-literal=a=espresso --dry-run=client -o yaml > db.yaml');
  expect(line('file/db.yaml')).toBe('db.yaml: differs from the cluster');
});

test('an overlay says what it changes in its base, and whether the cluster has the result', async () => {
  const { line, links, run, type } = await open();
  const [base, prod] = ['file/base/kustomization.yaml', 'file/prod/kustomization.yaml'];
  expect(line(prod)).toBe('prod?: not there yet');
  await type('mkdir base prod', `echo '{ resources: [../base], namespace: prod }' > prod/kustomization.yaml`);
  expect([line(prod), links([base, prod])]).toEqual(['prod: does not build', []]);
  await type(
    'kubectl create deployment web --image=nginx:1.27 --dry-run=client -o yaml > base/web.yaml',
    `echo 'resources: [web.yaml]' > base/kustomization.yaml`,
  );
  expect(line(base)).toBe('base: not applied; replicas=1; image=nginx:1.27');
  expect(line(prod)).toBe('prod: not applied; namespace=prod');
  expect(links([base, prod])).toEqual(['kustomization.yaml good kustomization.yaml']);
  await run('kubectl create namespace prod', 'kubectl apply -k prod');
  expect(line(prod)).toBe('prod: applied; namespace=prod');
  await type(`sed -i 's/ }/, replicas: [{ name: web, count: 2 }] }/' prod/kustomization.yaml`);
  expect(line(prod)).toBe('prod: not applied; namespace=prod; replicas=2');
  await type(`sed -i 's/ }$/, secretGenerator: [{ name: db, literals: [a=latte] }] }/' prod/kustomization.yaml`);
  expect(line(prod)).toMatch(/^prod: not applied; namespace=prod; Secret=db-\w{10}; replicas=2$/);
});

test('a release has its revisions, and a custom object its columns and references', async () => {
  const { line, links, type, run, world } = await open();
  await type('helm create shop', 'helm install shop ./shop', 'helm upgrade shop ./shop --set replicaCount=0');
  expect(line('release/default/shop')).toBe(
    'shop: revision 2; (chart shop + replicaCount=0); (revision 1: default values)',
  );
  await type('helm rollback shop 2', 'helm upgrade shop ./shop --set replicaCount=0,db.password=mocha');
  expect(line('release/default/shop')).toBe(
    'shop: revision 4; (chart shop + db.password=•••• and 1 more); (revision 3: replicaCount=0); (revision 2: replicaCount=0)',
  );
  await run(
    'kubectl create secret generic beans',
    create(`{ apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: { name: roasts.cafe.example },
      spec: { group: cafe.example, scope: Namespaced, names: { plural: roasts, kind: Roast }, versions: [{ name: v1, served: true, storage: true,
        additionalPrinterColumns: [{ name: Origin, type: string, jsonPath: .spec.origin }],
        schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } } }] } }`),
  );
  await run(
    create(`{ apiVersion: cafe.example/v1, kind: Roast, metadata: { name: dark }, spec: { origin: "Peru\\e[31m\\nand more", auth: { secretRef: { name: beans } } },
      status: { conditions: [{ type: Ready, status: "False" }] } }`),
  );
  const chain = chainOf(world, 'roast/default/dark');
  expect(line('roast/default/dark')).toBe('dark: not Ready; origin=Peru␛[31m…');
  expect([chain[1], links(chain)]).toEqual(['secret/default/beans', ['dark good beans']]);
});
