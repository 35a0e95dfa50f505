/** One request as a row: its name, the gates that it has passed, and its end. */
import {
  GATES,
  type Gate,
  type SeenRequest,
  type Target,
} from '../../../../sim/cluster/observe/close-ups/api-requests.ts';
import { kindOfResource } from '../../../../sim/k8s/api/kinds.ts';
import { splitPodName } from '../../../words/pod-name.ts';
import type { Mark, RequestRow } from './data.ts';
import type { ApiServerWords } from './words.ts';

type Refusal = Extract<SeenRequest['outcome'], { kind: 'refused' }>;

/** @param gates  those that are drawn */
export function rowOf(
  request: SeenRequest,
  words: ApiServerWords,
  gates: readonly (typeof GATES)[number][] = GATES,
): Omit<RequestRow, 'isOutdated' | 'rank' | 'server'> {
  const { id, count, gate, outcome, target, user } = request;
  const last = gate === 'handler' || outcome.kind === 'served' ? 'storage' : gate;
  const marks = gates.slice(0, gates.indexOf(last)).map((each) => markAt(each, request));
  return {
    id,
    count,
    ...namesOf(target),
    user: shortUser(user),
    marks,
    end: endOf(request, words),
    detail: detailOf(request, words),
  };
}

export function labelOf({ verb, kinds, name }: Pick<RequestRow, 'verb' | 'kinds' | 'name'>): string {
  return `${verb} ${kinds[0]} ${name}`.trim();
}

/** `system:serviceaccount:default:robot` → `robot` */
export function accountOf(user: string): string {
  return user.startsWith('system:') ? user.slice(user.lastIndexOf(':') + 1) : user;
}

function shortUser(user: string): string {
  return accountOf(user).replace(/^kube(rnetes)?-(?=admin|scheduler)|-controller$/, '');
}

function namesOf({ verb, group, resource, subresource, name, path }: Target) {
  if (path !== '') return { verb, kinds: [path], name: '' };
  if (resource === 'selfsubjectaccessreviews') return { verb: 'auth', kinds: ['can-i'], name: '' };
  if (resource === 'selfsubjectreviews') return { verb: 'auth', kinds: ['whoami'], name: '' };
  if (resource.endsWith('webhookconfigurations')) return { verb, kinds: [resource, 'webhook'], name };
  const kind = kindOfResource(group, resource);
  const names = [
    (name !== '' && kind?.singular) || resource,
    ...(resource === 'pods' ? [] : (kind?.shortNames.slice(0, 1) ?? [])),
  ];
  const kinds = subresource === '' ? names : [...names.map((each) => `${each}/${subresource}`), subresource];
  // A generated name is known only by its prefix, so any end stands in for the real one.
  return { verb, kinds, name: name.endsWith('-') ? `${splitPodName(`${name}xxxxx`).owner}-…` : name };
}

function markAt(gate: Exclude<Gate, 'handler'>, { checked, mutations, target, gate: last }: SeenRequest): Mark {
  if (GATES.indexOf(gate) > GATES.indexOf(checked ?? 'authorization')) return 'skipped';
  if (gate === 'validation' && (target.verb === 'delete' || last === 'handler')) return 'skipped';
  return gate === 'mutation' && mutations.length > 0 ? 'changed' : 'passed';
}

function endOf(request: SeenRequest, words: ApiServerWords): RequestRow['end'] {
  const { gate, outcome } = request;
  switch (outcome.kind) {
    case 'stored':
      return { health: 'good', sign: '■', texts: [`rev. ${outcome.revision}`, `${outcome.revision}`] };
    case 'refused': {
      const texts = [...causesOf(request, outcome, words), ''].map((cause) => `${outcome.code} ${cause}`.trim());
      return { health: 'broken', sign: gate === 'handler' ? '▸ ✗' : '✗', texts };
    }
    case 'lost':
      return {
        health: 'broken',
        sign: '✗',
        texts: [...(gate === 'connection' ? [gistOf(outcome.error)] : []), words.ends.lost],
      };
    case 'waiting':
      return { health: 'working', sign: '◐', texts: [words.ends.waiting] };
    case 'dryRun':
    case 'unchanged':
      return { health: 'good', sign: '□', texts: [words.ends[outcome.kind]] };
    default:
      return { health: 'good', sign: outcome.kind === 'served' ? '▸' : '✓', texts: [words.ends[outcome.kind], 'OK'] };
  }
}

/** A few words to follow the status code, longest first. */
function causesOf(request: SeenRequest, { field, reason }: Refusal, words: ApiServerWords): string[] {
  const { gate, refusedBy, accessReason, isByUser, client } = request;
  if (refusedBy?.kind === 'webhook' || refusedBy?.kind === 'unreachableWebhook') return ['webhook'];
  if (refusedBy?.kind === 'impersonation') return ['--as'];
  if (refusedBy)
    return [
      refusedBy.name,
      ...(/(Quota|Policy|Budget)$/.exec(refusedBy.name)?.slice(1) ?? []).map((word) => word.toLowerCase()),
    ];
  if (gate === 'authorization') return [words.noRole];
  if (reason !== 'Unauthorized') return [field, reason].filter((each) => each !== '');
  const why = accessReason ? gistOf(accessReason) : words.noCredentials;
  return [why, reason].map((each) => (isByUser || client === '' ? each : `${client}: ${each}`));
}

/** The cause in a chain of Go errors. */
function gistOf(error: string): string {
  return /x509: ([^:(]*[^:( ])/.exec(error)?.[1] ?? error.split(': ').at(-1) ?? error;
}

function detailOf(request: SeenRequest, words: ApiServerWords): string {
  const { outcome, gate, refusedBy, accessReason = '' } = request;
  if (outcome.kind === 'lost')
    return gistOf(outcome.error) === outcome.error && gate === 'connection'
      ? ''
      : outcome.error.replace(/^.*x509: (certificate has expired[^:]*: )?/, '');
  if (outcome.kind !== 'refused') return mutationsOf(request, words);
  if (outcome.reason === 'Unauthorized') return /x509: [^:]*: (.*)/.exec(accessReason)?.[1] ?? '';
  if (refusedBy?.kind === 'unreachableWebhook')
    return `${words.unreachable(refusedBy.name)}: ${gistOf(outcome.message)}`;
  // The row already names the object.
  return outcome.message
    .replace(
      /^(\S+( "[^"]*")? is (forbidden|invalid)|Operation cannot be fulfilled on \S+ "[^"]*"|.* cannot be handled as a \w+): /,
      '',
    )
    .replace(/^admission (webhook \S+) denied the request/, '$1')
    .replace(' in API group ""', '');
}

export function mutationsOf({ mutations }: SeenRequest, words: ApiServerWords): string {
  // Every pod gets these changes, so the others come first. `serviceAccount` is an old alias.
  const isUsual = (by: string) => Number(['ServiceAccount', 'Priority', 'DefaultTolerationSeconds'].includes(by));
  return mutations
    .toSorted((a, b) => isUsual(a.by) - isUsual(b.by))
    .map(({ by, fields }) => words.changed(by, fields.filter((field) => field !== 'serviceAccount').join(', ')))
    .join('; ');
}

/** Why the request has ended as it has, in one sentence. */
export function verdictOf({ outcome, gate, refusedBy }: SeenRequest, words: ApiServerWords): string {
  if (outcome.kind === 'stored') return words.stored(outcome.revision);
  if (outcome.kind === 'lost' && gate === 'connection') return words.refusedAt.connection;
  if (outcome.kind !== 'refused') return words.outcomes[outcome.kind];
  if (refusedBy) return words.refusedBy[refusedBy.kind](refusedBy.name);
  if (outcome.reason === 'Timeout') return words.timedOut;
  if (gate === 'authentication' && outcome.reason !== 'Unauthorized') return words.refusedEarly;
  if (gate === 'storage' && outcome.reason === 'Conflict') return words.conflict;
  if (gate === 'storage' && outcome.reason === 'AlreadyExists') return words.taken;
  return gate === 'storage' && outcome.reason === 'NotFound' ? words.missing : words.refusedAt[gate];
}
