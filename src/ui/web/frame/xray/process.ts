/** The X-ray's tabs that most programs have: transitions and memory, log, configuration, caches and work queues. */
import { storyOf } from '../../../../shell/why/then-and-now.ts';
import { soonUs } from '../../../ink/parts/xray/config.ts';
import { formatDuration } from '../../../ink/parts/xray/format-duration.ts';
import { healthOf } from '../../../ink/parts/xray/queue.ts';
import {
  type Content,
  code,
  type DataBlock,
  definitionList,
  dim,
  disclosure,
  key,
  line,
  linked,
  type Span,
  signed,
  strong,
  subtitle,
  table,
  tree,
  yaml,
} from '../../../tutor/blocks/data-blocks.ts';
import { formatMoment } from '../../../tutor/format-time.ts';
import type { Text } from '../../../tutor/text/en.ts';
import { paneText } from '../../../tutor/text/pane.ts';
import type { ViewModel } from '../../../tutor/view-model.ts';
import type { CertificateView, ConfigTab, FileView } from '../../../tutor/xray/config.ts';
import type { TabView } from '../../../tutor/xray/inspection.ts';
import type { LogTab } from '../../../tutor/xray/log.ts';
import type { MachineTab } from '../../../tutor/xray/machine.ts';
import { capitalized } from '../parts.ts';

type CachesView = Extract<TabView, { kind: 'caches' }>;
type CacheView = CachesView['caches'][number];
type QueuesView = Extract<TabView, { kind: 'queue' }>;

const differencesShown = 12;

/** What stands below the statecharts. */
export function machineBlocks({ memory, recent }: MachineTab, { state, text }: ViewModel): DataBlock[] {
  const { columns } = paneText[state.language];
  const moves = recent.map(({ atUs, causes, event, from, sender, to }) => [
    dim(formatMoment(atUs)),
    from === to ? dim(to) : [`${from} →`, strong(to)],
    [key(event), sender !== '' && `← ${sender}`, causes.map((cause) => dim(`← ${cause.from}: ${cause.what}`))],
  ]);
  const fields = definitionList(memory.map(({ key: name, value }) => [key(name), value]));
  return [
    disclosure(strong(text.xray.recent), [
      moves.length > 0 ? table([columns.time, columns.state, columns.event], moves) : line(dim(text.xray.noMoves)),
    ]),
    ...(memory.length > 0 ? [disclosure(strong(text.xray.memory), [fields])] : []),
  ];
}

export function logBlocks({ command, lines, retired = [] }: LogTab, { text }: ViewModel): DataBlock[] {
  const styles = { plain: undefined, dim: 'dim', warn: 'warning', bad: 'broken' } as const;
  return [
    line(dim(`$ ${command}`)),
    lines.length === 0
      ? line(dim(text.xray.noLog))
      : code(lines.map(({ severity, text: words }): Span => ({ text: words, style: styles[severity] }))),
    ...retired.map((each) => line(signed('warning', storyOf(each, text.why)))),
  ];
}

export function configBlocks({ files, flags, source }: ConfigTab, { text }: ViewModel): DataBlock[] {
  const words = text.xray.config;
  const entries = flags.map(({ name, retired, value, written }): [Content, Content] => [
    key(name),
    [
      value,
      written !== undefined && signed('warning', words.written(written)),
      retired !== undefined && signed('warning', storyOf(retired, text.why)),
    ],
  ]);
  return [
    ...(source === '' ? [] : [line(dim(words.source(source)))]),
    entries.length > 0 ? definitionList(entries) : line(dim(words.noFlags)),
    ...(files.length > 0 ? [subtitle(strong(words.files))] : []),
    ...files.map((file) => fileBlock(file, text)),
  ];
}

function fileBlock({ certificates, content, kind, path }: FileView, text: Text): DataBlock {
  const word = text.xray.config.kinds[kind];
  const label = [
    strong(path),
    kind === 'unreadable' ? signed('broken', word) : kind === 'missing' ? signed('warning', word) : dim(word),
  ];
  if (kind === 'text') return disclosure(label, [yaml(content)]);
  return tree([
    [0, [label, (kind === 'kubeconfig' || kind === 'unreadable') && content]],
    ...certificates.map((certificate) => [1, certificateOf(certificate, text)] as const),
  ]);
}

function certificateOf({ expiresInUs, isCa, issuer, subject }: CertificateView, text: Text): Content {
  const words = text.xray.config;
  return [
    expiresInUs < 0
      ? signed('broken', words.expired(formatDuration(-expiresInUs)))
      : signed(expiresInUs < soonUs ? 'warning' : 'good', words.expires(formatDuration(expiresInUs))),
    `CN=${subject}`,
    dim(isCa && issuer === subject ? words.authority : words.issuer(issuer)),
  ];
}

export function cacheBlocks({ caches, revision }: CachesView, { state, text }: ViewModel): DataBlock[] {
  const words = text.xray.caches;
  const { columns } = paneText[state.language];
  const rows = caches.flatMap((cache): Content[][] => {
    const { count, differences, error, kind, resource } = cache;
    const more = differences.length - differencesShown;
    return [
      [strong(resource), `${count}`, [freshnessOf(cache, revision, text), { text: error, style: 'broken' }]],
      ...differences
        .slice(0, differencesShown)
        .map(({ key: name, seen, stored }) => [
          dim(resource),
          '',
          [
            linked(name, kind === '' ? '' : `${kind}/${name}`),
            seen === 0 ? words.unseen(stored) : stored === 0 ? words.gone(seen) : words.older(seen, stored),
          ],
        ]),
      ...(more > 0 ? [[dim(resource), '', dim(text.cluster.more(more))]] : []),
    ];
  });
  return [line(dim(words.store(revision))), table([columns.resource, capitalized(words.objects), columns.state], rows)];
}

function freshnessOf({ differences, revision, state }: CacheView, storeRevision: number, text: Text): Span {
  const words = text.xray.caches;
  if (revision === 0) return signed('working', words.empty);
  if (differences.length > 0) return signed('warning', words.stale(storeRevision - revision, differences.length));
  return state === 'watching'
    ? signed('good', words.current(revision))
    : signed('warning', words.notWatching(revision));
}

export function queueBlocks({ atUs, idle, items }: QueuesView, { state: { language }, text }: ViewModel): DataBlock[] {
  const words = text.xray.queue;
  const { columns } = paneText[language];
  const rows = items.map(({ dueUs, error, failures, key: name, opens, queue, state }): Content[] => [
    signed(healthOf[state], words.states[state]),
    dim(queue),
    [
      linked(name, opens),
      dueUs !== undefined && dim(words.due(formatDuration(Math.max(0, dueUs - atUs)))),
      failures > 0 && dim(words.failures(failures)),
      { text: error, style: 'broken' },
    ],
  ]);
  const idleNames = idle.map((name) => name.replace(/-controller$/, '')).join(', ');
  return [
    rows.length > 0 ? table([columns.state, columns.queue, columns.name], rows) : line(signed('good', words.empty)),
    ...(idle.length > 0 ? [line(dim(words.idle(idleNames)))] : []),
  ];
}
