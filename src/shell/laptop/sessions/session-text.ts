/**
 * A session as one line of text for a chat: `k8sd6.<checksum>.<session>`. The session is JSON, written as a delta against a fixed dictionary, compressed with
 * Brotli and encoded in base64url. Browsers cannot write Brotli, so theirs begins with `k8sd7` and is compressed with deflate.
 */

import type { FirstSession } from '../../../../frozen/simulator-0.1.0.js';
import { deflateBest, inflateUpTo } from '../../../platform/deflate.ts';
import { decodeDelta, encodeDelta } from '../../../platform/delta.ts';
import type { Brotli } from '../../../platform/platform.ts';
import { kubeadmFiles } from '../../../sim/cluster/bootstrap/files.ts';
import type { ClusterSpec, Session } from '../../../sim/cluster/world.ts';
import { hashText } from '../../../sim/kernel/hash.ts';
import { base64ToBytes, bytesToBase64Url, decodeBase64 } from '../../../sim/lib/base64.ts';
import { textOfUtf8 } from '../../../sim/lib/utf8.ts';
import { UNRECORDED_VERSION } from '../../../sim/lib/versions/releases.ts';
import { type Damage, damageIn } from './check/damage.ts';
import { hasNewerIncident } from './check/incident.ts';
import { applyDifference } from './json-difference.ts';
import { withRelease } from './unrecorded-release.ts';

const FORMAT = 'k8sd';
/** Of the JSON document. */
const SESSION_VERSION = 2;
/** Of the text. Earlier versions are only read: 1 to 3 contain no delta, and 4 and 5 one against the first dictionary. */
const BROTLI_VERSION = 6;
const DEFLATED_VERSION = 7;
const FIRST_DELTA_VERSION = 4;
const DEFLATED_VERSIONS = [3, 5, DEFLATED_VERSION];
/** Limit for decompression, larger than any session, so that a few bytes cannot expand to gigabytes. */
const LARGEST_BYTES = 256 * 1024 * 1024;

/** In a text of version 2 or 3, `origin` and `image` are differences from a fresh cluster with the same specification and seed. */
type SharedSession = Omit<Session, 'origin' | 'image'> & {
  readonly base: 'fresh-0.1.0';
  readonly origin?: unknown;
  readonly image: unknown;
};

export type SavedSession = FirstSession | Session;

type SessionProblem =
  /** Not a session. */
  | 'foreign'
  /** Incomplete or changed. */
  | 'damaged'
  /** Written by a later version of the program. */
  | 'newer'
  /** Our code has thrown, and nothing wrong was found in the session. */
  | 'bug';

/** Why a session cannot be opened; for a damaged one also where, if that is known. */
export type OpenFailure = {
  readonly ok: false;
  readonly problem: SessionProblem;
  readonly place?: Damage['place'] | undefined;
  readonly reason?: Damage['reason'];
  /** For a bug, the exception. */
  readonly error?: unknown;
};

export type ReadSession = { readonly ok: true; readonly session: SavedSession } | OpenFailure;

type Parsed = { readonly ok: true; readonly session: SavedSession | SharedSession } | OpenFailure;

const DAMAGED: OpenFailure = { ok: false, problem: 'damaged' };

export function ourBug(error: unknown): OpenFailure {
  return { ok: false, problem: 'bug', error };
}

export async function sessionToText(session: Session, brotli: Brotli | undefined): Promise<string> {
  const delta = encodeDelta(await dictionaryOf(BROTLI_VERSION), new TextEncoder().encode(JSON.stringify(session)));
  const packed = bytesToBase64Url(brotli ? brotli.pack(delta) : deflateBest(delta));
  return `${FORMAT}${brotli ? BROTLI_VERSION : DEFLATED_VERSION}.${checksum(packed)}.${packed}`;
}

/** Sessions of new clusters. Each file is itself a delta: the first against nothing, and the second against the first. */
async function dictionaryOf(version: number): Promise<Uint8Array> {
  const decode = (base: Uint8Array, file: { readonly default: string }) =>
    decodeDelta(base, new TextEncoder().encode(file.default), LARGEST_BYTES);
  const first = decode(
    new Uint8Array(),
    await import('../../released/dictionary.generated.json', { with: { type: 'json' } }),
  );
  if (version < BROTLI_VERSION) return first;
  return decode(first, await import('../../released/second-dictionary.generated.json', { with: { type: 'json' } }));
}

/** A session of the first format gets its release in `openSession`, after its own simulator has replayed it. */
function accepted(session: SavedSession): ReadSession {
  return { ok: true, session: session.version === 1 ? session : withRelease(session) };
}

function isShared(session: SavedSession | SharedSession): session is SharedSession {
  return session.version !== 1 && 'base' in session;
}

/** Reconstructs the saved states of a shared text from their differences, and checks them. */
async function withWholeStates({ base: _, origin, image, ...history }: SharedSession): Promise<ReadSession> {
  const fresh = await freshImage(history.spec, history.seed);
  const images = decoded(() => ({
    ...(origin !== undefined && { origin: applyDifference(fresh, origin) }),
    image: applyDifference(fresh, image),
  }));
  if (images === undefined) return DAMAGED;
  const session = { ...history, ...images };
  const damage = damageIn(session);
  return damage === undefined ? accepted(session as Session) : { ...DAMAGED, ...damage };
}

/** Saved state of a fresh cluster by the first released simulator, which never changes, so that all versions compute the same one. */
async function freshImage(spec: ClusterSpec, seed: number): Promise<unknown> {
  const released = await import('../../../../frozen/simulator-0.1.0.js');
  return JSON.parse(JSON.stringify(released.freshImage(spec, seed)));
}

/** Whether `sessionFromText` needs Brotli to read this text. */
export function needsBrotli(text: string): boolean {
  return !text.trimStart().startsWith('{') && /k8sd[1246]\./.test(withoutBreaks(text));
}

const withoutBreaks = (text: string) => text.replace(/[^\w.-]/g, '');

/**
 * @param text  output of `sessionToText`, with any line breaks that a terminal or chat has added; a link that ends with it; or the JSON of a saved file
 * @returns     never rejects
 */
export async function sessionFromText(text: string, brotli: Pick<Brotli, 'unpack'> | undefined): Promise<ReadSession> {
  try {
    const read = text.trimStart().startsWith('{') ? parse(text) : await unpackText(text, brotli);
    if (!read.ok) return read;
    const { session } = read;
    return isShared(session) ? await withWholeStates(session) : accepted(session);
  } catch (error) {
    return ourBug(error);
  }
}

async function unpackText(text: string, brotli: Pick<Brotli, 'unpack'> | undefined): Promise<Parsed> {
  const clean = withoutBreaks(text);
  const [, digits, sum, packed = ''] = /k8sd(\d+)\.([0-9a-f]{8})\.([\w-]*)/.exec(clean) ?? [];
  if (digits === undefined) return { ok: false, problem: clean.startsWith(FORMAT) ? 'damaged' : 'foreign' };
  const version = Number(digits);
  if (version > DEFLATED_VERSION) return { ok: false, problem: 'newer' };
  if (checksum(packed) !== sum) return DAMAGED;
  const known = version < FIRST_DELTA_VERSION ? undefined : await dictionaryOf(version);
  const unpack = DEFLATED_VERSIONS.includes(version) ? inflateUpTo : brotli?.unpack;
  const json = decoded(() => {
    const bytes = unpack?.(base64ToBytes(packed) ?? new Uint8Array(), LARGEST_BYTES) ?? new Uint8Array();
    return textOfUtf8(known === undefined ? bytes : decodeDelta(known, bytes, LARGEST_BYTES));
  });
  const read = parse(json ?? '');
  // In sessions of the first format, placeholders refer to credentials of the first simulator; `openSession` replaces them.
  if (known !== undefined || !read.ok || read.session.version === 1) return read;
  return { ok: true, session: withCredentials(read.session, credentialsOf(read.session.spec)) };
}

/** For decoders, which throw on damaged data. @returns undefined then */
function decoded<Result>(decode: () => Result): Result | undefined {
  try {
    return decode();
  } catch {
    return undefined;
  }
}

/** Texts up to version 3 have placeholders for the administrator's certificates, which follow from the cluster's specification. */
function credentialsOf(spec: ClusterSpec): readonly string[] {
  const config =
    kubeadmFiles({ ...spec, kubernetesVersion: UNRECORDED_VERSION }).get('laptop')?.['/root/.kube/config'] ?? '';
  return [...config.matchAll(/-data: (\S+)/g)].map(([, data = '']) => decodeBase64(data) ?? '');
}

/** @param credentials  values for the placeholders */
export function withCredentials<Saved extends SavedSession | SharedSession>(
  session: Saved,
  credentials: readonly string[],
): Saved {
  const json = credentials.reduce(
    (text, credential, index) => text.replaceAll(`"\\u0000${index}"`, () => JSON.stringify(credential)),
    JSON.stringify(session),
  );
  return JSON.parse(json) as Saved;
}

/** Never throws. The check of a cluster with add-ons needs the lazy files. @param text  content of a saved file */
export function sessionFromJson(text: string): ReadSession {
  try {
    const read = parse(text);
    if (!read.ok) return read;
    // Only shared texts have differences in place of saved states.
    return isShared(read.session) ? { ...DAMAGED, place: 'base' } : accepted(read.session);
  } catch (error) {
    return ourBug(error);
  }
}

function parse(text: string): Parsed {
  const value = decoded((): unknown => JSON.parse(text));
  if (value === undefined) return DAMAGED;
  if (
    typeof value !== 'object' ||
    value === null ||
    !('format' in value) ||
    value.format !== 'k8s-descompuesto-session'
  )
    return { ok: false, problem: 'foreign' };
  const isNewer = 'version' in value && typeof value.version === 'number' && value.version > SESSION_VERSION;
  if (isNewer || hasNewerIncident(value)) return { ok: false, problem: 'newer' };
  const damage = damageIn(value);
  return damage === undefined
    ? { ok: true, session: value as SavedSession | SharedSession }
    : { ...DAMAGED, ...damage };
}

function checksum(text: string): string {
  return hashText(text).toString(16).padStart(8, '0');
}
