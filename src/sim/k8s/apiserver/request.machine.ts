/**
 * The processing of one API request: authentication, authorization, admission, validation, storage.
 * Models the handler chain of staging/src/k8s.io/apiserver (pkg/server/config.go DefaultBuildHandlerChain, pkg/endpoints/handlers).
 */
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import { notSimulated, unauthorized } from '../api/status.ts';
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
  refuseUnaudited,
} from './audit/audit.ts';
import { authenticate, logRefusal } from './authenticate/authentication.ts';
import { impersonate } from './authenticate/impersonation.ts';
import { authorize, refusalOf } from './authorize/authorization.ts';
import { type ConversionTag, conversionAnswered } from './convert/conversion.ts';
import { answerNonResource } from './discover/discovery.ts';
import { seated, takeSeat } from './fairness/flow-control.ts';
import type { Checker } from './gates.ts';
import type { ApiRequest, Server } from './memory.ts';
import { connect, connectAnswered } from './proxy/connect-admission.ts';
import { type KubeletTag, kubeletAnswered } from './proxy/kubelet-proxy.ts';
import { type ComponentTag, componentAnswered } from './read/component-status.ts';
import { listRead, objectRead, read, readConverted, readFresh, revisionRead } from './read/reads.ts';
import { wrongTableOptions } from './read/tables.ts';
import { isProxied, isRead, kindOf, refuse, refuseAt } from './request.ts';
import { wrongHead, wrongName, wrongTimeout } from './request-checks.ts';
import { isServed } from './resources.ts';
import { type EtcdAnswer, etcdFailure } from './store/etcd-connection.ts';
import { answerConverted, store, stored } from './store/storing.ts';
import type { Wait } from './wait.ts';
import { childDeleted } from './write/deletion.ts';
import { budgetCharged, budgetsRead } from './write/eviction.ts';
import { postedAnswered } from './write/posted-objects.ts';
import { admit, noteAdmission, reread, validate, webhooksAnswered } from './write/writes.ts';

export interface RequestContext {
  readonly server: Server;
  readonly request: ApiRequest;
  /** Sends the answer to the client, or to the server itself for its own requests. */
  readonly respond: (server: Server, request: ApiRequest) => void;
}

export type RequestStepEvent =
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

const FAIRNESS: Checker = Object.freeze({ kind: 'fairness', name: 'API Priority and Fairness' });

const answered = { target: 'responding', guard: 'answered' } as const;
const admitted = { target: 'storing', guard: 'waitsForNothing', actions: 'noteAdmission' } as const;

/** Transitions to the states in which a request waits. */
function waits<State extends Wait['state']>(...states: State[]) {
  return states.map((target) => ({ target, guard: { type: 'waits', params: target } }) as const);
}

export const requestMachine = setup({
  types: {} as { context: RequestContext; events: RequestStepEvent },
  guards: {
    answered: ({ context }) => context.request.answer !== undefined,
    waits: ({ context }, state: Wait['state']) => context.request.wait?.state === state,
    waitsForNothing: ({ context }) => context.request.wait === undefined,
    reads: ({ context: { server, request } }) =>
      isRead(request) || !isServed(server.me, request.attributes.group, request.attributes.version),
  },
  actions: {
    authenticate: ({ context }) => authenticateRequest(context.server, context.request),
    authorize: ({ context }) => authorizeRequest(context.server, context.request),
    read: ({ context: { server, request } }) => {
      request.gate = 'handler';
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
  description:
    'One request on its way through the API server: authentication, authorization, admission, validation and storage.',
  context: givenByKernel,
  initial: 'authenticating',
  states: {
    authenticating: {
      description: 'Identifies the user by client certificate or token, and asks for a seat in its priority level.',
      entry: 'authenticate',
      always: [answered, ...waits('queued'), 'authorizing'],
    },
    queued: {
      description: 'Waits for a free seat in its priority level.',
      on: { SEAT: { actions: ({ context, event }) => seated(context.request, event.isLate) } },
      always: [answered, { target: 'authorizing', guard: 'waitsForNothing' }],
    },
    authorizing: {
      description: 'Applies impersonation, then asks the authorizers whether the user may do this.',
      entry: 'authorize',
      always: [answered, { target: 'reading', guard: 'reads' }, 'admitting'],
    },

    reading: {
      description: 'Starts a get, a list, a watch, or a request that another server answers.',
      entry: 'read',
      always: [
        answered,
        ...waits('readingObject', 'readingRevision', 'readingList', 'waitingForCache', 'convertingObject'),
        ...waits('convertingList', 'probingComponents', 'consultingWebhooks', 'proxying', 'streaming'),
      ],
    },
    readingObject: {
      description: 'Waits for one object from etcd.',
      on: { ETCD: { actions: ({ context, event }) => objectRead(context.server, context.request, event.reply) } },
      always: [answered, ...waits('convertingObject')],
    },
    readingRevision: {
      description: 'Asks etcd for its current revision, so that the watch cache can give a consistent answer.',
      on: { ETCD: { actions: ({ context, event }) => revisionRead(context.server, context.request, event.reply) } },
      always: [answered, ...waits('waitingForCache', 'convertingList', 'streaming')],
    },
    waitingForCache: {
      description: 'Waits until the watch cache has reached the required revision.',
      on: { FRESH: { actions: ({ context, event }) => readFresh(context.server, context.request, event.revision) } },
      always: [answered, ...waits('convertingObject', 'convertingList', 'streaming')],
    },
    readingList: {
      description: 'Waits for a list from etcd.',
      on: { ETCD: { actions: ({ context, event }) => listRead(context.server, context.request, event.reply) } },
      always: [answered, ...waits('convertingList')],
    },
    convertingObject: {
      description: 'Waits for a conversion webhook to convert the object that was read.',
      on: { CONVERSION: { actions: [converted, continueRead] } },
      always: answered,
    },
    convertingList: {
      description: 'Waits for a conversion webhook to convert the objects of the list.',
      on: { CONVERSION: { actions: [converted, continueRead] } },
      always: answered,
    },
    probingComponents: {
      description: 'Waits for the health ports of the scheduler and the controller manager.',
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
      description: 'Waits for the admission webhooks that review a connection such as exec.',
      on: {
        WEBHOOK: {
          actions: ({ context: { server, request }, event }) =>
            connectAnswered(server, request, event.tag, event.ok, event.body),
        },
      },
      always: [answered, ...waits('proxying')],
    },
    proxying: {
      description: 'Relays the request to a kubelet, a pod or an aggregated API.',
      on: {
        KUBELET: {
          actions: ({ context, event }) =>
            kubeletAnswered(context.server, context.request, event.tag, event.ok, event.body),
        },
      },
      always: answered,
    },
    streaming: {
      description: 'Has become an open watch, which the watch cache serves from now on.',
      entry: ({ context }) => auditStreaming(context.server, context.request),
    },

    admitting: {
      description: 'Builds the object to store, and runs the mutating admission plugins on it.',
      entry: 'admit',
      always: [
        answered,
        ...waits('rereading', 'convertingExisting', 'readingBudgets', 'chargingBudget', 'deletingCollection'),
        ...waits('reviewingPosted', 'waitingToRetry', 'mutatingByWebhooks'),
        'validating',
      ],
    },
    rereading: {
      description: 'Reads the object from etcd, because the request would fail with the cached one.',
      on: { ETCD: { target: 'admitting', actions: ({ context, event }) => reread(context.request, event.reply) } },
    },
    convertingExisting: {
      description: 'Waits for a conversion webhook to convert the stored object.',
      on: { CONVERSION: { target: 'admitting', actions: converted } },
    },
    reviewingPosted: {
      description: 'Waits for the admission webhooks that review a Binding, an Eviction or a TokenRequest.',
      on: {
        WEBHOOK: {
          actions: ({ context: { server, request }, event }) =>
            postedAnswered(server, request, event.tag, event.ok, event.body),
        },
      },
      always: [answered, { target: 'admitting', guard: 'waitsForNothing' }],
    },
    readingBudgets: {
      description: 'Reads the PodDisruptionBudgets that may forbid an eviction.',
      on: { ETCD: { target: 'admitting', actions: ({ context, event }) => budgetsRead(context.request, event.reply) } },
    },
    chargingBudget: {
      description: 'Records the eviction in the PodDisruptionBudget.',
      on: {
        ETCD: { target: 'admitting', actions: ({ context, event }) => budgetCharged(context.request, event.reply) },
      },
    },
    deletingCollection: {
      description: 'Waits until each object of the collection is deleted by a request of its own.',
      on: { CHILD: { actions: ({ context, event }) => childDeleted(context.server, context.request, event.reply) } },
      always: answered,
    },
    waitingToRetry: {
      description: 'Waits briefly for an object that admission needs, such as a ServiceAccount.',
      on: { RETRY: 'admitting' },
    },
    mutatingByWebhooks: {
      description: 'Calls the mutating admission webhooks one after another.',
      on: { WEBHOOK: { actions: passWebhookReply } },
      always: [answered, { target: 'validating', guard: 'waitsForNothing' }],
    },

    validating: {
      description:
        "Applies the kind's create or update strategy, validates the object, and runs the validating admission plugins.",
      entry: 'validate',
      always: [answered, ...waits('rereading', 'waitingToRetry', 'validatingByWebhooks', 'chargingQuotas'), admitted],
    },
    validatingByWebhooks: {
      description: 'Waits for the validating admission webhooks.',
      on: { WEBHOOK: { actions: passWebhookReply } },
      always: [answered, ...waits('chargingQuotas'), admitted],
    },
    chargingQuotas: {
      description: 'Records the new usage in the ResourceQuotas of the namespace.',
      on: { ETCD: { actions: ({ context, event }) => quotaAnswered(context.server, context.request, event.reply) } },
      always: [answered, admitted],
    },

    storing: {
      description: 'Prepares a transaction that fails if the object has changed since it was read.',
      entry: 'store',
      always: [answered, ...waits('convertingForStorage', 'grantingLease', 'writing', 'convertingAnswer')],
    },
    convertingForStorage: {
      description: 'Waits for a conversion webhook to convert the object to its storage version.',
      on: { CONVERSION: { target: 'storing', actions: converted } },
    },
    grantingLease: {
      description: 'Waits for the etcd lease that makes an Event expire.',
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
      description: 'Waits for the etcd transaction, and starts again from admission after a conflict.',
      on: { ETCD: { actions: ({ context, event }) => stored(context.server, context.request, event.reply) } },
      always: [answered, ...waits('convertingAnswer'), { target: 'admitting', guard: 'waitsForNothing' }],
    },
    convertingAnswer: {
      description: "Waits for a conversion webhook to convert the stored object to the client's version.",
      on: {
        CONVERSION: {
          actions: [converted, ({ context }) => answerConverted(context.server, context.request)],
        },
      },
      always: answered,
    },

    responding: {
      description: 'Writes the audit log and sends the response.',
      entry: 'respond',
    },
  },
});

function converted({ context, event }: RequestArgs<'CONVERSION'>): void {
  conversionAnswered(context.server, context.request, event.tag, event.ok, event.body);
}

function continueRead({ context }: { context: RequestContext }): void {
  readConverted(context.server, context.request);
}

function passWebhookReply({ context: { server, request }, event }: RequestArgs<'WEBHOOK'>): void {
  if (request.change === undefined) return;
  webhookAnswered(server, request, admissionOf(server, request, request.change), event.tag, event.ok, event.body);
  webhooksAnswered(server, request);
}

interface RequestArgs<Type extends RequestStepEvent['type']> {
  context: RequestContext;
  event: Extract<RequestStepEvent, { type: Type }>;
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
    request.accessReason = result.errors.at(-1);
    refuse(request, result.lacking === undefined ? unauthorized() : notSimulated(result.lacking));
    auditUnauthenticated(server, request);
    return;
  }
  request.attributes = { ...request.attributes, user: result.user };
  if (!auditReceived(server, request)) return void refuseUnaudited(request);
  request.gate = 'authorization';
  // Until it has a seat, nothing else can refuse it.
  request.refusedBy = FAIRNESS;
  takeSeat(server, request);
}

function authorizeRequest(server: Server, request: ApiRequest): undefined {
  if (request.call < 0) return;
  request.refusedBy = undefined;
  const wanted = request.http.impersonate;
  if (wanted !== undefined) {
    const other = impersonate(server.me, wanted, request.attributes);
    if ('refusal' in other) {
      request.refusedBy = { kind: 'impersonation', name: wanted.user };
      return deny(request, other.refusal);
    }
    request.attributes = { ...request.attributes, user: other.user };
    auditImpersonation(request, other.constraint);
  }
  const decision = authorize(server.me, request.attributes);
  auditDecision(request, decision.allowed, decision.reason);
  if (decision.allowed) {
    request.accessReason = decision.reason;
    const problem = wrongHead(request) ?? request.http.problem ?? wrongName(request) ?? wrongTableOptions(request.http);
    if (problem !== undefined) refuseAt(request, 'validation', problem);
    return;
  }
  const status = refusalOf(request.attributes, decision);
  server.io.note(`denied by ${server.me.options.authorizationModes.join(',')}: ${status.message}`);
  deny(request, status);
}

/** The message repeats parts of the path, so browsers must not take it for HTML. */
function deny(request: ApiRequest, status: Status): undefined {
  request.answer = { status: status.code, body: status, headers: { 'x-content-type-options': 'nosniff' } };
}
