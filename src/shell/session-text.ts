/**
 * A session as one line of text for a chat: `k8sd2.<checksum>.<session>`, the session as JSON, compressed with Brotli, base64url. Browsers cannot write
 * Brotli, so theirs begins with `k8sd3` and is compressed with deflate. The images contain only the differences from a fresh cluster (docs/FORMATS.md).
 */
import { deflateText, inflateUpTo } from '../platform/deflate.ts';
import type { Brotli } from '../platform/platform.ts';
import type { FirstSession } from '../released/simulator-0.1.0.js';
import { base64ToBytes, bytesToBase64Url, decodeBase64, textOfUtf8 } from '../sim/api/base64.ts';
import { hashText } from '../sim/kernel/hash.ts';
import { kubeadmFiles } from '../sim/kubeadm/files.ts';
import type { ClusterImage, ClusterSpec, Session } from '../sim/world.ts';
import { applyDifference, differenceOf } from './json-difference.ts';
import { type Damage, damageIn } from './session-check/damage.ts';

const FORMAT = 'k8sd';
const VERSION = 2;
const DEFLATED_VERSION = 3;
/** Limit for decompression, larger than any session, so that a few bytes cannot expand to gigabytes. */
const LARGEST_BYTES = 256 * 1024 * 1024;

/** In a shared text, `origin` and `image` are differences from a fresh cluster with the same specification and seed. */
export type SharedSession = Omit<Session, 'origin' | 'image'> & {
  readonly base: 'fresh-0.1.0';
  readonly origin?: unknown;
  readonly image: unknown;
};

export type SavedSession = FirstSession | Session | SharedSession;

type SessionProblem =
  /** Not a session. */
  | 'foreign'
  /** Incomplete or changed. */
  | 'damaged'
  /** Written by a later version of the program. */
  | 'newer';

/** Why a session cannot be opened; for a damaged one also where, if that is known. */
export type Unopened = {
  readonly ok: false;
  readonly problem: SessionProblem;
  readonly place?: Damage['place'] | undefined;
  readonly reason?: Damage['reason'];
};

export type ReadSession = { readonly ok: true; readonly session: SavedSession } | Unopened;

export async function sessionToText(session: Session, brotli: Brotli | undefined): Promise<string> {
  // The JSON round trip copies frozen objects that the world shares, and drops undefined fields before the comparison.
  const { origin, image, ...rest } = JSON.parse(JSON.stringify(session)) as Session;
  const fresh = await freshImage(session.spec, session.seed);
  const shared: SharedSession = {
    ...rest,
    base: 'fresh-0.1.0',
    ...(origin && { origin: differenceOf(fresh, origin) }),
    image: differenceOf(fresh, image),
  };
  const json = withoutCredentials(shared);
  const packed = bytesToBase64Url(brotli ? brotli.pack(json) : deflateText(json));
  return `${FORMAT}${brotli ? VERSION : DEFLATED_VERSION}.${checksum(packed)}.${packed}`;
}

/** Reconstructs an image of a saved session from its difference. */
export async function wholeImage(session: Session | SharedSession, image: unknown): Promise<ClusterImage> {
  if (!('base' in session)) return image as ClusterImage;
  return applyDifference(await freshImage(session.spec, session.seed), image) as ClusterImage;
}

/** Everything that the original simulator needs to replay the session. */
export async function exactSession(saved: Session | SharedSession): Promise<Omit<Session, 'image'>> {
  const { origin, image: _, ...rest } = saved;
  return origin === undefined ? rest : { ...rest, origin: await wholeImage(saved, origin) };
}

/** Image of a fresh cluster by the first released simulator, which never changes, so that all versions compute the same one. */
async function freshImage(spec: ClusterSpec, seed: number): Promise<unknown> {
  const released = await import('../released/simulator-0.1.0.js');
  return JSON.parse(JSON.stringify(released.freshImage(spec, seed)));
}

/** Whether `sessionFromText` needs Brotli to read this text. */
export function needsBrotli(text: string): boolean {
  return !text.trimStart().startsWith('{') && /k8sd[12]\./.test(withoutBreaks(text));
}

const withoutBreaks = (text: string) => text.replace(/[^\w.-]/g, '');

/** @param text  output of `sessionToText`, with any line breaks that a terminal or chat has added; a link that ends with it; or the JSON of a saved file */
export function sessionFromText(text: string, brotli: Pick<Brotli, 'unpack'> | undefined): ReadSession {
  if (text.trimStart().startsWith('{')) return sessionFromJson(text);
  const clean = withoutBreaks(text);
  const [, version, sum, packed = ''] = /k8sd(\d+)\.([0-9a-f]{8})\.([\w-]*)/.exec(clean) ?? [];
  if (version === undefined) return { ok: false, problem: clean.startsWith(FORMAT) ? 'damaged' : 'foreign' };
  if (Number(version) > DEFLATED_VERSION) return { ok: false, problem: 'newer' };
  if (checksum(packed) !== sum) return { ok: false, problem: 'damaged' };
  try {
    const unpack = Number(version) === DEFLATED_VERSION ? inflateUpTo : brotli?.unpack;
    const json = unpack?.(base64ToBytes(packed) ?? new Uint8Array(), LARGEST_BYTES);
    const read = sessionFromJson((json && textOfUtf8(json)) ?? '');
    // In sessions of the first format, placeholders refer to credentials of the first simulator; `openSession` replaces them.
    if (!read.ok || read.session.version === 1) return read;
    return { ok: true, session: withCredentials(read.session, credentialsOf(read.session.spec)) };
  } catch {
    return { ok: false, problem: 'damaged' };
  }
}

/**
 * Every request in a session contains the administrator's certificates, which are most of its size and hardly compress. They can be derived from the
 * cluster's specification, so a placeholder replaces them.
 */
function credentialsOf(spec: ClusterSpec): readonly string[] {
  const config = kubeadmFiles(spec).get('laptop')?.['/root/.kube/config'] ?? '';
  return [...config.matchAll(/-data: (\S+)/g)].map(([, data = '']) => decodeBase64(data) ?? '');
}

function markOf(index: number): string {
  return `"\\u0000${index}"`;
}

function withoutCredentials(session: SharedSession): string {
  return credentialsOf(session.spec).reduce(
    (json, credential, index) => json.replaceAll(JSON.stringify(credential), markOf(index)),
    JSON.stringify(session),
  );
}

/** @param credentials  values for the placeholders */
export function withCredentials<Saved extends SavedSession>(session: Saved, credentials: readonly string[]): Saved {
  const json = credentials.reduce(
    (text, credential, index) => text.replaceAll(markOf(index), () => JSON.stringify(credential)),
    JSON.stringify(session),
  );
  return JSON.parse(json) as Saved;
}

/** @param text  content of a saved file */
export function sessionFromJson(text: string): ReadSession {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return { ok: false, problem: 'damaged' };
  }
  if (
    typeof value !== 'object' ||
    value === null ||
    !('format' in value) ||
    value.format !== 'k8s-descompuesto-session'
  )
    return { ok: false, problem: 'foreign' };
  if ('version' in value && typeof value.version === 'number' && value.version > VERSION)
    return { ok: false, problem: 'newer' };
  const damage = damageIn(value);
  return damage === undefined
    ? { ok: true, session: value as SavedSession }
    : { ok: false, problem: 'damaged', ...damage };
}

function checksum(text: string): string {
  return hashText(text).toString(16).padStart(8, '0');
}
