/** Turns the typed lines of a sandbox into the commands of a demo, which must have the same effect in a new cluster. */
import { INTERRUPTED } from '../../../shell/laptop/terminals/ctrl-c.ts';
import type { LoggedInput, World } from '../../../sim/cluster/world.ts';
import { allKinds, findKind } from '../../../sim/k8s/api/kinds.ts';
import { editDistance } from '../../../sim/lib/edit-distance.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import { isUndoable } from '../../run/rewinds.ts';
import { readingSeconds } from '../../run/script/demonstration.ts';
import { EditedFiles, withoutEditors } from './edits.ts';
import { PodVariables } from './pod-variables.ts';
import type { Entry, TypedLine } from './typed-lines.ts';

export interface Recording {
  readonly world: World;
  /** Without those that were undone. */
  readonly lines: readonly TypedLine[];
  /** The times at which something worth seeing has happened in the cluster, in order. */
  readonly eventsUs: readonly number[];
}

const SYNTAX_ERROR = 2;
const UNKNOWN_PROGRAM = 127;
/** They are about the session, not about the cluster. */
const OF_SESSION = /^(?:clear|reset|help|history|rewind|share)(?: [^;&|]*)?$/;
/** Shorter names are too close to each other: `vpa` is no typo of `hpa`. */
const KIND_OPERAND =
  /^(?:k|kubectl) (?:get|describe|delete|edit|explain|expose|label|patch|scale) ([a-z]{4,})(?:[ /]|$)/;
/** A demo may stop a command such as `watch` after this time, so the rest of it counts as a wait. */
const WATCH_SECONDS = 60;
const WAIT_UNIT_SECONDS = 5;
/** Longer than any usual timeout of Kubernetes. After it, the user was away. */
const MAX_WAIT_SECONDS = 600;

export function entriesOf({ eventsUs, lines, world }: Recording): Entry[] {
  const commands = wholeCommands(lines);
  const inputsOf = (index: number) => world.inputsSince(commands[index]?.inputs ?? 0, commands[index + 1]?.inputs);
  const files = new EditedFiles(world);
  const pods = new PodVariables();
  files.noteCopies(world.inputsSince(0, commands[0]?.inputs));
  files.noteWrites(world.inputsSince(0, commands[0]?.inputs));
  const entries: Entry[] = [];
  let lastEndUs: number | undefined;
  const waitUntil = (atUs: number) => entries.push(...waitOf(eventsUs, lastEndUs ?? atUs, atUs));
  for (const [index, command] of commands.entries()) {
    const inputs = inputsOf(index);
    const text = command.line.trim();
    // Tab copies the folder too, so a later copy belongs to the next command.
    files.noteCopies(inputs.filter(({ at }) => at === command.atUs));
    if (/^#[^\n]*$/.test(text)) entries.push({ kind: 'heading', text: text.replace(/^[#\s]+/, '') });
    else if (!isNoise(command, inputs)) {
      waitUntil(command.atUs);
      const own = withoutEditors({ ...command, line: text }, inputs, files);
      entries.push(...own.flatMap((entry) => pods.replaceNames(entry, command)));
      const isStopped = (command.end?.exitCode ?? INTERRUPTED) === INTERRUPTED;
      const latestUs = isStopped ? command.atUs + WATCH_SECONDS * SECOND : world.now;
      lastEndUs = Math.min(command.end?.atUs ?? world.now, latestUs);
    }
    files.noteCopies(inputs.filter(({ at }) => at !== command.atUs));
  }
  waitUntil(world.now);
  return entries;
}

/** Joins the lines of a here-document or a loop. A command that was given up, or undone, has no last line and is left out. */
function wholeCommands(lines: readonly TypedLine[]): TypedLine[] {
  const commands: TypedLine[] = [];
  let begun: TypedLine | undefined;
  for (const typed of lines) {
    const { end, line, place, pods } = typed;
    const isGivenUp = line === '' && end?.exitCode === INTERRUPTED;
    const whole: TypedLine =
      begun && place.kind === 'unfinished'
        ? { ...begun, line: `${begun.line}\n${line}`, pods: [...begun.pods, ...pods], end }
        : typed;
    begun = end?.place.kind === 'unfinished' ? whole : undefined;
    if (!begun && !isGivenUp && whole.line.trim() !== '') commands.push(whole);
  }
  return commands;
}

/** Any other failure may be the point of the demo. */
function isNoise({ end, line }: TypedLine, inputs: readonly LoggedInput[]): boolean {
  const isUnparsed = end?.exitCode === SYNTAX_ERROR && inputs.length === 0 && /^[^\w\s]|[(){};]/.test(line);
  const isMistyped = end?.isMistyped === true || (end?.exitCode === 1 && hasMistypedKind(line.trim()));
  const isTypo = end?.exitCode === UNKNOWN_PROGRAM || isMistyped || isUnparsed;
  return OF_SESSION.test(line.trim()) || (isTypo && !inputs.some(isUndoable));
}

/** Any other unknown kind may be a custom resource that the demo installs later. */
function hasMistypedKind(line: string): boolean {
  const name = KIND_OPERAND.exec(line)?.[1];
  if (name === undefined || findKind(name)) return false;
  const names = allKinds.flatMap(({ plural, shortNames, singular }) => [plural, singular, ...shortNames]);
  return names.some((known) => editDistance(name, known) === 1);
}

/** A presenter pauses only briefly. If the cluster was still changing after that, the next command may depend on it. */
function waitOf(eventsUs: readonly number[], fromUs: number, toUs: number): Entry[] {
  const untilUs = Math.min(toUs, fromUs + MAX_WAIT_SECONDS * SECOND);
  const seconds = ((eventsUs.findLast((atUs) => atUs <= untilUs) ?? 0) - fromUs) / SECOND;
  if (seconds <= readingSeconds) return [];
  const rounded = Math.ceil((seconds - readingSeconds) / WAIT_UNIT_SECONDS) * WAIT_UNIT_SECONDS;
  return [{ kind: 'command', text: `sleep ${rounded}`, isChange: false }];
}
