/** The X-ray's tabs of an object: its YAML, owners, Events, history and fields, and what a node has besides. */
import { storyOf } from '../../../../shell/why/then-and-now.ts';
import { formatDuration } from '../../../ink/parts/xray/format-duration.ts';
import { oldLeaseUs } from '../../../ink/parts/xray/node.ts';
import {
  type Content,
  type DataBlock,
  definitionList,
  dim,
  disclosure,
  key,
  line,
  linked,
  signed,
  strong,
  subtitle,
  table,
  tree,
  yaml,
} from '../../../tutor/blocks/data-blocks.ts';
import { formatMoment } from '../../../tutor/format-time.ts';
import { paneText } from '../../../tutor/text/pane.ts';
import type { ViewModel } from '../../../tutor/view-model.ts';
import type { EventsTab } from '../../../tutor/xray/events.ts';
import type { FieldsTab, HistoryTab } from '../../../tutor/xray/history.ts';
import type { NodeTab } from '../../../tutor/xray/node.ts';
import type { OwnersTab } from '../../../tutor/xray/owners.ts';
import type { YamlTab } from '../../../tutor/xray/yaml.ts';

const longestValue = 200;

export function yamlBlocks({ retired = [], text: source }: YamlTab, { text }: ViewModel): DataBlock[] {
  return [...retired.map((each) => line(signed('warning', storyOf(each, text.why)))), yaml(source)];
}

export function ownerBlocks({ nodes }: OwnersTab, { text }: ViewModel): DataBlock[] {
  const rows = nodes.flatMap(({ depth, id, isSelf, kind, name, state, unlisted }): [number, Content][] => {
    const word = id === '' ? signed('broken', text.xray.ownerGone) : state && signed(state.health, state.word);
    const label = [dim(kind), linked(name, isSelf ? '' : id), word, isSelf && key(`◆ ${text.xray.thisOne}`)];
    return unlisted > 0
      ? [
          [depth, label],
          [depth + 1, dim(text.cluster.more(unlisted))],
        ]
      : [[depth, label]];
  });
  return [tree(rows), ...(nodes.length === 1 ? [line(dim(text.xray.alone))] : [])];
}

export function eventBlocks({ events }: EventsTab, { state, text }: ViewModel): DataBlock[] {
  if (events.length === 0) return [line(dim(text.xray.noEvents))];
  const { columns } = paneText[state.language];
  const rows = events.map(({ atUs, count, isWarning, message, reason, source }) => [
    dim(formatMoment(atUs)),
    [isWarning ? signed('warning', reason) : strong(reason), count > 1 && dim(`×${count}`)],
    [message, dim(source)],
  ]);
  return [table([columns.time, columns.reason, columns.message], rows)];
}

export function historyBlocks({ compacted, steps }: HistoryTab, model: ViewModel): DataBlock[] {
  const words = model.text.xray.history;
  const blocks = steps.flatMap(({ fields, revision, what, writer }) => [
    subtitle(
      strong(`${revision}`),
      { text: words.what[what], style: what === 'deleted' ? 'broken' : what === 'created' ? 'good' : undefined },
      writer ? [words.by(writer.manager, writer.host), dim(formatMoment(writer.atUs))] : dim(words.byUnknown),
      what === 'changed' && fields.length === 0 && dim(words.onlyTimes),
    ),
    ...(fields.length > 0 ? [definitionList(fields.map((field) => [key(field.path), changeOf(field, model)]))] : []),
  ]);
  return compacted > 0 ? [...blocks, line(dim(words.compacted(compacted)))] : blocks;
}

/** `0 → 3` */
export function changeOf({ after, before }: Record<'after' | 'before', string>, { text }: ViewModel): Content {
  return [
    dim(`${before.slice(0, longestValue)} →`.trimStart()),
    after === '' ? dim(text.xray.history.removed) : strong(after.slice(0, longestValue)),
  ];
}

export function fieldBlocks({ owners }: FieldsTab, { text }: ViewModel): DataBlock[] {
  const words = text.xray.history;
  const managers = owners.map(({ fields, manager }) =>
    disclosure(
      [strong(manager || words.unknownManager), dim(words.set(fields.length))],
      [definitionList(fields.map(({ path, revision }) => [key(path), dim(words.at(revision))]))],
      true,
    ),
  );
  return [...managers, line(dim(words.managed))];
}

export function nodeBlocks(tab: NodeTab, { state: { language }, text }: ViewModel): DataBlock[] {
  const words = text.xray.node;
  const { columns } = paneText[language];
  const { conditions, leaseRenewedUs: renewed, pods, resources, taints } = tab;
  const isOld = renewed === undefined || renewed > oldLeaseUs;
  return [
    definitionList(
      conditions.map(({ forUs, isGood, message, reason, status, type }) => [
        signed(isGood ? 'good' : status === 'Unknown' ? 'unknown' : 'broken', `${type}=${status}`),
        [isGood ? reason : `${reason}: ${message}`, forUs !== undefined && dim(words.since(formatDuration(forUs)))],
      ]),
    ),
    line(
      signed(isOld ? 'broken' : 'good', renewed === undefined ? words.noLease : words.lease(formatDuration(renewed))),
    ),
    ...taints.map((taint) => line(signed('warning', words.taint(taint)))),
    subtitle(strong(words.requested)),
    definitionList(
      resources.map(({ allocatable, name, requested, share }) => [
        name,
        [
          {
            text: `${Math.round(share * 100)} %`,
            share,
            style: share > 1 ? 'broken' : share > 0.85 ? 'warning' : 'good',
          },
          dim(`${requested} / ${allocatable}`),
        ],
      ]),
    ),
    subtitle(strong(text.cluster.pods(pods.length))),
    table(
      [columns.name, 'cpu', 'memory', columns.state],
      pods.map(({ cpu, health, id, memory, ready, restarts, state }) => [
        linked(id.replace(/^pod\//, ''), id),
        dim(cpu),
        dim(memory),
        [signed(health, state), ready, restarts > 0 && words.restarts(restarts)],
      ]),
    ),
  ];
}
