/**
 * Stores releases as Secrets of type `helm.sh/release.v1`, one per revision: `sh.helm.release.v1.web.v3`.
 * @source helm pkg/storage/storage.go, driver/secrets.go
 */

import { StatusError } from '../../../../../sim/k8s/kubectl/errors.ts';
import type { Session } from '../../../../../sim/k8s/kubectl/session.ts';
import { decodeBase64, encodeBase64 } from '../../../../../sim/lib/base64.ts';
import { errorMessage } from '../../../../../sim/lib/engine/error-message.ts';
import { objects, record, text } from '../../../../../sim/lib/fields.ts';
import type { JsonObject } from '../../../../../sim/lib/is-record.ts';
import { perform } from '../../../gateway/perform.ts';
import { HelmError } from '../errors.ts';
import { packRelease, type Release, unpackRelease } from './release.ts';

export const SYSTEM_LABELS = ['name', 'owner', 'status', 'version', 'createdAt', 'modifiedAt'];
export const NOT_FOUND = 'release: not found';

export class Storage {
  private readonly session: Session;
  private readonly path: string;

  /** @param namespace  '' for all namespaces */
  constructor(session: Session, namespace: string) {
    this.session = session;
    this.path = namespace === '' ? '/api/v1/secrets' : `/api/v1/namespaces/${namespace}/secrets`;
  }

  async list(labels: Readonly<Record<string, string>> = {}, action = 'list: failed to list'): Promise<Release[]> {
    const labelSelector = Object.entries({ ...labels, owner: 'helm' })
      .map(([key, value]) => `${key}=${value}`)
      .sort()
      .join(',');
    const found = await this.attempt(action, { method: 'GET', path: this.path, query: { labelSelector } });
    return objects(found, 'items').flatMap((secret) => releaseIn(secret) ?? []);
  }

  /** All revisions, newest first; empty if the release does not exist. */
  async history(name: string): Promise<Release[]> {
    const found = await this.list({ name }, 'query: failed to query with labels');
    return found.sort((a, b) => b.version - a.version);
  }

  /** @throws HelmError */
  async last(name: string): Promise<Release> {
    const [last] = await this.history(name);
    if (last === undefined) throw new HelmError(NOT_FOUND);
    return last;
  }

  /** @param version  0 for the latest @throws HelmError */
  async get(name: string, version: number): Promise<Release> {
    if (version <= 0) return this.last(name);
    const key = keyOf(name, version);
    try {
      const secret = await perform(this.session.object({ method: 'GET', path: `${this.path}/${key}` }));
      const release = releaseIn(secret);
      if (release === undefined) throw new HelmError(`get: failed to decode data "${key}"`);
      const own = Object.entries(release.labels).filter(([label]) => !SYSTEM_LABELS.includes(label));
      return { ...release, labels: Object.fromEntries(own) };
    } catch (error) {
      if (error instanceof StatusError)
        throw new HelmError(error.isNotFound ? NOT_FOUND : `get: failed to get "${key}": ${error.message}`);
      throw error;
    }
  }

  /** @param keep  maximum number of revisions, including this one; 0 for no limit */
  async create(release: Release, keep = 0): Promise<void> {
    if (keep > 0) await this.makeRoom(release.name, keep - 1);
    const body = this.secretOf(release, 'createdAt');
    await this.attempt('create: failed to create', { method: 'POST', path: this.path, body });
  }

  async update(release: Release): Promise<void> {
    const body = this.secretOf(release, 'modifiedAt');
    const path = `${this.path}/${keyOf(release.name, release.version)}`;
    await this.attempt('update: failed to update', { method: 'PUT', path, body });
  }

  async delete({ name, version }: Release): Promise<void> {
    await perform(this.session.request({ method: 'DELETE', path: `${this.path}/${keyOf(name, version)}` }));
  }

  /** Deletes the oldest revisions, but never the deployed one. */
  private async makeRoom(name: string, keep: number): Promise<void> {
    const revisions = await this.history(name);
    const deployed = revisions.find(({ info }) => info.status === 'deployed');
    const extra = revisions.length - keep;
    const oldest = revisions.reverse().filter((each) => each !== deployed);
    for (const each of oldest.slice(0, Math.max(0, extra))) await this.delete(each);
  }

  private secretOf(release: Release, moment: 'createdAt' | 'modifiedAt'): JsonObject {
    const labels = {
      [moment]: String(Math.floor(this.session.connection.now() / 1_000)),
      ...release.labels,
      name: release.name,
      owner: 'helm',
      status: release.info.status,
      version: String(release.version),
    };
    return {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: keyOf(release.name, release.version), labels },
      type: 'helm.sh/release.v1',
      data: { release: encodeBase64(packRelease(release)) },
    };
  }

  private async attempt(action: string, request: Parameters<Session['request']>[0]): Promise<unknown> {
    try {
      return await perform(this.session.request(request));
    } catch (error) {
      if (error instanceof StatusError && error.reason === 'AlreadyExists')
        throw new HelmError('release: already exists');
      throw new HelmError(`${action}: ${errorMessage(error)}`);
    }
  }
}

const keyOf = (name: string, version: number): string => `sh.helm.release.v1.${name}.v${version}`;

function releaseIn(secret: JsonObject): Release | undefined {
  const labels = Object.fromEntries(
    Object.entries(record(secret, 'metadata', 'labels')).map(([key, value]) => [key, String(value)]),
  );
  return unpackRelease(decodeBase64(text(secret, 'data', 'release')) ?? '', labels);
}
