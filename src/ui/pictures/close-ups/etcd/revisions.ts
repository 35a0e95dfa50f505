/** The history of etcd's keys, and where in it the clients are. */
import type { EtcdCluster } from '../../../../sim/cluster/observe/close-ups/etcd-members.ts';
import { compareText } from '../../../../sim/lib/fields.ts';
import type { Statement } from '../frame.ts';
import type { EtcdCloseUp, Reader, RevisionSpan, Revisions } from './data.ts';
import type { EtcdWords } from './words.ts';

const mostKinds = 6;

/** @param watched  the revision from which the user's last watch has started */
export function revisionsOf(
  cluster: EtcdCluster,
  watched: number | undefined,
  { revisions: words }: EtcdWords,
): Revisions {
  const { clients, compactRevision, revision } = cluster;
  const furthest = clients.reduce((most, { seen }) => Math.max(most, seen), watched ?? 0);
  const spans: RevisionSpan[] = [{ kind: 'kept', label: words.kept, end: words.now(revision) }];
  if (compactRevision > 0) spans.unshift({ kind: 'compacted', label: words.compacted, end: `${compactRevision}` });
  if (furthest > revision) spans.push({ kind: 'ahead', label: words.ahead, end: `${furthest}` });
  const own = watched === undefined ? [] : [watchReader(watched, cluster, words)];
  return { title: words.title, spans, readers: [...own, ...clientReaders(cluster, words)] };
}

/** The same picture with the revisions as its topic. Trouble with the members stays the headline. */
export function aboutRevisions(
  picture: EtcdCloseUp,
  cluster: EtcdCluster,
  watched: number | undefined,
  words: EtcdWords,
): EtcdCloseUp {
  const revisions = revisionsOf(cluster, watched, words);
  const headline = picture.obstacle ?? headlineOf(cluster, words.revisions);
  const spoken = spokenRevisions(revisions, words).map((sentence) => `${sentence}.`);
  return { ...picture, topic: 'revisions', headline, revisions, spoken };
}

export function spokenRevisions({ readers, spans }: Revisions, words: EtcdWords): string[] {
  return [
    ...spans.filter(({ kind }) => kind !== 'kept').map(({ end, label }) => words.revisions.upTo(end, label)),
    ...readers.map(({ name, text }) => `${name}: ${text}`),
  ];
}

function headlineOf({ clients, compactRevision, revision }: EtcdCluster, words: EtcdWords['revisions']): Statement {
  const ahead = clients.filter(({ seen }) => seen > revision).length;
  if (ahead > 0) return { health: 'warning', text: words.clientsAhead(ahead) };
  return { health: 'good', text: compactRevision > 0 ? words.compactedBefore(compactRevision) : words.allKept };
}

function watchReader(from: number, { compactRevision, revision }: EtcdCluster, words: EtcdWords['revisions']): Reader {
  const reader = { name: words.yourWatch, text: words.from(from) };
  if (from < compactRevision) return { ...reader, span: 'compacted', health: 'broken' };
  return from > revision
    ? { ...reader, span: 'ahead', health: 'working' }
    : { ...reader, span: 'kept', health: 'good' };
}

/** The copies of a program share a row, unless only some of them are ahead. */
function clientReaders({ clients, revision }: EtcdCluster, words: EtcdWords['revisions']): Reader[] {
  const groups = new Map<string, { program: string; count: number; seen: number }>();
  for (const { program, seen } of clients) {
    const key = `${program} ${seen > revision}`;
    const known = groups.get(key);
    groups.set(key, { program, count: (known?.count ?? 0) + 1, seen: Math.max(known?.seen ?? 0, seen) });
  }
  // A small room shows only the first, so Kubernetes' own components precede add-ons.
  const weight = ({ program, seen }: (typeof clients)[number]) =>
    2 * Number(seen > revision) + Number(program.startsWith('kube'));
  return [...groups.values()]
    .sort((a, b) => weight(b) - weight(a) || compareText(a.program, b.program))
    .slice(0, mostKinds)
    .map(({ count, program, seen }) => {
      const name = count > 1 ? `${program} ×${count}` : program;
      return seen > revision
        ? { name, span: 'ahead', health: 'warning', text: words.hasSeen(seen) }
        : { name, span: 'kept', health: 'good', text: words.follows };
    });
}
