/** Reads the options of `createIncident`, and draws the incident. */

import { provedIncident } from '../../lessons/incidents/ahead/snapshot.ts';
import { ALL_AIDS, without } from '../../lessons/incidents/aids.ts';
import { openCatalogue } from '../../lessons/incidents/catalogue.ts';
import { solutionOf } from '../../lessons/incidents/draft.ts';
import { AREAS, isCatalogueMark, MAX_LEVEL } from '../../lessons/incidents/plan.ts';
import { createReferee } from '../../lessons/incidents/referee.ts';
import { ticketOf } from '../../lessons/incidents/steps.ts';
import { onCallWords } from '../../ui/tutor/modes/incident/words.ts';
import { nodeFiles } from '../nodejs/files.ts';
import type { Incident, IncidentOptions } from './api.ts';
import { checkOptions, shown } from './arguments.ts';
import { clusterOf } from './cluster.ts';
import { sparePortOpened } from './ports.ts';

export async function drawnIncident(options: IncidentOptions = {}): Promise<Incident> {
  checkOptions('createIncident', options, ['seed', 'level', 'area', 'catalogue', 'lang'], '{ seed: 7, level: 2 }');
  const { seed = 1, level = 1, area, catalogue, lang = 'en' } = options;
  const refuse = (name: string, wanted: string, given: unknown) =>
    new Error(`createIncident: ${name} must be ${wanted}, not ${shown(given)}.`);
  if (!Number.isSafeInteger(seed) || seed < 0) throw refuse('seed', 'a whole number', seed);
  if (!Number.isInteger(level) || level < 1 || level > MAX_LEVEL) throw refuse('level', '1, 2 or 3', level);
  if (area !== undefined && !AREAS.includes(area)) throw refuse('area', `one of ${AREAS.join(', ')}`, area);
  if (catalogue !== undefined && (typeof catalogue !== 'string' || !isCatalogueMark(catalogue)))
    throw refuse('catalogue', "a mark such as '3fa9'", catalogue);
  if (lang !== 'en' && lang !== 'es') throw refuse('lang', "'en' or 'es'", lang);
  const proved = await provedIncident(openCatalogue(nodeFiles), { seed, level, area }, nodeFiles);
  const [incident, world] = [proved.incident, proved.world()];
  const { catalogueMark = '' } = incident;
  if (catalogue !== undefined && catalogue !== catalogueMark)
    process.emitWarning(onCallWords[lang ?? 'en'].otherCatalogue);
  const referee = createReferee(incident, world.now, nodeFiles);
  const cluster = clusterOf(world, undefined, { replacements: without(ALL_AIDS), onRun: referee.count });
  await sparePortOpened();
  return {
    cluster,
    ticket: ticketOf(incident, lang),
    catalogue: catalogueMark,
    solution: solutionOf(incident),
    judge: () => referee.report(world),
  };
}
