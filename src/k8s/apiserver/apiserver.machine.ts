/**
 * kube-apiserver: reads flags and files, fills its watch cache from etcd, creates the objects every cluster has, then serves.
 * While etcd is unreachable it is not ready and writes fail; it keeps reconnecting. Models cmd/kube-apiserver and pkg/controlplane of Kubernetes v1.36.
 */

import type { CallId, Io } from '../../kernel/io.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import type { WatchResponse } from '../api/protocols/etcd.ts';
import { klog } from '../client/klog.ts';
import { typeCheckPolicies } from './admit/policy-type-checks.ts';
import { type CheckTag, check, receiveCheck } from './aggregate/api-service-availability.ts';
import { checkAggregatedApis, reviewApiServices } from './aggregate/api-service-registration.ts';
import { reviewDefinitions } from './convert/custom-resource-definitions.ts';
import { assignFreeSeats } from './fairness/flow-control.ts';
import type { ApiServer, Server } from './memory.ts';
import {
  askProgress,
  backendReplied,
  backendStreamed,
  clientDisconnected,
  deleteChildren,
  eventLeaseGranted,
  retryRequest,
  seatRequest,
  takeRequest,
} from './serving.ts';
import { bootstrap, bootstrapAnswered } from './start/bootstrap.ts';
import {
  compactTick,
  identityAnswered,
  identityTick,
  reconcileEndpoints,
  removeMasterLease,
} from './start/server-leases.ts';
import {
  applyWatchResponse,
  configure,
  ETCD_PATIENCE_MS,
  etcdWatchFailed,
  load,
  openEtcdWatch,
  receiveObjects,
  reloadCredentials,
  reloadEncryption,
  rereadCertificates,
  serve,
} from './start/startup.ts';
import { type EtcdTag, readEtcd } from './store/etcd-connection.ts';
import { logUnreadable } from './store/unreadable.ts';
import { closeWatch, sendBookmarks, timeoutWatch } from './watch/watchers.ts';
import { reviewServiceRanges } from './write/service-range-review.ts';

type ServerEvent =
  | { type: 'REQUEST'; call: CallId; body: unknown; fromIp: string; clientCertificate?: string }
  | { type: 'CANCELLED'; call: CallId }
  | (KernelEvent & { type: 'REPLY' })
  | (KernelEvent & { type: 'STREAM' })
  | { type: 'FILE_CHANGED'; path: string }
  | { type: 'SIGTERM' }
  | { type: 'LOAD' | 'LOADED' | 'REWATCH' | 'ETCD_LOST' | 'ETCD_BACK' | 'BOOTSTRAP' | 'BOOTSTRAPPED' }
  | {
      type:
        | 'IDENTITY_TICK'
        | 'COMPACT_TICK'
        | 'ENCRYPTION_TICK'
        | 'UNREADABLE'
        | 'MASTERS_CHANGED'
        | 'BOOKMARKS'
        | 'DEFINITIONS'
        | 'API_SERVICES'
        | 'SERVICE_RANGES'
        | 'POLICIES'
        | 'ASK_PROGRESS'
        | 'CONFIGURED';
    }
  | { type: 'API_SERVICE'; name: string }
  | { type: 'SEATS'; level: string }
  | { type: 'SEAT'; request: number; isLate: boolean }
  | { type: 'WATCH_TIMEOUT'; call: CallId }
  | { type: 'RETRY_REQUEST' | 'CHILDREN'; request: number };

export const apiserverMachine = setup({
  types: {} as { context: Context<ApiServer, Io>; events: ServerEvent },
  actions: {
    configure: ({ context }) => {
      if (configure(context)) context.io.raise({ type: 'CONFIGURED' });
    },
    load: ({ context }) => load(context),
    giveUp: ({ context }) => {
      klog(
        context.io,
        'F',
        'instance.go:233',
        'Error creating leases: error creating storage factory: context deadline exceeded',
      );
      context.io.exit(255);
    },
    bootstrap: ({ context }) => {
      if (bootstrap(context)) context.io.raise({ type: 'BOOTSTRAPPED' });
    },
    listen: ({ context }) => {
      if (!serve(context)) return;
      klog(context.io, 'I', 'secure_serving.go:211', `Serving securely on [::]:${context.me.options.securePort}`);
    },
    startDuties: ({ context }) => {
      identityTick(context);
      compactTick(context);
      checkAggregatedApis(context);
    },
    stopListening: ({ context: { me, io } }) => {
      me.terminating = true;
      klog(io, 'I', 'genericapiserver.go:560', '"[graceful-termination] shutdown event" name="ShutdownInitiated"');
    },
    closeDown: ({ context }) => {
      const { me, io } = context;
      removeMasterLease(context);
      io.unlisten(me.options.securePort);
      for (const call of [...me.watchers.keys()]) closeWatch(context, call, true);
      io.exit(0);
    },
  },
  delays: {
    etcdPatience: ETCD_PATIENCE_MS,
    shutdownDelay: ({ context }) => context.me.options.shutdownDelayMs,
  },
}).createMachine({
  id: 'kube-apiserver',
  context: givenByKernel,
  initial: 'starting',
  on: {
    REQUEST: { actions: ({ context, event }) => takeRequest(context, event) },
    CANCELLED: { actions: ({ context, event }) => clientDisconnected(context, event.call) },
    REPLY: { actions: ({ context, event }) => replied(context, event) },
    STREAM: { actions: ({ context, event }) => streamed(context, event) },
    FILE_CHANGED: { actions: ({ context }) => reloadCredentials(context) },
    REWATCH: { actions: ({ context }) => openEtcdWatch(context) },
    LOAD: { actions: 'load' },
    BOOTSTRAP: { actions: 'bootstrap' },
    IDENTITY_TICK: { actions: ({ context }) => identityTick(context) },
    COMPACT_TICK: { actions: ({ context }) => compactTick(context) },
    ENCRYPTION_TICK: { actions: ({ context }) => reloadEncryption(context) },
    UNREADABLE: { actions: ({ context }) => logUnreadable(context) },
    MASTERS_CHANGED: { actions: ({ context }) => reconcileEndpoints(context) },
    BOOKMARKS: { actions: ({ context }) => sendBookmarks(context) },
    API_SERVICES: { actions: ({ context }) => reviewApiServices(context) },
    API_SERVICE: { actions: ({ context, event }) => check(context, event.name) },
    SEATS: { actions: ({ context, event }) => assignFreeSeats(context, event.level) },
    SEAT: { actions: ({ context, event }) => seatRequest(context, event.request, event.isLate) },
    DEFINITIONS: { actions: ({ context }) => reviewDefinitions(context) },
    SERVICE_RANGES: { actions: ({ context }) => reviewServiceRanges(context) },
    POLICIES: { actions: ({ context }) => typeCheckPolicies(context) },
    ASK_PROGRESS: { actions: ({ context }) => askProgress(context) },
    WATCH_TIMEOUT: { actions: ({ context, event }) => timeoutWatch(context, event.call) },
    RETRY_REQUEST: { actions: ({ context, event }) => retryRequest(context, event.request) },
    CHILDREN: { actions: ({ context, event }) => deleteChildren(context, event.request) },
    SIGTERM: '.shuttingDown',
  },
  states: {
    /** Reading flags and files. */
    starting: { entry: 'configure', on: { CONFIGURED: 'waitingForEtcd', FILE_CHANGED: {} } },
    /** Loading everything below /registry/ into the watch cache. */
    waitingForEtcd: {
      entry: 'load',
      on: { LOADED: 'bootstrapping', FILE_CHANGED: { actions: ({ context }) => rereadCertificates(context) } },
      after: { etcdPatience: { actions: 'giveUp' } },
    },
    /** Serving already, but bootstrap roles, namespaces and priority classes may still be missing. */
    bootstrapping: { entry: ['listen', 'bootstrap'], on: { BOOTSTRAPPED: 'ready' }, exit: 'startDuties' },
    ready: { on: { ETCD_LOST: 'storageUnavailable' } },
    /** etcd is unreachable: /readyz and writes fail, reads come from an ageing cache. */
    storageUnavailable: { on: { ETCD_BACK: 'ready' } },
    shuttingDown: { entry: 'stopListening', on: { SIGTERM: {} }, after: { shutdownDelay: { actions: 'closeDown' } } },
  },
});

function replied(server: Server, event: KernelEvent): undefined {
  if (backendReplied(server, event)) return;
  const tag = event['tag'] as EtcdTag | CheckTag | undefined;
  switch (tag?.for) {
    case 'api-service':
      return receiveCheck(server, event);
    case 'load':
      return receiveObjects(server, event);
    case 'watch': {
      const reply = readEtcd(server, event);
      if (event['call'] !== server.me.etcd.watchCall) return;
      return etcdWatchFailed(server, reply.ok ? 'etcdserver: watch canceled' : reply.message);
    }
    case 'identity':
      return identityAnswered(server, event);
    case 'hook':
      return tag.what === 'event-lease' ? eventLeaseGranted(server, event) : bootstrapAnswered(server, event);
    case 'progress':
      readEtcd(server, event);
  }
}

function streamed(server: Server, event: KernelEvent): undefined {
  if (backendStreamed(server, event)) return;
  if (event['call'] === server.me.etcd.watchCall) applyWatchResponse(server, event['item'] as WatchResponse);
}
