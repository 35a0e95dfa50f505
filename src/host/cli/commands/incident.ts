/** `incident`: an outage from a seed, in the tutor, for a room, or as JSON. */
import { previewOfIncident } from '../../../lessons/incidents/ahead/preview.ts';
import { loadCatalogue, openCatalogue } from '../../../lessons/incidents/catalogue.ts';
import { draftOf } from '../../../lessons/incidents/draft.ts';
import { isOtherMark } from '../../../lessons/incidents/drawing/catalogue-mark.ts';
import { freshSeed, type IncidentPlan, incidentId, seedOfDay } from '../../../lessons/incidents/plan.ts';
import { taughtPlan } from '../../../lessons/incidents/taught-plan.ts';
import type { Preview } from '../../../lessons/texts/preview.ts';
import { firstPreview } from '../../../ui/ink/first-preview.ts';
import { textFor } from '../../../ui/tutor/app/text/text.ts';
import {
  lessonsBeforeFirstIncident,
  newIncident,
  unfinishedIncident,
} from '../../../ui/tutor/modes/incident/incident-choice.ts';
import { readProgress } from '../../../ui/tutor/saving/progress/progress-store.ts';
import { progressDirectory } from '../../nodejs/state-folder.ts';
import { type CommandContext, type CommandRun, complain, exitStatus } from '../command.ts';
import type { Parsed } from '../flags.ts';
import { levelAndArea, planFrom } from '../incidents/plan.ts';
import { listeningFrom } from '../listening.ts';
import { openTutor, settle, themeFor } from './tutor.ts';

export const runIncident: CommandRun = async (parsed, context) => {
  const [isJson, hasRoom] = [parsed.switches.has('json'), parsed.switches.has('room')];
  const settled = settle(parsed, context);
  if (!settled.ok) return complain(context, settled.message, exitStatus.usage);
  const plan = misuseIn(parsed) ?? planOf(parsed, context, settled.lessonFolders, !isJson && !hasRoom);
  if (typeof plan === 'string') return complain(context, plan, exitStatus.usage);
  const listening = listeningFrom(parsed);
  if (typeof listening === 'string') return complain(context, listening, exitStatus.usage);
  const { language, lessonFolders } = settled;
  if (!isJson && (!settled.hasTerminal || (hasRoom && settled.isPlain))) {
    const instead = hasRoom
      ? '--room needs a full-screen terminal'
      : 'incident needs a terminal; --json prints it instead';
    return complain(context, `${instead}.`, exitStatus.usage);
  }
  const words = textFor(language).incident;
  const sharedMark = parsed.values.get('catalogue');
  if (!isJson && !hasRoom) {
    const preview = previewOf(plan, lessonFolders, context);
    const first = firstPreview(preview, words.preparing(0), language, themeFor(context.environment));
    return openTutor(settled, context, { lessonId: incidentId(plan), sharedMark, first });
  }

  const { provedIncident } = await import('../../../lessons/incidents/ahead/snapshot.ts');
  const { files } = context.platform;
  const catalogue = openCatalogue(files, lessonFolders);
  if (isOtherMark(sharedMark, catalogue, plan)) context.stderr.write(`${words.otherCatalogue}\n`);
  if (hasRoom) context.stdout.write(`${words.proving}\n`);
  const { incident } = await provedIncident(catalogue, plan, files);
  if (hasRoom)
    return (await import('../incidents/room.ts')).hostIncident(incident, catalogue, listening, settled, context);
  const { describeIncident } = await import('../incidents/json.ts');
  context.stdout.write(`${JSON.stringify(await describeIncident(incident, settled, files), undefined, 2)}\n`);
  return exitStatus.good;
};

/** An unfinished incident may come from another catalogue, and is known only when its file is read. The tutor reports the errors of packs. */
function previewOf(plan: IncidentPlan, packs: readonly string[], { environment, platform }: CommandContext): Preview {
  const { progress } = readProgress(platform.files, progressDirectory(environment));
  const isUnfinished = progress.lessons[incidentId(plan)]?.done === false;
  return previewOfIncident(plan, isUnfinished ? undefined : draftOf(loadCatalogue(platform.files, packs, []), plan, 0));
}

function misuseIn({ switches, values }: Parsed): string | undefined {
  if (switches.has('today') && values.has('seed')) return '--today chooses the seed: leave out that or --seed.';
  if (values.has('catalogue') && !values.has('seed')) return '--catalogue belongs to a shared seed: add --seed.';
  if (switches.has('room') && switches.has('json')) return '--json opens no room: leave out that or --room.';
  const isListening = values.has('host') || values.has('port');
  return isListening && !switches.has('room') ? '--host and --port are those of a room: add --room.' : undefined;
}

/** @param mayContinue  without a seed, the learner's unfinished incident comes first */
function planOf(
  parsed: Parsed,
  { environment, platform }: CommandContext,
  packs: readonly string[],
  mayContinue: boolean,
): IncidentPlan | string {
  if (parsed.values.has('seed')) return planFrom(parsed, 'seed');
  const kind = levelAndArea(parsed);
  if (typeof kind === 'string') return kind;
  if (parsed.switches.has('today')) return { ...kind, seed: seedOfDay(Date.now()) };
  const fresh = { ...kind, seed: freshSeed(Date.now()) };
  if (!mayContinue) return fresh;
  // The tutor opens next, and says if the file is damaged.
  const { progress } = readProgress(platform.files, progressDirectory(environment));
  const done = lessonsBeforeFirstIncident(progress);
  if (done.length > 0) return taughtPlan(loadCatalogue(platform.files, packs, []), fresh, done);
  return (
    unfinishedIncident(progress, parsed.values.has('level') ? kind : { area: kind.area }) ??
    newIncident(progress, fresh)
  );
}
