/** The result of a visitor's last request: that of a goal, or a real one, for as long as it says something about the present. */

import { unseen } from '../../../../lessons/goals/goal-state.ts';
import { hasFailed, isCommand, type Way } from '../../../../sim/cluster/observe/requests/ways.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { serviceNamed } from '../../subject/services.ts';
import type { Subject } from '../../subject/subject.ts';
import { isBefore } from '../../watched.ts';
import { isBuilding } from '../objects/status.ts';
import { withoutSecret } from '../secrets.ts';
import { lastChangeUs } from './changes.ts';
import { clientLinesOf } from './client-log.ts';
import { answerOf, fragmentOf } from './page.ts';
import {
  destinationOf,
  type Loss,
  lastLegOf,
  lossByOutcome,
  lossOf,
  type Outcome,
  outcomeOf,
  recentWays,
  senderOf,
  textOfOutcome,
} from './requests.ts';
import { isRoute, isService, targetsOfUrl } from './routes.ts';
import { isFrom, type Sender } from './senders.ts';
import { endpointsOf, readySinceUs } from './services.ts';
import { trafficWords } from './words.ts';

export interface Result {
  readonly request: string;
  /** 0 for a goal that wants its request to fail. */
  readonly code: Outcome;
  readonly word: string;
  readonly answer: string;
  /** As it should be, which for some goals is a request that fails. */
  readonly isWell: boolean;
  readonly loss?: Loss | undefined;
}

/** A program's request is the present for this long, because its next one follows soon. */
const freshUs = 5_000_000;

/** A client logs its judgement of a page within this time. */
const judgedUs = 500_000;
/** Enough for the requests of `freshUs`. */
const lastLines = 50;

export function resultOf(subject: Subject, sender: Sender): Result | undefined {
  const way = sender.requests.at(-1);
  const real = way && !isOutlived(subject, sender, way) ? resultOfWay(subject, sender, way) : undefined;
  const ofGoal = resultOfGoals(subject, sender);
  if (!real || !ofGoal) return real ?? ofGoal;
  // A real request also tells its page and where it ended, but it may have failed for another reason.
  const isAlike = real.isWell === ofGoal.isWell && (real.code === ofGoal.code || sender.client !== undefined);
  // A goal that is met says nothing about a request for another URL.
  if (ofGoal.isWell && sender.client === undefined && real.request !== ofGoal.request) return real;
  // The visitors of an incident also read the page, so they may be unserved although the goal's request is answered.
  return isAlike || (sender.client === 'laptop' && !real.isWell) ? real : ofGoal;
}

/** Whether the cluster has changed since, so that the same request might end otherwise. */
function isOutlived(subject: Subject, sender: Sender, way: Way): boolean {
  const { world } = subject;
  const endUs = way.endedAt ?? world.now;
  if ((!isCommand(way.from) || sender.loop) && isBefore(world, endUs + freshUs)) return false;
  // Two visitors can be compared only if the request of one leaves the result of the other.
  const isOtherVisitor = (pod: string) =>
    pod !== sender.from &&
    recentWays(world).some((each) => senderOf(each) === pod && each.at > way.at && isCommand(each.from));
  if (lastChangeUs(subject, (pod) => !isOtherVisitor(pod)) > (isCommand(way.from) ? way.at : endUs)) return true;
  const service = sender.way.find(isService);
  const ready = service === undefined ? [] : endpointsOf(world, service).filter(({ isReady }) => isReady);
  if (hasFailed(way)) return ready.some(({ pod }) => pod !== undefined && readySinceUs(world, pod) > way.at);
  const { server } = lastLegOf(way);
  const process = server && world.kernel.state.processes.get(server.process);
  if (server?.pod && (!process || process.exitCode !== undefined)) return true;
  return service !== undefined && server?.pod !== undefined && !ready.some(({ ip }) => ip === destinationOf(way));
}

/** Whether the client's log calls its last judged answer a failure. A failure that it logs at another time is a request without an answer. */
function hasRefusedPage(world: World, { client, requests }: Sender): boolean {
  // One line of the log may stand for several requests.
  const hasJustFailed = (way: Way) => hasFailed(way) && isBefore(world, (way.endedAt ?? way.at) + 2 * freshUs);
  if (client === undefined || requests.some(hasJustFailed)) return false;
  const lines = clientLinesOf(world, client, lastLines);
  const lineAfter = ({ at, endedAt = at }: Way) =>
    lines.find((line) => line.at >= endedAt && line.at < endedAt + judgedUs);
  const judged = requests.findLast(lineAfter);
  return judged !== undefined && lineAfter(judged)?.isAnswered === false;
}

function resultOfWay({ language, world }: Subject, sender: Sender, way: Way): Result {
  const isWell = !hasFailed(way) && !hasRefusedPage(world, sender);
  const code = isWell || hasFailed(way) ? outcomeOf(way) : 'wrongPage';
  return {
    request: requestOf(world, way),
    word: textOfOutcome(code, trafficWords[language]),
    code,
    answer: hasFailed(way) ? '' : answerOf(world, way),
    isWell,
    loss: isWell ? undefined : lossOf(world, way, sender.way),
  };
}

/** Without the query, which may hold a password. */
export function requestOf(world: World, { asked, ip, name, port }: Way): string {
  const host = name?.name.replace(/\.[^.]+\.svc\..+$/, '') ?? ip;
  if (!('path' in asked)) return port === 0 ? host : `${host}:${port}`;
  const called = asked.host.replace(/:\d+$/, '') || host;
  const address = port === (asked.protocol === 'https' ? 443 : 80) ? called : `${called}:${port}`;
  return withoutSecret(world, `${asked.protocol}://${address}${asked.path.replace(/\?.*/s, '')}`);
}

/** Of the goals that send a request from here along this way, the first whose request fails, or else the first. */
function resultOfGoals(subject: Subject, { from, url, way }: Sender): Result | undefined {
  const { focus, language, world } = subject;
  const words = trafficWords[language];
  const goals = Object.entries(focus?.lesson.goals ?? {}).flatMap(([id, { predicate }]) => {
    const state = focus?.goals[id] ?? unseen;
    const isSent = state.wasOpen || state.since !== undefined;
    const isOwn = 'from' in predicate && isFrom(predicate, from);
    return isOwn && isSent && (url ?? predicate.to) === predicate.to && !leadsElsewhere(world, predicate.to, from, way)
      ? { predicate, state }
      : [];
  });
  const onWay = goals.filter(({ predicate }) => way.includes(targetsOfUrl(world, predicate.to, from).at(-1) ?? ''));
  const results = (onWay.length > 0 || isBuilding(subject) ? onWay : goals).map(({ predicate, state }): Result => {
    // A goal stays open for its further conditions, or for a weak fix, although its request succeeds.
    const isWell = state.since !== undefined || state.reason !== undefined || (state.passed ?? 0) > 0;
    const own = { request: predicate.to, answer: '', isWell };
    const status = predicate.kind === 'reach' ? predicate.status : 200;
    if (status === 0) return { ...own, code: 0, word: isWell ? words.noAnswer : words.getsThrough };
    const code = isWell ? status : (state.outcome ?? 'fails');
    const page = isWell && predicate.kind === 'reach' ? (predicate.says ?? '') : '';
    const answer = fragmentOf(withoutSecret(world, page));
    return {
      ...own,
      code,
      word: textOfOutcome(code, words),
      answer,
      loss: isWell ? undefined : lossOfGoal(world, code, way),
    };
  });
  return results.find(({ isWell }) => !isWell) ?? results[0];
}

/** A request to another Service says nothing about the one that is drawn. */
function leadsElsewhere(world: World, url: string, from: string, way: readonly string[]): boolean {
  const targets = targetsOfUrl(world, url, from);
  const isOther = (target: string) => isService(target) && !way.includes(target) && serviceNamed(world, target);
  return way.length === 1 && way.some(isService) && targets.some(isOther);
}

/** A goal sends its request in a copy of the cluster, which leaves only its outcome. */
function lossOfGoal(world: World, outcome: Outcome, way: readonly string[]): Loss | undefined {
  const service = way.find(isService);
  if (way.some(isRoute) && service !== undefined && outcome === 503) return { to: service };
  // With endpoints, it may be a pod that has refused it.
  const isEmpty = service === undefined || !endpointsOf(world, service).some(({ isReady }) => isReady);
  return (outcome === 'refused' && isEmpty) || outcome === 'unknownName' ? lossByOutcome(outcome, way) : undefined;
}
