/** `lessons`: lists all lessons by chapter, and which are done. */

import { byChapter, placeInCourse } from '../../../lessons/format/lesson/course.ts';
import { headOf, type WrittenLesson } from '../../../lessons/format/lesson/lesson.ts';
import { savedNameOf } from '../../../lessons/format/lesson/saved-name.ts';
import { loadLibrary } from '../../../lessons/format/load/library.ts';
import { runOnlyText } from '../../../lessons/format/load/open-lessons.ts';
import { formatSchemaError } from '../../../sim/lib/schema/yaml-position.ts';
import type { Text } from '../../../ui/tutor/app/text/text.ts';
import { textFor } from '../../../ui/tutor/app/text/text.ts';
import { namesOf, stagesOf } from '../../../ui/tutor/modes/course/lesson-label.ts';
import type { LessonSummary } from '../../../ui/tutor/modes/course/lesson-summary.ts';
import { countStages } from '../../../ui/tutor/modes/course/project-route.ts';
import { listLessons } from '../../../ui/tutor/modes/course/summaries.ts';
import { type Progress, passedIn } from '../../../ui/tutor/saving/progress/progress-file.ts';
import { decideLanguage } from '../../../ui/words/decide-language.ts';
import { complain, exitStatus, withPlainOutput } from '../command.ts';
import { lessonRootsOf } from '../lesson-roots.ts';
import { readProgressOrWarn } from './read-progress.ts';

export const runLessons = withPlainOutput(async (parsed, context) => {
  const language = decideLanguage(parsed.values.get('lang'), context.environment);
  if (!language) return complain(context, 'K8SD_LANG takes es or en.', exitStatus.usage);
  const { files } = context.platform;
  const { lessons, runOnly, complaints } = loadLibrary(files, lessonRootsOf(parsed, context.environment));
  for (const complaint of complaints) complain(context, formatSchemaError(complaint), exitStatus.failed);
  for (const lesson of runOnly) complain(context, `not listed: ${runOnlyText(lesson)}`, exitStatus.good);
  const { progress } = readProgressOrWarn(context, language);
  context.stdout.write(
    parsed.switches.has('json')
      ? `${JSON.stringify(
          byChapter(lessons).map((lesson) => entryOf(lesson, progress)),
          undefined,
          2,
        )}\n`
      : tableOf(byChapter(listLessons(lessons.map(headOf), progress, language)), textFor(language)),
  );
  return complaints.length === 0 ? exitStatus.good : exitStatus.failed;
});

function entryOf(lesson: WrittenLesson, progress: Progress) {
  const { id, track, level, minutes, certs, texts, project } = lesson;
  const place = placeInCourse(lesson);
  return {
    id,
    track,
    level,
    minutes,
    title: { en: texts.en.title, es: texts.es.title },
    subject: { en: texts.en.subject, es: texts.es.subject },
    certs,
    done: progress.lessons[savedNameOf(lesson)]?.done === true,
    ...(project && { stages: countStages(project.stages, passedIn(progress.lessons[id])) }),
    ...(place && { course: { chapter: place.chapter.id, position: place.position } }),
  };
}

/** One line for each lesson, because scripts count and search them. */
function tableOf(lessons: readonly LessonSummary[], text: Text): string {
  const width = Math.max(...lessons.map(({ id }) => id.length));
  const lines = lessons.map((lesson) => {
    const { id, minutes, standing, track } = lesson;
    const place = placeInCourse(lesson);
    const about = [...namesOf(lesson), stagesOf(lesson, text.language), place && text.course.position(place.position)];
    const columns = [
      `${standing === 'solved' ? '✓' : ' '} ${id.padEnd(width)}`,
      (text.tracks[track] ?? track).padEnd(14),
      text.course.minutes(minutes).padStart(6),
      about.filter(Boolean).join(' · '),
    ];
    return `${columns.join('  ')}\n`;
  });
  return lines.join('');
}
