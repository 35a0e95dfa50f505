/**
 * kube-apiserver: reads flags and files, fills its watch cache from etcd, creates the objects every cluster has, then serves.
 * While etcd is unreachable it is not ready and writes fail; it keeps reconnecting. Models cmd/kube-apiserver and pkg/controlplane.
 */

import type { CancelledEvent, FileChangedEvent, RequestEvent, SignalEvent } from '../../kernel/events.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import type { HttpRequest } from '../api/http.ts';
import { klog } from '../client/klog.ts';
import { typeCheckPolicies } from './admit/policy-type-checks.ts';
import { check, receiveCheck } from './aggregate/api-service-availability.ts';
import { checkAggregatedApis, reviewApiServices } from './aggregate/api-service-registration.ts';
import { reviewDefinitions } from './convert/custom-resource-definitions.ts';
import { isBackendReply, isCheckReply, type ServerReply, type ServerStream } from './events.ts';
import { assignFreeSeats } from './fairness/flow-control.ts';
import { repairFlowDefaults } from './fairness/flow-defaults.ts';
import { reviewFlowSchemas } from './fairness/flow-review.ts';
import type { ApiServer, Server } from './memory.ts';
import {
  askProgress,
  backendReplied,
  backendStreamed,
  clientDisconnected,
  deleteChildren,
  etcdReplied,
  eventLeaseGranted,
  expireRequest,
  requestSelf,
  retryRequest,
  SELF,
  seatRequest,
  takeRequest,
} from './serving.ts';
import { reloadAccessFile } from './start/access-settings.ts';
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
import { readEtcd } from './store/etcd-connection.ts';
import { logUnreadable } from './store/unreadable.ts';
import { closeWatch, sendBookmarks, timeoutWatch } from './watch/watchers.ts';
import { reviewServiceRanges } from './write/service-range-review.ts';

type ServerEvent =
  | RequestEvent<HttpRequest>
  | CancelledEvent
  | ServerReply
  | ServerStream
  | FileChangedEvent
  | SignalEvent<'SIGTERM'>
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
        | 'FLOW_SCHEMAS'
        | 'FLOW_DEFAULTS'
        | 'ASK_PROGRESS'
        | 'CONFIGURED';
    }
  | { type: 'OWN_REQUEST'; http: HttpRequest }
  | { type: 'API_SERVICE'; name: string }
  | { type: 'SEATS'; level: string }
  | { type: 'SEAT'; request: number; isLate: boolean }
  | { type: 'WATCH_TIMEOUT'; call: CallId }
  | { type: 'RETRY_REQUEST' | 'CHILDREN' | 'DEADLINE'; request: number };

export const apiserverMachine = setup({
  types: {} as { context: Context<ApiServer, Io>; events: ServerEvent },
  actions: {
    configure: ({ context }) => {
      if (configure(context)) context.io.raise({ type: 'CONFIGURED' });
    },
    load: ({ context }) => load(context),
    exitWithoutEtcd: ({ context }) => {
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
    startPeriodicWork: ({ context }) => {
      identityTick(context);
      compactTick(context);
      checkAggregatedApis(context);
    },
    beginShutdown: ({ context: { me, io } }) => {
      me.terminating = true;
      klog(io, 'I', 'genericapiserver.go:560', '"[graceful-termination] shutdown event" name="ShutdownInitiated"');
    },
    finishShutdown: ({ context }) => {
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
  description: 'Serves the Kubernetes API, and is the only component that talks to etcd.',
  context: givenByKernel,
  initial: 'starting',
  on: {
    REQUEST: { actions: ({ context, event }) => takeRequest(context, event) },
    CANCELLED: { actions: ({ context, event }) => clientDisconnected(context, event.call) },
    REPLY: { actions: ({ context, event }) => replied(context, event) },
    STREAM: { actions: ({ context, event }) => streamed(context, event) },
    FILE_CHANGED: { actions: ({ context, event }) => reloadFile(context, event.path) },
    REWATCH: { actions: ({ context }) => openEtcdWatch(context) },
    LOAD: { actions: 'load' },
    BOOTSTRAP: { actions: 'bootstrap' },
    IDENTITY_TICK: { actions: ({ context }) => identityTick(context) },
    COMPACT_TICK: { actions: ({ context }) => compactTick(context) },
    ENCRYPTION_TICK: { actions: ({ context }) => reloadEncryption(context) },
    UNREADABLE: { actions: ({ context }) => logUnreadable(context) },
    MASTERS_CHANGED: { actions: ({ context }) => reconcileEndpoints(context) },
    BOOKMARKS: { actions: ({ context }) => sendBookmarks(context) },
    OWN_REQUEST: { actions: ({ context, event }) => requestSelf(context, event.http, SELF) },
    API_SERVICES: { actions: ({ context }) => reviewApiServices(context) },
    API_SERVICE: { actions: ({ context, event }) => check(context, event.name) },
    SEATS: { actions: ({ context, event }) => assignFreeSeats(context, event.level) },
    SEAT: { actions: ({ context, event }) => seatRequest(context, event.request, event.isLate) },
    DEFINITIONS: { actions: ({ context }) => reviewDefinitions(context) },
    SERVICE_RANGES: { actions: ({ context }) => reviewServiceRanges(context) },
    POLICIES: { actions: ({ context }) => typeCheckPolicies(context) },
    FLOW_SCHEMAS: { actions: ({ context }) => reviewFlowSchemas(context) },
    FLOW_DEFAULTS: { actions: ({ context }) => repairFlowDefaults(context) },
    DEADLINE: { actions: ({ context, event }) => expireRequest(context, event.request) },
    ASK_PROGRESS: { actions: ({ context }) => askProgress(context) },
    WATCH_TIMEOUT: { actions: ({ context, event }) => timeoutWatch(context, event.call) },
    RETRY_REQUEST: { actions: ({ context, event }) => retryRequest(context, event.request) },
    CHILDREN: { actions: ({ context, event }) => deleteChildren(context, event.request) },
    SIGTERM: '.shuttingDown',
  },
  states: {
    starting: {
      description: 'Reads its flags, certificates and configuration files.',
      entry: 'configure',
      on: { CONFIGURED: 'waitingForEtcd', FILE_CHANGED: {} },
    },
    waitingForEtcd: {
      description: 'Loads everything below /registry/ into the watch cache, and exits if etcd does not answer in time.',
      entry: 'load',
      on: { LOADED: 'bootstrapping', FILE_CHANGED: { actions: ({ context }) => rereadCertificates(context) } },
      after: { etcdPatience: { actions: 'exitWithoutEtcd' } },
    },
    bootstrapping: {
      description: 'Serves already, while it creates the default roles, namespaces and priority classes.',
      entry: ['listen', 'bootstrap'],
      on: { BOOTSTRAPPED: 'ready' },
      exit: 'startPeriodicWork',
    },
    ready: {
      description: 'Serves requests and watches.',
      on: { ETCD_LOST: 'storageUnavailable' },
    },
    storageUnavailable: {
      description: 'Cannot reach etcd, so /readyz and writes fail, and reads come from an ageing cache.',
      on: { ETCD_BACK: 'ready' },
    },
    shuttingDown: {
      description:
        'Reports that it is not ready, keeps serving for the shutdown delay, then closes its watches and exits.',
      entry: 'beginShutdown',
      on: { SIGTERM: {} },
      after: { shutdownDelay: { actions: 'finishShutdown' } },
    },
  },
});

function reloadFile(server: Server, path: string): undefined {
  if (!reloadAccessFile(server, path)) reloadCredentials(server);
}

function replied(server: Server, event: ServerReply): undefined {
  if (isBackendReply(event)) return backendReplied(server, event);
  if (isCheckReply(event)) return receiveCheck(server, event);
  const { tag } = event;
  switch (tag?.kind) {
    case 'request':
      return etcdReplied(server, tag, event);
    case 'load':
      return receiveObjects(server, event);
    case 'watch': {
      const reply = readEtcd(server, event);
      if (event.call !== server.me.etcd.watchCall) return;
      return etcdWatchFailed(server, reply.ok ? 'etcdserver: watch canceled' : reply.message);
    }
    case 'identity':
      return identityAnswered(server, tag.what, event);
    case 'hook':
      return tag.what === 'event-lease' ? eventLeaseGranted(server, event) : bootstrapAnswered(server, event);
    case 'progress':
      readEtcd(server, event);
  }
}

function streamed(server: Server, event: ServerStream): undefined {
  if (backendStreamed(server, event)) return;
  if (event.call === server.me.etcd.watchCall) applyWatchResponse(server, event.item);
}
