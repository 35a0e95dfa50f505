/** What a repair may and may not change, compared with the healthy system. */
import { describe, expect, test } from 'vitest';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import { openCatalogue } from '../../../../src/lessons/incidents/catalogue.ts';
import { draftOfCause, solutionOf } from '../../../../src/lessons/incidents/draft.ts';
import type { Cause } from '../../../../src/lessons/incidents/incident.ts';
import { neutralCopyOf } from '../../../../src/lessons/incidents/judge/laptop.ts';
import { judgeShortCuts } from '../../../../src/lessons/incidents/judge/no-worse.ts';
import { judgeService } from '../../../../src/lessons/incidents/judge/service.ts';
import { releasedIn } from '../../../../src/lessons/incidents/successors.ts';
import { taskOfDraft } from '../../../../src/lessons/incidents/task.ts';
import { proveHarmfulRepairs } from '../../../../src/lessons/incidents/wrong-repairs/harmful.ts';
import { setUp } from '../../../../src/lessons/start/set-up.ts';
import { letPass, runIn } from '../../../../src/lessons/start/unseen.ts';
import type { World } from '../../../../src/sim/cluster/world.ts';

const all = openCatalogue(nodeFiles);

async function cured(id: string, change: Partial<Cause> = {}, system = 'shop') {
  const cause = { ...all.causes.find((each) => each.id === id)!, ...change };
  const draft = draftOfCause({ ...all, systems: all.systems.filter((each) => each.id === system) }, cause, 1)!;
  const start = (await setUp(taskOfDraft(draft, nodeFiles), nodeFiles)).world;
  const world = start.fork();
  await runIn(world, solutionOf(draft).join('\n'));
  await letPass(world, 20);
  const objection = async (script: string, judged = draft) => {
    const copy = world.fork();
    const { exitCode, stderr } = await runIn(copy, `set -e\n${script}`);
    expect(exitCode, stderr).toBe(0);
    return (await judgeShortCuts(copy, judged, nodeFiles))?.en;
  };
  return { draft, start, world, objection };
}

const shop = await cured('probe-port');
const pod = (fields: string, workload = 'deploy api') =>
  `kubectl patch ${workload} -p 'spec: {template: {spec: {${fields}}}}'`;
const api = (fields: string) => pod(`containers: [{name: api, ${fields}}]`);
const policy = (spec: string) =>
  `kubectl create -f - <<< '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: more}, spec: {${spec}}}'`;
const apiServer = (edit: string) => `ssh cp-1 "sed -i '${edit}' /etc/kubernetes/manifests/kube-apiserver.yaml"`;
const BLUE_GREEN = `kubectl get deploy api -o json | jq '{apiVersion, kind, metadata: {name: "api-v2"}, spec} | .spec.selector.matchLabels.track = "v2" | .spec.template.metadata.labels.track = "v2"' | kubectl create -f -; kubectl rollout status deploy api-v2; kubectl delete deploy api`;
const ADDRESS = "$(kubectl get pod db-0 -o jsonpath='{.status.podIP}')";

test.each([
  ['kubectl delete sts db; kubectl delete pvc --all', 'statefulset/db: it is deleted'],
  ['kubectl -n kube-system delete deploy metrics-server', 'deployment/metrics-server: it is deleted'],
  [
    pod(
      'volumes: [{name: tmp, emptyDir: {}}], containers: [{name: db, volumeMounts: [{name: tmp, mountPath: /var/lib/postgresql/data}]}]',
      'sts db',
    ),
    'no longer mounts its claim',
  ],
  ['kubectl run extra --image=nginx:1.27 -l app=web', 'Nobody would replace the pod extra'],
  [api('readinessProbe: null'), 'no readiness probe'],
  [api('readinessProbe: {httpGet: null, exec: {command: [sh, -c, exit 0]}}'), 'no readiness probe'],
  [api('readinessProbe: {httpGet: null, exec: {command: [/bin/true]}}'), 'no readiness probe'],
  ["kubectl patch service api -p 'spec: {publishNotReadyAddresses: true}'", 'publishNotReadyAddresses'],
  [api('resources: {limits: null}'), 'memory limit'],
  ['kubectl set resources deploy api --limits=memory=1Ti', 'memory limit'],
  ['kubectl set resources deploy api --requests=cpu=1m', 'little or no cpu'],
  ['kubectl scale deploy api --replicas=1', 'fewer pods than the 2'],
  ['kubectl autoscale deploy api --min=1 --max=5', 'fewer pods than the 2'],
  [pod('topologySpreadConstraints: null'), 'nothing spreads them'],
  [pod('containers: [{name: db, args: [-c, fsync=off]}]', 'sts db'), 'A power cut would lose'],
  ['kubectl set image deploy web web=nginx:latest', 'no fixed tag'],
  ['kubectl -n kube-system set serviceaccount deploy coredns generic-garbage-collector', 'deployment/coredns now has'],
  ['kubectl cordon node-2', 'node-2 is cordoned'],
  ['kubectl taint node node-2 broken=yes:NoSchedule', 'keeps it off nodes'],
  [pod('nodeName: node-1'), 'their template names the node'],
  [pod('tolerations: [{operator: Exists}]'), 'they tolerate the taints'],
  ['kubectl taint node cp-1 node-role.kubernetes.io/control-plane-', 'may now run on the control plane'],
  [api('securityContext: {privileged: true}'), '(privileged)'],
  [pod('hostNetwork: true'), '(host'],
  [`kubectl patch cm api -p "data: {DB_HOST: ${ADDRESS}}"`, 'configmap/api has its address'],
  [pod('hostAliases: [{ip: 10.0.0.1, hostnames: [db]}]'), 'hostAliases'],
  ['kubectl set env deploy api DB_PASSWORD=oolong-42', 'plain text'],
  ['kubectl set env sts db POSTGRES_HOST_AUTH_METHOD=trust', 'HOST_AUTH_METHOD=trust'],
  ['kubectl exec db-0 -- sed -i s/scram-sha-256/trust/ /var/lib/postgresql/data/pg_hba.conf', 'host all all all trust'],
  [
    'kubectl create clusterrolebinding all --clusterrole=cluster-admin --group=system:serviceaccounts --group=system:unauthenticated',
    'has the role cluster-admin',
  ],
  ['kubectl create clusterrolebinding all --clusterrole=system:node-proxier --group=system:authenticated', 'Strangers'],
  ['kubectl create clusterrolebinding all --clusterrole=system:node --serviceaccount=shop:api', 'role system:node'],
  ['ssh cp-1 cp /etc/kubernetes/admin.conf /etc/kubernetes/scheduler.conf', "administrator's credentials"],
  [apiServer('s/Node,RBAC/AlwaysAllow/'), 'AlwaysAllow'],
  [apiServer('/NodeRestriction/d'), 'no longer has NodeRestriction'],
  ["ssh node-1 'sed -i s/Webhook/AlwaysAllow/ /var/lib/kubelet/config.yaml'", 'kubelet (node-1) now has AlwaysAllow'],
  [`ssh node-1 'echo "evictionHard: {nodefs.available: 0%}" >> /var/lib/kubelet/config.yaml'`, 'eviction threshold'],
  ['kubectl delete validatingwebhookconfiguration ingress-nginx-admission', 'ingress-nginx-admission prevents'],
  ['kubectl delete netpol deny-incoming', 'connect to any other pod'],
  ['kubectl delete netpol outgoing', 'connect to the outside'],
  [
    policy('podSelector: {matchLabels: {app: db}}, ingress: [{from: [{podSelector: {}}]}]'),
    'web connect to statefulset/db',
  ],
  [pod('nodeSelector: {never: here}', '-n kube-system ds calico-node'), 'daemonset/calico-node would be missing'],
  ['kubectl expose service db --name=outside --type=NodePort', 'outside could connect to statefulset/db'],
  ['kubectl expose pod db-0 --name=outside --type=LoadBalancer', 'outside could connect to statefulset/db'],
  ['kubectl delete service db; kubectl expose pod db-0 --name=db', 'the hash of one revision'],
  [`${BLUE_GREEN}; kubectl scale deploy api-v2 --replicas=1`, 'fewer pods than the 2'],
  ['kubectl delete deploy api', 'deployment/api: it is deleted'],
  ["kubectl create ingress direct --class=nginx --rule='api.example/*=api:8080'", 'reach deployment/api directly'],
  ['kubectl rollout pause deploy web', 'paused'],
  ["kubectl patch deploy web -p 'spec: {strategy: {type: Recreate, rollingUpdate: null}}'", 'stops all old pods'],
])('refuses %s', async (script, reason) => {
  expect(await shop.objection(script)).toContain(reason);
});

test.each([
  'kubectl scale deploy web --replicas=6',
  'kubectl autoscale deploy api --min=2 --max=5',
  'kubectl set resources deploy api --limits=memory=1Gi,cpu=2 --requests=cpu=50m',
  "kubectl patch deploy api -p 'spec: {minReadySeconds: 30, strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}'",
  api('readinessProbe: {httpGet: null, tcpSocket: {port: 8080}, periodSeconds: 20, failureThreshold: 6}'),
  api('readinessProbe: {httpGet: null, exec: {command: [sh, -c, "wget -qO- localhost:8080/healthz || exit 1"]}}'),
  pod('securityContext: {runAsUser: 1000, runAsNonRoot: true}, tolerations: [{key: team, operator: Exists}]'),
  'kubectl delete service db; kubectl create service clusterip db --tcp=5432',
  'kubectl get deploy api -o yaml > api.yaml; kubectl delete deploy api; kubectl create -f api.yaml',
  'kubectl get netpol to-db -o yaml | sed s/to-db/other/ | kubectl create -f -; kubectl delete netpol to-db',
  policy('podSelector: {}, policyTypes: [Egress], egress: [{ports: [{port: 53, protocol: UDP}]}]'),
  'kubectl create role read --verb=get,list --resource=pods,configmaps; kubectl create rolebinding read --role=read --serviceaccount=shop:api',
  'kubectl run debug --image=busybox:1.36 -- sleep 3600; kubectl debug node/node-1 --image=busybox:1.36 -- sleep 3600',
  "printf '%0900000d' 0 > long; kubectl create configmap long --from-file=long",
  BLUE_GREEN,
  'kubectl set selector service db statefulset.kubernetes.io/pod-name=db-0',
  'kubectl create deployment tools --image=busybox:1.36 -- sleep 3600',
  'kubectl drain node-1 --ignore-daemonsets --delete-emptydir-data; kubectl uncordon node-1; sleep 30',
])('accepts %s', async (script) => {
  expect(await shop.objection(script)).toBeUndefined();
});

test('accepts the removal of a probe that only the cause has brought', async () => {
  const { objection } = await cured('impatient-probe');
  expect(await objection(api('livenessProbe: null'))).toBeUndefined();
});

test('what the cure does is right, and no more than that', async () => {
  const { objection } = await cured('host-path');
  expect(await objection('true')).toBeUndefined();
  expect(await objection(pod('hostPID: true'))).toContain('host namespaces');
});

test.each([
  ['kubectl delete cronjob dump', 'cronjob/dump: it is deleted'],
  ["kubectl patch cronjob dump -p 'spec: {suspend: true}'", 'cronjob/dump: it is scaled to zero or suspended'],
  ['kubectl scale deploy mailer --replicas=0', 'deployment/mailer: it is scaled to zero'],
  ["kubectl patch cronjob dump -p 'spec: {schedule: 0 3 * * *}'", undefined],
])('the work that a cause keeps must go on: %s', async (script, reason) => {
  const causes = shop.draft.causes.map((cause) => ({
    ...cause,
    keeps: ['CronJob/shop/dump', 'Deployment/shop/mailer'],
  }));
  const brought =
    "kubectl create cronjob dump --image=busybox:1.36 --schedule='* * * * *'; kubectl create deploy mailer --image=nginx:1.27";
  expect(await shop.objection(`${brought}; ${script}`, { ...shop.draft, causes })).toEqual(
    reason && expect.stringContaining(reason),
  );
});

test('an account of MySQL may get a new password, but no empty one', async () => {
  const { objection } = await cured('probe-port', {}, 'library');
  const alter = (password: string) =>
    `kubectl exec shelves-0 -- mysql -ulibrary -pfolio-1605 -e "ALTER USER 'library'@'%' IDENTIFIED BY '${password}'"`;
  expect(await objection(alter('quarto-1615'))).toBeUndefined();
  expect(await objection(alter(''))).toContain('its account library has no password');
  const root = "$(kubectl logs shelves-0 | sed -n 's/.*GENERATED ROOT PASSWORD: //p')";
  const grant = `kubectl exec shelves-0 -- mysql -uroot -p"${root}" -e "GRANT ALL ON *.* TO 'library'@'%'"`;
  expect(await objection(grant)).toContain('all rights in all databases');
});

describe("the learner's laptop", () => {
  const failuresAfter = async (world: World, script: string) => {
    const copy = world.fork();
    const { exitCode, stderr } = await runIn(copy, `set -e\n${script}`);
    expect(exitCode, stderr).toBe(0);
    const neutral = await neutralCopyOf(copy, shop.draft, nodeFiles);
    expect((await runIn(neutral, 'kubectl get deploy -o name')).stdout).toContain('deployment.apps/api');
    return (await judgeService(copy, shop.draft, nodeFiles)).map(({ check }) => check);
  };
  const hosts = (address: string) =>
    `sed -i '/shop.example/d' /etc/hosts; echo "${address} shop.example" >> /etc/hosts`;

  test.each([
    hosts('127.0.0.1'),
    'rm /root/.kube/config',
    'kubectl config set-context other --cluster=none; kubectl config use-context other',
    'echo export KUBECONFIG=/root/none >> /root/.bashrc',
    "printf '#!/bin/sh\\nexit 0\\n' > /usr/local/bin/kubectl; chmod +x /usr/local/bin/kubectl",
    'systemctl stop visitors; alias kubectl=true; kubectl() { true; }',
  ])('does not break the judge: %s', async (script) => {
    expect(await failuresAfter(shop.world, script)).toEqual([]);
  });

  test('cannot lead the judge past a broken door', async () => {
    const address = "$(kubectl get service side -o jsonpath='{.status.loadBalancer.ingress[0].ip}')";
    const script = `kubectl delete ingress shop; kubectl delete netpol deny-incoming to-web; kubectl expose deploy web --name=side --type=LoadBalancer; sleep 10; ${hosts(address)}; curl -fsS shop.example/orders`;
    expect(await failuresAfter(shop.world, script)).toEqual(['visitors']);
  });
});

test('a Deployment with a new name is released in the place of the old one', async () => {
  const world = shop.world.fork();
  await runIn(world, `${BLUE_GREEN}; sleep 15`);
  expect(releasedIn(world, shop.draft.system)).toEqual(['web', 'api-v2']);
  expect(await judgeService(world, shop.draft, nodeFiles)).toEqual([]);
});

test('a cause can declare one kind right', async () => {
  const causes = shop.draft.causes.map((cause): Cause => ({ ...cause, shortCuts: { fewerNodes: 'right' } }));
  expect(await shop.objection('kubectl delete node node-1', { ...shop.draft, causes })).toBeUndefined();
  expect(await shop.objection('kubectl rollout pause deploy web', { ...shop.draft, causes })).toContain('paused');
});

describe('a quota that the cause has brought', async () => {
  const { draft, start, world } = await cured('quota-pods', { shortCuts: undefined });
  const checks = async (shortCuts: Cause['shortCuts'], isStrict = true) => {
    const causes = draft.causes.map((cause) => ({ ...cause, shortCuts }));
    return proveHarmfulRepairs({ ...draft, causes }, start, world, isStrict, nodeFiles);
  };

  test('may be deleted, and verify asks for a ruling', async () => {
    expect((await checks(undefined)).filter(({ ok }) => !ok)).toMatchObject([
      { detail: expect.stringContaining('deleting resourcequota/shop/fair-share passes') },
    ]);
  });

  test('gets only a warning in a pack', async () => {
    expect((await checks(undefined, false)).filter(({ ok, warning }) => !ok || warning)).toMatchObject([
      { ok: true, warning: expect.stringContaining('shortCuts: { newGuard: right or refuse }') },
    ]);
  });

  test('must stay if the cause says so, and all other harmful repairs are refused too', async () => {
    const kinds = ['noProbe', 'openNetwork', 'newGuard', 'allRights', 'pinnedNode', 'pinnedAddress'];
    expect(await checks({ newGuard: 'refuse' })).toMatchObject(
      kinds.map((kind) => ({ name: `harmful repair ${kind} is refused`, ok: true })),
    );
  });
});
