/** Where the rules know no mechanism, follows the paths, variables, names and users in an error to where they come from. */

import { isTrue, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { refersTo } from '../../../../sim/diagnosis/refs.ts';
import { matchesSelector, selectorOfMap } from '../../../../sim/k8s/api/selector.ts';
import type { KubeObject, Pod, Service } from '../../../../sim/k8s/api/types.ts';
import { has, text } from '../../../../sim/lib/fields.ts';
import { fact, listOf } from '../../core/facts.ts';
import { causesOf, type Finding, type Investigation, type Kind, remark } from '../../core/finding.ts';
import { objectOf } from '../../core/object-refs.ts';
import type { Question } from '../../core/question.ts';
import { isRefused, requestIn, whyNoRight } from '../../rules/control-plane/rights.ts';
import { type Clues, cluesOf } from './clues.ts';
import { aboutController } from './controllers.ts';
import { failuresOf } from './failures.ts';
import { aboutField } from './fields.ts';
import { aboutNodePath, aboutPaths } from './paths.ts';
import { aboutPlacement } from './placement.ts';
import { aboutPortNames, aboutProbe } from './probes.ts';
import { aboutProgram, aboutScheduler } from './programs.ts';
import { danglingIn } from './references.ts';
import { aboutAdmission } from './resources.ts';
import { aboutSelector } from './selectors.ts';
import { aboutVariables, missedLinks } from './variables.ts';

const MAX_FACTS = 4;
/** Facts that are mistakes in themselves. They are told even beside a known mechanism, which they may have set off. */
const MISTAKES = new Set<Kind>(['unexpandedInProbe', 'oneWord', 'onlyFirstWord', 'onlyArgument']);

export function withEvidence(question: Question, found: Finding): Finding {
  if (found.isRemark === true || found.atUs !== undefined) return found;
  const subject = objectOf(question.context.state, found.subject);
  const because = found.because.map((cause) => withEvidence(question, cause));
  const hasMechanism = causesOf(found).some(({ atUs }) => atUs === undefined);
  // A silent server may be innocent, and then its log says nothing.
  const isExplained = found.kind === 'staysSilent' && because.some(({ isProven }) => isProven === true);
  if (subject === undefined || isExplained || (hasMechanism && subject.kind !== 'Pod')) return { ...found, because };
  const facts = factsAbout(question.context, subject, found).filter(({ kind }) => !hasMechanism || MISTAKES.has(kind));
  return { ...found, because: [...because, ...fewOf(facts)] };
}

function factsAbout(context: Investigation, subject: KubeObject, found: Finding): readonly Finding[] {
  const { kind } = found;
  const clues = cluesOf([found, ...found.because.filter(({ atUs }) => atUs === undefined)]);
  const { error } = clues;
  if (kind === 'selectsNobody') return aboutSelector(context, subject);
  if (kind === 'noIngressClass') return [];
  const named = danglingIn(context, subject, clues);
  if (kind === 'fitsNoNode' || kind === 'podUnscheduled')
    return [...named, ...aboutField(context, subject, kind), ...aboutPlacement(context, subject, error)];
  if (kind === 'podsRefused')
    return [...named, ...aboutRights(context, error), ...aboutAdmission(context, subject, error)];
  if (subject.kind === 'HorizontalPodAutoscaler')
    return [...named, ...aboutRights(context, error), ...aboutController(context, subject)];
  const pod = podBehind(context, subject, kind, clues);
  if (pod === undefined) return [...named, ...aboutRights(context, error), ...aboutSettings(context, subject, kind)];
  if (kind === 'schedulerIdle' || kind === 'otherScheduler') return aboutScheduler(context, pod);
  const ofContainers = failuresOf(context, pod, kind, clues).flatMap((failure) => [
    ...failure.errors.slice(0, 2).flatMap((each) => aboutRights(context, each)),
    ...aboutPaths(context, failure),
    ...aboutVariables(context, failure),
    ...(kind === 'callsItself' ? missedLinks(context, failure, serviceIn(context, clues)) : []),
    ...aboutProbe(context, failure),
    ...aboutProgram(context, failure),
  ]);
  return [
    ...named,
    ...aboutNodePath(context, pod, error),
    ...aboutPortNames(context, pod, found),
    ...ofContainers,
    ...aboutField(context, pod, kind),
  ];
}

/** The subject itself, or the server behind a Service or a route. */
function podBehind(context: Investigation, subject: KubeObject, kind: Kind, { refs }: Clues): Pod | undefined {
  const pods = objectsOf(context.state, 'pods', subject.metadata.namespace) as Pod[];
  if (kind === 'passesPath') return pods.find((pod) => refs.some((ref) => refersTo(ref, pod)));
  if (kind !== 'wrongPort') return pods.find(({ metadata }) => metadata.uid === subject.metadata.uid);
  const selector = selectorOfMap((subject as Service).spec.selector);
  return pods.find((pod) => isTrue(pod, 'Ready') && matchesSelector(selector, pod.metadata.labels));
}

function serviceIn(context: Investigation, { refs }: Clues): Service | undefined {
  return context.objects<Service>('services').find((each) => refs.some((ref) => refersTo(ref, each)));
}

/** Settings that decide what happens to a claim or a Job, and that its error does not name. */
function aboutSettings(context: Investigation, object: KubeObject, kind: Kind): readonly Finding[] {
  const restarts = text(object, 'spec', 'template', 'spec', 'restartPolicy') === 'OnFailure';
  if (
    kind === 'jobGaveUp' &&
    restarts &&
    !objectsOf(context.state, 'pods', object.metadata.namespace).some(
      (pod) => pod.metadata.labels?.['job-name'] === object.metadata.name,
    )
  )
    return [remark({ kind: 'logsAreGone' })];
  if (kind !== 'unbound' || has(object, 'spec', 'storageClassName')) return [];
  const classes = context.objects('storageclasses');
  if (classes.some(({ metadata }) => metadata.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true'))
    return [];
  const names = listOf(classes.map(({ metadata }) => metadata.name));
  return [fact('kubectl get storageclass', { kind: 'noDefaultClass', classes: names })];
}

function aboutRights(context: Investigation, error: string): readonly Finding[] {
  const request = requestIn(error);
  return request && isRefused(context, request)
    ? [{ ...whyNoRight(context, request), because: [], isRemark: true }]
    : [];
}

/** The first facts, each once. A command stands below the last of the facts that it shows. */
export function fewOf(facts: readonly Finding[], limit = MAX_FACTS): readonly Finding[] {
  const few = [...new Map(facts.map((each) => [JSON.stringify({ ...each, command: undefined }), each])).values()].slice(
    0,
    limit,
  );
  return few.map(({ command, ...rest }, i) =>
    command === undefined || command === few[i + 1]?.command ? rest : { ...rest, command },
  );
}
