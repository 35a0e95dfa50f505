/** `practice`: opens today's exercises, those of one skill, or the hardening drills. Without a terminal, it lists them. */

import { minutesOf } from '../../../lessons/skills/day.ts';
import { loadSkills } from '../../../lessons/skills/load-skills.ts';
import { previewOfExercise } from '../../../lessons/skills/preview.ts';
import { firstPreview } from '../../../ui/ink/first-preview.ts';
import { textFor } from '../../../ui/tutor/app/text/text.ts';
import { practiceOf, TODAY } from '../../../ui/tutor/modes/practice/ids.ts';
import { overviewOf } from '../../../ui/tutor/modes/practice/overview.ts';
import { planOf, whyNoPlan } from '../../../ui/tutor/modes/practice/plans.ts';
import { complain, exitStatus, withPlainOutput } from '../command.ts';
import { readProgressOrWarn } from './read-progress.ts';
import { openTutor, settle, themeFor } from './tutor.ts';

export const runPractice = withPlainOutput(async (parsed, context) => {
  const settled = settle(parsed, context);
  if (!settled.ok) return complain(context, settled.message, exitStatus.usage);
  const { language } = settled;
  const { files } = context.platform;
  const [name] = parsed.operands;
  const id = name === undefined ? TODAY : practiceOf(name);
  const { progress } = readProgressOrWarn(context, language);
  const overview = overviewOf(progress, loadSkills(files), Date.now());
  const plan = planOf(id, overview);
  const [planned] = plan;
  const skill = overview.skills.find((each) => each.id === planned?.skill);
  if (!planned || !skill) {
    const sentence = whyNoPlan(id, overview, language).replaceAll('`', '');
    const isUnknown = name !== undefined && !overview.skills.some((each) => each.id === name);
    if (isUnknown) return complain(context, sentence, exitStatus.usage);
    context.stdout.write(`${sentence}\n`);
    return exitStatus.good;
  }
  const words = textFor(language).practice;
  if (settled.hasTerminal) {
    const preview = previewOfExercise(files, skill, planned);
    const first = firstPreview(preview, words.preparing, language, themeFor(context.environment));
    return openTutor(settled, context, { lessonId: id, first });
  }
  const titles = overview.skills.filter(({ id }) => plan.some((each) => each.skill === id));
  const lines = [
    words.needsTerminal(plan.length, minutesOf(plan)),
    ...titles.map(({ title }) => `  ${title[language]}`),
  ];
  context.stdout.write(`${lines.join('\n')}\n`);
  return exitStatus.good;
});
