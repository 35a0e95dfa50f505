/** The output of `incident --json`. docs/INCIDENTS.md promises its fields. */

import { openLessons } from '../../../lessons/format/load/open-lessons.ts';
import { solutionOf } from '../../../lessons/incidents/draft.ts';
import type { Incident } from '../../../lessons/incidents/incident.ts';
import { ticketOf } from '../../../lessons/incidents/steps.ts';
import type { Files } from '../../../platform/files.ts';
import type { Language } from '../../../sim/lib/language.ts';

interface Reader {
  readonly language: Language;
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
