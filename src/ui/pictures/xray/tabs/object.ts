/** The tabs of an object: its YAML, the tree of its owners, and its Events. */

import { storyOf } from '../../../../shell/why/then-and-now.ts';
import type { Text } from '../../../tutor/app/text/text.ts';
import { type Blocks, line, row, type TreeRow, table, tree, yaml } from '../../../words/data-blocks.ts';
import { formatMoment } from '../../../words/format-time.ts';
import { apart, dim, key, linked, signed, strong } from '../../../words/spans.ts';
import type { EventsTab } from '../events.ts';
import type { OwnersTab } from '../owners.ts';
import { paneTextOf } from '../pane-words.ts';
import type { YamlTab } from '../yaml.ts';

export function yamlBlocks({ retired = [], text: source }: YamlTab, text: Text): Blocks {
  return [retired.map((each) => line(signed('warning', storyOf(each, text.why)))), yaml(source)];
}

export function ownerBlocks({ nodes }: OwnersTab, text: Text): Blocks {
  const rows = nodes.map(({ depth, id, isSelf, kind, name, state, unlisted }): TreeRow => {
    const status = id === '' ? signed('broken', text.xray.ownerGone) : state && signed(state.health, state.word);
    const label = [
      dim(kind),
      isSelf ? strong(name) : linked(name, id),
      apart(status, isSelf && key(`← ${text.xray.thisOne}`)),
    ];
    return [depth, label, unlisted > 0 && dim(text.cluster.more(unlisted))];
  });
  return [tree(rows), nodes.length === 1 && line(dim(text.xray.alone))];
}

export function eventBlocks({ events }: EventsTab, text: Text): Blocks {
  if (events.length === 0) return line(dim(text.xray.noEvents));
  const { columns } = paneTextOf(text);
  const rows = events.map(({ atUs, count, isWarning, message, reason, source }) => {
    const title = [isWarning ? signed('warning', reason) : strong(reason), count > 1 && `×${count}`];
    return row([dim(formatMoment(atUs)), title, apart(dim(source))], [message]);
  });
  return table([columns.time, columns.reason, columns.message], rows, { isRagged: true, detailIndent: 4 });
}
