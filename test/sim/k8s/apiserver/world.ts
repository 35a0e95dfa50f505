/** A simulated cluster of one etcd member and one API server (or several), with a client that records the answers. */

import type { HttpRequest, HttpResponse } from '../../../../src/sim/k8s/api/http.ts';
import type { KubeObject, WatchEvent } from '../../../../src/sim/k8s/api/types.ts';
import { apiserverProgram } from '../../../../src/sim/k8s/apiserver/program.ts';
import { etcdProgram } from '../../../../src/sim/k8s/etcd/etcd.machine.ts';
import type { Io } from '../../../../src/sim/kernel/io.ts';
import {
  addHost,
  createKernel,
  createKernelState,
  type Kernel,
  type Program,
} from '../../../../src/sim/kernel/kernel.ts';
import type { Context } from '../../../../src/sim/kernel/run-machine.ts';
import { givenByKernel, setup } from '../../../../src/sim/kernel/statechart.ts';
import { decodeBase64 } from '../../../../src/sim/lib/base64.ts';
import { handshake, issue, privateKeyPem, publicKeyPem } from '../../../../src/sim/lib/certificates/certificate.ts';
import type { AppRequest } from '../../../../src/sim/lib/network/http.ts';
import { EPOCH_MS, SECOND } from '../../../../src/sim/lib/units.ts';

export interface Client {
  readonly replies: Map<string, { ok: boolean; body?: HttpResponse; error?: string }>;
  readonly streams: Map<string, WatchEvent<KubeObject>[]>;
}

const clientMachine = setup({
  types: {} as {
    context: Context<Client, Io>;
    events:
      | { type: 'REPLY'; tag: string; ok: boolean; body?: HttpResponse; error?: string }
      | { type: 'STREAM'; tag: string; item: readonly WatchEvent<KubeObject>[] };
  },
}).createMachine({
  id: 'client',
  context: givenByKernel,
  initial: 'Asking',
  on: {
    REPLY: { actions: ({ context, event }) => void context.me.replies.set(event.tag, event) },
    STREAM: {
      actions: ({ context, event }) => {
        const seen = context.me.streams.get(event.tag) ?? [];
        context.me.streams.set(event.tag, [...seen, ...event.item]);
      },
    },
  },
  states: { Asking: {} },
});

/** A kubelet that answers every request with the request itself. */
const kubeletMachine = setup({
  types: {} as { context: Context<object, Io>; events: { type: 'REQUEST'; call: number; body: HttpRequest } },
}).createMachine({
  id: 'kubelet',
  context: givenByKernel,
  initial: 'Serving',
  states: {
    Serving: {
      entry: ({ context }) => context.io.listen(10250),
      on: {
        REQUEST: {
          actions: ({ context, event }) => {
            context.io.push(event.call, [`line of ${event.body.path}`]);
            context.io.reply(event.call, { status: 200, body: '' });
          },
        },
      },
    },
  },
});

/** The health port of a component, which always gives the same answer. */
const healthMachine = (port: number, answer: HttpResponse) =>
  setup({
    types: {} as { context: Context<object, Io>; events: { type: 'REQUEST'; call: number } },
  }).createMachine({
    id: 'health',
    context: givenByKernel,
    initial: 'Serving',
    states: {
      Serving: {
        entry: ({ context }) => context.io.listen(port),
        on: { REQUEST: { actions: ({ context, event }) => context.io.reply(event.call, answer) } },
      },
    },
  });

/** An aggregated API server for metrics.k8s.io that answers with the user's name. Its certificate is valid for the Service `metrics`. A request with the query `from-now-on` replaces all later answers; their `code` is the HTTP status. */
const metricsMachine = setup({
  types: {} as { context: Context<object, Io>; events: { type: 'REQUEST'; call: number; body: AppRequest } },
}).createMachine({
  id: 'metrics',
  context: givenByKernel,
  initial: 'Serving',
  states: {
    Serving: {
      entry: ({ context }) => {
        const [certificate, key] = [METRICS_CERTIFICATE, privateKeyPem('metrics')];
        context.io.listen(8443, { tls: { certificate, key, clientAuth: 'request' } });
      },
      on: {
        REQUEST: {
          actions: ({ context, event: { call, body } }) => {
            const resource = {
              name: 'nodes',
              singularName: '',
              namespaced: false,
              kind: 'NodeMetrics',
              verbs: ['get'],
            };
            const [, replacement] = body.path.split('?from-now-on=');
            if (replacement !== undefined) context.io.writeFile('/answer', decodeURIComponent(replacement));
            const isDiscovery = body.path === '/apis/metrics.k8s.io/v1beta1';
            const answer = isDiscovery ? { kind: 'APIResourceList', resources: [resource] } : body;
            const headers = { 'Content-Type': 'application/json' };
            const json = context.io.readFile('/answer') ?? JSON.stringify(answer);
            context.io.reply(call, { status: Number(/"code":(\d+)/.exec(json)?.[1] ?? 200), headers, body: json });
          },
        },
      },
    },
  },
});

export interface Converter {
  /** Number of objects in each call. */
  readonly calls: number[];
  /** The request of each review. */
  readonly requests: object[];
}

type Lamp = KubeObject & { readonly spec: Readonly<Record<string, unknown>> };

/** Converts lamps between `watts` in v1 and `power: 5W` in v2. Lamps named `odd-…` are converted wrongly, each in its own way. As an admission webhook, it answers with the object's `spec`, and with the fields in a path `/say/BASE64URL`. */
const converterMachine = setup({
  types: {} as { context: Context<Converter, Io>; events: { type: 'REQUEST'; call: number; body: AppRequest } },
}).createMachine({
  id: 'converter',
  context: givenByKernel,
  initial: 'Serving',
  states: {
    Serving: {
      entry: ({ context }) => {
        const [certificate, key] = [CONVERTER_CERTIFICATE, privateKeyPem('converter')];
        context.io.listen(9443, { tls: { certificate, key, clientAuth: 'none' } });
      },
      on: {
        REQUEST: {
          actions: ({ context, event: { call, body } }) => {
            const review = JSON.parse(body.body ?? '') as {
              readonly request: { uid: string; desiredAPIVersion: string; objects?: readonly Lamp[]; object?: Lamp };
            };
            const { uid, desiredAPIVersion, objects = [], object } = review.request;
            context.me.calls.push(objects.length);
            const convertedObjects = objects.map((lamp) => converted(lamp, desiredAPIVersion));
            context.me.requests.push(review.request);
            const said: object = JSON.parse(decodeBase64(/^\/say\/([\w-]+)/.exec(body.path)?.[1] ?? '') || '{}');
            const response = { uid, convertedObjects, result: { status: 'Success' }, ...object?.spec, ...said };
            context.io.reply(call, { status: 200, body: JSON.stringify({ ...review, request: undefined, response }) });
          },
        },
      },
    },
  },
});

function converted(lamp: Lamp, apiVersion: string): object {
  const { watts, power, ...rest } = lamp.spec;
  const spec = apiVersion.endsWith('v2')
    ? { ...rest, power: `${watts}W` }
    : { ...rest, watts: Number.parseInt(String(power), 10) };
  const whole = { ...lamp, apiVersion, spec };
  switch (lamp.metadata.name) {
    case 'odd-name':
      return { ...whole, metadata: { ...lamp.metadata, name: 'other' } };
    case 'odd-version':
      return lamp;
    case 'odd-label':
      return { ...whole, metadata: { ...lamp.metadata, labels: { a: 1 }, finalizers: ['x'] } };
    default:
      return { ...whole, metadata: { ...lamp.metadata, annotations: { by: 'converter' }, finalizers: ['x'] } };
  }
}

const programs = new Map<string, Program>([
  ['converter', { name: 'converter', machine: converterMachine, init: (): Converter => ({ calls: [], requests: [] }) }],
  ['metrics', { name: 'metrics', machine: metricsMachine, init: () => ({}) }],
  ['scheduler', { name: 'scheduler', machine: healthMachine(10259, { status: 200, body: 'ok' }), init: () => ({}) }],
  ['manager', { name: 'manager', machine: healthMachine(10257, { status: 500, body: 'ill' }), init: () => ({}) }],
  ['etcd', etcdProgram],
  ['kube-apiserver', apiserverProgram],
  ['client', { name: 'client', machine: clientMachine, init: () => ({ replies: new Map(), streams: new Map() }) }],
  ['kubelet', { name: 'kubelet', machine: kubeletMachine, init: () => ({}) }],
]);

const YEAR_MS = 365 * 24 * 3_600_000;
const ca = {
  certificate: issue('self', {
    subject: { cn: 'kubernetes' },
    keyId: 'ca',
    notBefore: EPOCH_MS - 1_000,
    notAfter: EPOCH_MS + 10 * YEAR_MS,
    isCa: true,
  }),
  key: privateKeyPem('ca'),
};

const METRICS_CERTIFICATE = issue(ca, {
  subject: { cn: 'metrics' },
  keyId: 'metrics',
  notBefore: EPOCH_MS - 1_000,
  notAfter: EPOCH_MS + YEAR_MS,
  sans: ['metrics.kube-system.svc'],
});
const CONVERTER_CERTIFICATE = issue(ca, {
  subject: { cn: 'converter' },
  keyId: 'converter',
  notBefore: EPOCH_MS - 1_000,
  notAfter: EPOCH_MS + YEAR_MS,
  sans: ['192.168.56.21'],
});
export const CA_CERTIFICATE = ca.certificate;

const issued = new Map<string, { certificate: string; key: string }>();

export function clientCertificate(cn: string, ...o: string[]): { certificate: string; key: string } {
  const known = issued.get(`${cn}/${o.join('/')}`);
  if (known !== undefined) return known;
  const times = { notBefore: EPOCH_MS - 1_000, notAfter: EPOCH_MS + YEAR_MS };
  const pair = {
    certificate: issue(ca, { subject: { cn, o }, keyId: cn, ...times, usages: ['client auth'] }),
    key: privateKeyPem(cn),
  };
  issued.set(`${cn}/${o.join('/')}`, pair);
  return pair;
}

export const FLAGS = [
  '--advertise-address=192.168.56.11',
  '--allow-privileged=true',
  '--authorization-mode=Node,RBAC',
  '--client-ca-file=/etc/kubernetes/pki/ca.crt',
  '--enable-admission-plugins=NodeRestriction',
  '--enable-bootstrap-token-auth=true',
  '--etcd-servers=http://127.0.0.1:2379',
  '--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname',
  '--secure-port=6443',
  '--service-account-issuer=https://kubernetes.default.svc.cluster.local',
  '--service-account-key-file=/etc/kubernetes/pki/sa.pub',
  '--service-account-signing-key-file=/etc/kubernetes/pki/sa.key',
  '--service-cluster-ip-range=10.96.0.0/12',
  '--tls-cert-file=/etc/kubernetes/pki/apiserver.crt',
  '--tls-private-key-file=/etc/kubernetes/pki/apiserver.key',
];

export const ETCD_FLAGS = etcdFlags(1, 1);

function etcdFlags(member: number, members: number): string[] {
  const ip = (n: number) => `192.168.56.${10 + n}`;
  const all = Array.from({ length: members }, (_, i) => `cp-${i + 1}=http://${ip(i + 1)}:2380`);
  return [
    `--name=cp-${member}`,
    '--data-dir=/var/lib/etcd',
    `--listen-client-urls=http://127.0.0.1:2379,http://${ip(member)}:2379`,
    `--advertise-client-urls=http://${ip(member)}:2379`,
    `--listen-peer-urls=http://${ip(member)}:2380`,
    `--initial-advertise-peer-urls=http://${ip(member)}:2380`,
    `--initial-cluster=${all.join(',')}`,
  ];
}

export interface World {
  readonly kernel: Kernel;
  /** Sends a request and runs the simulation until it is answered, for at most two simulated minutes. */
  ask(request: Partial<HttpRequest> & { path: string }, user?: string): HttpResponse;
  get(path: string, query?: Record<string, string>): HttpResponse;
  post(path: string, body: unknown, query?: Record<string, string>): HttpResponse;
  put(path: string, body: unknown): HttpResponse;
  patch(path: string, body: unknown, contentType?: string): HttpResponse;
  delete(path: string, body?: unknown): HttpResponse;
  /** Opens a watch. @returns the events received so far */
  watch(path: string, query?: Record<string, string>): () => readonly WatchEvent<KubeObject>[];
  run(seconds: number): void;
  log(): string[];
  /** Sends further requests to the API server of this control plane node. */
  use(controlPlane: number): void;
  /** Sends a request without waiting. @returns the answer, once the simulation has run long enough */
  send(
    request: Partial<HttpRequest> & { path: string },
    controlPlane: number,
    user?: string,
  ): () => HttpResponse | undefined;
}

export function createWorld(flags: readonly string[] = FLAGS, start = true, controlPlanes = 1): World {
  const state = createKernelState(7);
  addHost(state, 'laptop', '192.168.56.1');
  for (let i = 1; i <= controlPlanes; i++) addHost(state, `cp-${i}`, `192.168.56.${10 + i}`);
  addHost(state, 'node-1', '192.168.56.21');
  const kernel = createKernel(state, programs, { handshake });
  const times = { notBefore: EPOCH_MS - 1_000, notAfter: EPOCH_MS + YEAR_MS };
  const pki = '/etc/kubernetes/pki';
  const serving = {
    subject: { cn: 'kube-apiserver' },
    keyId: 'apiserver',
    ...times,
    sans: ['192.168.56.11', '192.168.56.12', '192.168.56.13', '10.96.0.1'],
  };
  const files: Record<string, string> = {
    'ca.crt': ca.certificate,
    'apiserver.crt': issue(ca, { ...serving, usages: ['server auth'] }),
    'apiserver.key': privateKeyPem('apiserver'),
    'sa.pub': publicKeyPem('sa'),
    'sa.key': privateKeyPem('sa'),
  };
  for (let i = 1; i <= controlPlanes; i++) {
    const host = `cp-${i}`;
    for (const [name, content] of Object.entries(files)) kernel.files.writeHost(host, `${pki}/${name}`, content);
    const args = flags.map((flag) => flag.replace('192.168.56.11', `192.168.56.${10 + i}`));
    kernel.processes.spawn(host, { name: 'etcd', program: 'etcd', args: etcdFlags(i, controlPlanes), log: 'etcd' });
    kernel.processes.spawn(host, { name: 'kube-apiserver', program: 'kube-apiserver', args, log: 'apiserver' });
  }
  kernel.processes.spawn('laptop', { name: 'client', program: 'client', args: [], log: 'client' });
  const client = () => kernel.state.processes.get('laptop/client')!;
  let asked = 0;
  let server = 1;
  const send = (request: HttpRequest, user: string, timeoutMs: number): string => {
    const tag = `t${asked++}`;
    const [cn = '', ...groups] = user.split('/');
    const tls = { ca: ca.certificate, ...(cn === '' ? {} : clientCertificate(cn, ...groups)) };
    kernel.as(client(), (io) => io.request(`192.168.56.${10 + server}:6443`, request, { tag, tls, timeoutMs }));
    return tag;
  };
  const memory = () => client().memory as Client;
  const ask: World['ask'] = (request, user = 'kubernetes-admin/system:masters') => {
    const tag = send({ method: 'GET', ...request }, user, 120_000);
    const until = kernel.state.now + 120 * SECOND;
    while (!memory().replies.has(tag) && kernel.state.now < until && kernel.step());
    const reply = memory().replies.get(tag);
    if (reply === undefined) throw new Error('no answer');
    memory().replies.delete(tag);
    if (!reply.ok) return { status: 0, body: reply.error };
    return reply.body!;
  };
  const world: World = {
    kernel,
    ask,
    get: (path, query) => ask({ path, query }),
    post: (path, body, query) => ask({ method: 'POST', path, body, query }),
    put: (path, body) => ask({ method: 'PUT', path, body }),
    patch: (path, body, contentType = 'application/merge-patch+json') =>
      ask({ method: 'PATCH', path, body, contentType }),
    delete: (path, body) => ask({ method: 'DELETE', path, body }),
    watch(path, query = {}) {
      const tag = send(
        { method: 'GET', path, query: { ...query, watch: 'true' } },
        'kubernetes-admin/system:masters',
        0,
      );
      return () => memory().streams.get(tag) ?? [];
    },
    run: (seconds) => kernel.runUntil(kernel.state.now + seconds * SECOND),
    use: (controlPlane) => {
      server = controlPlane;
    },
    send(request, controlPlane, user = 'kubernetes-admin/system:masters') {
      const before = server;
      server = controlPlane;
      const tag = send({ method: 'GET', ...request }, user, 120_000);
      server = before;
      return () => memory().replies.get(tag)?.body;
    },
    log: () => (kernel.state.hosts.get('cp-1')?.logs.get('apiserver') ?? []).map(({ text }) => text),
  };
  if (start) world.run(5);
  return world;
}

/** The message of a failure. */
export function message(response: HttpResponse): string {
  return (response.body as { message?: string }).message ?? String(response.body);
}
