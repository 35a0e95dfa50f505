/** The tabs of an object: its YAML, the tree of its owners, and its Events. */

import { describeRetired } from '../../../../shell/why/retired/then-and-now.ts';
import { whyWords } from '../../../../shell/why/words/words.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { stateWords } from '../../../cluster/describe/state-words.ts';
import { type Blocks, line, row, type TreeRow, table, tree, yaml } from '../../../words/data-blocks.ts';
import { formatMoment } from '../../../words/format-time.ts';
import { apart, dim, key, linked, signed, strong } from '../../../words/spans.ts';
import type { EventsTab } from '../events.ts';
import type { OwnersTab } from '../owners.ts';
import { paneWords } from '../pane-words.ts';
import { xrayWords } from '../words.ts';
import type { YamlTab } from '../yaml.ts';

export function yamlBlocks({ retired = [], text: source }: YamlTab, language: Language): Blocks {
  return [retired.map((each) => line(signed('warning', describeRetired(each, whyWords[language])))), yaml(source)];
}

export function ownerBlocks({ nodes }: OwnersTab, language: Language): Blocks {
  const rows = nodes.map(({ depth, id, isSelf, kind, name, state, unlisted }): TreeRow => {
    const status =
      id === '' ? signed('broken', xrayWords[language].ownerGone) : state && signed(state.health, state.word);
    const label = [
      dim(kind),
      isSelf ? strong(name) : linked(name, id),
      apart(status, isSelf && key(`← ${xrayWords[language].thisOne}`)),
    ];
    return [depth, label, unlisted > 0 && dim(stateWords[language].more(unlisted))];
  });
  return [tree(rows), nodes.length === 1 && line(dim(xrayWords[language].alone))];
}

export function eventBlocks({ events }: EventsTab, language: Language): Blocks {
  if (events.length === 0) return line(dim(xrayWords[language].noEvents));
  const { columns } = paneWords[language];
  const rows = events.map(({ atUs, count, isWarning, message, reason, source }) => {
    const title = [isWarning ? signed('warning', reason) : strong(reason), count > 1 && `×${count}`];
    return row([dim(formatMoment(atUs)), title, apart(dim(source))], [message]);
  });
  return table([columns.time, columns.reason, columns.message], rows, { isRagged: true, detailIndent: 4 });
}
