/** A Helm release. Helm stores each of its revisions as a Secret with the labels name, version and status. */
import { partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import { all } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { broken, type Detail, good, type Thing, working } from '../thing.ts';
import { excerptOf } from './excerpt.ts';
import { absenceOf } from './status.ts';
import { objectWordsIn } from './words.ts';

const mostRevisions = 4;

export function releaseThingOf(subject: Subject, target: string): Thing {
  const { language, world } = subject;
  const words = objectWordsIn[language];
  const { namespace, name } = partsOfTarget(target);
  const revisions = all(world, 'Secret', namespace)
    .flatMap(({ metadata: { labels } }) => (labels?.['owner'] === 'helm' && labels['name'] === name ? [labels] : []))
    .map(({ status = '', version = '' }) => ({ status: excerptOf(status), version }))
    .sort((a, b) => Number(b.version) - Number(a.version));
  const names = { key: target, shape: 'release', kind: 'Helm release', name } as const;
  const [last] = revisions;
  if (!last) return { ...names, ...absenceOf(subject, target), details: [] };
  const { status, version } = last;
  const state =
    status === 'deployed' ? good(words.revision(version)) : (status === 'failed' ? broken : working)(status);
  const earlier = revisions
    .slice(1, mostRevisions + 1)
    .reverse()
    .map((each) => (each.status === 'superseded' ? each.version : `${each.version} (${each.status})`));
  const listed = revisions.length > mostRevisions + 1 ? ['…', ...earlier] : earlier;
  const remark: Detail = { kind: 'remark', name: '', value: '', word: words.earlier(listed.join(', ')) };
  return { ...names, ...state, details: earlier.length === 0 ? [] : [remark] };
}
