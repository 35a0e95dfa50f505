/**
 * Objects of a release in the cluster: created by server-side apply with field manager `helm`, labelled, updated and deleted.
 * @source helm pkg/kube/client.go, pkg/action/validate.go
 */

import { patchObject } from '../../../../../sim/k8s/kubectl/change/changes.ts';
import { transferOwnership } from '../../../../../sim/k8s/kubectl/change/server-side-apply.ts';
import { threeWayPatch } from '../../../../../sim/k8s/kubectl/change/strategic.ts';
import { apiVersionOf, pathOf, type Resource, splitApiVersion } from '../../../../../sim/k8s/kubectl/discovery.ts';
import { StatusError } from '../../../../../sim/k8s/kubectl/errors.ts';
import { parseManifests } from '../../../../../sim/k8s/kubectl/manifest.ts';
import type { Session } from '../../../../../sim/k8s/kubectl/session.ts';
import { errorMessage } from '../../../../../sim/lib/engine/error-message.ts';
import { nameOf, namespaceOf, objects, record, text, withField } from '../../../../../sim/lib/fields.ts';
import { goQuote } from '../../../../../sim/lib/go-quote.ts';
import { integersIn } from '../../../../../sim/lib/go-template/values.ts';
import type { JsonObject } from '../../../../../sim/lib/is-record.ts';
import { perform } from '../../../gateway/perform.ts';
import { HelmError } from '../errors.ts';
import type { LookupKey } from '../templates/render.ts';
import type { Capabilities } from '../templates/template-data.ts';

export interface ReleaseObject {
  readonly resource: Resource;
  /** '' for cluster-scoped objects. */
  readonly namespace: string;
  readonly name: string;
  readonly object: JsonObject;
}

export interface ApplyOptions {
  /** false: client-side three-way merge, as in helm 3. */
  readonly onServer: boolean;
  readonly force: boolean;
}

const MANAGED_BY = 'app.kubernetes.io/managed-by';
const NAME = 'meta.helm.sh/release-name';
const NAMESPACE = 'meta.helm.sh/release-namespace';

export class Cluster {
  readonly session: Session;
  readonly namespace: string;

  constructor(session: Session, namespace: string) {
    this.session = session;
    this.namespace = namespace;
  }

  async capabilities(): Promise<Capabilities> {
    const version = await perform(this.session.object({ method: 'GET', path: '/version' }));
    const { resources } = await perform(this.session.discovery(true));
    const versions = resources.flatMap((each) => [apiVersionOf(each), `${apiVersionOf(each)}/${each.kind}`]);
    return { version: text(version, 'gitVersion'), apiVersions: [...new Set(versions)] };
  }

  /** `lookup` in a template: returns an object, a list, or an empty object. */
  async lookUp([apiVersion, kind, namespace, name]: LookupKey): Promise<JsonObject> {
    const resource = await perform(this.session.mappingForKind(apiVersion, kind));
    if (resource === undefined) {
      const { resources } = await perform(this.session.discovery());
      if (resources.some((each) => apiVersionOf(each) === apiVersion)) return {};
      const { group, version } = splitApiVersion(apiVersion);
      const problem = 'the server could not find the requested resource';
      throw new HelmError(`unable to get apiresource from unstructured: ${group}/${version}, Kind=${kind}: ${problem}`);
    }
    try {
      return integersIn(await perform(this.session.get(resource, namespace, name))) as JsonObject;
    } catch (error) {
      if (error instanceof StatusError && error.isNotFound) return {};
      throw error;
    }
  }

  /** Parses manifests and finds the API resource of each object. @throws HelmError */
  async build(manifest: string, validate: boolean): Promise<ReleaseObject[]> {
    try {
      const items: ReleaseObject[] = [];
      for (const { object } of parseManifests(manifest, '', validate)) {
        const resource = await perform(this.session.mappingForObject(object, ''));
        const namespace = resource.namespaced ? namespaceOf(object) || this.namespace : '';
        const placed = resource.namespaced ? withField(object, ['metadata', 'namespace'], namespace) : object;
        items.push({ resource, namespace, name: nameOf(object), object: placed });
      }
      return items;
    } catch (error) {
      throw new HelmError(errorMessage(error).replace(/; if you choose to ignore these errors, .*$/, ''));
    }
  }

  /** The existing object of the same name, or undefined. */
  async find({ resource, namespace, name }: ReleaseObject): Promise<JsonObject | undefined> {
    try {
      return await perform(this.session.get(resource, namespace, name));
    } catch (error) {
      if (error instanceof StatusError && error.isNotFound) return undefined;
      throw error;
    }
  }

  /**
   * Existing objects that the release may adopt.
   * @param release  undefined: adopt objects of any owner (`--take-ownership`)
   * @throws HelmError if an object belongs to another release or to none
   */
  async adoptable(
    items: readonly ReleaseObject[],
    release: { name: string; namespace: string } | undefined,
  ): Promise<ReleaseObject[]> {
    const found: ReleaseObject[] = [];
    for (const item of items) {
      const isGenerated = text(item.object, 'metadata', 'generateName') !== '';
      if (isGenerated && item.name !== '')
        throw new HelmError('metadata.name and metadata.generateName cannot both be set');
      if (isGenerated) continue;
      const existing = await this.find(item);
      if (existing === undefined) continue;
      const problem = release === undefined ? '' : ownershipProblem(existing, release);
      if (problem !== '')
        throw new HelmError(`${described(item)} exists and cannot be imported into the current release: ${problem}`);
      found.push(item);
    }
    return found;
  }

  /** Creates objects in the given order. A failure does not stop the creation of the others. @throws HelmError */
  async create(items: readonly ReleaseObject[], { onServer }: Pick<ApplyOptions, 'onServer'>): Promise<void> {
    const errors: string[] = [];
    for (const item of items) {
      await (onServer ? this.apply(item, false) : this.post(item)).catch((error: unknown) => {
        errors.push(errorMessage(error));
      });
    }
    if (errors.length > 0) throw new HelmError(errors.join('\n'));
  }

  private async post({ resource, namespace, object }: ReleaseObject): Promise<void> {
    const query = { fieldManager: 'helm' };
    await perform(this.session.request({ method: 'POST', path: pathOf(resource, namespace), query, body: object }));
  }

  private async apply(item: ReleaseObject, force: boolean): Promise<void> {
    const query = { fieldManager: 'helm', fieldValidation: 'Strict', force: String(force) };
    try {
      await perform(patchObject(this.session, item.resource, item, { kind: 'apply', body: item.object, query }));
    } catch (error) {
      if (!(error instanceof StatusError) || error.reason !== 'Conflict') throw error;
      throw new HelmError(
        `conflict occurred while applying object ${item.namespace}/${item.name} ${kindOf(item)}: ${error.message}`,
      );
    }
  }

  /**
   * Changes the objects of one revision to those of the next: creates, patches and deletes.
   * @returns the created objects
   * @throws UpdateError
   */
  async update(
    before: readonly ReleaseObject[],
    after: readonly ReleaseObject[],
    options: ApplyOptions,
    fromClient: boolean,
  ): Promise<ReleaseObject[]> {
    const created: ReleaseObject[] = [];
    const errors: string[] = [];
    for (const item of after) {
      if ((await this.find(item)) === undefined) {
        created.push(item);
        await (options.onServer ? this.apply(item, options.force) : this.post(item)).catch((error: unknown) => {
          throw new UpdateError(`failed to create resource: ${errorMessage(error)}`, created);
        });
        continue;
      }
      const original = before.find((each) => isSame(each, item));
      if (original === undefined)
        throw new UpdateError(
          `original object ${item.resource.kind} with the name ${goQuote(item.name)} not found`,
          created,
        );
      try {
        if (!options.onServer) await this.merge(original, item);
        else {
          if (fromClient) await this.takeFields(item);
          await this.apply(item, options.force);
        }
      } catch (error) {
        errors.push(errorMessage(error));
      }
    }
    if (errors.length > 0) throw new UpdateError(errors.join(' && '), created);
    for (const item of before.filter((each) => !after.some((other) => isSame(each, other)))) {
      const existing = await this.find(item);
      if (existing === undefined || text(existing, 'metadata', 'annotations', 'helm.sh/resource-policy') === 'keep')
        continue;
      await this.delete([item], 'Background');
    }
    return created;
  }

  /** Transfers the fields that helm wrote by client-side updates to server-side apply. */
  private async takeFields(item: ReleaseObject): Promise<void> {
    const existing = await this.find(item);
    const entries = objects(existing, 'metadata', 'managedFields');
    if (!entries.some((entry) => text(entry, 'manager') === 'helm' && entry['operation'] === 'Update')) return;
    const body = [
      { op: 'replace', path: '/metadata/managedFields', value: transferOwnership(entries, 'helm', 'helm') },
      { op: 'replace', path: '/metadata/resourceVersion', value: text(existing, 'metadata', 'resourceVersion') },
    ];
    await perform(
      patchObject(this.session, item.resource, item, { kind: 'json', body, query: { fieldManager: 'helm' } }),
    );
  }

  /** Applies the chart's changes since the last revision to the current object by a three-way merge. */
  private async merge(original: ReleaseObject, item: ReleaseObject): Promise<void> {
    const patch = threeWayPatch(item.resource, original.object, item.object, (await this.find(item)) ?? {});
    if (Object.keys(patch.body).length === 0) return;
    try {
      await perform(patchObject(this.session, item.resource, item, { ...patch, query: { fieldManager: 'helm' } }));
    } catch (error) {
      throw new HelmError(`cannot patch ${goQuote(item.name)} with kind ${item.resource.kind}: ${errorMessage(error)}`);
    }
  }

  /** Deletes objects; missing ones are ignored. @throws HelmError */
  async delete(
    items: readonly ReleaseObject[],
    propagationPolicy: 'Background' | 'Foreground' | 'Orphan',
  ): Promise<void> {
    const errors: string[] = [];
    for (const { resource, namespace, name } of items) {
      const body = { kind: 'DeleteOptions', apiVersion: 'v1', propagationPolicy };
      try {
        await perform(this.session.request({ method: 'DELETE', path: pathOf(resource, namespace, name), body }));
      } catch (error) {
        if (!(error instanceof StatusError && error.isNotFound)) errors.push(errorMessage(error));
      }
    }
    if (errors.length > 0) throw new HelmError(errors.join('; '));
  }
}

/** A failed update, with the objects that it had created. */
export class UpdateError extends HelmError {
  readonly created: readonly ReleaseObject[];
  constructor(message: string, created: readonly ReleaseObject[]) {
    super(message);
    this.created = created;
  }
}

export const isSame = (a: ReleaseObject, b: ReleaseObject): boolean =>
  a.name === b.name &&
  a.namespace === b.namespace &&
  a.resource.kind === b.resource.kind &&
  a.resource.group === b.resource.group;

/** `apps/v1, Kind=Deployment` */
const kindOf = ({ resource }: ReleaseObject): string => `${resource.group}/${resource.version}, Kind=${resource.kind}`;

const described = ({ resource, name, namespace }: ReleaseObject): string =>
  `${resource.kind} ${goQuote(name)} in namespace ${goQuote(namespace)}`;

function ownershipProblem(object: JsonObject, { name, namespace }: { name: string; namespace: string }): string {
  const labels = record(object, 'metadata', 'labels');
  const annotations = record(object, 'metadata', 'annotations');
  const problems = [
    ['label', labels, MANAGED_BY, 'Helm'] as const,
    ['annotation', annotations, NAME, name] as const,
    ['annotation', annotations, NAMESPACE, namespace] as const,
  ].flatMap(([what, map, key, wanted]) => {
    const actual = map[key];
    if (actual === wanted) return [];
    const must = `must be set to ${goQuote(wanted)}`;
    return actual === undefined
      ? [`${what} validation error: missing key ${goQuote(key)}: ${must}`]
      : [
          `${what} validation error: key ${goQuote(key)} must equal ${goQuote(wanted)}: current value is ${goQuote(String(actual))}`,
        ];
  });
  return problems.length === 0 ? '' : `invalid ownership metadata; ${problems.join('; ')}`;
}

/** Adds the labels and annotations that mark objects as part of the release. */
export function owned(items: readonly ReleaseObject[], release: { name: string; namespace: string }): ReleaseObject[] {
  return items.map((item) => {
    const labels = { ...record(item.object, 'metadata', 'labels'), [MANAGED_BY]: 'Helm' };
    const annotations = {
      ...record(item.object, 'metadata', 'annotations'),
      [NAME]: release.name,
      [NAMESPACE]: release.namespace,
    };
    const object = withField(
      withField(item.object, ['metadata', 'labels'], labels),
      ['metadata', 'annotations'],
      annotations,
    );
    return { ...item, object };
  });
}
