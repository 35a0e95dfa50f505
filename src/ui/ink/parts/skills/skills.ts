/** Lays out the map of skills: what to do next, the areas beside the skills of one of them, and the selected skill. */

import type { Action } from '../../../tutor/input/action.ts';
import { cells, ends, firstAround, neutralise, toWidth } from '../../../tutor/line.ts';
import {
  adviceFor,
  describeState,
  firstRowOf,
  type MappedSkill,
  type SkillMap,
  skillMapOn,
} from '../../../tutor/skills/skill-map.ts';
import { joined, type Row, rowsFrom } from '../../rows.ts';
import type { TerminalModel } from '../../terminal-model.ts';
import { standingSigns } from '../lesson-list.ts';
import { offerRow } from '../offers.ts';
import { inside, type PaneView, plainPane } from '../pane.ts';
import { examBar, legendOf, signOf } from './skill-signs.ts';

/** A smaller terminal gets one list that scrolls. */
const fullFrom = { width: 80, height: 24 };
const nameCells = 17;
const leastDetail = 4;

type RowPane = Omit<PaneView, 'lines' | 'width'> & { readonly rows: readonly Row[] };

/** @returns the rows between the header and the footer */
export function skillRows(model: TerminalModel): Row[] {
  const { width, height } = model.state;
  const map = skillMapOn(model);
  const panes =
    width >= fullFrom.width && height >= fullFrom.height ? [weakPane(map, model), areasPane(map, model)] : [];
  if (panes.length === 0) panes.push(listPane(map, height - 2 - (height >= 14 ? leastDetail : 0), model));
  const free = height - 2 - panes.reduce((sum, pane) => sum + pane.height, 0);
  if (free > 0) panes.push(detailPane(map.rows[model.state.skills.row], free, model));
  return panes.flatMap(({ rows, ...pane }) =>
    plainPane({ ...pane, width, lines: rows.map(({ text }) => text) }, model.theme).map((text, at) => ({
      text,
      spots: joined('  ', rows[at - 1] ?? '').spots,
    })),
  );
}

const select = (row: number): Action => ({ kind: 'command', command: 'skillSelect', argument: String(row) });

function weakPane(map: SkillMap, model: TerminalModel): RowPane {
  const { state, text, theme } = model;
  const { width } = inside(state.width, 0);
  const column = Math.max(...map.weakest.map(({ title }) => cells(title))) + 7;
  const rows = map.weakest.map((skill, row) =>
    skillRow(map, row, width, model, (left, paint) =>
      toWidth(`${toWidth(left, column)}${paint('dim', neutralise(adviceFor(skill, text)))}`, width),
    ),
  );
  return {
    title: text.skills.weakest,
    remark: text.skills.solid(map.solid, map.all),
    height: 2 + Math.max(1, rows.length),
    isFocused: state.skills.row < rows.length,
    rows: rows.length > 0 ? rows : [{ text: map.all > 0 ? theme.paint('good', text.skills.allSolid) : '' }],
  };
}

function areasPane(map: SkillMap, model: TerminalModel): RowPane {
  const { state, text, theme } = model;
  const { width } = inside(state.width, 0);
  const isFocused = state.skills.row >= map.weakest.length;
  const open = map.areas.find(({ area }) => area === map.rows[state.skills.row]?.area);
  const most = Math.max(0, ...map.areas.map(({ all }) => all));
  const gap = width >= 96 ? ' ' : '';
  const leftWidth = 2 + nameCells + most * (1 + gap.length) - gap.length;
  const rightWidth = width - leftWidth - 2;
  const areas = map.areas.flatMap((each) => {
    const name = toWidth(`${each === open ? '▸' : ' '} ${text.skills.areas[each.area]}`, 2 + nameCells);
    const signs = each.skills.map((skill) => signOf(skill.state, theme)).join(gap);
    const first = firstRowOf(each.area, map);
    return rowsFrom([toWidth(`${each === open ? theme.paint('bold', name) : name}${signs}`, leftWidth)], select(first));
  });
  const space = state.height > fullFrom.height ? [''] : [];
  const left = [
    ...areas,
    ...rowsFrom([...space, ...map.exams.map((exam) => `  ${examBar(exam, leftWidth - 2, theme)}`)]),
  ];
  const right = (open?.skills ?? []).map((skill) =>
    skillRow(map, map.rows.indexOf(skill), rightWidth, model, (line, paint) =>
      ends(line, rightWidth >= 70 ? paint('dim', ` ${describeState(skill, text)}`) : '', rightWidth),
    ),
  );
  const rows = Array.from({ length: Math.max(left.length, most) }, (_, at) => {
    const row = left[at] ?? { text: '' };
    return joined(row, ' '.repeat(leftWidth - cells(row.text)), theme.paint('dim', ' │'), right[at] ?? '');
  });
  return { title: text.skills.byArea, remark: legendOf(text), height: 2 + rows.length, isFocused, rows };
}

function listPane(map: SkillMap, height: number, model: TerminalModel): RowPane {
  const { state, text, theme } = model;
  const room = inside(state.width, height);
  const groups = [
    { name: text.skills.weakest, count: '', skills: map.weakest },
    ...map.areas.map(({ all, area, skills, solid }) => ({
      name: text.skills.areas[area],
      count: `${solid}/${all}`,
      skills,
    })),
  ];
  const lines = groups.flatMap(({ count, name, skills }) => [
    ...(skills.length > 0 ? [ends(theme.paint('bold', name), theme.paint('dim', count), room.width)] : []),
    ...skills.map((skill) => map.rows.indexOf(skill)),
  ]);
  const all = [...map.exams.map((exam) => examBar(exam, Math.min(40, room.width), theme)), ...lines];
  const first = firstAround(all.indexOf(state.skills.row), all.length, room.height);
  const rows = all
    .slice(first, first + room.height)
    .map((row) =>
      typeof row === 'string'
        ? { text: row }
        : skillRow(map, row, room.width, model, (line) => toWidth(line, room.width)),
    );
  return { title: text.skills.title, remark: text.skills.solid(map.solid, map.all), height, isFocused: true, rows };
}

/** A click selects the row, and a second one does what Enter does. @param complete  adds what follows the title */
function skillRow(
  map: SkillMap,
  row: number,
  width: number,
  { state, theme }: TerminalModel,
  complete: (line: string, paint: TerminalModel['theme']['paint']) => string,
): Row {
  const skill = map.rows[row];
  if (!skill) return { text: '' };
  const isMarked = row === state.skills.row;
  const own = isMarked ? { paint: (_style: string, words: string) => words } : theme;
  const line = complete(`${isMarked ? '▸' : ' '} ${signOf(skill.state, own)} ${skill.title}`, own.paint);
  const click: Action = isMarked ? { kind: 'key', name: 'enter' } : select(row);
  return { text: isMarked ? theme.paint('selected', line) : line, spots: [{ from: 0, to: width, click }] };
}

function detailPane(skill: MappedSkill | undefined, height: number, model: TerminalModel): RowPane {
  if (!skill) return { title: '', height, rows: [] };
  const { state, text, theme } = model;
  const room = inside(state.width, height);
  const { lessonFirst, lessons, nextLesson } = skill;
  const lesson = nextLesson ? text.skills.lesson(neutralise(nextLesson.title)) : '';
  const offers = lessonFirst
    ? [offerRow('enter', lesson, model), offerRow('p', text.skills.practise, model)]
    : [offerRow('enter', text.skills.practise, model), ...(nextLesson ? [offerRow('n', lesson, model)] : [])];
  const named = lessons.map(({ id, standing, subject, title }) => {
    const [sign, style] = standingSigns[standing];
    const click: Action = { kind: 'lesson', id };
    return { name: `${theme.paint(style, sign)} ${neutralise(title)}`, subject: neutralise(subject), click };
  });
  const head = joined(...offers.flatMap((offer, at) => (at === 0 ? [offer] : ['   ', offer])));
  const stateLine = `${signOf(skill.state, theme)} ${describeState(skill, text)}`;
  if (room.height >= 6) {
    const shown = named.slice(0, room.height - 5);
    const more = named.length > shown.length ? ` ${shown.length}/${named.length}` : '';
    const list = shown.flatMap(({ click, name, subject }) =>
      rowsFrom([`  ${toWidth(name, 42)} ${theme.paint('dim', subject)}`], click),
    );
    const title = theme.paint('bold', text.skills.lessons) + theme.paint('dim', more);
    return {
      title: skill.title,
      height,
      rows: [...rowsFrom([stateLine, '']), head, ...rowsFrom(['', title]), ...list],
    };
  }
  const remark = describeState(skill, text);
  const hasRemark = cells(skill.title) + cells(remark) + 10 <= state.width;
  const start = hasRemark ? theme.paint('dim', `${text.skills.lessons}:`) : `${stateLine}  ${theme.paint('dim', '│')}`;
  const moreOf = (count: number) => (count > 0 ? theme.paint('dim', `  +${count}`) : '');
  const withLessons = (count: number) =>
    joined(
      start,
      ...named.slice(0, count).flatMap(({ click, name }) => ['  ', ...rowsFrom([name], click)]),
      count > 0 || hasRemark ? moreOf(named.length - count) : '',
    );
  const fitting = named.map((_, at) => withLessons(at + 1)).findLast((row) => cells(row.text) <= room.width);
  return { title: skill.title, remark, height, rows: [fitting ?? withLessons(0), head] };
}
