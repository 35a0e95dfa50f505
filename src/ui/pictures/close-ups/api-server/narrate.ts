/** Replays one request of a command gate by gate. The gates act within one event, so the steps are made from the request's record. */
import {
  apiRequests,
  hasFailed,
  isWrite,
  type SeenRequest,
  watchDelivery,
} from '../../../../sim/cluster/observe/close-ups/api-requests.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { shortened } from '../../../words/shortened.ts';
import type { Change } from '../../mechanism/change.ts';
import type { Narrator, Still } from '../../mechanism/mechanism.ts';
import type { Move, Stop } from '../frame.ts';
import { apiServerCloseUp, type Choice } from './api-server.ts';
import { type ApiServerCloseUp, markSigns, type RequestRow, userGate } from './data.ts';
import { accountOf, labelOf, mutationsOf, verdictOf } from './row.ts';
import type { ApiServerWords } from './words.ts';

type Step = Still<ApiServerCloseUp>;

/** Longer than the API server's own timeout. */
const longestWaitUs = 65 * SECOND;
/** For the watches and the controllers. */
const aftermathUs = SECOND / 2;
const longestLabel = 14;

export function narrateRequest(
  state: KernelState,
  change: Change,
  choice: Choice,
  words: ApiServerWords,
): Narrator<ApiServerCloseUp> {
  const listeners = new Map<number, Set<string>>();
  const chosen = () => {
    const own = apiRequests(state).filter(({ at, isByUser }) => isByUser && at >= change.atUs && at <= change.endUs);
    return own.find(hasFailed) ?? own.find(isWrite) ?? own.at(-1);
  };
  const pictureOf = ({ id }: SeenRequest, untilUs: number) =>
    apiServerCloseUp(state, { ...choice, about: id, untilUs }, words);
  return {
    after(event) {
      const { client = '', revisions = [] } = (event && watchDelivery(state, event)) ?? {};
      for (const revision of revisions)
        listeners.set(revision, (listeners.get(revision) ?? new Set<string>()).add(client));
      return [];
    },
    patienceUs() {
      const request = chosen();
      if (request?.outcome.kind === 'waiting') return longestWaitUs;
      return request?.outcome.kind === 'stored' ? Math.max(0, (request.endedAt ?? 0) - change.endUs) + aftermathUs : 0;
    },
    end() {
      const request = chosen();
      if (!request) return [];
      const picture = pictureOf(request, request.at);
      const steps = gateSteps(picture, request, words);
      if (request.outcome.kind !== 'stored') return steps;
      const clients = [...(listeners.get(request.outcome.revision) ?? [])].sort();
      if (clients.length > 0) {
        const heard = withRow(picture, { detail: words.heardBy(clients.join(', ')) });
        const move = {
          label: `rev. ${request.outcome.revision}`,
          from: stopAt(picture, picture.gates.length - 1),
          to: [{ key: 'watches', name: 'watches' }],
        };
        steps.push({ picture: { ...heard, move }, sentence: words.heard });
      }
      const next = apiRequests(state).find((each) => !each.isByUser && each.at > request.at && hasFailed(each));
      if (next) {
        const refused = pictureOf(next, state.now);
        const row = refused.rows.at(-1);
        const move = row && { ...moveTo(refused, row, row.marks.length), from: stopAt(refused, -1), isLost: true };
        steps.push({ picture: { ...refused, move }, sentence: words.followed(accountOf(next.user)) });
      }
      return steps;
    },
  };
}

function gateSteps(picture: ApiServerCloseUp, request: SeenRequest, words: ApiServerWords): Step[] {
  const row = picture.rows.find(({ rank }) => rank === 0);
  if (!row) return [];
  const headline = { health: 'working', text: labelOf(row) } as const;
  const passed = row.marks.flatMap((mark, lit): Step[] => {
    if (mark === 'skipped') return [];
    const end = { health: 'good', sign: markSigns[mark], texts: lit === userGate ? [row.user] : [] } as const;
    const detail = row.marks.slice(0, lit + 1).includes('changed') ? mutationsOf(request, words) : '';
    const sentence = passSentence(picture.gates[lit]?.key, request, words);
    const partial = withRow(picture, { marks: row.marks.slice(0, lit), end, detail });
    return [{ picture: { ...partial, headline, spoken: [sentence], lit, move: moveTo(picture, row, lit) }, sentence }];
  });
  const lit = row.marks.length;
  const move = { ...moveTo(picture, row, lit), isLost: hasFailed(request) };
  return [...passed, { picture: { ...picture, lit, move }, sentence: verdictOf(request, words) }];
}

/** The request comes from the last gate that has checked it. */
function moveTo(picture: ApiServerCloseUp, { kinds, marks, verb }: RequestRow, gate: number): Move {
  const before = marks.slice(0, gate).findLastIndex((mark) => mark !== 'skipped');
  const label =
    kinds.map((kind) => `${verb} ${kind}`).find(({ length }) => length <= longestLabel) ??
    shortened(verb, longestLabel);
  return { label, from: stopAt(picture, before), to: [stopAt(picture, gate)] };
}

/** Before the first gate is the client. */
function stopAt({ client, gates }: ApiServerCloseUp, index: number): Stop {
  const gate = gates[index];
  return gate ? { key: gate.key, name: gate.names[0] ?? '' } : { key: 'client', name: client };
}

function withRow(picture: ApiServerCloseUp, fields: Partial<RequestRow>): ApiServerCloseUp {
  return { ...picture, rows: picture.rows.map((row) => (row.rank === 0 ? { ...row, ...fields } : row)) };
}

function passSentence(gate: string | undefined, request: SeenRequest, words: ApiServerWords): string {
  switch (gate) {
    case 'connection':
      return words.connected(request.host);
    case 'authentication':
      return words.identified[request.credential](accountOf(request.user));
    case 'authorization': {
      const binding = /\w*RoleBinding "[^"]{1,70}"/.exec(request.accessReason ?? '')?.[0];
      return binding ? words.allowedBy(binding) : words.allowed;
    }
    case 'mutation':
      return request.mutations.length > 0 ? words.mutated : words.notMutated;
    case 'validation':
      return words.valid;
    default:
      return words.admitted;
  }
}
