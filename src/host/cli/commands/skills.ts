/** `skills`: prints the map of skills. */

import { openLessons } from '../../../lessons/format/load/open-lessons.ts';
import { loadSkills } from '../../../lessons/skills/load-skills.ts';
import { examBar, legendOf, scoreLines, signOf } from '../../../ui/ink/parts/skills/skill-signs.ts';
import { asciiLine, createTheme, decideAscii, decideColour, type Theme } from '../../../ui/ink/theme.ts';
import type { Text } from '../../../ui/tutor/app/text/text.ts';
import { textFor } from '../../../ui/tutor/app/text/text.ts';
import { listLessons } from '../../../ui/tutor/modes/course/summaries.ts';
import { type SkillMap, skillMapOf } from '../../../ui/tutor/modes/home/skills/skill-map.ts';
import { skillsViewOf } from '../../../ui/tutor/modes/home/skills/view.ts';
import { overviewOf } from '../../../ui/tutor/modes/practice/overview.ts';
import { decideLanguage } from '../../../ui/words/decide-language.ts';
import { cells, toWidth, wrap } from '../../../ui/words/line.ts';
import { type CommandRun, complain, exitStatus } from '../command.ts';
import { readProgressOrWarn } from './read-progress.ts';

const WIDTH = 80;
const NAME_CELLS = 17;

export const runSkills: CommandRun = async (parsed, context) => {
  const { environment, platform, stdout } = context;
  const language = decideLanguage(parsed.values.get('lang'), environment);
  if (!language) return complain(context, 'K8SD_LANG takes es or en.', exitStatus.usage);
  const { files } = platform;
  const { progress } = readProgressOrWarn(context, language);
  const overview = overviewOf(progress, loadSkills(files), Date.now());
  if (parsed.switches.has('json')) {
    const rows = overview.standings.map(({ skill: { id, area, title, lessons, exercises }, state, dueAt }) => ({
      id,
      area,
      title,
      state,
      due: dueAt ?? null,
      lessons,
      exercises: exercises.map((exercise) => exercise.id),
    }));
    stdout.write(`${JSON.stringify(rows, undefined, 2)}\n`);
    return exitStatus.good;
  }
  const { heads } = await openLessons(files, []);
  const hasColour = decideColour(environment, stdout.isTTY);
  const theme = createTheme({ hasColour, isPlain: !hasColour, isAscii: decideAscii(environment) });
  const map = skillMapOf(overview, listLessons(heads, progress, language), language);
  for (const line of mapLines(map, textFor(language), theme))
    stdout.write(`${theme.isAscii ? asciiLine(line) : line}\n`);
  return exitStatus.good;
};

/** Skills are named by their ids, which `practice` takes. */
function mapLines(map: SkillMap, text: Text, theme: Theme): string[] {
  const { skills: words } = text;
  const view = skillsViewOf(map, text.language);
  const areas = map.areas.flatMap(({ area, skills }) => {
    const named = skills.map(({ id, state }) => `${signOf(state, theme)}\u00a0${id}`).join(' ');
    return wrap(named, WIDTH - NAME_CELLS).map(
      (line, at) =>
        theme.paint('bold', toWidth(at === 0 ? words.areas[area] : '', NAME_CELLS)) + line.replaceAll('\u00a0', ' '),
    );
  });
  const column = Math.max(...map.weakest.map(({ title }) => cells(title))) + 2;
  const weakest = map.weakest.map(({ id, lessonFirst, state, title }) => {
    const command = lessonFirst ? `learn ${lessonFirst.id}` : `practice ${id}`;
    return `${signOf(state, theme)} ${toWidth(title, column)}${theme.paint('code', command)}`;
  });
  const heading = toWidth(theme.paint('bold', words.weakest), column + 2);
  return [
    theme.paint('bold', view.progress),
    ...areas,
    `${' '.repeat(NAME_CELLS)}${theme.paint('dim', `(${legendOf(view)})`)}`,
    `${theme.paint('bold', toWidth(words.solidByExam, NAME_CELLS))}${view.exams.map((exam) => examBar(exam, 27, theme)).join('   ')}`,
    ...view.scores.flatMap((each) => [
      theme.paint('bold', each.title),
      ...scoreLines(each, WIDTH - 2, theme).map((line) => `  ${line}`),
    ]),
    ...(weakest.length > 0 ? [`${heading}${theme.paint('dim', 'k8s-descompuesto …')}`, ...weakest] : [words.allSolid]),
  ];
}
