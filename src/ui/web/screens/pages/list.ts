/** Puts a list on a sheet, with a link for each row. */
import type { Language } from '../../../../sim/lib/language.ts';
import type { TutorState } from '../../../tutor/app/statechart/state.ts';
import { textFor } from '../../../tutor/app/text/text.ts';
import type { Arrangement } from '../../../tutor/modes/course/arrangements.ts';
import { pathTo, type RowPath, visibleRows } from '../../../tutor/modes/home/lists/folding.ts';
import { type ListSource, listAbove, listViewOf } from '../../../tutor/modes/home/lists/list.ts';
import type { Choice, Destination, ListRow } from '../../../tutor/modes/home/lists/row.ts';
import type { Button, PageAction } from '../../frame/controls.ts';
import type { Sheet } from '../../frame/frame.ts';
import type { ChapterPictures, LinkRow, PageRow } from '../../frame/page-blocks.ts';
import { inlineOf } from '../../frame/rich.ts';
import { type Link, linkToLesson, linkToList, websiteLink } from '../../site/link.ts';
import { pageWords } from '../../words/page-words.ts';

interface Marks {
  readonly highlighted: RowPath | undefined;
  readonly selected: RowPath | undefined;
}

/** @param pictures  is called only for a list with chapters */
export function listOf(source: ListSource & { readonly state: TutorState }, pictures: () => ChapterPictures): Sheet {
  const { arrangement, find, homeRow, language, unfolded } = source.state;
  const text = textFor(language);
  const query = find.filters.lessons ?? '';
  const { about, figure, rows, title } = listViewOf(source);
  const selected = visibleRows(rows, unfolded)[homeRow]?.path;
  // In a search, the highlight shows what Enter opens.
  const highlighted = query === '' ? pathTo(rows, ({ lesson }) => lesson?.isNext === true) : selected;
  // The page has its speaker notes in another place than the terminal.
  const introduction = arrangement === 'present' && query === '' ? pageWords[language].aboutPresent : about;
  return {
    id: `list ${arrangement}`,
    back: backTo(listAbove(source.state, source, language), language),
    title,
    remark: figure,
    field: { label: text.home.search, value: query, wantsFocus: find.asking?.kind === 'filter' },
    blocks: [
      { kind: 'text', text: inlineOf(introduction) },
      { kind: 'list', rows: pageRowsOf(rows, { highlighted, selected }, language, pictures) },
    ],
  };
}

export function backTo(list: Arrangement, lang: Language): Button {
  const label = list === 'start' ? pageWords[lang].home : textFor(lang).home.lists[list].name;
  return { label, action: { kind: 'open', link: linkToList(list, lang) } };
}

export function linkRowOf({ about, leadsTo, lesson, ...words }: Choice, lang: Language): LinkRow {
  const { learning } = textFor(lang);
  return {
    ...words,
    about: inlineOf(about),
    action: actionFor(leadsTo, lang),
    ...(lesson && { standing: lesson.standing }),
    ...(lesson && lesson.standing !== 'new' && { standingName: learning.standing[lesson.standing] }),
  };
}

function pageRowsOf(
  rows: readonly ListRow[],
  marks: Marks,
  lang: Language,
  pictures: () => ChapterPictures,
): PageRow[] {
  return rows.map((row, index) => {
    const within = (path: RowPath | undefined) => (path?.[0] === index ? path.slice(1) : undefined);
    const highlighted = within(marks.highlighted);
    const selected = within(marks.selected);
    const isSelected = selected?.length === 0;
    if (row.kind === 'choice') return { ...linkRowOf(row, lang), isHighlighted: highlighted !== undefined, isSelected };
    const { about, advice: _advice, chapter, hasSigns, lessons, ...words } = row;
    return {
      ...words,
      about: inlineOf(about),
      isSelected,
      isOpen: selected !== undefined && !isSelected,
      standings: hasSigns ? lessons.map(({ standing }) => standing) : [],
      rows: pageRowsOf(row.rows, { highlighted, selected }, lang, pictures),
      picture: chapter === undefined ? undefined : pictures()[chapter],
    };
  });
}

function actionFor(to: Destination, lang: Language): PageAction {
  if (to.kind === 'glossary') return { kind: 'command', command: 'word', argument: to.term };
  return { kind: 'open', link: { ...linkTo(to), lang } };
}

function linkTo(to: Exclude<Destination, { kind: 'glossary' }>): Link {
  if (to.kind === 'lesson') return linkToLesson(to.id);
  if (to.kind === 'incident') return { incident: 'new', level: to.level?.toString() };
  if (to.kind === 'list') return linkToList(to.list);
  if (to.kind === 'talk') return { present: to.id, minutes: to.minutes?.toString() };
  if (to.kind === 'sandbox') return websiteLink;
  return to.kind === 'exam' ? { view: 'exam', path: to.certificate } : { view: to.kind };
}
