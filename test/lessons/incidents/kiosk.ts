/** The smallest system that the judge can try: a proxy and an application on one worker. Test files share its cluster. */
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import type {
  Cause,
  Draft,
  Incident,
  InnocentChange,
  Journey,
  System,
} from '../../../src/lessons/incidents/incident.ts';
import { startOf } from '../../../src/lessons/incidents/system-world.ts';
import { setUp } from '../../../src/lessons/start/set-up.ts';
import { runIn } from '../../../src/lessons/start/unseen.ts';
import type { World } from '../../../src/sim/cluster/world.ts';
import { both } from '../../support/both-languages.ts';

export function journey(path: string, fields: Partial<Journey> = {}): Journey {
  return { ...both(`the page ${path}`), path, send: '', says: 'roses', isOldData: false, ...fields };
}

export const kiosk: System = {
  id: 'kiosk',
  origin: 'built-in',
  title: both('the kiosk'),
  about: both('Requests pass `gate` and reach `app`.'),
  namespace: 'kiosk',
  host: 'kiosk.example',
  cluster: `
workers: 1
addons: { metallb: true }
images:
  registry.example/app:1:
    listens: [8080]
    http: { /: roses and tulips, /missing: 404, /broken: 500, /busy: 503, /late: 504 }
  registry.example/app:other: { listens: [8080], http: { /: weeds } }
  registry.example/app:slow: { listens: [8080], cpuPerRequest: 1100ms, http: { /: roses } }`,
  roles: { door: ['gate'], doorNamespace: ['kiosk'], app: ['app'] },
  released: ['app'],
  picture: [],
  journeys: [journey('/')],
  fences: [{ ...both('Nobody opens `/till`'), path: '/till', pods: '', port: 0 }],
  before: `kubectl create configmap prices
kubectl create configmap gate --from-literal=default.conf='server { listen 80; location /till { return 403; } location / { proxy_pass http://app:8080; } }'`,
  after: '',
  manifests: `apiVersion: apps/v1
kind: Deployment
metadata: { name: app }
spec:
  selector: { matchLabels: { app: app } }
  template:
    metadata: { labels: { app: app } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: app
          image: registry.example/app:1
          envFrom: [{ configMapRef: { name: prices } }]
          readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2 }
---
{ apiVersion: v1, kind: Service, metadata: { name: app }, spec: { selector: { app: app }, ports: [{ port: 8080 }] } }
---
{ apiVersion: v1, kind: Service, metadata: { name: gate }, spec: { type: LoadBalancer, selector: { app: gate }, ports: [{ port: 80 }] } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: gate }
spec:
  selector: { matchLabels: { app: gate } }
  template:
    metadata: { labels: { app: gate } }
    spec:
      containers: [{ name: gate, image: "nginx:1.27", volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }] }]
      volumes: [{ name: config, configMap: { name: gate } }]
`,
};

/** Without further fields, it gives the Service `app` a wrong selector. */
export function cause(id: string, fields: Partial<Cause> = {}): Cause {
  return {
    id,
    origin: 'built-in',
    ...both(`The ${id} was wrong.`),
    needs: [],
    draw: {},
    area: 'network',
    lesson: `lesson-${id}`,
    skills: [],
    weight: 1,
    subject: 'Service/kiosk/app',
    breaks: 'kubectl set selector service app app=typo',
    waitSeconds: 2,
    stopsApi: false,
    look: 'kubectl get service app -o wide',
    shows: 'app=typo',
    cure: ['kubectl set selector service app app=app'],
    ...fields,
  };
}

export const innocent: InnocentChange = {
  id: 'prices',
  needs: [],
  draw: {},
  log: both('prices: created'),
  run: 'true',
  stays: { target: 'configmap/kiosk/prices', has: {} },
};

/** Its backstory only runs the causes, and its night is only a release, which takes little time. */
export function incidentWith(causes: readonly Cause[] = [], fields: Partial<Incident> = {}): Incident {
  return {
    system: kiosk,
    causes,
    innocent: [],
    changes: causes.map(({ breaks, log, waitSeconds }) => ({ script: breaks, log, waitSeconds })),
    unasked: ['hours', 'pods', 'reboots', 'strangers'],
    plan: { seed: 7, level: causes.length },
    symptom: { kind: 'release' },
    changeLog: [],
    ...fields,
  };
}

export const draftIn = (system: Partial<System>, causes: readonly Cause[] = []): Draft =>
  incidentWith(causes, { system: { ...kiosk, ...system } });

export const STOP_API = 'ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root; sleep 10';

const worlds = new Map<string, World>();

/** @returns a copy of the healthy cluster in which this script has succeeded */
export async function kioskAfter(script = ''): Promise<World> {
  const world = worlds.get(script) ?? (await setUp(startOf(kiosk), nodeFiles)).world;
  if (!worlds.has(script)) await run(world, script);
  worlds.set(script, world);
  return world.fork();
}

/** @throws if a command fails */
export async function run(world: World, script: string): Promise<string> {
  const { exitCode, stdout, stderr } = await runIn(world, `set -e\n${script}`);
  if (exitCode !== 0) throw new Error(`${script}: ${stderr}`);
  return stdout;
}
