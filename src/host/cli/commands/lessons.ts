/** `lessons`: lists all lessons and which are done. */
import { loadLibrary } from '../../../lessons/library.ts';
import { formatSchemaError } from '../../../sim/lib/schema/yaml-position.ts';
import { countStages } from '../../../ui/tutor/project/route.ts';
import { passedIn } from '../../../ui/tutor/saving/progress-file.ts';
import { decideLanguage, textFor } from '../../../ui/tutor/text/language.ts';
import { stagesOf } from '../../../ui/tutor/views/lesson-card.ts';
import { complain, exitStatus, withPlainOutput } from '../command.ts';
import { ownRoots } from '../lesson-roots.ts';
import { readProgressOrWarn } from './read-progress.ts';

export const runLessons = withPlainOutput(async (parsed, context) => {
  const language = decideLanguage(parsed.values.get('lang'), context.environment);
  if (!language) return complain(context, 'K8SD_LANG takes es or en.', exitStatus.usage);
  const { files } = context.platform;
  const { lessons, complaints } = loadLibrary(files, [
    ...ownRoots(context.environment),
    ...(parsed.lists.get('lessons') ?? []),
  ]);
  for (const complaint of complaints) complain(context, formatSchemaError(complaint), exitStatus.failed);
  const { progress } = readProgressOrWarn(context, language);
  const rows = lessons.map(({ id, track, level, minutes, certs, texts, project }) => ({
    id,
    track,
    level,
    minutes,
    title: { en: texts.en.title, es: texts.es.title },
    subject: { en: texts.en.subject, es: texts.es.subject },
    certs,
    done: progress.lessons[id]?.done === true,
    ...(project && { stages: countStages(project.stages, passedIn(progress.lessons[id])) }),
  }));
  if (parsed.switches.has('json')) {
    context.stdout.write(`${JSON.stringify(rows, undefined, 2)}\n`);
  } else {
    const text = textFor(language);
    const width = Math.max(...rows.map((row) => row.id.length));
    for (const row of rows) {
      const track = (text.tracks[row.track] ?? row.track).padEnd(14);
      context.stdout.write(
        `${row.done ? '✓' : ' '} ${row.id.padEnd(width)}  ${track}  ${text.home.minutes(row.minutes).padStart(6)}  ${[row.title[language], row.subject[language], stagesOf(row, text)].filter(Boolean).join(' · ')}\n`,
      );
    }
  }
  return complaints.length === 0 ? exitStatus.good : exitStatus.failed;
});
