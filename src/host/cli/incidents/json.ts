/** The output of `incident --json`. docs/INCIDENTS.md promises its fields. */
import { solutionOf } from '../../../lessons/incidents/draft.ts';
import type { Incident } from '../../../lessons/incidents/incident.ts';
import { ticketOf } from '../../../lessons/incidents/steps.ts';
import type { LessonLanguage } from '../../../lessons/lesson.ts';
import { openLessons } from '../../../lessons/open-lessons.ts';
import type { Files } from '../../../platform/files.ts';

interface Reader {
  readonly language: LessonLanguage;
  readonly lessonFolders: readonly string[];
}

export async function describeIncident(incident: Incident, { language, lessonFolders }: Reader, files: Files) {
  const { heads } = await openLessons(files, lessonFolders);
  const skillsOf = (lesson: string) => heads.find(({ id }) => id === lesson)?.skills ?? [];
  return {
    seed: incident.plan.seed,
    level: incident.plan.level,
    catalogue: incident.catalogueMark,
    system: incident.system.id,
    ticket: ticketOf(incident, language),
    symptom: incident.symptom.kind,
    causes: incident.causes.map(({ id, area, lesson, skills }) => ({
      id,
      area,
      lesson,
      skills: skills.length > 0 ? skills : skillsOf(lesson),
    })),
    solution: solutionOf(incident),
  };
}
