/** Lays out the map of skills: the skills to work on next, the areas beside the skills of the open area, and the selected skill. */

import type { Action } from '../../../tutor/app/views/action.ts';
import { skillMapOn } from '../../../tutor/modes/home/skills/skill-map.ts';
import { type SkillsView, type SkillView, skillsViewOf, type Tally } from '../../../tutor/modes/home/skills/view.ts';
import { cells, ends, firstAround, neutralise, toWidth } from '../../../words/line.ts';
import { inside, type PaneView, plainPane } from '../../pane.ts';
import { button, joined, type Row, rowsFrom } from '../../rows.ts';
import type { TerminalModel } from '../../terminal-model.ts';
import { standingSign } from '../list-rows.ts';
import { examBar, legendOf, scoreLines, signOf } from './skill-signs.ts';

/** A smaller terminal gets one list that scrolls. */
const fullFrom = { width: 80, height: 24 };
const nameCells = 17;
const leastDetail = 4;

type RowPane = Omit<PaneView, 'lines' | 'width'> & { readonly rows: readonly Row[] };

/** @returns the rows between the header and the footer */
export function skillRows(model: TerminalModel): Row[] {
  const { width, height, skills } = model.state;
  const view = skillsViewOf(skillMapOn(model), model.state.language);
  const selected = [view.weakest, ...view.areas].flatMap((group) => group.skills)[skills.row];
  const panes =
    width >= fullFrom.width && height >= fullFrom.height
      ? [weakPane(view, model), areasPane(view, selected, model)]
      : [listPane(view, height - 2 - (height >= 14 ? leastDetail : 0), model)];
  const freeRows = () => height - 2 - panes.reduce((sum, pane) => sum + pane.height, 0);
  for (const pane of scorePanes(view, model)) if (freeRows() - pane.height >= leastDetail) panes.push(pane);
  const free = freeRows();
  if (free > 0) panes.push(detailPane(selected, view, free, model));
  return panes.flatMap(({ rows, ...pane }) =>
    plainPane({ ...pane, width, lines: rows.map(({ text }) => text) }, model.theme).map((text, at) => ({
      text,
      spots: joined('  ', rows[at - 1] ?? '').spots,
    })),
  );
}

const select = (row: number): Action => ({ kind: 'command', command: 'skillSelect', argument: String(row) });

function weakPane({ progress, weakest }: SkillsView, model: TerminalModel): RowPane {
  const { state, theme } = model;
  const { width } = inside(state.width, 0);
  const column = Math.max(...weakest.skills.map(({ title }) => cells(title))) + 7;
  const rows = weakest.skills.map((skill) =>
    skillRow(skill, width, model, (left, paint) =>
      toWidth(`${toWidth(left, column)}${paint('dim', neutralise(skill.next.label))}`, width),
    ),
  );
  return {
    title: weakest.title,
    remark: neutralise(progress),
    height: 2 + Math.max(1, rows.length),
    isFocused: state.skills.row < rows.length,
    rows: rows.length > 0 ? rows : [{ text: theme.paint('good', weakest.none) }],
  };
}

function areasPane(view: SkillsView, selected: SkillView | undefined, model: TerminalModel): RowPane {
  const { state, theme } = model;
  const { width } = inside(state.width, 0);
  const isFocused = state.skills.row >= view.weakest.skills.length;
  const open = view.areas.find(({ skills }) => skills[0]?.area === selected?.area);
  const most = Math.max(0, ...view.areas.map(({ all }) => all));
  const gap = width >= 96 ? ' ' : '';
  const leftWidth = 2 + nameCells + most * (1 + gap.length) - gap.length;
  const rightWidth = width - leftWidth - 2;
  const areas = view.areas.flatMap((area) => {
    const name = toWidth(`${area === open ? '▸' : ' '} ${area.name}`, 2 + nameCells);
    const signs = area.skills.map((skill) => signOf(skill.state, theme)).join(gap);
    const line = toWidth(`${area === open ? theme.paint('bold', name) : name}${signs}`, leftWidth);
    return rowsFrom([line], select(area.skills[0]?.row ?? 0));
  });
  const space = state.height > fullFrom.height ? [''] : [];
  const left = [
    ...areas,
    ...rowsFrom([...space, ...view.exams.map((exam) => `  ${examRow(exam, view, leftWidth - 2, model)}`)]),
  ];
  const right = (open?.skills ?? []).map((skill) =>
    skillRow(skill, rightWidth, model, (line, paint) =>
      ends(line, rightWidth >= 70 ? paint('dim', ` ${skill.remark}`) : '', rightWidth),
    ),
  );
  const rows = Array.from({ length: Math.max(left.length, most) }, (_, at) => {
    const row = left[at] ?? { text: '' };
    return joined(row, ' '.repeat(leftWidth - cells(row.text)), theme.paint('dim', ' │'), right[at] ?? '');
  });
  return { title: view.areasTitle, remark: legendOf(view), height: 2 + rows.length, isFocused, rows };
}

/** The solid skills of an exam, and its last score. */
function examRow(exam: Tally, { scores }: SkillsView, width: number, { text, theme }: TerminalModel): string {
  const percent = scores.find(({ certificate }) => certificate === exam.name)?.lastPercent;
  const score = percent === undefined ? '' : ` · ${text.skills.score(Math.round(percent))}`;
  return examBar(exam, width - cells(score), theme) + score;
}

function scorePanes({ scores }: SkillsView, { state, theme }: TerminalModel): RowPane[] {
  return scores.map((each) => {
    const rows = rowsFrom(scoreLines(each, inside(state.width, 0).width, theme));
    return { title: each.title, height: 2 + rows.length, rows };
  });
}

function listPane(
  { areas, exams, progress, scores, title, weakest }: SkillsView,
  height: number,
  model: TerminalModel,
): RowPane {
  const { state, theme } = model;
  const room = inside(state.width, height);
  const groups = [{ name: weakest.title, fraction: '', skills: weakest.skills }, ...areas];
  const lines = groups.flatMap(({ fraction, name, skills }) =>
    skills.length > 0 ? [ends(theme.paint('bold', name), theme.paint('dim', fraction), room.width), ...skills] : [],
  );
  const all = [
    toWidth(neutralise(progress), room.width),
    ...exams.map((exam) => examBar(exam, Math.min(40, room.width), theme)),
    ...scores.flatMap((each) => scoreLines(each, room.width, theme)),
    ...lines,
  ];
  const marked = all.findIndex((line) => typeof line !== 'string' && line.row === state.skills.row);
  const first = firstAround(marked, all.length, room.height);
  const rows = all
    .slice(first, first + room.height)
    .map((line) =>
      typeof line === 'string'
        ? { text: line }
        : skillRow(line, room.width, model, (left) => toWidth(left, room.width)),
    );
  return { title, height, isFocused: true, rows };
}

/** A click selects the row, and a second click acts as Enter. @param complete  adds the text after the title */
function skillRow(
  skill: SkillView,
  width: number,
  { state, theme }: TerminalModel,
  complete: (line: string, paint: TerminalModel['theme']['paint']) => string,
): Row {
  const isMarked = skill.row === state.skills.row;
  const painter = isMarked ? { paint: (_style: string, words: string) => words } : theme;
  const line = complete(`${isMarked ? '▸' : ' '} ${signOf(skill.state, painter)} ${skill.title}`, painter.paint);
  const click: Action = isMarked ? { kind: 'key', name: 'enter' } : select(skill.row);
  return { text: isMarked ? theme.paint('selected', line) : line, spots: [{ from: 0, to: width, click }] };
}

function detailPane(
  skill: SkillView | undefined,
  { lessonsTitle }: SkillsView,
  height: number,
  model: TerminalModel,
): RowPane {
  if (!skill) return { title: '', height, rows: [] };
  const { state, theme } = model;
  const { keys, lessons, remark, title } = skill;
  const room = inside(state.width, height);
  const named = lessons.map(({ action, label, standing, otherName }) => ({
    name: `${standingSign(standing, theme.paint)} ${neutralise(label)}`,
    otherName: neutralise(otherName),
    action,
  }));
  const offers = joined(
    ...keys.flatMap(([key, label], at) => [at === 0 ? '' : '   ', offerRow(key, neutralise(label), model)]),
  );
  const stateLine = `${signOf(skill.state, theme)} ${remark}`;
  if (room.height >= 6) {
    const shown = named.slice(0, room.height - 5);
    const more = named.length > shown.length ? ` ${shown.length}/${named.length}` : '';
    const list = shown.flatMap(({ action, name, otherName }) =>
      rowsFrom([`  ${toWidth(name, 46)} ${theme.paint('dim', otherName)}`], action),
    );
    const heading = theme.paint('bold', lessonsTitle) + theme.paint('dim', more);
    return { title, height, rows: [...rowsFrom([stateLine, '']), offers, ...rowsFrom(['', heading]), ...list] };
  }
  const hasRemark = cells(title) + cells(remark) + 10 <= state.width;
  const start = hasRemark ? theme.paint('dim', `${lessonsTitle}:`) : `${stateLine}  ${theme.paint('dim', '│')}`;
  const moreOf = (count: number) => (count > 0 ? theme.paint('dim', `  +${count}`) : '');
  const withLessons = (count: number) =>
    joined(
      start,
      ...named.slice(0, count).flatMap(({ action, name }) => ['  ', ...rowsFrom([name], action)]),
      count > 0 || hasRemark ? moreOf(named.length - count) : '',
    );
  const fitting = named.map((_, at) => withLessons(at + 1)).findLast((row) => cells(row.text) <= room.width);
  return { title, remark, height, rows: [fitting ?? withLessons(0), offers] };
}

/** A key and what it does. Enter is the main offer, so it looks like a button. */
function offerRow(key: string, action: string, { text, theme }: TerminalModel): Row {
  const painted =
    key === 'enter'
      ? theme.paint('success', ` ${text.prompt.enter} ▸ ${action} `)
      : `${theme.paint('key', key)} ${theme.paint('dim', `▸ ${action}`)}`;
  return button(painted, { kind: 'key', name: key });
}
