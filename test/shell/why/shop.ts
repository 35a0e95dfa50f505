/** A shop on `lab`: an Ingress, nginx, an image of our own, PostgreSQL and redis. */
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../src/shell/laptop/prompt/shell.ts';
import type { World } from '../../../src/sim/cluster/world.ts';
import { openLaptop, say } from '../laptop/transcript.ts';

const CLUSTER = `workers: 2
addons: { calico: true, localPath: true, metallb: true, traefik: true }
images:
  registry.example/api:
    listens: [8080]
    http: { /: 404 }
    calls:
      /orders: { url: 'postgres://$DB_HOST/$DB_NAME', user: shop, password: $DB_PASSWORD, statement: SELECT 1 AS n }
      /visits: { url: 'redis://redis', statement: INCR visits }
`;

const workload = (name: string, container: string, volumes = '') =>
  `{apiVersion: apps/v1, kind: Deployment, metadata: {name: ${name}}, spec: {strategy: {type: Recreate}, selector: {matchLabels: {app: ${name}}},
  template: {metadata: {labels: {app: ${name}}}, spec: {terminationGracePeriodSeconds: 1, volumes: [${volumes}], containers: [{name: ${name}, ${container}}]}}}}`;
const claim = (name: string) =>
  `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ${name}}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`;
const data = (name: string) => `{name: data, persistentVolumeClaim: {claimName: ${name}}}`;
const password = (variable: string) => `{name: ${variable}, valueFrom: {secretKeyRef: {name: db, key: password}}}`;

export const create = (...objects: string[]) => `kubectl create -f - <<'END'\n${objects.join('\n---\n')}\nEND\n`;

/** Replaces the configuration of nginx. */
export const webConfig = (location: string) =>
  `kubectl create configmap web --from-literal=default.conf='server { location / { ${location} } }' --dry-run=client -o yaml | kubectl apply -f -`;

const SHOP = `kubectl create secret generic db --from-literal=password=s3cret
kubectl create configmap api --from-literal=DB_HOST=db --from-literal=DB_NAME=shop
kubectl create service clusterip api --tcp=80:8080; kubectl create service clusterip web --tcp=80
kubectl create service clusterip db --tcp=5432; kubectl create service clusterip redis --tcp=6379
${webConfig('proxy_pass http://api;')}
${create(
  claim('db'),
  claim('redis'),
  workload('db', `image: "postgres:17", env: [{name: POSTGRES_USER, value: shop}, {name: POSTGRES_DB, value: shop}, ${password('POSTGRES_PASSWORD')}], volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]`, data('db')),
  workload('redis', 'image: "redis:7", volumeMounts: [{name: data, mountPath: /data}]', data('redis')),
  workload('api', `image: registry.example/api, envFrom: [{configMapRef: {name: api}}], env: [${password('DB_PASSWORD')}]`),
  workload('web', 'image: nginx, volumeMounts: [{name: conf, mountPath: /etc/nginx/conf.d}]', '{name: conf, configMap: {name: web}}'),
)}
kubectl create ingress shop --rule='shop.example/*=web:80'
kubectl run c --image=curlimages/curl -- sleep 9999
sleep 60
echo "$(kubectl get ingress shop -o jsonpath='{.status.loadBalancer.ingress[0].ip}') shop.example" >> /etc/hosts`; // biome-ignore format: manifests

let shop: Promise<World> | undefined;

async function open(): Promise<World> {
  const { world, shell } = openLaptop({ cluster: CLUSTER, seed: 1, bootSeconds: 90 });
  const said = await say(shell, SHOP);
  if (/error/i.test(said)) throw new Error(said);
  return world;
}

/** Runs a script in a copy of the shop. @returns the copy, and a function that runs a line there */
export async function inShop(script = '') {
  shop ??= open();
  const world = (await shop).fork();
  const shell = createShell(createGateway(world));
  if (script !== '') await say(shell, script);
  return { world, run: (line: string) => say(shell, line) };
}
