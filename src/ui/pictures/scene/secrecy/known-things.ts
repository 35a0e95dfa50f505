/** A thing as the learner knows it: the state that `kubectl get` prints, and the details that a command has shown. */

import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { podView } from '../../../cluster/cluster-view.ts';
import { isPod } from '../../facts/ages.ts';
import { statusOf } from '../../facts/objects/status.ts';
import { podWords } from '../../facts/pods/words.ts';
import { printedRemark } from '../../facts/remark.ts';
import { type Detail, type DetailKind, type Shape, type Thing, unrevealed, type Visitor } from '../../facts/thing.ts';
import { printedStateOfEntrance } from '../../facts/traffic/entrances.ts';
import { printedStateOfDns } from '../../facts/traffic/names.ts';
import { isPastSecret } from '../../subject/focus.ts';
import type { Subject } from '../../subject/subject.ts';
import { isLookedAt, shownDetailsOf } from './shown.ts';
import { unknownWordsIn } from './words.ts';

type Askable = keyof (typeof unknownWordsIn)['en']['kinds'];

/** A thing of this shape has a `?` for each of these kinds, whether it has such details or not, so that the `?` tells nothing. */
const askable: Readonly<Partial<Record<Shape, readonly Askable[]>>> = {
  file: ['field'],
  node: ['taint'],
  pod: ['label', 'address', 'probe', 'resource', 'value', 'mount'],
  policy: ['rule'],
  role: ['rule'],
  route: ['rule'],
  service: ['selector', 'address'],
  setting: ['value'],
  visitor: ['label'],
};

export function printedStateOf(subject: Subject, thing: Thing): Partial<Omit<Visitor, 'shape'>> {
  const object = objectNamed(subject.world.kernel.state, thing.key);
  switch (thing.shape) {
    // Boxes count these and are chosen by them, so the view has reduced them already.
    case 'component':
    case 'node':
    case 'owner':
    case 'pod':
    // These states are the symptom itself.
    case 'release':
    case 'user':
      return {};
    case 'visitor':
      return { answer: '', ...(isPastSecret(subject) && isVisitor(thing) && withoutVersions(thing)) };
    case 'name':
      return { ...(thing.key === 'dns' ? printedStateOfDns(subject) : unrevealed), isMissing: false };
    case 'file':
      return thing.isMissing || isLookedAt(subject, thing) ? {} : { ...unrevealed, kind: '' };
    case 'policy':
      return thing.isMissing ? {} : unrevealed;
    case 'route':
    case 'service':
      return object ? (printedStateOfEntrance(subject, object) ?? unrevealed) : {};
    default:
      return object ? statusOf(subject, object) : {};
  }
}

function isVisitor(thing: Thing): thing is Visitor {
  return thing.shape === 'visitor';
}

function withoutVersions({ shares, visits }: Visitor): Partial<Visitor> {
  return { visits: visits.map(({ outcome }) => ({ outcome })), shares: shares && [] };
}

/** `kubectl get` prints them for the whole pod, and not for each container. */
export function restartsOf({ language, world }: Subject, { details, key, shape }: Thing): Detail[] {
  // Of many pods, none has details.
  const pod = shape === 'pod' && details.length > 0 ? objectNamed(world.kernel.state, key) : undefined;
  const restarts = isPod(pod) ? podView(pod).restarts : 0;
  return restarts > 0 ? [printedRemark(podWords[language].restarts(restarts))] : [];
}

/**
 * @param asked   the kinds that get a `?` while no command has shown them
 * @param isKept  picks the details that are no secret
 */
export function knownDetailsOf(
  subject: Subject,
  thing: Thing,
  asked: readonly DetailKind[],
  isKept: (detail: Detail) => boolean,
): Detail[] {
  const { details, wholeKinds } = shownDetailsOf(subject, thing);
  // A machine that sends requests has no labels.
  const exists = !thing.isMissing && thing.key.includes('/');
  const kinds = (exists ? (askable[thing.shape] ?? []) : []).filter((kind) => asked.includes(kind));
  // A detail appears only in the place of its `?`, so that looking at a thing adds no other rows to it.
  const known = thing.details.flatMap((detail) => {
    // Whoever has read a file sees how an edit makes it differ from the cluster.
    if (isKept(detail) || (thing.shape === 'file' && details.includes(detail))) return detail;
    return details.includes(detail) && kinds.some((kind) => kind === detail.kind) ? withoutVerdict(detail, thing) : [];
  });
  const unknown = kinds.filter((kind) => !wholeKinds.includes(kind) && !known.some((detail) => detail.kind === kind));
  return [...known, ...unknown.map((kind) => unknownDetail(subject, kind))];
}

/** A command prints a value. That it is old or wrong is for the learner to see. */
function withoutVerdict({ isMasked, kind, name, share, value, word }: Detail, { shape }: Thing): Detail {
  const isPartOfValue = shape === 'policy' || shape === 'role' || kind === 'taint' || name + value === '';
  return { kind, name, value, share, isMasked, word: isPartOfValue ? word : undefined };
}

function unknownDetail({ language }: Subject, kind: Askable): Detail {
  // A painter puts its own word before a selector.
  if (kind === 'selector') return { kind, name: '?', value: '', isUnknown: true };
  return { kind, name: '', value: '', word: `${unknownWordsIn[language].kinds[kind]}: ?`, isUnknown: true };
}
