/** What the learner's commands have shown of a thing. A command must have read the thing or got a page from it, and have printed the value. */
import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import type { Detail, DetailKind, Thing } from '../../facts/thing.ts';
import { type Look, type Mark, wordsIn } from '../../subject/last-command.ts';
import { targetOf } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { podsOfEntry } from '../../subject/workloads.ts';

/** A table of `kubectl get` may have a column for these. Any other word in a row is there by chance. */
const inTables: readonly DetailKind[] = ['address', 'container', 'label', 'selector'];
/** What an object's own fields hold. A pod's values and files are in its containers, and its use is measured. */
const inPods: readonly DetailKind[] = ['address', 'container', 'label', 'mount', 'probe'];
const inObjects: readonly DetailKind[] = [...inTables, 'nodeLabel', 'resource', 'rule', 'taint', 'value'];

interface Shown {
  readonly details: readonly Detail[];
  /** The learner has seen all details of these kinds, also if there are none. */
  readonly wholeKinds: readonly DetailKind[];
}

export function shownDetailsOf(subject: Subject, { details, key, shape }: Thing): Shown {
  if (shape === 'file') return shownOfFile(subject, details);
  // A thing that is drawn twice has a suffix.
  const readings = readingsOf(subject, key.replace(/@[^/]*$/, ''));
  const pages = looksSinceChange(subject, key).filter(({ servers }) => servers.has(key));
  const ownKinds = shape === 'pod' || shape === 'visitor' ? inPods : inObjects;
  const wholeKinds = readings.some(isPrintedWhole) ? ownKinds : [];
  const templates = shape === 'pod' ? looksAtClaimsOf(subject, key) : [];
  const isShown = (detail: Detail) =>
    wholeKinds.includes(detail.kind) ||
    (detail.kind === 'mount' && templates.some((look) => isPrinted(detail, look))) ||
    readings.some(({ look, mark }) => (!mark.isRow || inTables.includes(detail.kind)) && isPrinted(detail, look)) ||
    (detail.kind === 'value' && pages.some((look) => isPrinted(detail, look)));
  return { details: details.filter(isShown), wholeKinds };
}

/** The commands that have printed the claims in the template of this pod's workload. */
function looksAtClaimsOf(subject: Subject, pod: string): Look[] {
  const isOwner = (key: string) =>
    /^(deployment|statefulset|daemonset)\//.test(key) &&
    podsOfEntry(subject.world, key).some((each) => targetOf(each) === pod);
  const looks = (subject.looks ?? []).filter(({ words }) => words.has('claimname'));
  const owners = [...new Set(looks.flatMap(({ read }) => [...read.keys()]))].filter(isOwner);
  return owners.flatMap((owner) =>
    readingsOf(subject, owner).flatMap(({ look }) => (looks.includes(look) ? look : [])),
  );
}

/**
 * No request to the cluster reads a file, so it counts as read once a command has printed the fields that are drawn.
 * It stays so while the learner edits its other values, unless that output may have come from the cluster.
 */
function shownOfFile({ looks = [] }: Subject, details: readonly Detail[]): Shown {
  const identity = details.filter(({ name }) => name === 'kind' || name === 'name');
  const isRead = (look: Look) =>
    details.every(({ name }) => look.words.has(name)) &&
    (look.read.size === 0 && identity.length > 0 ? identity : details).every((each) => isPrinted(each, look));
  const isShown = details.length > 0 && looks.some(isRead);
  return isShown ? { details, wholeKinds: ['field'] } : { details: [], wholeKinds: [] };
}

/** Whether a command has shown anything of this thing. */
export function isLookedAt(subject: Subject, thing: Thing): boolean {
  const { details, wholeKinds } = shownDetailsOf(subject, thing);
  return details.length + wholeKinds.length > 0;
}

/** Whether a command has printed the Endpoints of a Service, or its EndpointSlices. `describe` does so too. */
export function areEndpointsShown(subject: Subject, service: string): boolean {
  const name = service.slice('service/'.length);
  const isOwn = (key: string) =>
    [service, `endpoints/${name}`].includes(key) || key.replace(/-\w{5}$/, '') === `endpointslice/${name}`;
  return looksSinceChange(subject, service).some(
    (look) => [...look.read.keys()].some(isOwn) && (look.words.has('endpoints') || look.words.has('addresses')),
  );
}

interface Reading {
  readonly mark: Mark;
  readonly look: Look;
}

function readingsOf(subject: Subject, key: string): Reading[] {
  const isSame = ({ object }: Mark) =>
    !object?.uid || object.uid === objectNamed(subject.world.kernel.state, object.target)?.metadata.uid;
  return looksSinceChange(subject, key).flatMap((look) => {
    const mark = look.read.get(key);
    return mark && isSame(mark) ? { mark, look } : [];
  });
}

/** What was printed before a command changed the thing may no longer be true. */
function looksSinceChange({ looks = [] }: Subject, key: string): readonly Look[] {
  return looks.slice(looks.findLastIndex(({ changed }) => changed.has(key)) + 1);
}

/** As by `-o yaml` or `describe`. `logs`, `apply` and `-o name` read whole objects too, and `describe` also reads related ones of other kinds. */
function isPrintedWhole({ look: { read, words }, mark }: Reading): boolean {
  const kindOf = (each: Mark | undefined) => each?.object?.target.split('/')[0];
  const first = [...read.values()].find(({ by, object }) => by === mark.by && object);
  return !mark.isRow && (words.has('apiversion') || (words.has('annotations') && kindOf(mark) === kindOf(first)));
}

/** `printenv NAME` prints no name, but a label is nothing without its key. */
function isPrinted({ kind, name, value }: Detail, look: Look): boolean {
  const text = kind === 'label' || kind === 'selector' ? `${name} ${value}` : value || name;
  // An excerpt may end within a word.
  const own = wordsIn(text.replace(/\S*…$/, ''));
  return own.length > 0 && own.every((word) => look.words.has(word));
}
