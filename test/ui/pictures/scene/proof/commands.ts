/** A small cluster with applications, and random commands that change it. */
import type { Pod } from '../../../../../src/sim/k8s/api/types.ts';

export const workers = ['node-1', 'node-2'];

export const cluster = `workers: ${workers.length}
addons: { localPath: true }
images:
  menu:1.0: { listens: [80], http: { /: "Menu 1.0\\n" } }
  menu:2.0: { listens: [80], http: { /: "Menu 2.0\\n" } }
  menu:3.0: { exits: { code: 1, after: 1s } }`;

/** Every value that a Secret gets. */
export const secrets = ['moonlight-7', 'stardust-42', 'eclipse-99'];

const apps = ['web', 'shop', 'blog'];
const dishes = ['brownie', 'cheesecake', 'flan'];

const apply = (manifest: string) => `kubectl apply -f - <<< '${manifest}'`;
const patch = (app: string, spec: string) =>
  `kubectl patch deployment ${app} -p '{"spec":{"template":{"spec":${spec}}}}'`;
const setting = (kind: string, pair: string) =>
  `kubectl create ${kind} --from-literal=${pair} --dry-run=client -o yaml | kubectl apply -f -`;

/** If it has the Secret, it prints it on its page, and into a file. */
const leaking = 'mkdir -p /www; echo "token $TOKEN" | tee /data/token > /www/index.html; httpd -f -h /www';
const loop = 'while true; do wget -q -T 1 -O /dev/null web && echo ok || echo failed; sleep 1; done';

export const setUp = [
  setting('configmap day', `SPECIAL=${dishes[0]}`),
  setting('secret generic key', `TOKEN=${secrets[0]}`),
  'kubectl create deployment web --image=menu:1.0 --replicas=2',
  'kubectl set env deployment/web --from=configmap/day',
  'kubectl expose deployment web --port=80',
  `kubectl run visitor --image=busybox:1.36 --overrides='{"spec":{"nodeName":"node-1"}}' -- sh -c '${loop}'`,
];

const claim = apply(
  '{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }',
);
const blog = (source: string) =>
  apply(`{ apiVersion: apps/v1, kind: Deployment, metadata: { name: blog }, spec: {
  selector: { matchLabels: { app: blog } }, template: { metadata: { labels: { app: blog } }, spec: {
    terminationGracePeriodSeconds: 2, volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }],
    containers: [{ name: menu, image: "busybox:1.36", command: [sh, -c, ${JSON.stringify(leaking)}],
      envFrom: [{ ${source} }], volumeMounts: [{ name: data, mountPath: /data }] }] } } } }`);

/** A command may fail, as when its object does not exist. @param pods  those that the API has now */
export function randomCommand(pick: <Item>(items: readonly Item[]) => Item, pods: readonly Pod[]): string {
  const [app, node, dish] = [pick(['web', ...apps]), pick(workers), pick(dishes)];
  const names = pods.map(({ metadata }) => metadata.name).filter((name) => name !== 'visitor');
  const pod = pick(names.length > 0 ? names : ['none']);
  const probe = pick([
    '{"httpGet":{"port":80},"periodSeconds":2}',
    '{"httpGet":{"port":81},"periodSeconds":2}',
    'null',
  ]);
  return pick([
    `kubectl create deployment ${pick(['web', 'shop'])} --image=menu:${pick(['1.0', '2.0'])} --replicas=${pick([1, 3])}`,
    `${claim}; ${blog(pick(['secretRef: { name: key }', 'configMapRef: { name: day }']))}; kubectl expose deployment blog --port=80`,
    `kubectl run ${pick(['ana', 'bob'])} --image=menu:2.0 -l app=${app}`,
    `kubectl create job report --image=busybox:1.36 -- sleep ${pick([1, 20])}`,
    `kubectl scale deployment ${app} --replicas=${pick([0, 1, 2, 4])}`,
    `kubectl scale deployment web --replicas=${pick([1, 3])}`,
    `kubectl set image deployment ${pick(['web', 'shop'])} menu=menu:${pick(['1.0', '2.0', '2.0', '3.0', '4.0'])}`,
    `kubectl rollout ${pick(['undo', 'restart', 'pause', 'resume'])} deployment ${app}`,
    `kubectl expose deployment ${app} --port=80`,
    `kubectl set selector service ${pick(['web', app])} app=${pick([...apps, 'wbe'])}`,
    `kubectl label pod ${pod} --overwrite ${pick([`app=${app}`, 'app-', 'env=test'])}`,
    setting('configmap day', `SPECIAL=${dish}`),
    setting('secret generic key', `TOKEN=${pick(secrets)}`),
    `kubectl set env deployment/${app} --from=${pick(['configmap/day', 'configmap/day', 'secret/key'])}`,
    `kubectl exec deployment/blog -- sh -c 'echo ${dish} > /${pick(['data', 'tmp'])}/order'`,
    `kubectl exec deployment/blog -- sh -c 'echo ${dish} | tee /data/order > /tmp/order'`,
    `kubectl set selector service web app=${pick(['web', 'blog'])}`,
    `kubectl exec visitor -- wget -T 1 -qO- ${app}`,
    `kubectl exec ${pod} -- kill 1`,
    patch(app, `{"containers":[{"name":"menu","${pick(['readiness', 'readiness', 'liveness'])}Probe":${probe}}]}`),
    `kubectl delete pod ${pod} ${pick(['--wait=false', '--wait=false', '--force'])}`,
    `kubectl delete --wait=false ${pick([`deployment ${app}`, `service ${app}`, 'configmap day', 'secret key', 'pvc data'])}`,
    `kubectl drain node-2 --ignore-daemonsets --force --delete-emptydir-data --timeout=${pick([1, 10])}s`,
    'kubectl uncordon node-2',
    `fault inject power ${pick(['node-2', 'node-2', 'node-1'])}`,
    `fault inject pause ${pick(['node-1', node])}/kube-proxy`,
    `ssh ${node} systemctl ${pick(['stop', 'stop', 'start'])} kubelet`,
    'fault heal all',
    `sleep ${pick([10, 60, 330])}`,
  ]);
}
