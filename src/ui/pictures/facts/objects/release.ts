/** A Helm release. Helm stores each of its revisions as a Secret with the labels name, version and status. */
import { partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import { all } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { broken, type Detail, good, type State, type Thing, working } from '../thing.ts';
import { excerptOf } from './excerpt.ts';
import { absenceOf } from './status.ts';
import { objectWordsIn } from './words.ts';

const mostRevisions = 4;

export function releaseThingOf(subject: Subject, target: string): Thing {
  const { focus, language, world } = subject;
  const words = objectWordsIn[language];
  const { namespace, name } = partsOfTarget(target);
  const revisions = all(world, 'Secret', namespace)
    .flatMap(({ metadata: { labels } }) => (labels?.['owner'] === 'helm' && labels['name'] === name ? [labels] : []))
    .map(({ status = '', version = '' }) => ({ status: excerptOf(status), version }))
    .sort((a, b) => Number(b.version) - Number(a.version));
  const names = { key: target, shape: 'release', kind: 'Release', name } as const;
  const [last] = revisions;
  if (!last) return { ...names, ...absenceOf(subject, target), details: [] };
  const stateOf = (status: string): State =>
    status === 'deployed' ? good(words.revision(last.version)) : (status === 'failed' ? broken : working)(status);
  const details = revisions.slice(0, mostRevisions).map(
    ({ status, version }): Detail => ({
      kind: 'remark',
      name: '',
      value: '',
      word: `${version} ${status}`,
      health: status === 'superseded' ? undefined : stateOf(status).health,
    }),
  );
  return { ...names, ...stateOf(last.status), details: focus?.isSecret || revisions.length === 1 ? [] : details };
}
