/** A Helm release. Helm stores each of its revisions as a Secret with the labels name, version and status. */
import type { Release } from '../../../../shell/laptop/commands/helm/releases/release.ts';
import { partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { decodeBase64 } from '../../../../sim/lib/base64.ts';
import { text } from '../../../../sim/lib/fields.ts';
import { isRecord } from '../../../../sim/lib/is-record.ts';
import { cells } from '../../../words/line.ts';
import { all } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { broken, type Detail, good, mask, type Thing, working } from '../thing.ts';
import { excerptOf, publicExcerptOf } from './excerpt.ts';
import { absenceOf } from './status.ts';
import { storedReleaseOf } from './stored-release.lazy.ts';
import { type ObjectWords, objectWordsIn } from './words.ts';

/** What a picture says of a revision. */
interface Content {
  readonly chart: string;
  /** Those that the user has set, by their paths. */
  readonly values: readonly (readonly [path: string, value: string])[];
}

const mostEarlier = 2;
const longestValues = 28;
const deepestPath = 6;
const secretPath = /pass|pwd|secret|token|key|cred|auth|cert/i;

/** By the Secret, because unpacking it for each frame would be slow. */
const contents = new WeakMap<object, Content | undefined>();

export function releaseThingOf(subject: Subject, target: string): Thing {
  const { language, world } = subject;
  const words = objectWordsIn[language];
  const { namespace, name } = partsOfTarget(target);
  const [last, ...earlier] = all(world, 'Secret', namespace)
    .flatMap((secret) => {
      const { name: own, owner, status = '', version = '' } = secret.metadata.labels ?? {};
      return owner === 'helm' && own === name ? { secret, status: excerptOf(status), version } : [];
    })
    .sort((a, b) => Number(b.version) - Number(a.version));
  const names = { key: target, shape: 'release', kind: 'Helm release', name } as const;
  if (!last) return { ...names, ...absenceOf(subject, target), details: [] };
  const { status, version } = last;
  const state =
    status === 'deployed' ? good(words.revision(version)) : (status === 'failed' ? broken : working)(status);
  const current = contentOf(last.secret);
  const remarks = [
    ...(current ? [[`chart ${current.chart}`, valuesOf(world, current, words)].filter(Boolean).join(' + ')] : []),
    ...earlier.slice(0, mostEarlier).map((each) => {
      const content = each.status === 'superseded' ? contentOf(each.secret) : undefined;
      const said = content ? valuesOf(world, content, words) || words.defaultValues : each.status;
      return `${words.revision(each.version)}: ${said}`;
    }),
  ];
  const details = remarks.map((word): Detail => ({ kind: 'remark', name: '', value: '', word }));
  return { ...names, ...state, details };
}

/** `replicas=4, text=Welcome`. Those that find no room are counted. */
function valuesOf(world: World, { values }: Content, words: ObjectWords): string {
  const pairs = values.map(([path, value]) => excerptOf(`${path}=${publicExcerptOf(world, value)}`));
  const tooMany = pairs.findIndex((_, at) => at > 0 && cells(pairs.slice(0, at + 1).join(', ')) > longestValues);
  return tooMany < 0 ? pairs.join(', ') : `${pairs.slice(0, tooMany).join(', ')} ${words.more(pairs.length - tooMany)}`;
}

function contentOf(secret: object): Content | undefined {
  if (!contents.has(secret)) {
    const release = storedReleaseOf(decodeBase64(text(secret, 'data', 'release')) ?? '');
    contents.set(secret, release && publicContentOf(release));
  }
  return contents.get(secret);
}

/** The Secret that an earlier revision made may be gone, so no comparison would find its values. If a revision has one, all its values are masked. */
function publicContentOf({ chart, config, manifest }: Release): Content {
  const hasSecret = /\bkind"?: *["']?Secret\b/.test(manifest);
  const values = leavesOf(config ?? {}, []).map(([path, value]) => {
    const mayBeSecret = hasSecret || secretPath.test(path) || value.includes('@');
    return [path, mayBeSecret ? mask : value] as const;
  });
  return { chart: excerptOf(text(chart.metadata, 'name')), values };
}

/** A list is left out, because its items may name passwords. */
function leavesOf(value: unknown, path: readonly string[]): Content['values'] {
  if (!isRecord(value) || path.length === deepestPath)
    return [[path.join('.'), typeof value === 'object' && value !== null ? '…' : String(value)]];
  return Object.keys(value)
    .sort()
    .flatMap((key) => leavesOf(value[key], [...path, key]));
}
