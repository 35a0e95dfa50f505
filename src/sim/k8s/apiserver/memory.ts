/** The in-memory state of one kube-apiserver process: plain data only. */

import type { CallId, ClientTls, Io } from '../../kernel/io.ts';
import type { ProcessStart } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import type { WebKey } from '../../lib/certificates/web-signature.ts';
import type { JsonObject } from '../../lib/is-record.ts';
import type { Us } from '../../lib/units.ts';
import type { TokenClaims } from '../api/certificates/service-account-token.ts';
import type { FieldSelector } from '../api/field-selector.ts';
import type { HttpRequest, HttpResponse } from '../api/http.ts';
import type { Ledger } from '../api/managed-fields/ledger.ts';
import type { EtcdId, TxnRequest } from '../api/protocols/etcd.ts';
import type { Selector } from '../api/selector.ts';
import type { KubeObject, PodDisruptionBudget, PolicyRule, Status, WatchEvent } from '../api/types.ts';
import { imageTagOf } from '../client/settings/program-version.ts';
import type { PodSecuritySettings } from './admit/admission-configuration.ts';
import type { LackingCheck } from './admit/lacking-checks.ts';
import type { HookRound } from './admit/webhooks.ts';
import type { Audit, AuditEntry } from './audit/audit.ts';
import type { AnonymousAccess } from './authenticate/anonymous-access.ts';
import type { Conversion } from './convert/conversion.ts';
import { createFlowControl, type Flow, type FlowControl } from './fairness/flow-control.ts';
import type { Progress } from './gates.ts';
import { createRequestCounts, type RequestCounts } from './monitor/request-counts.ts';
import type { Included } from './read/tables.ts';
import type { ServerOptions } from './start/options.ts';
import type { ProvidersByResource } from './store/encryption-configuration.ts';
import type { Wait } from './wait.ts';

export type Server = Context<ApiServer, Io>;

export interface ApiServer {
  readonly args: readonly string[];
  readonly ip: string;
  readonly host: string;
  readonly imageTag: string;
  /** Empty until it has started. */
  version: string;
  /** Set once the flags have been parsed. */
  options: ServerOptions;
  credentials: Credentials;
  readonly etcd: EtcdConnection;
  readonly cache: WatchCache;
  readonly rbac: RbacIndex;
  /** Claims of verified tokens, by token text; null for an invalid token. */
  readonly tokens: Map<string, TokenClaims | null>;
  /** The impersonation mode that last succeeded, by user name. */
  readonly impersonations: Map<string, string>;
  /** Cache of custom resources converted by webhooks. */
  readonly conversions: Map<string, KubeObject>;
  readonly requests: Map<number, ApiRequest>;
  /** Requests the server makes to itself have negative numbers. */
  nextInternal: number;
  readonly watchers: Map<CallId, Watcher>;
  bookmarksArmed: boolean;
  /** Requests waiting for the watch cache to reach a revision. */
  readonly waiting: { readonly revision: number; readonly request: number; readonly since: Us }[];
  /** Post-start hooks that have finished. */
  readonly hooks: Set<string>;
  readonly identity: Identity;
  /** An Event has said that the ServiceCIDR `kubernetes` differs from --service-cluster-ip-range. */
  hasReportedOtherRange: boolean;
  readonly flow: FlowControl;
  readonly counts: RequestCounts;
  /** Availability and resources of aggregated APIs (served by a Service in the cluster), by APIService name. */
  readonly aggregated: Map<string, AggregatedApi>;
  /** Absent when audit logging is off. */
  audit: Audit | undefined;
  /** From --authentication-config; absent when that file leaves it to --anonymous-auth. */
  anonymousAccess?: AnonymousAccess;
  /** From --token-auth-file, by token. */
  staticTokens?: ReadonlyMap<string, User>;
  /** From --authorization-policy-file. */
  abacPolicies?: readonly JsonObject[];
  /** From --authorization-config: the types that a reload must keep, and the match conditions of each authorizer, in their order. */
  requiredAuthorizers?: readonly string[];
  authorizerConditions?: readonly (readonly string[])[];
  /** From --admission-control-config-file. */
  podSecurity?: PodSecuritySettings;
  lackingChecks?: readonly LackingCheck[];
  /** From --encryption-provider-config. `text` is the file's content when it was last read. */
  encryption?: { readonly path: string; readonly text: string | undefined; readonly providers: ProvidersByResource };
  /** When a component was last refused a creation, by user, resource and namespace. Only `monitor/handling.ts` reads it. */
  refusedCreations?: Map<string, Us>;
  terminating: boolean;
  startedAt: Us;
}

/** Contents of the certificate and key files named by the flags. */
export interface Credentials {
  readonly clientCa: string;
  readonly servingCertificate: string;
  readonly servingKey: string;
  /** Ids of the public keys that verify service-account tokens. */
  readonly serviceAccountKeys: readonly string[];
  /** The same keys, as they are published. */
  readonly publicTokenKeys: readonly WebKey[];
  /** PEM of the private key that signs service-account tokens. */
  readonly signingKey: string;
  readonly etcdTls: ClientTls | undefined;
  readonly kubeletTls: ClientTls;
  /** Front-proxy client certificate: aggregated API servers trust the user named in our headers because of it. */
  readonly proxyClient: ClientTls;
}

/** What the server knows about one aggregated API. */
export interface AggregatedApi {
  /** From its last discovery answer. */
  resources: readonly ApiResource[];
  /** The last discovery request failed. */
  isStale: boolean;
  /** Number of the current round of availability checks, and how many of its requests are unanswered. */
  round: number;
  open: number;
  /** Consecutive failures. */
  failures: number;
  checkedAt: Us;
}

/** An entry of an APIResourceList. */
export interface ApiResource {
  /** `nodes`, or `pods/status` */
  readonly name: string;
  readonly singularName?: string;
  readonly namespaced: boolean;
  readonly group?: string;
  readonly version?: string;
  readonly kind: string;
  readonly verbs: readonly string[];
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
}

export interface EtcdConnection {
  /** `host:port`, in the order of --etcd-servers. */
  endpoints: readonly string[];
  /** Index of the endpoint in use; changes when it fails. */
  current: number;
  /** The single watch on /registry/; 0 when there is none. */
  watchCall: CallId;
  /** Why etcd cannot be reached, '' when it can. */
  error: string;
  /** Time of the last answer. */
  answeredAt: Us;
  /** Lease shared by Events so that they expire, and until when new Events may use it. */
  readonly eventLeases: { id: EtcdId; reusableUntil: Us; count: number; waiting: number[]; asking: boolean };
}

export interface Identity {
  /** `apiserver-…`, the name of its Lease. */
  name: string;
  /** etcd lease of the entry under /registry/masterleases/. */
  masterLease: EtcdId;
  masterRegistered: boolean;
  compactRevision: number;
  compactVersion: number;
}

/** The state of etcd below /registry/ as of one revision, and the latest changes. */
export interface WatchCache {
  /** All changes up to this revision have been applied. */
  revision: number;
  synced: boolean;
  readonly resources: Map<string, ResourceCache>;
  /** Addresses of all live API servers, from /registry/masterleases/. */
  readonly masters: Map<string, number>;
  /** Mod revision and allocated ports of /registry/ranges/servicenodeports. */
  nodePorts: { revision: number; readonly used: Set<number> };
  /** Keys in etcd whose values were not written with the first key of the first provider. */
  stale?: Set<string>;
  /** By prefix, the resources with objects that cannot be decrypted, and the error for each key in etcd. */
  unreadable?: Map<string, { readonly errors: Map<string, string>; readonly isSinceStart: boolean }>;
}

export interface ResourceCache {
  /** `/registry/pods` */
  readonly prefix: string;
  /** By storage key without the prefix: `default/web`. */
  readonly objects: Map<string, KubeObject>;
  /** The keys of `objects`, sorted if `isOrdered`; otherwise unsorted and possibly with deleted keys. */
  keys: string[];
  isOrdered: boolean;
  /** Pods by spec.nodeName. */
  readonly byNode: Map<string, Set<string>>;
  /** Recent changes for watches that resume; the oldest is at `head`. */
  readonly events: CacheEvent[];
  head: number;
  capacity: number;
  /** `events` holds every change after this revision. */
  since: number;
  readonly watchers: WatcherIndex;
}

/** Watchers by the narrowest scope they watch, so that a change only visits those it may concern. Each is in one map only. */
export interface WatcherIndex {
  readonly all: Set<CallId>;
  readonly byNamespace: Map<string, Set<CallId>>;
  /** By `namespace/name`. */
  readonly byKey: Map<string, Set<CallId>>;
  readonly byNode: Map<string, Set<CallId>>;
}

export interface CacheEvent {
  readonly revision: number;
  readonly at: Us;
  readonly key: string;
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED';
  readonly object: KubeObject;
  readonly previous: KubeObject | undefined;
  /** The event as sent to watchers without selectors; built once and shared. */
  readonly wire: WatchEvent;
}

/** The group, version and resource in a request's path. */
export interface ShownAs {
  readonly group: string;
  readonly version: string;
  readonly resource: string;
}

export interface Watcher {
  readonly call: CallId;
  readonly prefix: string;
  readonly index: keyof WatcherIndex;
  readonly value: string;
  readonly namespace: string;
  readonly labels: Selector;
  readonly fields: FieldSelector;
  readonly bookmarks: boolean;
  readonly table: boolean;
  readonly included: Included;
  readonly shownAs: ShownAs | undefined;
  readonly trimmed: boolean;
  /** Times out before the first periodic bookmark, so it gets one at its end. */
  readonly isShort: boolean;
  sentColumns: boolean;
  /** Events to send once the current change has been applied. */
  readonly pending: WatchEvent[];
  /** Events waiting for a conversion webhook. */
  readonly held: (WatchEvent & { readonly previous?: KubeObject })[];
  /** Terms of the field selector that apply after the conversion. A held change then has the `previous` object too. */
  readonly customFields: FieldSelector;
  conversion: Conversion | undefined;
  /** Changes up to this revision are not sent. */
  readonly from: number;
  /** Revision of the last event or bookmark sent. */
  told: number;
}

export interface User {
  readonly name: string;
  readonly uid: string;
  readonly groups: readonly string[];
  readonly extra: Readonly<Record<string, readonly string[]>>;
}

export interface Attributes {
  readonly user: User;
  readonly verb: string;
  readonly group: string;
  readonly version: string;
  readonly resource: string;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
  /** Set for non-resource requests; the resource fields are then empty. */
  readonly path: string;
  /** Field selector of a list or watch, such as `spec.nodeName=node-1`. */
  readonly fields: FieldSelector;
}

/** A request being processed: one instance of request.machine.ts. */
export interface ApiRequest extends Progress {
  state: string;
  /** The call to answer; negative when the server itself made the request. */
  readonly call: number;
  readonly http: HttpRequest;
  readonly fromIp: string;
  readonly certificate: string | undefined;
  readonly receivedAt: Us;
  /** Time of its last question to etcd. */
  askedEtcdAt: Us;
  attributes: Attributes;
  audit: AuditEntry | undefined;
  /** The API Priority and Fairness flow whose seat it holds or waits for. */
  flow: Flow | undefined;
  answer: HttpResponse | undefined;
  /** What the request is waiting for, and the data needed to continue. */
  wait: Wait | undefined;
  /** The object as last read. `fresh`: read from etcd, not from the watch cache. */
  existing: Existing | undefined;
  change: Change | undefined;
  /** The Binding, Eviction or TokenRequest, once policies and webhooks have admitted it. */
  posted: KubeObject | undefined;
  /** Generated names that were taken. */
  attempts: number;
  /** Retries because something the request needs, such as its namespace, did not exist yet. */
  retries: number;
  readonly warnings: string[];
  /** The mutating policies that have run; undefined if none has. */
  invokedPolicies: Set<string> | undefined;
  /** Progress through the admission webhooks. */
  hooks: HookRound | undefined;
  /** The pending call to a conversion webhook, and the objects converted so far. */
  conversion: Conversion | undefined;
  converted: Map<KubeObject, KubeObject> | undefined;
  /** Progress of an eviction through the PodDisruptionBudgets. */
  budgets: Budgets | undefined;
  /** For a request of the server itself: the request to notify when it finishes. */
  readonly parent: { readonly request: number; readonly tag: string } | undefined;
}

/** The PodDisruptionBudgets of the pod's namespace as read from etcd; `charged` once the matching one has been decremented. */
export type Budgets = 'charged' | readonly PodDisruptionBudget[];

export interface Existing {
  readonly object: KubeObject | undefined;
  readonly fresh: boolean;
  /** The object as stored in etcd, when it differs from `object` by version or defaults. */
  readonly stored?: KubeObject;
}

/** The change a write request is about to make in etcd. */
export interface Change {
  readonly operation: 'CREATE' | 'UPDATE' | 'DELETE';
  /** Storage prefix of the kind; also identifies the kind. */
  readonly prefix: string;
  readonly subresource: string;
  /** `namespace/name` or `name`. */
  readonly key: string;
  readonly old: KubeObject | undefined;
  /** The object to store; for a deletion, the object to delete. */
  readonly object: KubeObject;
  /** New managedFields; unchanged when absent. */
  readonly ledger?: Ledger | undefined;
  /** Delete the key instead of storing `object`. */
  readonly remove: boolean;
  readonly status: number;
  /** The refusal of the client's `resourceVersion`. An update gets it after the mutating plugins, a create only from the storage. */
  readonly wrongVersion?: Status | undefined;
  /** Response body, when it is not the stored object. */
  readonly reply?: unknown;
  /** Compares and writes added to the same transaction, for example for IP and port allocations. */
  readonly also?: Pick<TxnRequest, 'compare' | 'success'> | undefined;
}

/** RBAC bindings by subject, and the rules computed from them for each user. */
export interface RbacIndex {
  /** `u:name`, `g:group`, `s:ns:name` → keys of bindings: `ns/name` of RoleBindings, `/name` of ClusterRoleBindings. */
  readonly bindings: Map<string, Set<string>>;
  /** Computed rules by user; cleared whenever a role or binding changes. */
  readonly users: Map<string, UserRules>;
}

export interface UserRules {
  readonly everywhere: readonly HeldRule[];
  readonly inNamespace: Map<string, HeldRule[]>;
  /** Errors from bindings whose role does not exist. By namespace; '' for ClusterRoleBindings. */
  readonly missing: Map<string, string[]>;
  /** Cache of decisions: the binding that allows the request, '' when none does. */
  readonly decisions: Map<string, string>;
}

/** A rule and the binding that grants it: `RoleBinding "b/ns" of Role "r" to User "jane"`. */
export interface HeldRule {
  readonly rule: PolicyRule;
  readonly by: string;
}

export function createMemory(start: ProcessStart, options: ServerOptions): ApiServer {
  return {
    args: start.args,
    ip: start.ip,
    host: start.host,
    imageTag: imageTagOf(start.config),
    version: '',
    options,
    credentials: NO_CREDENTIALS,
    etcd: {
      endpoints: [],
      current: 0,
      watchCall: 0,
      error: '',
      answeredAt: 0,
      eventLeases: { id: '0', reusableUntil: 0, count: 0, waiting: [], asking: false },
    },
    cache: {
      revision: 0,
      synced: false,
      resources: new Map(),
      masters: new Map(),
      nodePorts: { revision: 0, used: new Set() },
    },
    rbac: { bindings: new Map(), users: new Map() },
    tokens: new Map(),
    impersonations: new Map(),
    conversions: new Map(),
    requests: new Map(),
    nextInternal: -1,
    watchers: new Map(),
    bookmarksArmed: false,
    waiting: [],
    hooks: new Set(),
    identity: { name: '', masterLease: '0', masterRegistered: false, compactRevision: 0, compactVersion: 0 },
    hasReportedOtherRange: false,
    flow: createFlowControl(),
    counts: createRequestCounts(),
    aggregated: new Map(),
    audit: undefined,
    terminating: false,
    startedAt: 0,
  };
}

const NO_CREDENTIALS: Credentials = Object.freeze({
  clientCa: '',
  servingCertificate: '',
  servingKey: '',
  serviceAccountKeys: [],
  publicTokenKeys: [],
  signingKey: '',
  etcdTls: undefined,
  kubeletTls: {},
  proxyClient: {},
});
