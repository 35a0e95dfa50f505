/**
 * Files of volumes with data from the API: ConfigMaps, Secrets, tokens, certificates and fields of the pod.
 * @source pkg/volume/{configmap,secret,downwardapi,projected}
 */
import { isRecord } from '../../../lib/is-record.ts';
import { aggregateText } from '../../api/field-error.ts';
import type { CertificateSources } from '../../api/pods/certificate-sources.ts';
import type { KubeObject, Pod, Volume } from '../../api/types.ts';
import {
  dataText,
  type EnvironmentView,
  fieldValue,
  isNotFound,
  namedContainer,
  resourceValue,
} from '../containers/environment.ts';
import { type PodWorker, podInForce } from '../pods/worker.ts';
import type { FileProjection, Payload } from './atomic-writer.ts';
import { credentialsOf } from './pod-certificates.ts';
import { trustAnchors } from './trust-bundles.ts';
import { fsGroupOf, fsUserOf } from './volume-ownership.ts';

export type Source = Readonly<Record<string, unknown>>;

interface Item {
  readonly key: string;
  readonly path: string;
  readonly mode?: number;
}

const DEFAULT_MODE = 0o644;

/** The sources of a volume with data from the API; undefined for other volumes. */
export function projectedSources(volume: Volume): readonly Source[] | undefined {
  if (volume.projected !== undefined) return volume.projected.sources ?? [];
  if (volume.configMap !== undefined) return [{ configMap: volume.configMap }];
  if (volume.secret !== undefined) return [{ secret: { ...volume.secret, name: volume.secret.secretName } }];
  return volume['downwardAPI'] === undefined ? undefined : [{ downwardAPI: volume['downwardAPI'] }];
}

/** @returns the volume's files, or an error message */
export function payloadOf(
  worker: PodWorker,
  volume: Volume,
  sources: readonly Source[],
  view: EnvironmentView,
): Payload | string {
  const given = fieldsOf(volume.projected ?? volume.configMap ?? volume.secret ?? volume['downwardAPI']);
  const defaultMode = typeof given['defaultMode'] === 'number' ? given['defaultMode'] : DEFAULT_MODE;
  const payload = new Map<string, FileProjection>();
  const errors: string[] = [];
  for (const [index, source] of sources.entries()) {
    const files = filesOf(worker, volume, index, source, defaultMode, view);
    if (typeof files === 'string') errors.push(files);
    else for (const [path, file] of files) payload.set(path, file);
  }
  return errors.length === 0 ? payload : aggregateText(errors);
}

type Files = readonly (readonly [path: string, file: FileProjection])[];

function filesOf(
  worker: PodWorker,
  volume: Volume,
  index: number,
  source: Source,
  defaultMode: number,
  view: EnvironmentView,
): Files | string {
  const [configMap, secret] = [source['configMap'], source['secret']];
  if (configMap !== undefined) return keyed(worker, 'configmap', fieldsOf(configMap), defaultMode);
  if (secret !== undefined) return keyed(worker, 'secret', fieldsOf(secret), defaultMode);
  if (source['downwardAPI'] !== undefined)
    return downward(podInForce(worker), fieldsOf(source['downwardAPI'])['items'], defaultMode, view);
  const contents = credentialFiles(worker, `${volume.name}/${index}`, source);
  if (typeof contents === 'string') return contents;
  // If the pod sets one user for all containers, only that user may read these files.
  const uid = fsUserOf(worker.pod);
  const mode = uid === undefined && fsGroupOf(worker.pod) === undefined ? defaultMode : 0o600;
  return contents.flatMap(([path, content]) => (path ? [[path, { content, mode, uid }] as const] : []));
}

/**
 * The files of a token, a trust bundle or a pod's certificate. A file without a path is not wanted.
 * @param place  `VOLUME/INDEX` of the source
 */
function credentialFiles(
  worker: PodWorker,
  place: string,
  { serviceAccountToken, clusterTrustBundle, podCertificate }: Source & CertificateSources,
): readonly (readonly [path: string | undefined, content: string])[] | string {
  if (clusterTrustBundle !== undefined) {
    const anchors = trustAnchors(worker, clusterTrustBundle);
    return typeof anchors === 'string' ? anchors : [[clusterTrustBundle.path, anchors.content]];
  }
  if (podCertificate !== undefined) {
    const issued = credentialsOf(worker, `podcertificate/${place}`);
    if (typeof issued === 'string') return issued;
    return [
      [podCertificate.credentialBundlePath, issued.key + issued.chain],
      [podCertificate.keyPath, issued.key],
      [podCertificate.certificateChainPath, issued.chain],
    ];
  }
  if (serviceAccountToken === undefined) return [];
  const token = worker.objects.get(`token/${place}`);
  if (typeof token !== 'object') return `failed to fetch token: ${token ?? 'not yet'}`;
  return [[String(fieldsOf(serviceAccountToken)['path'] ?? 'token'), String(fieldsOf(token['status'])['token'] ?? '')]];
}

function keyed(worker: PodWorker, kind: 'configmap' | 'secret', source: Source, defaultMode: number): Files | string {
  const name = String(source['name'] ?? '');
  const isOptional = source['optional'] === true;
  const object: KubeObject | string | undefined = worker.objects.get(`${kind}/${name}`);
  if (typeof object !== 'object')
    return isOptional && isNotFound(object) ? [] : (object ?? `${kind} "${name}" not found`);
  const data = { ...dataText(kind, object), ...dataText(kind, object, 'binaryData') };
  const items = source['items'] as readonly Item[] | undefined;
  if (items === undefined || items.length === 0)
    return Object.entries(data).map(([key, content]) => [key, { content, mode: defaultMode }]);
  const files: (readonly [string, FileProjection])[] = [];
  for (const { key, path, mode = defaultMode } of items) {
    const content = Object.hasOwn(data, key) ? data[key] : undefined;
    if (content !== undefined) files.push([path, { content, mode }]);
    else if (!isOptional)
      return kind === 'configmap'
        ? `configmap references non-existent config key: ${key}`
        : `references non-existent secret key: ${key}`;
  }
  return files;
}

/** Unlike a variable, a file shows the node's resources for a missing limit even if the pod has limits of its own. */
function downward(pod: Pod, items: unknown, defaultMode: number, view: EnvironmentView): Files | string {
  const files: (readonly [string, FileProjection])[] = [];
  for (const item of Array.isArray(items) ? items : []) {
    const { path, mode, fieldRef, resourceFieldRef } = fieldsOf(item);
    const { containerName, resource, divisor = 1 } = fieldsOf(resourceFieldRef);
    const container = resourceFieldRef === undefined ? undefined : namedContainer(pod, String(containerName));
    if (typeof container === 'string') return container;
    const content =
      container === undefined
        ? (fieldValue(pod, String(fieldsOf(fieldRef)['fieldPath'] ?? ''), view) ?? '')
        : resourceValue(container, String(resource), String(divisor), view.allocatable);
    files.push([String(path ?? ''), { content, mode: typeof mode === 'number' ? mode : defaultMode }]);
  }
  return files;
}

export function fieldsOf(value: unknown): Source {
  return isRecord(value) ? value : {};
}
