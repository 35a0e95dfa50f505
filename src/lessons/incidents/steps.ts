/** Puts steps around the task of an incident, so that it runs like a lesson. Its hints and its last step follow the learner's trail. */

import type { Files } from '../../platform/files.ts';
import type { Language } from '../../sim/lib/language.ts';
import { type Lesson, type LessonText, plainStep, type WrittenLesson } from '../format/lesson/lesson.ts';
import type { Incident } from './incident.ts';
import { incidentId } from './plan.ts';
import { postMortemOf } from './post-mortem/post-mortem.ts';
import { postMortemWords } from './post-mortem/words.ts';
import { taskOfDraft } from './task.ts';
import { harmlessCauses, type Trail } from './trail.ts';
import { incidentWords } from './words.ts';

const MINUTES_PER_CAUSE = 8;

/** The ticket, the change log and the goals, as plain text. */
export function ticketOf({ changeLog, plan, symptom, system }: Incident, language: Language): string {
  const words = incidentWords[language];
  const paragraphs = [
    words.ticket(symptom, system),
    words.where(system),
    [`${words.recentChanges}:`, ...changeLog.map((entry) => `  ${entry[language]}`)].join('\n'),
    [words.task(plan.level), ...Object.values(words.goals).map((goal) => `- ${goal}`)].join('\n'),
  ];
  return paragraphs.join('\n\n').replaceAll('`', '');
}

export function lessonOfIncident(incident: Incident, files: Files | undefined): Lesson {
  const { plan, system, changeLog, causes } = incident;
  const task = taskOfDraft(incident, files);
  return {
    ...task,
    id: incidentId(plan),
    track: 'incidents',
    mode: 'incident',
    minutes: MINUTES_PER_CAUSE * causes.length,
    changeLog,
    catalogueMark: incident.catalogueMark,
    picture: ['laptop', ...system.picture],
    requests: 'laptop',
    steps: [plainStep('ticket'), plainStep('repair', task.goals), plainStep('post-mortem')],
    ...wordsAfter(incident, undefined),
  };
}

/** The parts of the lesson that change while it is played. */
export function wordsAfter(
  incident: Incident,
  trail: Trail | undefined,
): Pick<WrittenLesson, 'hints'> & Pick<Lesson, 'texts'> {
  return {
    hints: (trail?.hints ?? []).map(({ key }) => ({ when: [], say: key, unasked: false })),
    texts: { en: textOf(incident, trail, 'en'), es: textOf(incident, trail, 'es') },
  };
}

function textOf(incident: Incident, trail: Trail | undefined, language: Language): LessonText {
  const { plan, system, symptom, causes } = incident;
  const words = incidentWords[language];
  const ticket = words.ticket(symptom, system);
  const postMortem = trail?.end && postMortemOf(incident, trail, trail.end, language);
  const gone = trail ? harmlessCauses(trail).length : 0;
  return {
    title: words.title(plan.seed, plan.level),
    subject: words.subject(system),
    summary: ticket,
    ticket: {
      title: words.shortTitle(plan.seed),
      symptom: words.headline(symptom),
      task: words.task(plan.level),
      news: causes.length > 1 && gone > 0 && !postMortem ? words.causesGone(gone, causes.length) : undefined,
      appendix: postMortem?.appendix,
    },
    steps: {
      ticket: `${ticket}\n\n${words.where(system)}`,
      repair: words.task(plan.level),
      'post-mortem': postMortem?.text ?? postMortemWords[language].unsolved,
    },
    hints: Object.fromEntries((trail?.hints ?? []).map(({ key, text }) => [key, text[language]])),
    goals: words.goals,
    options: {},
  };
}
