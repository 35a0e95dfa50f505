/** Draws a system, causes and harmless changes from a seed, and puts them in the order of a backstory. No cluster runs here. */

import { hashText } from '../../sim/kernel/hash.ts';
import { nextFloat, nextInt, type RandomStream, randomStream } from '../../sim/kernel/random.ts';
import { type Choices, drawValues, placeholdersIn, withKubectl, withValues } from '../format/task/values.ts';
import { onsetScript } from './crowd.ts';
import { catalogueOf, markOf } from './drawing/catalogue-mark.ts';
import { harmlessScript, hasHarmlessForm } from './drawing/harmless-form.ts';
import { canCoexist, mustPrecede, restartsSomething } from './drawing/interference.ts';
import { type Chance, chanceOf, ranked } from './drawing/ranking.ts';
import type { BackstoryChange, Catalogue, Cause, Draft, Entry, InnocentChange, System } from './incident.ts';
import { type Area, type IncidentPlan, incidentId } from './plan.ts';
import { localized } from './words.ts';

/** Cures of these areas come first, because the others may need the control plane and the nodes. */
const CURED_FIRST: readonly Area[] = ['control-plane', 'nodes'];
/** The log has this many lines more than the level, besides the release. Its length does not tell how many causes are in it. */
const EXTRA_LINES = 2;
/** From level 2 on, this share of the causes has no line. */
const UNLOGGED_SHARE = 1 / 3;
/** Later drafts of a seed do without the harmless forms of causes, because those of a pack may fail. */
const ATTEMPTS_WITH_HARMLESS_FORMS = 2;
const INNOCENT_WAIT_SECONDS = 5;
const QUIET_WAIT_SECONDS = 1;
const RELEASE_WAIT_SECONDS = 30;

function rolesOf({ roles, namespace, host }: System): Choices {
  return { ...roles, namespace: [namespace], host: [host] };
}

/** @returns the roles that the entry needs and the system does not have */
export function lackedRoles(system: System, entry: Entry): string[] {
  const known = Object.keys({ ...rolesOf(system), ...entry.draw }).flatMap((key) => key.split(' '));
  return [...entry.needs, ...placeholdersIn(JSON.stringify(entry))].filter((name) => !known.includes(name));
}

const fits = (system: System, entry: Entry) => lackedRoles(system, entry).length === 0;

/** Replaces the placeholders in all of its texts. */
function filled<T extends Entry>(entry: T, system: System, random: RandomStream): T {
  const values = drawValues({ ...rolesOf(system), ...entry.draw }, random);
  const escaped = (name: string) => JSON.stringify(values(name) ?? `<${name}>`).slice(1, -1);
  return JSON.parse(withValues(JSON.stringify(entry), escaped));
}

function drawnCause(cause: Cause, system: System, random: RandomStream): Cause {
  const { breaks, look, cure, develops, alert, ...rest } = filled(cause, system, random);
  const whole = (script: string) => withKubectl(script, system.namespace);
  const onset = develops && { develops: { ...develops, run: whole(develops.run) } };
  const watched = alert && { alert: { ...alert, measure: whole(alert.measure) } };
  return { ...rest, ...onset, ...watched, breaks: whole(breaks), look: whole(look), cure: cure.map(whole) };
}

function rankingOf(whole: Catalogue, plan: IncidentPlan, attempt: number) {
  const catalogue = catalogueOf(whole, plan);
  const chance = chanceOf(plan.seed, `${incidentId(plan)} ${attempt}`);
  const wanted = catalogue.causes.filter(({ area }) => area === (plan.area ?? area));
  const system = ranked(catalogue.systems, chance).find((each) => wanted.some((cause) => fits(each, cause)));
  return { catalogue, chance, system, rankedCauses: ranked(wanted, chance) };
}

/** @returns the cause with which the plan's first draft begins, at a fraction of the draft's cost */
export function leadingCause(catalogue: Catalogue, plan: IncidentPlan): Cause | undefined {
  const { rankedCauses, system } = rankingOf(catalogue, plan, 0);
  return system && rankedCauses.find((cause) => fits(system, cause));
}

/** @param attempt  from 0. @returns undefined if the catalogue has no cause for this plan */
export function draftOf(whole: Catalogue, plan: IncidentPlan, attempt: number): Draft | undefined {
  const { catalogue, chance, rankedCauses, system } = rankingOf(whole, plan, attempt);
  if (system === undefined) return undefined;
  const candidates = rankedCauses
    .filter((cause) => fits(system, cause))
    .map((cause) => drawnCause(cause, system, chance('values', cause.id)));
  const causes = causesAmong(candidates, plan.level).map(({ log, ...cause }): Cause => {
    const isLogged = plan.level === 1 || nextFloat(chance('log', cause.id)) >= UNLOGGED_SHARE;
    return { ...cause, ...(isLogged && log && { log }) };
  });
  const freeLines = plan.level + EXTRA_LINES - causes.filter(({ log }) => log).length;
  // The next in rank are acquitted, so a line is as often innocent as its weight makes it guilty. One line is left for a change that must stay.
  const acquitted = candidates
    .filter((other) => hasHarmlessForm(other) && couldBeSuspected(other, causes))
    .slice(0, attempt < ATTEMPTS_WITH_HARMLESS_FORMS ? freeLines - 1 : 0);
  const innocent = ranked(catalogue.innocent, chance)
    .filter((change) => fits(system, change))
    .slice(0, freeLines - acquitted.length)
    .map((change) => filled(change, system, chance('values', change.id)));
  return { ...backstoryOf(system, { causes, acquitted, innocent }, chance), catalogueMark: markOf(catalogue) };
}

/** The first that can coexist. A cause that develops gives way if there are too few that can coexist with it. */
function causesAmong(candidates: readonly Cause[], count: number): Cause[] {
  const chosen: Cause[] = [];
  for (const cause of candidates)
    if (chosen.length < count && chosen.every((other) => canCoexist(cause, other))) chosen.push(cause);
  if (chosen.length === count || !chosen.some(({ develops }) => develops)) return chosen;
  const edits = causesAmong(
    candidates.filter(({ develops }) => !develops),
    count,
  );
  return edits.length > chosen.length ? edits : chosen;
}

/**
 * Whether the change log may show `other` in its harmless form. If a developing outage comes with further causes, `other` must be able to come with it too.
 * Otherwise the log lines of such causes would nearly always be the guilty lines.
 * The subject of a developing outage is never touched, because a cure may leave other limits or probes behind.
 */
function couldBeSuspected(other: Cause, causes: readonly Cause[]): boolean {
  if (causes.some(({ id }) => id === other.id)) return false;
  const developing = causes.find(({ develops }) => develops);
  if (developing === undefined) return true;
  return causes.length > 1 ? canCoexist(developing, other) : developing.subject !== other.subject;
}

/** One cause without other changes. Successive seeds take turns among the systems that it fits. */
export function draftOfCause({ systems }: Catalogue, cause: Cause, seed: number): Draft | undefined {
  const usable = systems.filter((system) => fits(system, cause));
  const system = usable[(hashText(cause.id) + seed) % usable.length];
  const causes = system && [drawnCause(cause, system, randomStream(seed, cause.id))];
  return causes && backstoryOf(system, { causes }, chanceOf(seed, cause.id));
}

/** The same system with only this cause. */
export function aloneIn({ system }: Draft, cause: Cause): Draft {
  return backstoryOf(system, { causes: [cause] }, chanceOf(1, cause.id));
}

/** The same system without a fault: this cause appears in its harmless form. */
export function acquittedIn({ system }: Draft, cause: Cause): Draft {
  return backstoryOf(system, { causes: [], acquitted: [cause] }, chanceOf(1, cause.id));
}

export function releaseCommand({ namespace, released }: System): string {
  return `kubectl -n ${namespace} rollout restart deployment ${released.join(' ')}`;
}

interface Cast {
  readonly causes: readonly Cause[];
  /** Causes that appear in their harmless form. */
  readonly acquitted?: readonly Cause[];
  readonly innocent?: readonly InnocentChange[];
}

/**
 * The edits come in random order. The release follows them, because many harm only new pods; only edits that restart nothing may come later.
 * Then an outage may begin to develop. An edit that stops the API is the last.
 */
function backstoryOf(system: System, { causes, acquitted = [], innocent = [] }: Cast, chance: Chance): Draft {
  const placeOf = (id: string) => nextFloat(chance('place', id));
  const change = (id: string, script: string, log: BackstoryChange['log'], waitSeconds: number): BackstoryChange => ({
    script,
    log,
    waitSeconds,
    minutesBefore: nextInt(chance('minutes', id), 2, 8),
  });
  const editOf = (cause: Cause) => change(cause.id, cause.breaks + restartAfter(cause), cause.log, cause.waitSeconds);
  const isLast = ({ stopsApi, develops }: Cause) => stopsApi && !develops;
  const early = causes.filter((cause) => cause.breaks !== '' && !isLast(cause));
  const edits = [
    ...early.map((cause) => ({ place: placeOf(cause.id), isQuiet: false, edit: editOf(cause) })),
    ...innocent.map(({ id, run, log }) => ({
      place: placeOf(id),
      isQuiet: false,
      edit: change(id, withKubectl(run, system.namespace), log, INNOCENT_WAIT_SECONDS),
    })),
    ...acquitted.map((other) => {
      const latest = Math.min(1, ...early.filter((cause) => mustPrecede(other, cause)).map(({ id }) => placeOf(id)));
      const [script, isQuiet] = [withKubectl(harmlessScript(other), system.namespace), !restartsSomething(other)];
      const edit = change(other.id, script, other.log, isQuiet ? QUIET_WAIT_SECONDS : INNOCENT_WAIT_SECONDS);
      return { place: placeOf(other.id) * latest, isQuiet, edit };
    }),
  ].sort((a, b) => a.place - b.place);
  const releaseLog = localized((words) => words.released(system.released.join(', ')));
  const release = change('release', releaseCommand(system), releaseLog, RELEASE_WAIT_SECONDS);
  const onsets = causes.flatMap(({ develops }) => develops ?? []);
  return {
    system,
    causes: causes.toSorted((a, b) => turnOfCure(a) - turnOfCure(b)),
    innocent,
    changes: [
      ...edits.map(({ edit }) => edit).toSpliced(edits.findLastIndex(({ isQuiet }) => !isQuiet) + 1, 0, release),
      ...onsets.map((onset) => ({ script: onsetScript(system, onset), waitSeconds: onset.waitSeconds })),
      ...causes.filter(isLast).map(editOf),
    ],
  };
}

/** The cure of an outage that develops comes last, because it may wait for pods that need the other cures. */
function turnOfCure({ area, stopsApi, develops }: Cause): number {
  if (stopsApi) return -1;
  return develops ? CURED_FIRST.length + 1 : [...CURED_FIRST, area].indexOf(area);
}

/** The release restarts only Deployments. Without a further revision, a blind `rollout undo` would cure the other workloads. */
function restartAfter({ subject }: Cause): string {
  const [, kind, namespace, name] = /^(StatefulSet|DaemonSet)\/(.+)\/(.+)$/.exec(subject) ?? [];
  return kind ? `\nsleep 1; kubectl -n ${namespace} rollout restart ${kind.toLowerCase()} ${name}` : '';
}

const WAIT_FOR_API = 'until kubectl get --raw /readyz >/dev/null 2>&1; do sleep 5; done';

/** The commands that cure all causes, as a learner types them. */
export function solutionOf({ causes }: Draft): string[] {
  const lines = causes.flatMap(({ cure, stopsApi }) => [...cure, ...(stopsApi ? [WAIT_FOR_API] : [])]);
  // kubectl refuses a second restart within a second.
  const isRestart = (line: string) => line.includes(' rollout restart ');
  const isCovered = (line: string, index: number) =>
    lines.some((other, at) => isRestart(other) && line.startsWith(other) && (line !== other || at > index));
  const kept = lines.filter((line, index) => !isRestart(line) || !isCovered(line, index));
  return [...kept.filter((line) => !isRestart(line)), ...kept.filter(isRestart)];
}
