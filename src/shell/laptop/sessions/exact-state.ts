/**
 * The simulator's exact state inside a saved session, so that opening it replays only the events after that state. Nothing checks its content,
 * so it is signed with the user's key. If the signature does not match, the state is ignored and the session is replayed.
 */

import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, randomBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import type { Files } from '../../../platform/files.ts';
import { folderOf, joinPath } from '../../../platform/path.ts';
import {
  type LoggedInput,
  readBootSnapshot,
  resumeInPieces,
  type Session,
  SIMULATOR_ID,
  type World,
  writeBootSnapshot,
} from '../../../sim/cluster/world.ts';
import type { Us } from '../../../sim/lib/units.ts';
import { inSlices } from '../gateway/run-in-slices.ts';
import { count, fields, text } from './json-shape.ts';
import { sessionWithJobs } from './save-session.ts';

/** Where the user's key is: beside the progress file. */
export interface KeyFolder {
  readonly files: Pick<Files, 'read' | 'save'>;
  readonly directory: string;
}

export function keyFolderBeside(files: Files, progressPath: string): KeyFolder {
  return { files, directory: folderOf(progressPath) };
}

interface ExactState {
  /** Number of inputs before it. */
  readonly inputs: number;
  /** Of the state, the simulator and the history that led to it. */
  readonly signature: string;
  readonly data: string;
}

/** The last state that was written or read for a world, with its place in the history. */
interface Known {
  /** Undefined if it could not be written. */
  readonly exact: ExactState | undefined;
  readonly step: number;
  readonly at: Us;
  readonly inputs: number;
  readonly lastInput: LoggedInput | undefined;
  readonly forgotten: World['forgotten'];
}

/** Writing a state takes half a second, and the tutor saves while the user works. Replaying this many events takes about a second. */
const AUTOSAVE_STEPS = 50_000;
/** Writing this many characters of a state costs about as much as replaying one event in three later commands. */
const CHARACTERS_PER_STEP = 500;
/** With a longer state, the session might exceed the longest string that JavaScript allows. */
const MAX_CHARACTERS = 200_000_000;
const KEY_FILE = 'session-key';
const KEY_BYTES = 32;

const shape = fields<ExactState>({ inputs: count, signature: text, data: text });
const known = new WeakMap<World, Known>();
const resumed = new WeakSet<World>();

/**
 * The session with an exact state. That is the previous one as long as the events after it are few.
 * @param leastSteps  for fewer events, no new state is written
 */
export function sessionWithState(
  world: World,
  folder: KeyFolder,
  leastSteps = AUTOSAVE_STEPS,
): Session & { readonly exactState: ExactState | undefined } {
  const before = known.get(world);
  const last = before !== undefined && isInPast(world, before) ? before : undefined;
  const steps = world.kernel.state.steps - (last?.step ?? 0);
  const isNeeded = last === undefined && world.forgotten !== undefined;
  const isDue = isNeeded || steps >= Math.max(leastSteps, (last?.exact?.data.length ?? 0) / CHARACTERS_PER_STEP);
  // Only a replay reports a crash again.
  if (!isDue || world.crashes.length > 0) return { ...sessionWithJobs(world), exactState: last?.exact };
  const exact = exactStateOf(world, folder);
  const { steps: step, now: at } = world.kernel.state;
  const { inputs, forgotten } = world;
  known.set(world, { exact, step, at, inputs: inputs.length, lastInput: inputs.at(-1), forgotten });
  return { ...sessionWithJobs(world), exactState: exact };
}

/** @returns the world that a replay would give; undefined if the session has no exact state that this user and simulator have written */
export async function resumeSession(
  session: Omit<Session, 'image'>,
  folder: KeyFolder,
  onShare: (share: number) => void,
): Promise<World | undefined> {
  const exact = 'exactState' in session ? session.exactState : undefined;
  if (session.simulator !== SIMULATOR_ID || !isExactState(exact)) return undefined;
  const { inputs, data } = exact;
  const key = readKey(folder);
  if (key === undefined || exact.signature !== signatureOf(key, session, inputs, data)) return undefined;
  const saved = readBootSnapshot(data);
  const world = await inSlices(resumeInPieces(session, saved, inputs), onShare);
  if (world.hashChain() !== session.hash) return undefined;
  known.set(world, {
    exact,
    step: saved.state.steps,
    at: saved.state.now,
    inputs,
    lastInput: world.inputs[inputs - 1],
    forgotten: session.forgotten,
  });
  resumed.add(world);
  return world;
}

/** Whether it was opened from an exact state, so that its past has yet to be rebuilt. */
export function isResumed(world: World): boolean {
  return resumed.has(world);
}

function isExactState(value: unknown): value is ExactState {
  return shape(value) === undefined;
}

/** False after a rewind to before that state, and after inputs that its signature covers were forgotten. */
function isInPast({ kernel: { state }, inputs, forgotten }: World, last: Known): boolean {
  const { step, at, inputs: count, lastInput } = last;
  if (forgotten !== last.forgotten) return false;
  const next = inputs[count] ?? { step: state.steps, at: state.now };
  return inputs[count - 1] === lastInput && next.step >= step && next.at >= at;
}

function exactStateOf(world: World, folder: KeyFolder): ExactState | undefined {
  const key = readKey(folder) ?? createKey(folder);
  const data = key === undefined ? undefined : stateText(world);
  if (key === undefined || data === undefined || data.length > MAX_CHARACTERS) return undefined;
  const inputs = world.inputs.length;
  return { inputs, signature: signatureOf(key, world, inputs, data), data };
}

/** @returns undefined if it is too large or too deep to write; the session must be saved all the same */
function stateText({ kernel }: World): string | undefined {
  try {
    return writeBootSnapshot(kernel);
  } catch {
    return undefined;
  }
}

function signatureOf(
  key: string,
  { seed, spec, origin, inputs, forgotten }: Pick<Session, 'seed' | 'spec' | 'origin' | 'inputs' | 'forgotten'>,
  count: number,
  data: string,
): string {
  const history = JSON.stringify([SIMULATOR_ID, seed, spec, origin, forgotten, count, inputs.slice(0, count)]);
  return bytesToHex(
    hmac.create(sha256, utf8ToBytes(key)).update(utf8ToBytes(history)).update(utf8ToBytes(data)).digest(),
  );
}

function readKey({ files, directory }: KeyFolder): string | undefined {
  const key = files.read(joinPath(directory, KEY_FILE));
  return key?.length === 2 * KEY_BYTES ? key : undefined;
}

/** @returns undefined if it cannot be saved */
function createKey({ files, directory }: KeyFolder): string | undefined {
  const key = bytesToHex(randomBytes(KEY_BYTES));
  return files.save(joinPath(directory, KEY_FILE), key, true) === undefined ? key : undefined;
}
