/** What `why` says if it finds no fault: what it has examined, and the errors that pods have logged. */

import { machineRef } from '../../../../sim/diagnosis/refs.ts';
import type { KubeObject, Pod } from '../../../../sim/k8s/api/types.ts';
import { diskSpace } from '../../../../sim/kernel/files/disks.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { lastChangeUs } from '../../changes/past-inputs.ts';
import {
  defined,
  type Finding,
  finding,
  type Investigation,
  isTooLargeToFork,
  machinesOf,
  remark,
} from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { leftoversIn } from '../../readers/floods.ts';
import { linesOf } from '../../readers/logs.ts';
import { isUserNamespace } from '../../readers/namespaces.ts';
import { lastChangeToOwner, topOwnerOf } from '../../readers/owners.ts';
import { shownBy } from '../../readers/places.ts';
import { isComponentError } from '../../rules/cluster/repeated-errors.ts';
import { heldBack } from '../evidence/controllers.ts';
import { fewOf } from '../evidence/evidence.ts';
import { oddsOf } from '../evidence/holdings.ts';
import { danglingIn } from '../evidence/references.ts';
import { missesOf } from '../evidence/selectors.ts';

export function examinedIn(context: Investigation): readonly Finding[] {
  const isLarge = isTooLargeToFork(context.state);
  const controlPlanes = machinesOf(context).filter(({ role }) => role === 'controlPlane');
  const list = finding(
    { kind: 'examined' },
    remark({ kind: 'examinedStatus' }),
    controlPlanes.length > 1 ? remark({ kind: 'examinedControlPlanes' }) : undefined,
    remark({ kind: 'examinedPackets' }),
    isLarge ? undefined : remark({ kind: 'examinedRequests' }),
    remark({ kind: 'notExamined' }),
  );
  return [
    list,
    ...fillingDisksIn(context),
    ...leftoversIn(context, context.objects<Pod>('pods')),
    ...untriedTemplatesIn(context),
    ...(isLarge
      ? [remark({ kind: 'tooLarge' })]
      : [...errorsOf(context, context.objects<Pod>('pods')), ...oddsIn(context)]),
  ];
}

/** Only the next run shows whether the change of a CronJob has cured it. */
function untriedTemplatesIn(context: Investigation): readonly Finding[] {
  const answers = defined(context.objects('cronjobs').map((each) => context.examine(context, each)));
  return fewOf(answers.filter(({ kind }) => kind === 'failedBeforeChange'));
}

const FILLING_PERCENT = 70;

/** An alert may fire long before a disk is full enough to be a fault. */
function fillingDisksIn({ state }: Investigation): readonly Finding[] {
  const remarks = [...state.hosts.values()].flatMap((host) =>
    [...new Set(['/', ...host.smallDisks.keys()])].flatMap((directory) => {
      const { sizeBytes, usedBytes } = diskSpace(host, directory);
      const percent = Math.ceil((100 * usedBytes) / sizeBytes);
      return percent > FILLING_PERCENT
        ? remark({ kind: 'diskFills', subject: machineRef(host.name), directory, percent })
        : [];
    }),
  );
  return fewOf(remarks);
}

const WITH_ODDS = [
  'pods',
  'statefulsets',
  'daemonsets',
  'ingresses',
  'rolebindings',
  'clusterrolebindings',
  'networkpolicies',
  'poddisruptionbudgets',
];

/** Names and selectors in the user's own objects that lead nowhere, and updates that are held back. They may be meant so, and are only remarks. */
function oddsIn(context: Investigation): readonly Finding[] {
  const odds = WITH_ODDS.flatMap((resource) => context.objects(resource))
    .filter(
      ({ metadata }) =>
        isUserNamespace(metadata.namespace) && metadata.labels?.['app.kubernetes.io/name'] === undefined,
    )
    .flatMap((object) => {
      const facts = oddsOfObject(context, object);
      if (facts.length === 0 || lastChangeToOwner(context, object) === undefined) return [];
      const subject = refTo(context, topOwnerOf(context, object));
      return facts.map(({ command, ...fact }) => shownBy(command, remark({ kind: 'oddIn', subject, fact })));
    });
  return fewOf(odds);
}

function oddsOfObject(context: Investigation, object: KubeObject): readonly Finding[] {
  if (object.kind === 'Pod') return oddsOf(context, object as Pod);
  if (object.kind === 'StatefulSet' || object.kind === 'DaemonSet') return heldBack(object);
  return [...danglingIn(context, object), ...missesOf(context, object)];
}

/** As web servers, databases, scripts and kubectl write them. Those of components count only if they repeat. */
const ERROR =
  /\[(error|crit|emerg|\w+:error)\]|\b(ERROR|FATAL)\b|^([Ee]rror\b|(wget|curl|nc): )|Access denied|: (Permission denied|not found)$/;
const RECENT_US = 120 * SECOND;
/** A change takes a while to reach the pods. */
const SETTLE_US = 10 * SECOND;
/** A component that starts before the pod network or kube-proxy logs errors until its first calls have timed out. */
const START_US = 60 * SECOND;
const MAX_PODS = 3;

/** The newest error of each pod since the last change, which may have fixed earlier errors. Errors prove no fault, so they are remarks. */
export function errorsOf(context: Investigation, pods: readonly Pod[]): readonly Finding[] {
  const since = Math.max(context.state.now - RECENT_US, lastChangeUs(context) + SETTLE_US);
  return pods
    .flatMap((pod) => {
      const lines = pod.spec.containers.flatMap(({ name }) => {
        const own = linesOf(context, pod, name);
        const startedUs = (own[0]?.at ?? 0) + START_US;
        return own.filter(({ at, text }) => at >= startedUs || !isComponentError(text));
      });
      const line = lines.findLast(({ at, text }) => at >= since && ERROR.test(text));
      return line === undefined ? [] : remark({ kind: 'hasLogged', subject: refTo(context, pod), error: line.text });
    })
    .slice(0, MAX_PODS);
}
