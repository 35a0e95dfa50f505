/** Finds the user's objects that a fault is about, and those that they refer to or that refer to them. */

import { accountOf } from '../../../../sim/diagnosis/diagnosis.ts';
import { matchesSelector, selectorOfMap } from '../../../../sim/k8s/api/selector.ts';
import type { KubeObject, Pod, Service } from '../../../../sim/k8s/api/types.ts';
import { text } from '../../../../sim/lib/fields.ts';
import { apiRequestOf, isRealChange } from '../../changes/changes.ts';
import type { Finding, Investigation } from '../../core/finding.ts';
import { objectOf, objectsLike } from '../../core/object-refs.ts';
import type { Question } from '../../core/question.ts';
import { podsOf } from '../../inquiry/objects.ts';
import { logOf } from '../../readers/logs.ts';
import { isUserNamespace } from '../../readers/namespaces.ts';
import { lastEvent, topOwnerOf } from '../../readers/owners.ts';
import { type Clues, cluesOf } from '../evidence/clues.ts';
import { withEvidence } from '../evidence/evidence.ts';
import { fieldsOf, podLabelsOf } from './edit.ts';

export interface Scope extends Clues {
  readonly context: Investigation;
  /** All objects that the user has written. */
  readonly written: readonly KubeObject[];
  /** Those that the fault names, or whose pods it names; the symptom's comes first. */
  readonly named: readonly KubeObject[];
  readonly related: readonly KubeObject[];
  /** The pods of both. */
  readonly pods: readonly Pod[];
  /** What the fault quotes, and the last log lines and warnings of its pods. */
  readonly error: string;
}

const KINDS = [
  ...['deployments', 'statefulsets', 'daemonsets', 'replicasets', 'cronjobs', 'jobs', 'pods', 'services', 'ingresses'],
  ...['persistentvolumeclaims', 'networkpolicies', 'horizontalpodautoscalers', 'roles', 'rolebindings'],
  ...['clusterroles', 'clusterrolebindings'],
];
const CUSTOM_KINDS = ['httproutes', 'gateways'];
const MAX_PODS = 4;

export function writtenObjects({ world, context }: Question): readonly KubeObject[] {
  const sent = context.inputs.filter(isRealChange).flatMap(({ input }) => apiRequestOf(input) ?? []);
  const names = new Set(sent.map(({ namespace, name }) => `${namespace}/${name}`));
  // The inputs of a saved or copied cluster do not tell who has written its objects, but their namespaces do.
  const lacksInputs = (world.origin ?? world.forgotten ?? world.spec.copy) !== undefined;
  const isOfUser = ({ metadata: { namespace = '', name, ownerReferences = [] } }: KubeObject) =>
    ownerReferences.length === 0 &&
    (names.has(`${namespace}/${name}`) ||
      (lacksInputs &&
        namespace !== '' &&
        isUserNamespace(namespace) &&
        `${namespace}/${name}` !== 'default/kubernetes'));
  return [
    ...KINDS.flatMap((kind) => context.objects(kind)),
    ...CUSTOM_KINDS.flatMap((kind) => context.customObjects(kind)),
  ].filter(isOfUser);
}

export function scopeOf(question: Question, written: readonly KubeObject[], fault: Finding): Scope {
  const { context } = question;
  const clues = cluesOf(statementsOf(fault));
  const facts = cluesOf(statementsOf(withEvidence(question, fault)));
  const said = clues.error;
  const mentioned = clues.refs.flatMap((ref) => objectOf(context.state, ref) ?? objectsLike(context.state, ref));
  const refused = context.objects<Pod>('pods').filter((pod) => said.includes(`"${accountOf(pod)}"`));
  const owners = new Set([...mentioned, ...refused].map((each) => topOwnerOf(context, each).metadata.uid));
  const named = [...owners].flatMap((uid) => written.filter(({ metadata }) => metadata.uid === uid));
  const neighbours = written.filter((one) => named.some((other) => refersTo(one, other) || refersTo(other, one)));
  const ofRights = /forbidden/i.test(said) ? written.filter(({ kind }) => kind.includes('Role')) : [];
  const related = [...new Set([...neighbours, ...ofRights])].filter((each) => !named.includes(each));
  const podsIn = (objects: readonly KubeObject[]) => objects.flatMap((each) => podsOf(context, each).slice(-MAX_PODS));
  const told = podsIn(named).flatMap((pod) => [
    lastEvent(context, pod, ({ type }) => type === 'Warning'),
    ...logOf(context, pod),
  ]);
  return {
    ...clues,
    kinds: facts.kinds,
    context,
    written,
    named,
    related,
    pods: podsIn([...named, ...related]),
    error: [said, ...told].join('\n'),
  };
}

function statementsOf(found: Finding): readonly Finding[] {
  return found.atUs === undefined ? [found, ...found.because.flatMap(statementsOf)] : [];
}

/** By its name or by a selector. A policy may concern any pod of its namespace. */
function refersTo(one: KubeObject, other: KubeObject): boolean {
  if (one.metadata.namespace !== other.metadata.namespace) return false;
  const labels = podLabelsOf(other);
  if (labels !== undefined && one.kind === 'NetworkPolicy') return true;
  if (labels !== undefined && one.kind === 'Service') {
    const { selector } = (one as Service).spec;
    return selector !== undefined && matchesSelector(selectorOfMap(selector), labels);
  }
  return fieldsOf(one).some(
    ({ place, value }) =>
      /(claimName|serviceName|(service|Refs\.\*|TargetRef)\.name|env\.\*\.value)$/.test(place) &&
      text(value)
        .split(/[^\w-]/)
        .includes(other.metadata.name),
  );
}
