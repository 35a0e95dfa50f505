/**
 * The answers of `why`. Each takes the same steps: name the limits of the simulator, ask the rules, look ahead, prove the origins, add
 * evidence, and try small edits.
 */

import type { World } from '../../../sim/cluster/world.ts';
import type { Findings } from '../../../sim/diagnosis/finding.ts';
import { areAlike, refersTo } from '../../../sim/diagnosis/refs.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import type { Budget } from '../core/budget.ts';
import { deepestFirst } from '../core/deepest.ts';
import {
  causesOf,
  defined,
  distinct,
  type Finding,
  finding,
  type Investigation,
  isTooLargeToFork,
  machineOfNode,
  remark,
  withRetired,
} from '../core/finding.ts';
import { withFellowSufferers } from '../core/outages.ts';
import type { Question } from '../core/question.ts';
import { topicOf } from '../core/topics.ts';
import { investigationOf } from '../inquiry/investigation.ts';
import { MAX_FINDINGS } from '../inquiry/layers.ts';
import { podsOf, whyObject } from '../inquiry/objects.ts';
import { linesOf, requestLines, type WhyLine, withoutLines } from '../print/lines.ts';
import { isFlooding } from '../readers/floods.ts';
import { isUserNamespace } from '../readers/namespaces.ts';
import { retiredCalled } from '../retired/then-and-now.ts';
import { machinesOutside } from '../rules/control-plane/bare-machines.ts';
import { harmlessRefusals } from '../rules/control-plane/denied.ts';
import { type AskedRequest, askAbout, isUnexplained, lastFailedRequest, passes } from '../rules/requests/requests.ts';
import type { TestRequest } from '../rules/requests/send.ts';
import { lookAhead } from '../steps/ahead/look-ahead.ts';
import { afterOpening, isOpening, openingOf } from '../steps/ahead/opening.ts';
import { withEvidence } from '../steps/evidence/evidence.ts';
import { withDeleters } from '../steps/gone/gone.ts';
import { limitsMet } from '../steps/limits/limits.ts';
import { beforeTests, originTests } from '../steps/origins/proof.ts';
import { isCuredByRestart, restartTests, unreadSettings } from '../steps/restarts/beliefs.ts';
import { goneCalled, isElsewhere, objectCalled, objectNameIn } from '../steps/subjects/called-object.ts';
import { examinedIn } from '../steps/subjects/examined.ts';
import { subjectCalled } from '../steps/subjects/named-subject.ts';
import { endsInStatus, trials } from '../steps/trials/trials.ts';
import type { WhyWords } from '../words/words-en.ts';
import { firstLayersOf, type Survey, survey } from './verdicts.ts';

/** Yields each line as soon as it is known, and undefined between the pieces of an experiment. */
export type Answer = Generator<WhyLine | undefined, void>;

type Print = (found: Finding) => readonly WhyLine[];

/** Waits for the whole answer. */
export function allLines(answer: Answer): readonly WhyLine[] {
  return [...answer].filter((line) => line !== undefined);
}

/**
 * @param name `pod web-x`, `deployment/web`, `shop/robot`, `node-1`, `cp-1/etcd`, `etcd`; pod names may be abbreviated
 * @param namespace  the value of `-n`
 */
export function why(world: World, name: string, words: WhyWords, namespace?: string): Answer {
  const copy = ownCopy(world);
  return delivered(copy, aboutSubject(copy, name, words, namespace));
}

function* aboutSubject(world: World, name: string, words: WhyWords, namespace?: string): Answer {
  const context = investigationOf(world, whyObject);
  const subject = subjectCalled(context, name, namespace);
  const named = objectNameIn(context, name, namespace);
  const isComponentOrMachine = subject !== undefined && subject.object === undefined;
  const gone = isComponentOrMachine ? undefined : goneCalled(context, named, subject?.object);
  if (gone !== undefined) return yield* told([gone], words);
  if (subject === undefined) {
    const entries = retiredCalled(name).map((entry) => finding({ kind: 'retired', entry }));
    const unknown = finding({ kind: 'unknown', name: inNamespace(name, namespace) });
    return yield* told(entries.length > 0 ? entries : [unknown], words);
  }
  const { inquiry, object } = subject;
  const question = { world, context, inquiry, object };
  yield* told(limitsMet({ ...question, parts: subject.parts }), words);
  const answers = deepestFirst(inquiry(context));
  const request =
    object && answers.every(({ mustRecur }) => mustRecur === true)
      ? lastFailedRequest(context, (way) => passes(context, way, object, podsOf(context, object)))
      : undefined;
  if (request !== undefined) return yield* answerTo(world, context, request, words);
  const hasNamesake = isElsewhere(context, named, object);
  const print = (found: Finding) => linesOf(hasNamesake ? withNamespace(found, object) : found, words, 0);
  const opening = openingOf(context, answers);
  yield* defined([opening]).flatMap(print);
  const { faults, unfinished, doubt } = yield* lookAhead(question, answers);
  if (faults.length === 0) {
    const [outlook = withDeleters(context, subject.healthy())] = afterOpening(opening, unfinished);
    return yield* print(withRetired(outlook, subject.retired));
  }
  const shown = faults.slice(0, 1).map((fault) => withRetired(fault, subject.retired));
  const passing = opening === undefined || isOpening(opening, shown[0]) ? [] : unfinished.slice(0, 1);
  yield* judged(question, opening, { faults: shown, unfinished: passing, doubt }, print);
}

/** The user may have meant another object of that name. */
function withNamespace(found: Finding, object: KubeObject | undefined): Finding {
  return object !== undefined && refersTo(found.subject, object) ? { ...found, hasNamesake: true } : found;
}

/** @returns the first of these subjects in which the rules find a problem */
export function firstTroubled(world: World, names: readonly string[]): string | undefined {
  const context = investigationOf(world, whyObject);
  const problemsOf = (name: string) => defined(subjectCalled(context, name)?.inquiry(context) ?? []);
  return names.find((name) => problemsOf(name).some(({ isRemark }) => isRemark !== true));
}

/**
 * Follows a request in a copy of the world.
 * @param client  a machine, a pod, or a workload whose pod sends it; a machine ignores the namespace, as with kubectl
 * @returns undefined if there is no such client, or it does not run
 */
export function whyRequest(
  real: World,
  { client, namespace }: { readonly client: string; readonly namespace: string | undefined },
  request: Omit<TestRequest, 'from'>,
  words: WhyWords,
): Answer | undefined {
  const world = ownCopy(real);
  const context = investigationOf(world, whyObject);
  const machine = machineOfNode(context, client.replace(/^nodes?[ /]/, ''));
  const named = objectNameIn(context, client, namespace);
  // A name without a kind may also be that of a Service.
  const names = context.state.hosts.has(machine) ? [] : [named, { ...named, kind: named.kind ?? 'pod' }];
  const pods = names.flatMap((each) => objectCalled(context, each) ?? []).flatMap((object) => podsOf(context, object));
  const pod = (pods.find(({ status }) => status?.phase === 'Running') ?? pods[0])?.metadata;
  const from = pod === undefined ? machine : { namespace: pod.namespace ?? '', name: pod.name };
  const asked = askAbout(context, { ...request, from });
  return asked && delivered(world, requestAndProblems(world, context, asked, words));
}

function* requestAndProblems(world: World, context: Investigation, asked: AskedRequest, words: WhyWords): Answer {
  yield* told(limitsMet({ world, context, inquiry: asked.inquiry, way: asked.way }), words);
  yield* answerTo(world, context, asked, words);
  if (isUnexplained(asked)) yield* problemsIn(world, context, words);
}

/** `pod/web` in the namespace `shop` is `pod shop/web`. */
function inNamespace(name: string, namespace: string | undefined): string {
  if (namespace === undefined) return name;
  const parts = name.split(/[ /]/);
  return [...parts.slice(0, -1), `${namespace}/${parts.at(-1)}`].join(' ');
}

function* answerTo(world: World, context: Investigation, { answer, inquiry }: AskedRequest, words: WhyWords): Answer {
  const print = (found: Finding) => requestLines(context, found, words);
  if (answer.isRemark === true) return yield* print(answer);
  const question = { world, context, inquiry };
  const opening = openingOf(context, [answer]);
  yield* defined([opening]).flatMap(print);
  yield* judged(question, opening, yield* lookAhead(question, [answer]), print);
}

/** The last request that the user saw fail, and the other problems; without any, `otherwise` or what has been examined. */
export function whyAnything(world: World, words: WhyWords, otherwise?: Answer): Answer {
  const copy = ownCopy(world);
  return delivered(copy, aboutAnything(copy, words, otherwise));
}

function* aboutAnything(world: World, words: WhyWords, otherwise: Answer | undefined): Answer {
  const context = investigationOf(world, whyObject);
  yield* told(limitsMet({ world, context, inquiry: () => [] }), words);
  const request = lastFailedRequest(context);
  if (request !== undefined) yield* answerTo(world, context, request, words);
  const known = request === undefined || isUnexplained(request) ? undefined : request.answer;
  const hasProblems = yield* problemsIn(world, context, words, known);
  yield* told([...harmlessRefusals(context), ...machinesOutside(context)], words);
  if (request !== undefined || hasProblems) return;
  yield* otherwise ?? told(examinedIn(context), words);
  yield* told(unreadSettings(context), words);
}

/**
 * @param known  a finding whose causes need not be told again
 * @returns whether it has told any
 */
function* problemsIn(
  world: World,
  context: Investigation,
  words: WhyWords,
  known?: Finding,
): Generator<WhyLine | undefined, boolean> {
  const knownLeaves = known === undefined ? [] : leavesOf(known);
  const first = firstLayersOf(context);
  // What follows a known finding may turn out to repeat it.
  const opening = known === undefined ? openingOf(context, first.flat()) : undefined;
  if (opening !== undefined) yield* linesOf(toldApart(opening, first.flat()), words, 0);
  const { question, faults, unfinished, doubt, stop } = yield* survey(world, context, first);
  const print = (found: Finding) =>
    linesOf(toldApart(found, isOpening(opening, found) ? first.flat() : [...first.flat(), ...faults]), words, 0);
  const withOwnRoot = distinct(faults, MAX_FINDINGS);
  const hidden = faults.filter((each) => !withOwnRoot.includes(each) && !isOfSystem(each));
  const shown = withOwnRoot
    .filter((each) => leavesOf(each).some((one) => !knownLeaves.includes(one)))
    .map((each) => withFellowSufferers(each, hidden));
  yield* judged(question, opening, { faults: shown, unfinished, doubt, stop }, print);
  return unfinished.length > 0 || shown.some(({ isRemark }) => isRemark !== true);
}

function isOfSystem({ subject }: Finding): boolean {
  return subject?.type === 'object' && !isUserNamespace(subject.namespace ?? '');
}

/** Names the namespace if an object of the same name in another one has a fault too. */
function toldApart(found: Finding, faults: readonly Finding[]): Finding {
  const own = found.subject;
  if (own?.type !== 'object') return found;
  const isNamesake = ({ subject }: Finding) =>
    subject?.type === 'object' &&
    subject.namespace !== own.namespace &&
    areAlike({ ...subject, namespace: own.namespace }, own);
  return faults.some(isNamesake) ? { ...found, hasNamesake: true } : found;
}

/** The changes that a finding suspects; where it has none, its deepest sentence. */
function leavesOf(found: Finding): readonly (number | string)[] {
  const causes = causesOf(found);
  return causes.length === 0 ? [found.input ?? topicOf(found)] : causes.flatMap(leavesOf);
}

/** Tells the verdict, beginning with that on the opening, which has been printed. */
function* judged(
  question: Question,
  opening: Finding | undefined,
  { faults, unfinished, doubt, stop }: Omit<Survey, 'question'>,
  print: Print,
): Answer {
  const outlooks = afterOpening(opening, unfinished).flatMap(print);
  const lasts = opening !== undefined && isOpening(opening, faults[0]);
  if (!lasts) yield* outlooks;
  if (faults.length === 0) return yield* defined([stop]).flatMap(print);
  const lines: WhyLine[] = [];
  for (const line of explained(question, faults, print, lasts ? print(opening) : [])) {
    if (line !== undefined) lines.push(line);
    yield line;
  }
  const steps = defined([doubt, ...stopsIn(question.context.budget, faults, lines)]);
  if (steps.length > 0) yield* print(remark({ kind: 'stoppedEarly', steps }));
  yield* defined([stop]).flatMap(print);
  if (lasts) yield* outlooks;
}

/** A step that has run out of its share says so, unless a mechanism, an origin or a cure was found anyway. */
function stopsIn({ origins, trials }: Budget, faults: readonly Finding[], lines: readonly WhyLine[]): Findings {
  if (!faults.some(endsInStatus)) return [];
  if (lines.some(({ isRoot, kind }) => isRoot || kind === 'cures' || kind === 'restartCures')) return [];
  return [
    origins.hasRunOut ? remark({ kind: 'originsStopped' }) : undefined,
    trials.hasRunOut ? remark({ kind: 'trialsStopped' }) : undefined,
  ];
}

/** @param printed  the beginning of the first fault */
function* explained(question: Question, shown: readonly Finding[], print: Print, printed: readonly WhyLine[]): Answer {
  const testOrigins = restartTests(question, shown, originTests(question, shown));
  const tested: Finding[] = [];
  for (const fault of shown) {
    const first = print(beforeTests(fault));
    yield* fault === shown[0] ? withoutLines(first, printed) : first;
    const found = yield* testOrigins(fault);
    if (!isCuredByRestart(found)) tested.push(found);
    yield* withoutLines(print(withDeleters(question.context, withEvidence(question, found))), first);
  }
  // A flood goes on during a rollout, and its failed pods would count against any edit.
  const open = tested.filter((fault) => !isFlooding(fault));
  for (const cure of trials(question, open)) yield* cure === undefined ? [undefined] : print(cure);
}

/** The real world may run on between the pieces of an answer, so the answer works on a copy. */
function ownCopy(world: World): World {
  return isTooLargeToFork(world.kernel.state) ? world : world.fork();
}

/** Without a copy, an answer comes in one piece. It says that no further cause was found only if nothing follows. */
function* delivered(world: World, answer: Answer): Answer {
  // The caller may draw its screen before the rules run.
  if (!isTooLargeToFork(world.kernel.state)) yield;
  let [closing, previous]: (WhyLine | undefined)[] = [];
  for (const line of isTooLargeToFork(world.kernel.state) ? allLines(answer) : answer) {
    if (line !== undefined) closing = line.kind === 'noOrigin' ? line : undefined;
    if (closing === undefined) previous = line ?? previous;
    if (line === undefined || closing === undefined) yield line;
  }
  // A limit of the simulator is a cause.
  if (closing !== undefined && previous?.error?.includes('not simulated') !== true) yield closing;
}

function told(findings: readonly Finding[], words: WhyWords): readonly WhyLine[] {
  return findings.flatMap((each) => linesOf(each, words, 0));
}
