/** Lays out the lists, with a link for each row. */
import { type ListSource, listViewOf } from '../../../tutor/lists/list.ts';
import type { Choice, Destination, ListRow } from '../../../tutor/lists/row.ts';
import { type Language, textFor } from '../../../tutor/text/language.ts';
import type { Link } from '../../link.ts';
import { linkToLesson } from '../../link.ts';
import type { Button, Card, PageAction } from '../controls.ts';
import type { Sheet } from '../frame.ts';

export function listOf(source: ListSource): Sheet {
  const { arrangement, find, language } = source.state;
  const { figure, rows, title } = listViewOf(source);
  const cardsOf = (row: ListRow): Card[] =>
    row.kind === 'group' ? row.rows.flatMap(cardsOf) : [cardOf(row, language)];
  return {
    id: `list ${arrangement}`,
    title,
    remark: figure,
    field: {
      label: textFor(language).home.search,
      value: find.filters.lessons ?? '',
      wantsFocus: find.asking?.kind === 'filter',
    },
    buttons: [],
    blocks: [{ kind: 'rows', cards: rows.flatMap(cardsOf) }],
  };
}

export function backToLessons(lang: Language): Button {
  return { label: `‹ ${textFor(lang).home.lists.course.name}`, action: open({ kind: 'list', list: 'course' }, lang) };
}

export function cardOf({ leadsTo, name, note }: Choice, lang: Language): Card {
  return { label: name, about: note, action: open(leadsTo, lang) };
}

function open(to: Destination, lang: Language): PageAction {
  if (to.kind === 'glossary') return { kind: 'command', command: 'word', argument: to.term };
  return { kind: 'open', link: { ...linkTo(to), lang } };
}

function linkTo(to: Destination): Link {
  if (to.kind === 'lesson') return linkToLesson(to.id);
  if (to.kind === 'incident') return { incident: 'new', level: to.level?.toString() };
  if (to.kind === 'list') return { view: 'lessons', path: to.list === 'course' ? undefined : to.list };
  if (to.kind === 'talk') return { present: to.id, minutes: to.minutes?.toString() };
  return { view: to.kind };
}
