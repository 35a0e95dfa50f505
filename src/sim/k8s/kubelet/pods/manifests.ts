/**
 * Watches the manifests of static pods: a directory, read at start, after each file change and every 20 seconds, and an optional URL.
 * @source pkg/kubelet/config/file.go, http.go
 */

import type { ReplyEvent } from '../../../kernel/events.ts';
import type { Io } from '../../../kernel/io.ts';
import { MILLISECOND } from '../../../lib/units.ts';
import type { Pod } from '../../api/types.ts';
import { klog } from '../../client/klog.ts';
import type { KubeletConfig } from '../config/config.ts';
import type { PodResponse } from '../containers/http-get.ts';
import type { KubeletMemory } from '../memory.ts';
import { setTimer } from '../timers.ts';
import { addPod, removeStaticPod } from './pods.ts';
import { readManifest } from './static-pods.ts';

/** Tag of the request to the manifest URL. */
export interface ManifestTag {
  readonly for: 'manifest';
}

const MANIFEST: ManifestTag = { for: 'manifest' };

export function watchManifests(me: KubeletMemory, io: Io): void {
  const { staticPodPath: path = '', staticPodUrl: url = '' } = me.config ?? {};
  me.manifestsRead = path + url === '';
  if (path !== '') {
    klog(io, 'I', 'kubelet.go:482', `"Adding static pod path" path="${path}"`);
    io.watchFiles(path);
  }
  if (url !== '') klog(io, 'I', 'kubelet.go:403', `"Adding pod URL with HTTP header" URL="${url}" header={}`);
  readManifests(me, io);
}

/** @param edited  the file that has just changed; none for the regular scan */
export function readManifests(me: KubeletMemory, io: Io, edited?: string): void {
  const { config } = me;
  if (config === undefined || config.staticPodPath + config.staticPodUrl === '') return;
  setTimer(io, 'manifests', config.fileCheckMs * MILLISECOND, { type: 'READ_MANIFESTS' });
  const [, host, port = ':80', path = '/'] = /^http:\/\/([^/:]+)(:\d+)?(\/.*)?$/.exec(config.staticPodUrl) ?? [];
  if (host !== undefined) io.request(host + port, { method: 'GET', path }, { tag: MANIFEST, timeoutMs: 10_000 });
  else if (config.staticPodUrl !== '') klog(io, 'E', 'http.go:74', `not simulated: ${config.staticPodUrl}`);
  compareManifests(me, io, config, edited);
}

export function handleManifestReply(me: KubeletMemory, io: Io, event: ReplyEvent<unknown, PodResponse>): void {
  const { config } = me;
  if (config === undefined) return;
  const { status, body } = event.body ?? {};
  if (status === 200) {
    me.urlManifest = body;
    compareManifests(me, io, config);
  } else {
    const url = config.staticPodUrl;
    const error = status === undefined ? `Get "${url}": ${event.error}` : `${url}: ${status}`;
    klog(io, 'I', 'http.go:74', `"Failed to read pods from URL" err=${JSON.stringify(error)}`);
  }
}

/** Adds, updates and removes static pods after a change of the manifests. */
function compareManifests(me: KubeletMemory, io: Io, config: KubeletConfig, edited = ''): void {
  const texts = manifestTexts(me, io, config);
  // The edited file is read after all others, so it wins until the next scan.
  const editedText = texts.get(edited);
  if (editedText !== undefined && texts.delete(edited)) texts.set(edited, editedText);
  const isKnown = ([path, text]: readonly [string, string]) => {
    const known = me.manifests.get(path);
    const hiddenBy = known?.hiddenBy;
    const winsNow = hiddenBy !== undefined && (edited === '' ? hiddenBy < path : edited === path);
    return known?.text === text && known.uid !== '' && !winsNow;
  };
  if (texts.size !== me.manifests.size || ![...texts].every(isKnown)) applyManifests(me, io, texts, config.nodeName);
  me.manifestsRead = config.staticPodUrl === '' || me.urlManifest !== undefined;
}

/** By path, in sorted order: every file whose name does not begin with a dot, whatever its extension. Then the URL. */
function manifestTexts(me: KubeletMemory, io: Io, { staticPodPath, staticPodUrl }: KubeletConfig): Map<string, string> {
  const isFile = io.readFile(staticPodPath) !== undefined;
  const paths = isFile ? [staticPodPath] : staticPodPath === '' ? [] : io.listFiles(staticPodPath);
  if (paths.length === 0 && staticPodPath !== '' && !me.manifestsRead)
    klog(
      io,
      'E',
      'file.go:104',
      `"Unable to read config path" err="path does not exist, ignoring" path="${staticPodPath}"`,
    );
  const texts = new Map<string, string>();
  for (const path of paths) {
    const name = path.slice(staticPodPath.length + 1);
    const text = !isFile && (name.includes('/') || name.startsWith('.')) ? undefined : io.readFile(path);
    if (text !== undefined) texts.set(path, text);
  }
  return me.urlManifest === undefined ? texts : texts.set(staticPodUrl, me.urlManifest);
}

/** The kubelet keeps its pods by namespace and name, so of several files with the same pod the one that it has read last counts. */
function applyManifests(me: KubeletMemory, io: Io, texts: ReadonlyMap<string, string>, nodeName: string): void {
  const before = new Set(
    [...me.manifests.values()].flatMap(({ uid, hiddenBy }) => (hiddenBy === undefined ? uid : [])),
  );
  const wanted = new Map<string, { readonly path: string; readonly pod: Pod }>();
  for (const path of me.manifests.keys()) if (!texts.has(path)) me.manifests.delete(path);
  for (const [path, text] of texts) {
    const result = readManifest(path, text, nodeName);
    me.manifests.set(path, { text, uid: result.ok ? (result.pod.metadata.uid ?? '') : '' });
    if (!result.ok) {
      // An unreadable manifest removes its pod, and is logged each time it is read.
      const error = JSON.stringify(result.error);
      klog(io, 'E', 'file.go:187', `"Could not process manifest file" err=${error} path="${path}"`);
      continue;
    }
    const key = `${result.pod.metadata.namespace}/${result.pod.metadata.name}`;
    const earlier = wanted.get(key)?.path ?? '';
    const hidden = me.manifests.get(earlier);
    if (hidden !== undefined) me.manifests.set(earlier, { ...hidden, hiddenBy: path });
    wanted.set(key, { path, pod: result.pod });
  }
  const pods = new Map([...wanted.values()].map(({ pod }) => [pod.metadata.uid ?? '', pod]));
  for (const uid of before) if (!pods.has(uid)) drop(me, io, uid);
  for (const [uid, pod] of pods) if (!before.has(uid) && !me.pods.has(uid)) addPod(me, io, pod, true);
}

function drop(me: KubeletMemory, io: Io, uid: string): void {
  const worker = me.pods.get(uid);
  if (worker !== undefined) removeStaticPod(me, io, worker);
}
