/**
 * The processing of one API request: authentication, authorization, admission, validation, storage.
 * Models the handler chain of staging/src/k8s.io/apiserver (pkg/server/config.go DefaultBuildHandlerChain, pkg/endpoints/handlers).
 */
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import { internalError, unauthorized } from '../api/status.ts';
import type { Status } from '../api/types.ts';
import { admissionOf } from './admit/admission.ts';
import { quotaAnswered } from './admit/resource-quota.ts';
import { type HookTag, webhookAnswered } from './admit/webhooks.ts';
import { answerUnserved } from './aggregate/aggregation-proxy.ts';
import {
  auditDecision,
  auditImpersonation,
  auditReceived,
  auditStreaming,
  auditUnauthenticated,
} from './audit/audit.ts';
import { authenticate, logRefusal } from './authenticate/authentication.ts';
import { impersonate } from './authenticate/impersonation.ts';
import { authorize, forbiddenStatus } from './authorize/authorization.ts';
import { type ConversionTag, conversionAnswered } from './convert/conversion.ts';
import { answerNonResource } from './discover/discovery.ts';
import { seated, takeSeat } from './fairness/flow-control.ts';
import type { ApiRequest, Server } from './memory.ts';
import { connect, connectAnswered } from './proxy/connect-admission.ts';
import { type KubeletTag, kubeletAnswered } from './proxy/kubelet-proxy.ts';
import { type ComponentTag, componentAnswered } from './read/component-status.ts';
import { listRead, objectRead, read, readConverted, readFresh, revisionRead } from './read/reads.ts';
import { wrongTableOptions } from './read/tables.ts';
import { isProxied, isRead, kindOf, refuse } from './request.ts';
import { wrongHead, wrongTimeout } from './request-checks.ts';
import { isServed } from './resources.ts';
import { type EtcdAnswer, etcdFailure } from './store/etcd-connection.ts';
import { answerConverted, store, stored } from './store/storing.ts';
import type { Wait } from './wait.ts';
import { childDeleted } from './write/deletion.ts';
import { budgetCharged, budgetsRead } from './write/eviction.ts';
import { admit, noteAdmission, reread, validate, webhooksAnswered } from './write/writes.ts';

export interface RequestContext {
  readonly server: Server;
  readonly request: ApiRequest;
  /** Sends the answer to the client, or to the server itself for its own requests. */
  readonly respond: (server: Server, request: ApiRequest) => void;
}

export type RequestEvent =
  | { type: 'ETCD'; reply: EtcdAnswer }
  | { type: 'KUBELET'; tag: KubeletTag; ok: boolean; body: unknown }
  | { type: 'COMPONENT'; tag: ComponentTag; ok: boolean; body: unknown }
  | { type: 'WEBHOOK'; tag: HookTag; ok: boolean; body: unknown }
  | { type: 'FRESH'; revision: number }
  | { type: 'RETRY' }
  | { type: 'SEAT'; isLate: boolean }
  | { type: 'LEASE'; reply: EtcdAnswer }
  | { type: 'CONVERSION'; tag: ConversionTag; ok: boolean; body: unknown }
  | { type: 'CHILD'; reply: unknown };

const answered = { target: 'responding', guard: 'answered' } as const;
const admitted = { target: 'storing', guard: 'goesOn', actions: 'noteAdmission' } as const;

/** Transitions to the states in which a request waits. */
function waits<State extends Wait['state']>(...states: State[]) {
  return states.map((target) => ({ target, guard: { type: 'waits', params: target } }) as const);
}

export const requestMachine = setup({
  types: {} as { context: RequestContext; events: RequestEvent },
  guards: {
    answered: ({ context }) => context.request.answer !== undefined,
    waits: ({ context }, state: Wait['state']) => context.request.wait?.state === state,
    goesOn: ({ context }) => context.request.wait === undefined,
    reads: ({ context: { server, request } }) =>
      isRead(request) || !isServed(server.me, request.attributes.group, request.attributes.version),
  },
  actions: {
    authenticate: ({ context }) => authenticateRequest(context.server, context.request),
    authorize: ({ context }) => authorizeRequest(context.server, context.request),
    read: ({ context: { server, request } }) => {
      if (request.attributes.path !== '') answerNonResource(server, request);
      else if (!isServed(server.me, request.attributes.group, request.attributes.version))
        answerUnserved(server, request, request.attributes.group, request.attributes.version);
      else if (isProxied(request.attributes)) connect(server, request);
      else read(server, request);
    },
    admit: ({ context: { server, request } }) => {
      if (request.answer === undefined) admit(server, request);
    },
    validate: ({ context }) => validate(context.server, context.request),
    noteAdmission: ({ context }) => noteAdmission(context.server, context.request),
    store: ({ context: { server, request } }) => {
      if (request.answer === undefined) store(server, request);
    },
    respond: ({ context }) => context.respond(context.server, context.request),
  },
}).createMachine({
  id: 'request',
  context: givenByKernel,
  initial: 'authenticating',
  states: {
    authenticating: { entry: 'authenticate', always: [answered, ...waits('queued'), 'authorizing'] },
    /** Waiting for a seat in its priority level. */
    queued: {
      on: { SEAT: { actions: ({ context, event }) => seated(context.request, event.isLate) } },
      always: [answered, { target: 'authorizing', guard: 'goesOn' }],
    },
    authorizing: { entry: 'authorize', always: [answered, { target: 'reading', guard: 'reads' }, 'admitting'] },

    /** get, list, watch, and requests answered by kubelets or aggregated APIs. */
    reading: {
      entry: 'read',
      always: [
        answered,
        ...waits('readingObject', 'readingRevision', 'readingList', 'waitingForCache', 'convertingObject'),
        ...waits('convertingList', 'probingComponents', 'consultingWebhooks', 'proxying', 'streaming'),
      ],
    },
    readingObject: {
      on: { ETCD: { actions: ({ context, event }) => objectRead(context.server, context.request, event.reply) } },
      always: [answered, ...waits('convertingObject')],
    },
    readingRevision: {
      on: { ETCD: { actions: ({ context, event }) => revisionRead(context.server, context.request, event.reply) } },
      always: [answered, ...waits('waitingForCache', 'convertingList', 'streaming')],
    },
    waitingForCache: {
      on: { FRESH: { actions: ({ context, event }) => readFresh(context.server, context.request, event.revision) } },
      always: [answered, ...waits('convertingObject', 'convertingList', 'streaming')],
    },
    readingList: {
      on: { ETCD: { actions: ({ context, event }) => listRead(context.server, context.request, event.reply) } },
      always: [answered, ...waits('convertingList')],
    },
    convertingObject: { on: { CONVERSION: { actions: [converted, showConverted] } }, always: answered },
    convertingList: { on: { CONVERSION: { actions: [converted, showConverted] } }, always: answered },
    probingComponents: {
      on: {
        COMPONENT: {
          actions: ({ context: { server, request }, event }) => {
            const kind = kindOf(server, request);
            if (kind !== undefined) componentAnswered(server, request, kind, event.tag, event.ok, event.body);
          },
        },
      },
      always: answered,
    },
    consultingWebhooks: {
      on: {
        WEBHOOK: {
          actions: ({ context: { server, request }, event }) =>
            connectAnswered(server, request, event.tag, event.ok, event.body),
        },
      },
      always: [answered, ...waits('proxying')],
    },
    proxying: {
      on: {
        KUBELET: { actions: ({ context, event }) => kubeletAnswered(context.request, event.tag, event.ok, event.body) },
      },
      always: answered,
    },
    /** An open watch. */
    streaming: { entry: ({ context }) => auditStreaming(context.server, context.request) },

    /** Builds the object to store and runs mutating plugins and webhooks on it. */
    admitting: {
      entry: 'admit',
      always: [
        answered,
        ...waits('rereading', 'convertingExisting', 'readingBudgets', 'chargingBudget', 'deletingCollection'),
        ...waits('waitingToRetry', 'mutatingByWebhooks'),
        'validating',
      ],
    },
    rereading: {
      on: { ETCD: { target: 'admitting', actions: ({ context, event }) => reread(context.request, event.reply) } },
    },
    convertingExisting: { on: { CONVERSION: { target: 'admitting', actions: converted } } },
    readingBudgets: {
      on: { ETCD: { target: 'admitting', actions: ({ context, event }) => budgetsRead(context.request, event.reply) } },
    },
    chargingBudget: {
      on: {
        ETCD: { target: 'admitting', actions: ({ context, event }) => budgetCharged(context.request, event.reply) },
      },
    },
    deletingCollection: {
      on: { CHILD: { actions: ({ context, event }) => childDeleted(context.server, context.request, event.reply) } },
      always: answered,
    },
    waitingToRetry: { on: { RETRY: 'admitting' } },
    mutatingByWebhooks: {
      on: { WEBHOOK: { actions: hooked } },
      always: [answered, { target: 'validating', guard: 'goesOn' }],
    },

    /** Runs the kind's create or update strategy, validation, validating plugins and webhooks, and quotas. */
    validating: {
      entry: 'validate',
      always: [answered, ...waits('rereading', 'waitingToRetry', 'validatingByWebhooks', 'chargingQuotas'), admitted],
    },
    validatingByWebhooks: {
      on: { WEBHOOK: { actions: hooked } },
      always: [answered, ...waits('chargingQuotas'), admitted],
    },
    chargingQuotas: {
      on: { ETCD: { actions: ({ context, event }) => quotaAnswered(context.server, context.request, event.reply) } },
      always: [answered, admitted],
    },

    /** Writes in one transaction that fails if the object has changed since it was read. */
    storing: {
      entry: 'store',
      always: [answered, ...waits('convertingForStorage', 'grantingLease', 'writing', 'convertingAnswer')],
    },
    convertingForStorage: { on: { CONVERSION: { target: 'storing', actions: converted } } },
    grantingLease: {
      on: {
        LEASE: {
          target: 'storing',
          actions: ({ context, event }) => {
            if (!event.reply.ok) context.request.answer = etcdFailure(event.reply);
          },
        },
      },
    },
    writing: {
      on: { ETCD: { actions: ({ context, event }) => stored(context.server, context.request, event.reply) } },
      always: [answered, ...waits('convertingAnswer'), { target: 'admitting', guard: 'goesOn' }],
    },
    convertingAnswer: {
      on: {
        CONVERSION: {
          actions: [converted, ({ context }) => answerConverted(context.server, context.request)],
        },
      },
      always: answered,
    },

    responding: { entry: 'respond' },
  },
});

function converted({ context, event }: Happening<'CONVERSION'>): void {
  conversionAnswered(context.server, context.request, event.tag, event.ok, event.body);
}

function showConverted({ context }: { context: RequestContext }): void {
  readConverted(context.server, context.request);
}

function hooked({ context: { server, request }, event }: Happening<'WEBHOOK'>): void {
  if (request.change === undefined) return;
  webhookAnswered(server, request, admissionOf(server, request, request.change), event.tag, event.ok, event.body);
  webhooksAnswered(server, request);
}

interface Happening<Type extends RequestEvent['type']> {
  context: RequestContext;
  event: Extract<RequestEvent, { type: Type }>;
}

function authenticateRequest(server: Server, request: ApiRequest): undefined {
  // Requests of the server itself already have a user.
  if (request.call < 0) return;
  const { http } = request;
  const wrong = wrongTimeout(request);
  if (wrong !== undefined) return refuse(request, wrong);
  const result = authenticate(server, request.certificate, http.token, http.path);
  if (!result.ok) {
    logRefusal(server, result.errors);
    refuse(request, unauthorized());
    auditUnauthenticated(server, request);
    return;
  }
  request.attributes = { ...request.attributes, user: result.user };
  if (!auditReceived(server, request)) refuse(request, internalError('failed to store audit event'));
  else takeSeat(server, request);
}

function authorizeRequest(server: Server, request: ApiRequest): undefined {
  if (request.call < 0) return;
  const wanted = request.http.impersonate;
  if (wanted !== undefined) {
    const other = impersonate(server.me, wanted, request.attributes);
    if ('refusal' in other) return deny(request, other.refusal);
    request.attributes = { ...request.attributes, user: other.user };
    auditImpersonation(request, other.constraint);
  }
  const decision = authorize(server.me, request.attributes);
  auditDecision(request, decision.allowed, decision.reason);
  if (decision.allowed) {
    const problem = wrongHead(request) ?? request.http.problem ?? wrongTableOptions(request.http);
    if (problem !== undefined) refuse(request, problem);
    return;
  }
  const status = forbiddenStatus(request.attributes, decision.reason);
  server.io.note(`denied by ${server.me.options.authorizationModes.join(',')}: ${status.message}`);
  deny(request, status);
}

/** The message repeats parts of the path, so browsers must not take it for HTML. */
function deny(request: ApiRequest, status: Status): undefined {
  request.answer = { status: status.code, body: status, headers: { 'x-content-type-options': 'nosniff' } };
}
