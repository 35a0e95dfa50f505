/**
 * cert-manager's controller: issues and renews the Secret of each Certificate, with a self-signed or CA issuer, and creates Certificates for annotated
 * Ingresses. Issuers that need servers outside of the cluster stay unready.
 *
 * Changed objects go through a work queue; `nextSteps` decides, as a pure function of the caches, what to write. An object is not reconciled again until
 * the caches have had time to see its last write.
 * @source cert-manager/cert-manager pkg/controller
 */

import type { KubeObject } from '../../k8s/api/types.ts';
import {
  type ApiClient,
  apiRequest,
  createApiClient,
  handleApiClientEvent,
  inClusterConfig,
} from '../../k8s/client/api-client.ts';
import {
  createEventRecorder,
  type EventRecorder,
  eventRecorderEvent,
  recordEvent,
  referenceTo,
} from '../../k8s/client/event-recorder.ts';
import { defineInformers } from '../../k8s/client/informer.ts';
import {
  add,
  addAfter,
  createWorkQueue,
  done,
  take,
  WORK_DUE,
  type WorkDueEvent,
  type WorkQueue,
} from '../../k8s/client/work-queue.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import { type ActionArgs, plainServer } from '../../kernel/statechart.ts';
import { MILLISECOND } from '../../lib/units.ts';
import { type ContextArgs, exitCleanly, type HttpEvent } from '../shared/program.ts';
import { type CertManagerCaches, type IssuanceStep, nextSteps } from './steps.ts';

interface CertManager {
  readonly env: Readonly<Record<string, string>>;
  client: ApiClient | undefined;
  readonly caches: CertManagerCaches;
  /** Keys such as `certificates default/web`. */
  readonly queue: WorkQueue;
  /** Object → time until which it is not reconciled, because the caches may lack its last change. */
  readonly settling: Map<string, number>;
  readonly recorders: Map<string, EventRecorder>;
  /** Private keys of certificates that are being issued. */
  readonly keys: Map<string, string>;
}

type CertManagerEvent = HttpEvent | WorkDueEvent;
type Args = ContextArgs<CertManager>;

const GROUP = '/apis/cert-manager.io/v1';

const informers = defineInformers({
  certificates: { path: `${GROUP}/certificates` },
  clusterissuers: { path: `${GROUP}/clusterissuers` },
  ingresses: { path: '/apis/networking.k8s.io/v1/ingresses' },
  issuers: { path: `${GROUP}/issuers` },
  requests: { path: `${GROUP}/certificaterequests` },
  secrets: { path: '/api/v1/secrets' },
});

/** Time until the informer caches contain its own changes. */
const SETTLE_US = 300 * MILLISECOND;

const certManagerMachine = plainServer<CertManager, CertManagerEvent>({
  id: 'cert-manager-controller',
  description: 'Issues and renews the Secret of each Certificate.',
  start,
  on: {
    REQUEST: ({ context: { io }, event }) =>
      io.reply(event.call, { status: 200, headers: { 'Content-Type': 'text/plain' }, body: 'ok' }),
    SIGTERM: exitCleanly,
    '*': work,
  },
});

export const certManagerProgram: Program = {
  name: 'cert-manager-controller',
  machine: certManagerMachine,
  init: ({ env }): CertManager => ({
    env,
    client: undefined,
    caches: informers.create(),
    queue: createWorkQueue('objects'),
    settling: new Map(),
    recorders: new Map(),
    keys: new Map(),
  }),
};

function start({ context: { me, io } }: Args): void {
  const found = inClusterConfig(io, me.env, 'cert-manager');
  if (!found.ok) {
    io.log(`error: error creating kubernetes client: ${found.error}`);
    io.exit(1);
    return;
  }
  me.client = createApiClient(found.config, 20, 50);
  for (const port of [9402, 9403]) io.listen(port);
  informers.start(me.caches, me.client, io);
}

function work({ context: { me, io }, event }: ActionArgs<CertManager, CertManagerEvent>): void {
  const { client, caches, queue } = me;
  if (client === undefined || handleApiClientEvent(client, io, event)) return;

  for (const recorder of me.recorders.values()) if (eventRecorderEvent(recorder, event)) return;
  if (event.type === WORK_DUE) add(queue, event.key);
  else
    informers.event(caches, client, io, event, (name, { type, object }) => {
      if (type !== 'deleted' && name !== 'secrets') add(queue, keyFor(name, object));
      // Secrets, issuers and requests can affect other objects.
      if (/^(secrets|issuers|clusterissuers|requests)$/.test(name)) addDependents(me, name, object);
      // An Ingress gets its Certificate back if that is changed or deleted.
      for (const owner of name === 'certificates' ? (object.metadata.ownerReferences ?? []) : [])
        if (owner.kind === 'Ingress') add(queue, `ingresses ${object.metadata.namespace}/${owner.name}`);
    });
  if (informers.synced(caches)) reconcileQueue(me, io, client);
}

const keyFor = (name: string, { metadata }: KubeObject) => `${name} ${metadata.namespace ?? ''}/${metadata.name}`;

function addDependents({ caches, queue }: CertManager, name: string, { metadata }: KubeObject): void {
  const isInScope = (other: KubeObject) => name === 'clusterissuers' || other.metadata.namespace === metadata.namespace;
  for (const kind of ['issuers', 'clusterissuers', 'requests', 'certificates'] as const)
    for (const object of caches[kind].objects.values())
      if (kind === 'clusterissuers' || isInScope(object)) add(queue, keyFor(kind, object));
}

function reconcileQueue(me: CertManager, io: Io, client: ApiClient): void {
  const { queue, caches, keys, settling } = me;
  const namespace = me.env['POD_NAMESPACE'] ?? 'cert-manager';
  const known = { caches, keys, namespace, nowMs: io.wallMs(), random: () => io.random() };
  for (let key = take(queue); key !== undefined; key = take(queue)) {
    const wait = (settling.get(key) ?? 0) - io.now;
    if (wait > 0) {
      done(queue, key);
      addAfter(queue, io, key, wait);
      continue;
    }
    settling.delete(key);
    const [name = '', objectKey = ''] = key.split(' ');
    const object = caches[name as keyof CertManagerCaches].objects.get(objectKey.replace(/^\//, ''));
    const steps = object === undefined ? [] : nextSteps(name, object, known);
    for (const step of steps)
      if (step.kind === 'later') addAfter(queue, io, key, step.delayMs * MILLISECOND);
      else runStep(me, io, client, step);
    done(queue, key);
    if (steps.every(({ kind }) => kind !== 'write')) continue;
    // Its change may allow the next step, so reconcile again.
    settling.set(key, io.now + SETTLE_US);
    addAfter(queue, io, key, SETTLE_US);
  }
}

function runStep(me: CertManager, io: Io, client: ApiClient, step: Exclude<IssuanceStep, { kind: 'later' }>): void {
  if (step.kind === 'write') {
    apiRequest(client, io, step.request, 'written');
    return;
  }
  const component = `cert-manager-${step.component}`;
  const recorder = me.recorders.get(component) ?? createEventRecorder(component);
  me.recorders.set(component, recorder);
  // The recorders count together, or their Events of one millisecond would get the same name.
  recorder.nextId = Math.max(...[...me.recorders.values()].map(({ nextId }) => nextId));
  recordEvent(recorder, client, io, referenceTo(step.about), step.type, step.reason, step.message);
}
