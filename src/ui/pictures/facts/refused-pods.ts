/** The pods of the user's last change that Pod Security has refused. They leave no object, so only the record of requests knows them. */
import { apiRequests } from '../../../sim/cluster/observe/close-ups/api-requests.ts';
import { neutraliseLine } from '../../words/line.ts';
import type { Subject } from '../subject/subject.ts';
import { podWords } from './pods/words.ts';
import { broken, type Pod } from './thing.ts';
import { lastChangeUs } from './traffic/changes.ts';

export function refusedPodsOf(subject: Subject, namespace: string): Pod[] {
  const { language, world } = subject;
  const sinceUs = lastChangeUs(subject, () => false);
  const names = apiRequests(world.kernel.state)
    .filter(({ at, isByUser, refusedBy }) => isByUser && at >= sinceUs && refusedBy?.name === 'PodSecurity')
    .filter(({ target }) => target.verb === 'create' && target.resource === 'pods' && target.namespace === namespace)
    .map(({ target }) => neutraliseLine(target.name));
  return [...new Set(names)].map((name) => ({
    key: `refused/${namespace}/${name}`,
    shape: 'pod',
    kind: 'Pod',
    name,
    group: '',
    node: '',
    details: [],
    lifecycle: 'wanted',
    isMissing: true,
    isRefused: true,
    ...broken(podWords[language].refused),
  }));
}
