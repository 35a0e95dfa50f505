/** Faults inside a pod: what its containers log, the files that they see, and the Services that they wait for. */
import { describe, expect, test } from 'vitest';
import { originsIn, SLOW, told } from './told.ts';

const create = (yaml: string) => `kubectl create -f - <<'END'\n${yaml}\nEND\n`;
const deployment = (name: string, podSpec: string) =>
  create(
    `{apiVersion: apps/v1, kind: Deployment, metadata: {name: ${name}}, spec: {selector: {matchLabels: {app: ${name}}}, template: {metadata: {labels: {app: ${name}}}, spec: {${podSpec}}}}}`,
  );
const api = (probe: string, command: string) =>
  deployment(
    'api',
    `terminationGracePeriodSeconds: 1, containers: [{name: sync, image: "postgres:16", envFrom: [{configMapRef: {name: settings}}], command: [sh, -c, '${command}']},
     {name: http, image: busybox, command: [httpd, -f, -p, "8080"], ${probe}: {httpGet: {path: /orders, port: 8080}, periodSeconds: 3}}]`,
  );
const polls = 'while true; do psql -c "select 1"; sleep 3; done';

describe('why', { timeout: SLOW }, () => {
  test.each([
    ['image: busybx', /busybx.*Container side is held up by spec.initContainers\[0\].image/s],
    [
      'image: nginx, restartPolicy: Always, startupProbe: {failureThreshold: 30, httpGet: {path: /healthz, port: 80}}',
      /Startup probe failed.*404.*Container side is held up by spec.initContainers\[0\].startupProbe.httpGet.path/s,
    ],
    ['image: nginx, resources: {requests: {cpu: 100}}', /held up by spec.initContainers\[0\].resources.requests.cpu/],
  ])('names the container and the field of an init container with %s', async (fields, expected) => {
    const spec = `containers: [{name: main, image: httpd}], initContainers: [{name: side, ${fields}}]`;
    expect(await told('single', `${deployment('web', spec)} sleep 40`)).toMatch(expected);
  });

  test.each(['readinessProbe', 'livenessProbe'])('shows the error of another container behind a %s', async (probe) => {
    const script = `kubectl create configmap settings --from-literal=PGHOST=localhost; ${api(probe, polls)} sleep 70`;
    const said = await told('single', script);
    expect(said).toMatch(
      /statuscode: 404\n.*Container sync has logged: psql: error: connection to server at "localhost"/,
    );
    expect(originsIn(said)).toEqual([]);
  });

  test.each([
    ['logs its attempts', polls],
    ['says nothing', 'sleep 999'],
  ])('reports a Pending database and a client that %s as one fault', async (_, command) => {
    const script = `kubectl create configmap settings --from-literal=PGHOST=db; ${api('readinessProbe', command)}
      ${create('{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: d}, spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}')}
      ${deployment('db', 'containers: [{name: c, image: "postgres:16"}], volumes: [{name: d, persistentVolumeClaim: {claimName: d}}]')}
      kubectl expose deployment db --port=5432; sleep 40`;
    const said = await told('single', script);
    expect(said.match(/^\w\S*/gm)).toEqual(['deployment/api', 'Tried']);
    expect(said).toMatch(/service\/db finds pods, but none is ready.*persistentvolumeclaim\/d has no volume/s);
  });

  const nginx = (mount: string, include: string) =>
    `kubectl create configmap conf --from-literal=nginx.conf='events {} http { include ${include}; }'
    ${deployment('web', `containers: [{name: c, image: nginx, volumeMounts: [{name: conf, ${mount}}]}], volumes: [{name: conf, configMap: {name: conf}}]`)} sleep 20`;

  test('names the mount that hides a file of the image', async () => {
    expect(await told('single', nginx('mountPath: /etc/nginx', 'mime.types'))).toMatch(
      /mounts the volume conf at \/etc\/nginx, which hides the image's \/etc\/nginx\/mime.types. .*subPath/,
    );
  });

  test('blames no mount for a file that the image lacks too, and shows what the volume holds', async () => {
    expect(await told('single', nginx('mountPath: /etc/nginx', 'other.types'))).toMatch(
      /^.*\n.*other.types.*\n +└─ \/etc\/nginx is a directory from configmap\/conf; it holds nginx.conf.\n/,
    );
  });

  test('does not blame the creation of a Service for a pod that does not listen', async () => {
    const script = `kubectl run web --image=busybox -- sh -c 'echo "ERROR no licence"; sleep 999'; sleep 10; kubectl expose pod web --port=80; sleep 5`;
    expect(await told('single', script)).toMatch(
      /^service\/web sends port 80 to port 80 of its pods, where nobody listens.\n└─ Container web has logged: ERROR no licence\n$/,
    );
  });
});
