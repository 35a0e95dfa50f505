/** An incident in progress: the run of its lesson, which also keeps the learner's trail. */

import { jsonOfIncident, packIncident } from '../../shell/laptop/sessions/check/incident.ts';
import type { Shell } from '../../shell/laptop/shell.ts';
import { isChange, type World } from '../../sim/cluster/world.ts';
import { checkGoal } from '../goals/goal-check.ts';
import { unseen, updatedGoal } from '../goals/goal-state.ts';
import { check } from '../goals/goals.ts';
import type { Lesson } from '../lesson.ts';
import type { ClusterAtStart, LessonPlay } from '../lesson-play.ts';
import { createRun } from '../run.ts';
import type { SavedRun } from '../run-state.ts';
import type { Prepared } from '../start/prepare.ts';
import type { Incident } from './incident.ts';
import { causesLeft } from './judge.ts';
import { lessonOfIncident, wordsAfter } from './lesson-of.ts';
import { resultLine } from './post-mortem.ts';
import { requestsLost } from './system-world.ts';
import { afterCommand, type Trail, withGone } from './trail.ts';

/** `sessions/check/incident.ts` checks its fields, and has the version of its format. */
interface SavedIncident {
  readonly incident: Incident;
  readonly trail: Trail;
}

/** The evidence is near the beginning of an output, and `kubectl logs -f` never ends. */
const MAX_OUTPUT = 1_000_000;

/** @param kept  from a file, whose opening has checked it. @returns undefined if there is none */
export function savedIncident(kept: string | undefined): SavedIncident | undefined {
  return kept === undefined ? undefined : JSON.parse(jsonOfIncident(kept));
}

/** The broken cluster with its unmet goals, for the scene of the post-mortem. */
async function startOf({ causes }: Incident, lesson: Lesson, world: World): Promise<ClusterAtStart> {
  const finding = await checkGoal(lesson, 'served', (predicate) => check(world, predicate));
  return {
    world,
    blamed: causes.map(({ subject }) => subject),
    goals: { served: updatedGoal(unseen, finding, world.now, 0) },
  };
}

/** @param broken  gives the cluster as it was at the start */
export function createIncidentRun(
  incident: Incident,
  entered: Prepared,
  broken: () => Promise<World>,
  kept?: SavedRun,
): LessonPlay {
  const { world } = entered;
  const first = lessonOfIncident(incident);
  const fresh: Trail = { beganAtUs: world.now, commands: 0, seen: {}, needless: [], gone: [] };
  let trail = savedIncident(kept?.incident)?.trail ?? fresh;
  const lastChange = () => world.inputs.findLast(({ input }) => isChange(input));
  let examined = lastChange();
  let start: ClusterAtStart | undefined;
  const shell: Shell = {
    ...entered.shell,
    async run(line, write, signal) {
      const inputsBefore = world.inputCount;
      let output = '';
      const hear = (piece: string) => {
        if (output.length < MAX_OUTPUT) output += piece;
        write(piece);
      };
      const exitCode = await entered.shell.run(line, hear, signal);
      const ran = { line, output, atUs: world.now, inputsBefore, inputs: world.inputsSince(inputsBefore) };
      if (trail.end === undefined && !/^\s*(clear\s*)?$/.test(line)) trail = afterCommand(trail, incident, ran);
      return exitCode;
    },
  };
  const run = createRun({ ...first, ...wordsAfter(incident, trail) }, { ...entered, shell }, undefined, kept);

  /** An undo brings causes back, and takes back the changes after it. */
  const examine = async () => {
    examined = lastChange();
    const left = await causesLeft(world, incident);
    const gone = incident.causes.filter((cause) => !left.includes(cause)).map(({ id }) => id);
    const needless = trail.needless.filter(({ inputs }) => inputs < world.inputCount);
    trail = withGone({ ...trail, needless }, incident, gone, world.now);
  };
  const endNow = (): Trail['end'] => {
    const { hints, isSolutionShown, cause } = run.state;
    const help = isSolutionShown || cause !== undefined ? 'solution' : hints.length || 'none';
    return { atUs: world.now, requestsLost: requestsLost(world, trail.beganAtUs), help };
  };
  const own: Partial<LessonPlay> = {
    async observe() {
      const hasChanged = await run.observe();
      const [before, hadStart] = [trail, start];
      if (run.isSolved()) start ??= await startOf(incident, first, await broken());
      // The `look` of a cause may show the effect of a change only later.
      if (lastChange() !== examined || (run.isSolved() && trail.end === undefined)) await examine();
      trail = { ...trail, end: run.isSolved() ? (trail.end ?? endNow()) : undefined };
      if (start === hadStart && trail.end === before.end && trail.gone.join() === before.gone.join()) return hasChanged;
      run.rewrite({ ...first, ...wordsAfter(incident, trail) });
      return true;
    },
    keep: () => ({ ...run.keep(), incident: packIncident({ incident, trail } satisfies SavedIncident) }),
    atStart: () => trail.end && start,
    linksFound: () => Object.keys(trail.seen).map(Number),
    resultLine: (language) => trail.end && resultLine(incident, trail, trail.end, language),
  };
  // The run has getters, which spreading would freeze.
  return Object.assign(Object.create(run), own);
}
