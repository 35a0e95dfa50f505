/** The texts of an incident that can be shown before any cluster runs. */
import type { Preview } from '../../texts/preview.ts';
import type { Draft } from '../incident.ts';
import type { IncidentPlan } from '../plan.ts';
import { incidentWords, localized } from '../words.ts';

/** Without a draft, it has only its title. */
export function previewOfIncident({ seed, level }: IncidentPlan, draft?: Draft): Preview {
  return {
    title: localized((words) => words.title(seed, level)),
    text: draft ? { en: textOf(draft, 'en'), es: textOf(draft, 'es') } : localized(() => ''),
  };
}

function textOf({ system, changes }: Draft, language: keyof Preview['text']): string {
  const words = incidentWords[language];
  const lines = changes.flatMap(({ log }) => (log ? [`- ${log[language]}`] : []));
  return [`**${words.subject(system)}**`, words.where(system), `**${words.recentChanges}**`, lines.join('\n')].join(
    '\n\n',
  );
}
