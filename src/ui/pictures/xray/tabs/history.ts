/** The tabs of an object's past: the changes between its revisions, and who set each field. */

import type { Language } from '../../../../sim/lib/language.ts';
import { stateWords } from '../../../cluster/describe/state-words.ts';
import {
  type Blocks,
  blank,
  blocksOf,
  definitionList,
  disclosure,
  extra,
  indented,
  line,
  subtitle,
} from '../../../words/data-blocks.ts';
import { formatMoment } from '../../../words/format-time.ts';
import { apart, arrow, type Content, dim, key, strong, toned } from '../../../words/spans.ts';
import type { FieldsTab, HistoryStep, HistoryTab } from '../history.ts';
import { xrayWords } from '../words.ts';

/** The page shows all changed fields of a revision, and the terminal this many. */
const fieldsShown = 12;
const longestValue = 200;

export function historyBlocks({ compacted, steps }: HistoryTab, language: Language): Blocks {
  return [
    steps.map((step) => revisionBlocks(step, language)),
    compacted > 0 && line(dim(xrayWords[language].history.compacted(compacted))),
  ];
}

/** `1042  changed by kube-scheduler on cp-1  1:02.345`, and the changed fields. */
function revisionBlocks({ fields, revision, what, writer }: HistoryStep, language: Language): Blocks {
  const words = xrayWords[language].history;
  const changes = fields.map((field) => [key(field.path), apart(changeOf(field, language))]);
  const more = changes.slice(fieldsShown);
  const details = blocksOf(
    what === 'changed' && fields.length === 0 && line(dim(words.onlyTimes)),
    fields.length > 0 && definitionList(changes.slice(0, fieldsShown), { isRagged: true }),
    more.length > 0 && [line(dim(stateWords[language].more(more.length))), extra(definitionList(more))],
  );
  return [
    subtitle(
      strong(`${revision}`),
      apart(toned(what === 'deleted' ? 'broken' : what === 'created' ? 'good' : 'strong', words.what[what])),
      writer
        ? [toned('working', words.by(writer.manager, writer.host)), apart(dim(formatMoment(writer.atUs)))]
        : dim(words.byUnknown),
    ),
    details.map((block) => indented(4, block)),
  ];
}

/** `0 → 3` */
export function changeOf({ after, before }: Record<'after' | 'before', string>, language: Language): Content {
  return [
    dim(before.slice(0, longestValue)),
    arrow,
    after === '' ? dim(xrayWords[language].history.removed) : after.slice(0, longestValue),
  ];
}

export function fieldBlocks({ owners }: FieldsTab, language: Language): Blocks {
  const words = xrayWords[language].history;
  const managers = owners.map(({ fields, manager }) => {
    const rows = fields.map(({ path, revision }) => [path, apart(dim(words.at(revision)))]);
    return disclosure(
      [strong(manager || words.unknownManager), dim(words.set(fields.length))],
      [indented(4, definitionList(rows, { isRagged: true }))],
      { isOpen: true },
    );
  });
  return [managers, blank, line(dim(words.managed))];
}
