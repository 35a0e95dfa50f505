/** The API server's gates, with one row for each of the latest requests that matter. */
import {
  apiRequests,
  GATES,
  type Gate,
  hasFailed,
  isWrite,
  type SeenRequest,
} from '../../../../sim/cluster/observe/close-ups/api-requests.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import type { Statement } from '../frame.ts';
import type { ApiServerCloseUp } from './data.ts';
import { labelOf, rowOf, verdictOf } from './row.ts';
import { serversOf, storageFaultOf } from './servers.ts';
import type { ApiServerWords } from './words.ts';

export interface Choice {
  /** Leaves out the user's requests before this time, which have set up a lesson. */
  readonly sinceUs?: number;
  /** Leaves out the requests that began later. */
  readonly untilUs?: number;
  /** The id of the request to explain. */
  readonly about?: number;
  /** Leaves out the two gates of admission, unless one of them has changed or stopped a request. */
  readonly hidesAdmission?: boolean;
}

const mostRows = 12;
/** A little more than the 5 s that `kubectl drain` waits after a refused eviction. */
const drainPauseUs = 5.5 * SECOND;
/** After so long, the headline says that its request is no news. */
const newsUs = 60 * SECOND;
const lastCloseUp = memoizeLast<ApiServerCloseUp>();

export function apiServerCloseUp(state: KernelState, choice: Choice, words: ApiServerWords): ApiServerCloseUp {
  const { sinceUs = 0, untilUs = Number.POSITIVE_INFINITY, about, hidesAdmission } = choice;
  const all = apiRequests(state);
  const servers = serversOf(state, words);
  const storageFault = storageFaultOf(state, servers, words);
  const isOld = ({ endedAt = state.now }: SeenRequest) => about === undefined && state.now - endedAt > newsUs;
  const old = all.filter(isOld).length;
  return lastCloseUp(
    [all, state.nextLife, words, storageFault, sinceUs, untilUs, about, hidesAdmission, old, JSON.stringify(servers)],
    () => {
      const chosen = all.filter(({ at, isByUser }) => at <= untilUs && (at >= sinceUs || !isByUser));
      const requests = folded(chosen.filter((each) => !hasOldCredentials(state, each) && !isReadOfDrain(each, chosen)));
      const ranked = byImportance(requests, about).slice(0, mostRows);
      const drawn =
        hidesAdmission && !ranked.some(hasMetAdmission) ? GATES.filter((gate) => !isAdmission(gate)) : GATES;
      const outage = outageOf(servers, storageFault, words);
      const rows = [...requests.filter((request) => ranked.indexOf(request) > 0), ...ranked.slice(0, 1)].map(
        (request) => ({
          ...rowOf(request, words, drawn),
          isOutdated:
            outage !== undefined && !hasFailed(request) && request.outcome.kind !== 'waiting' && request.id !== about,
          rank: ranked.indexOf(request),
          server: servers.length > 1 ? request.host : '',
        }),
      );
      const notes = servers
        .filter(({ host, health }) => host !== '' && health !== 'good')
        .map(({ host, health, text }) => ({ health, text: words.serverState(host, text) }));
      const gates = drawn.map((key) => ({ key, ...words.gates[key] }));
      const spoken = ranked.length === 0 ? [words.whenEmpty] : ranked.slice(0, 3).map((each) => spokenOf(each, words));
      const headline = outage ?? headlineOf(ranked[0], isOld, words);
      return {
        of: 'apiServer',
        headline,
        spoken: storageFault === undefined ? spoken : [...spoken, `etcd: ${storageFault}.`],
        notes,
        links: [],
        servers,
        storageFault,
        gates,
        rows,
        whenEmpty: words.whenEmpty,
        client: words.client,
        lit: undefined,
      };
    },
  );
}

/** A component that has restarted since its 401 has read its credentials again. */
function hasOldCredentials({ processes }: KernelState, { isByUser, gate, client, endedAt = 0 }: SeenRequest): boolean {
  if (isByUser || gate !== 'authentication') return false;
  return [...processes.values()].some(({ program, startedAt }) => program === client && startedAt > endedAt);
}

function isAdmission(gate: Gate): boolean {
  return gate === 'mutation' || gate === 'admission';
}

function hasMetAdmission({ gate, mutations }: SeenRequest): boolean {
  return isAdmission(gate) || mutations.length > 0;
}

/** Why no write can succeed now. */
function outageOf(
  servers: readonly Statement[],
  storageFault: string | undefined,
  words: ApiServerWords,
): Statement | undefined {
  if (servers.every(({ health }) => health === 'broken' || health === 'working'))
    return { health: 'broken', text: words.noServer };
  const hasStorage = storageFault === undefined && servers.some(({ health }) => health === 'good');
  return hasStorage ? undefined : { health: 'broken', text: words.noStorage };
}

function headlineOf(
  request: SeenRequest | undefined,
  isOld: (request: SeenRequest) => boolean,
  words: ApiServerWords,
): Statement {
  if (!request) return { health: 'good', text: words.idle };
  const text = verdictOf(request, words).replace(/\.$/, '');
  return isOld(request)
    ? { health: 'off', text: words.earlier(text) }
    : { health: rowOf(request, words).end.health, text };
}

function spokenOf(request: SeenRequest, words: ApiServerWords): string {
  const row = rowOf(request, words);
  const who = row.marks.length > 1 ? ` (${request.user})` : '';
  return `${labelOf(row)}${who}: ${row.end.texts[0]}. ${verdictOf(request, words)} ${row.detail}`.trim();
}

/** A request that repeats the one before it, with the same end, takes its row. */
function folded(requests: readonly SeenRequest[]): SeenRequest[] {
  const keyOf = ({ target, user, gate, outcome, client }: SeenRequest) =>
    JSON.stringify([target, user, gate, outcome, client]);
  const rows: SeenRequest[] = [];
  for (const request of requests) {
    const last = rows.at(-1);
    if (last && keyOf(last) === keyOf(request))
      rows[rows.length - 1] = { ...request, count: last.count + request.count };
    else rows.push(request);
  }
  return rows;
}

/** After a refused eviction, `kubectl drain` reads which pods are left. */
function isReadOfDrain(request: SeenRequest, requests: readonly SeenRequest[]): boolean {
  const { at, isByUser, target, wantsTable } = request;
  if (!isByUser || isWrite(request) || wantsTable || target.subresource !== '') return false;
  if (!['pods', 'daemonsets'].includes(target.resource)) return false;
  return requests.some((each) => each.refusedBy?.kind === 'budget' && each.at < at && at - each.at < drainPauseUs);
}

/** The user's latest request is always among the first two. It is the first, unless it worked and a program's request has followed. */
function byImportance(requests: readonly SeenRequest[], about: number | undefined): SeenRequest[] {
  const newest = requests.toReversed();
  const own = newest.find((each) => each.isByUser);
  const action = newest.find((each) => each.isByUser && (isWrite(each) || hasFailed(each)));
  const programs = newest.filter(({ isByUser, endedAt = 0 }) => !isByUser && endedAt >= (action?.at ?? 0));
  const isOwnFirst = own !== undefined && (hasFailed(own) || own.outcome.kind === 'waiting');
  const later = programs.slice(0, 1).find(({ endedAt = 0 }) => endedAt >= (own?.at ?? 0));
  const first = newest.find(({ id }) => id === about) ?? (isOwnFirst ? own : later);
  const lockedOut = programs.filter(({ gate }) => gate === 'authentication');
  return [...new Set([first, own, programs[0], ...lockedOut, action, ...newest])].filter((each) => each !== undefined);
}
