/** The sender of the requests along a path, and their outcomes. The requests are those of a goal, of a client that keeps a log, or of the user. */
import { unseen } from '../../../../lessons/goals/goal-state.ts';
import { fullTarget } from '../../../../lessons/run/moments/target.ts';
import { partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import { hasFailed, type Way } from '../../../../sim/cluster/observe/requests/ways.ts';
import { clientLogOf } from '../client-log.ts';
import { isTrouble, placesOfTier, type Tier, type Visitor } from '../scene.ts';
import { boxOf } from './boxes.ts';
import { hasNoPower, type Noted, type PathContext } from './context.ts';
import {
  calleeOf,
  callerOf,
  endsOf,
  lostBefore,
  lostByOutcome,
  outcomeOf,
  recentWays,
  textOfOutcome,
} from './requests.ts';
import type { Route } from './routes.ts';
import { partsOfUrl, targetsOfUrl } from './services.ts';

interface Visit extends Noted<Visitor> {
  /** The index of the tier before which its last request was lost, or -1. */
  readonly lostBefore: number;
}

interface LastRequest {
  readonly request: string;
  readonly result: string;
  readonly isWell: boolean;
  readonly lostBefore: number;
}

const longestStrip = 20;
/** Fewer requests make no strip. */
const shortestStrip = 3;

export function visitOf(context: PathContext, from: string, route: Route, tiers: readonly Tier[]): Visit {
  const { isBuilding } = context;
  const log = logOf(context, from);
  const pod = from.includes('/') ? boxOf(context, from) : undefined;
  // The last requests of a visitor without power say nothing about the present.
  const isDead = pod?.part.pods.listed.some(({ node }) => hasNoPower(context, node)) === true;
  const ways = isDead ? [] : waysAlong(context, from, tiers, log !== undefined);
  const visits =
    log?.visits ?? (ways.length < shortestStrip ? [] : ways.map((way) => (hasFailed(way) ? 'failed' : 'ok')));
  const way = ways.at(-1);
  const ofGoal = lastOfGoals(context, from, route, tiers);
  const ofWay = way && lastOfWay(context, way, tiers, log?.visits.at(-1) !== 'failed');
  // A recorded request also tells where it ended, but an old one may have failed for another reason.
  const failsAlike = ofGoal?.isWell === false && ofWay?.isWell === false && (log || ofWay.result === ofGoal.result);
  // The visitors of an incident also read the page, so they may be unserved although the goal's request is answered.
  const isUnserved = from === 'laptop' && log !== undefined && ofWay?.isWell === false;
  const last = failsAlike ? { ...ofWay, request: ofGoal.request } : isUnserved ? ofWay : (ofGoal ?? ofWay);
  const { request = '', result = '', isWell = false, lostBefore = -1 } = last ?? {};
  const isSlow = isWell && visits.at(-1) === 'slow';
  const isEarly = isBuilding && tiers.some(({ pill }) => pill?.isMissing);
  const visitor: Visitor = {
    key: from,
    name: pod ? partsOfTarget(from).name : from,
    id: pod?.part.id,
    standsFor: pod?.part.standsFor,
    isMissing: pod?.part.isMissing,
    tone: !last || isEarly ? 'plain' : isSlow ? 'waiting' : isWell ? 'well' : 'failing',
    // Requests that were sent before the last change would contradict the result.
    visits: log || (visits.at(-1) === 'ok') === isWell ? visits.slice(-longestStrip) : [],
    sent: log?.lastUs ?? way?.id ?? 0,
    request: isEarly ? '' : request.replace(/^\/$/, 'GET /'),
    result: isEarly ? '' : isSlow ? context.words.slow : result,
  };
  return { part: visitor, notes: pod?.notes.filter(isTrouble) ?? [], lostBefore: isEarly ? -1 : lostBefore };
}

/** The recorded requests of this visitor to anything on the path. Those of an incident's visitors count wherever they end. */
function waysAlong({ world }: PathContext, from: string, tiers: readonly Tier[], hasLog: boolean): Way[] {
  const own = recentWays(world).filter((way) => callerOf(way) === from);
  if (hasLog && from === 'laptop') return own.filter((way) => way.from.program === 'visitors');
  const keys = tiers.flatMap(placesOfTier).map(({ key }) => key);
  const samples = [...new Map(own.map((way) => [endsOf(way), way])).values()];
  const onPath = samples.filter((way) => keys.includes(calleeOf(world, way) ?? '')).map(endsOf);
  return own.filter((way) => onPath.includes(endsOf(way)));
}

function logOf({ focus, world }: PathContext, from: string) {
  const client = focus?.lesson.requests;
  const isClient = client !== undefined && (client === from || fullTarget(`pod/${client}`) === from);
  return isClient ? clientLogOf(world, client, longestStrip) : undefined;
}

/** @param isLoggedWell  the client's own judgement, which also knows a wrong page */
function lastOfWay(
  { words, world }: PathContext,
  way: Way,
  tiers: readonly Tier[],
  isLoggedWell: boolean,
): LastRequest {
  const isWell = !hasFailed(way) && isLoggedWell;
  return {
    request: 'path' in way.asked ? way.asked.path.replace(/\?.*/s, '') : '',
    result: textOfOutcome(isWell || hasFailed(way) ? outcomeOf(way) : 'wrongPage', words),
    isWell,
    lostBefore: isWell ? -1 : lostBefore(world, tiers, way),
  };
}

/** Of the goals that send a request from here along this path, the first whose request fails, or else the first. */
function lastOfGoals(context: PathContext, from: string, { url }: Route, tiers: readonly Tier[]) {
  const { focus, isBuilding, words, world } = context;
  const keys = tiers.flatMap(placesOfTier).map(({ key }) => key);
  const goals = Object.entries(focus?.lesson.goals ?? {}).flatMap(([id, { predicate }]) => {
    const state = focus?.goals[id] ?? unseen;
    const isSent = state.wasOpen || state.since !== undefined;
    const isOwn = 'from' in predicate && [predicate.from, fullTarget(predicate.from)].includes(from);
    return isOwn && isSent && (url ?? predicate.to) === predicate.to ? { predicate, state } : [];
  });
  const onPath = goals.filter(({ predicate }) => keys.includes(targetsOfUrl(world, predicate.to, from).at(-1) ?? ''));
  const requests = (onPath.length > 0 || isBuilding ? onPath : goals).map(({ predicate, state }): LastRequest => {
    const { host, port, path } = partsOfUrl(predicate.to);
    const request = path === '/' && world.kernel.state.hosts.has(host) ? `${host}:${port || 80}` : path;
    // A goal stays open for its further conditions, or for a weak fix, although its request succeeds.
    const isWell = state.since !== undefined || state.reason !== undefined || (state.passed ?? 0) > 0;
    const status = predicate.kind === 'reach' ? predicate.status : 200;
    if (status === 0) return { request, result: isWell ? words.blocked : words.getsThrough, isWell, lostBefore: -1 };
    const outcome = isWell ? status : (state.outcome ?? 'fails');
    const lostBefore = isWell ? -1 : lostByOutcome(tiers, outcome);
    return { request, result: textOfOutcome(outcome, words), isWell, lostBefore };
  });
  return requests.find(({ isWell }) => !isWell) ?? requests[0];
}
