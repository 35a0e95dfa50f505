/**
 * Builds the objects of a kustomization: its resources, then its generators, its components and its transformers.
 * A base is built by itself. A component goes on with all that its parent has gathered so far.
 * @source sigs.k8s.io/kustomize/api/internal/target/kusttarget.go
 */

import { compareText, text, texts } from '../../../lib/fields.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { isWithin } from '../../../lib/paths.ts';
import { parseYaml } from '../../../lib/yaml/values.ts';
import { KubectlError, notSimulated } from '../errors.ts';
import { toYaml } from '../output/yaml.ts';
import { resolvePath } from '../paths.ts';
import type { Task } from '../task.ts';
import { BuildBudget } from './budget.ts';
import { withGenerated, withHash } from './generators.ts';
import {
  type BuildContext,
  kindOfKustomization,
  loadKustomization,
  missing,
  outsideRootError,
  readFile,
  wrapping,
} from './kustomization.ts';
import { manifestsIn, withNulls, withTexts } from './manifests.ts';
import { withReferences } from './references.ts';
import { type BuiltResource, clashIn, idOf, resourceOf } from './resources.ts';
import { transformed } from './transformers.ts';

type Gathered = readonly BuiltResource[];

interface Place extends BuildContext {
  /** The directories of the kustomizations that have led here, and this one. They must not be entered again. */
  readonly roots: readonly string[];
  readonly budget: BuildBudget;
}

/** Kinds in order of creation, so that dependencies come first. @source api/internal/builtins/SortOrderTransformer.go */
const ORDER =
  'Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount PodSecurityPolicy Role ClusterRole RoleBinding ClusterRoleBinding ConfigMap Secret Endpoints Service LimitRange PriorityClass PersistentVolume PersistentVolumeClaim Deployment StatefulSet CronJob PodDisruptionBudget'.split(
    ' ',
  );
const LAST = ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'];
/** Following references, sorting and printing. */
const FINAL_PASSES = 2;
const LOCAL_CONFIG = 'config.kubernetes.io/local-config';

/** @returns YAML with the objects in the order in which to apply them */
export function* buildKustomization(context: BuildContext, directory: string): Task<string> {
  const budget = new BuildBudget();
  const gathered = yield* gatherRoot({ ...context, fs: budget.counting(context.fs) }, directory, budget);
  budget.spendOnContent(
    gathered.map(({ object }) => object),
    FINAL_PASSES,
  );
  const items = gathered.map(withHash);
  return items
    .map((item) => withTexts(withReferences(item, items, budget), 'annotations'))
    .filter((object) => ['', 'false'].includes(text(object, 'metadata', 'annotations', LOCAL_CONFIG)))
    .sort(inOrderOfCreation)
    .map((object) => toYaml(withNulls(object)))
    .join('---\n');
}

function inOrderOfCreation(a: JsonObject, b: JsonObject): number {
  const rankOf = (object: JsonObject) => {
    const kind = text(object, 'kind');
    return ORDER.includes(kind) ? ORDER.indexOf(kind) - ORDER.length : LAST.indexOf(kind) + 1;
  };
  const typeOf = (object: JsonObject) => {
    const { group, kind, version } = idOf(object);
    return `${group || '~G'}_${version}_${kind}`;
  };
  const placeOf = (object: JsonObject) => `${idOf(object).namespace || '~X'}|${idOf(object).name}`;
  return rankOf(a) - rankOf(b) || compareText(typeOf(a), typeOf(b)) || compareText(placeOf(a), placeOf(b));
}

function* gatherRoot(context: BuildContext, directory: string, budget: BuildBudget): Task<Gathered> {
  if (REMOTE.test(directory)) return downloaded(context, directory);
  const cwd = resolvePath(context, directory);
  if (!(yield* context.fs.exists(cwd)))
    throw new KubectlError(`must build at directory: not a valid directory: ${missing(directory, cwd)}`);
  const place = { ...context, cwd, roots: [cwd], budget };
  return yield* gather(place, yield* loadKustomization(place), []);
}

function* gather(place: Place, spec: JsonObject, before: Gathered): Task<Gathered> {
  let items = before;
  for (const entry of [...texts(spec, 'resources'), ...texts(spec, 'bases')])
    items = yield* wrapping(withResource(place, entry, items), (message) => `accumulating resources: ${message}`);
  items = yield* withGenerated(place, spec, items, place.budget);
  for (const entry of texts(spec, 'components'))
    items = yield* wrapping(withComponent(place, entry, items), (message) => `accumulating components: ${message}`);
  return yield* transformed(place, spec, items, place.budget);
}

/** kustomize tries an entry as a file and then as a directory, and reports both failures. */
function* withResource(place: Place, entry: string, items: Gathered): Task<Gathered> {
  place.budget.spendOnNames(items);
  if (REMOTE.test(entry)) return [...items, ...downloaded(place, entry)];
  const path = resolvePath(place, entry);
  let asFile = `accumulating resources from '${entry}': `;
  if (!(yield* place.fs.exists(path))) asFile += missing(path, path);
  else if (yield* place.fs.isDirectory(path)) asFile += `'${path}' must resolve to a file`;
  else if (!isWithin(path, place.cwd)) asFile += outsideRootError(path, place.cwd);
  else {
    const found = manifestsIn(yield* readFile(place, entry), entry);
    if (typeof found === 'string') asFile += found;
    else {
      const all = [...items, ...found.map((object) => resourceOf(object))];
      const clash = clashIn(all);
      if (clash === undefined) return all;
      asFile = `merging resources from '${entry}': ${clash}`;
    }
  }
  return yield* wrapping(withBase(place, entry, items), (message) => `accumulation err='${asFile}': ${message}`);
}

function* withBase(parent: Place, entry: string, items: Gathered): Task<Gathered> {
  const place = yield* enter(parent, entry);
  const all = [...items, ...(yield* gatherDirectory(place, 'base', []))];
  const clash = clashIn(all);
  if (clash !== undefined) throw new KubectlError(`recursed merging from path '${place.cwd}': ${clash}`);
  return all;
}

function* withComponent(parent: Place, entry: string, items: Gathered): Task<Gathered> {
  if (REMOTE.test(entry)) throw notSimulated('kustomizations from the Internet');
  const place = yield* wrapping(enter(parent, entry), (message) => `loader.New ${JSON.stringify(message)}`);
  return yield* wrapping(
    gatherDirectory(place, 'component', items),
    (message) => `accumulateDirectory: ${JSON.stringify(message)}`,
  );
}

function* enter(parent: Place, entry: string): Task<Place> {
  if (entry.startsWith('/')) throw new KubectlError(`new root '${entry}' cannot be absolute`);
  const cwd = resolvePath(parent, entry);
  if (!(yield* parent.fs.exists(cwd)))
    throw new KubectlError(`must build at directory: not a valid directory: ${missing(cwd, cwd)}`);
  if (!(yield* parent.fs.isDirectory(cwd)))
    throw new KubectlError(`must build at directory: '${cwd}': file is not directory`);
  const root = parent.roots.findLast((visited) => isWithin(visited, cwd));
  if (root !== undefined)
    throw new KubectlError(`cycle detected: candidate root '${cwd}' contains visited root '${root}'`);
  return { ...parent, cwd, roots: [...parent.roots, cwd] };
}

function* gatherDirectory(place: Place, role: 'base' | 'component', before: Gathered): Task<Gathered> {
  const { cwd } = place;
  const spec = yield* wrapping(
    loadKustomization(place),
    (message) => `couldn't make target for path '${cwd}': ${message}`,
  );
  const kind = kindOfKustomization(spec);
  if (role === 'component' && kind !== 'Component')
    throw new KubectlError(`expected kind 'Component' for path '${cwd}' but got '${kind}'`);
  if (role === 'base' && kind === 'Component') throw new KubectlError(`expected kind != 'Component' for path '${cwd}'`);
  return yield* wrapping(
    gather(place, spec, before),
    (message) => `recursed accumulation of path '${cwd}': ${message}`,
  );
}

const REMOTE = /^(https?|ssh|git|file):|^git@|^github\.com/;
const ON_GITHUB = /^(?:https:\/\/)?github\.com\/([^/]+\/[^/]+?)(?:\.git)?\/+([^?]+?)\/?(?:\?ref=(.+))?$/;

/** The objects of a published manifest, or of a directory on GitHub. The kustomizations that are built in only list files. */
function downloaded(context: BuildContext, url: string): BuiltResource[] {
  const read = (file: string) => {
    const content = context.download?.(file);
    if (content === undefined) throw notSimulated('kustomizations from the Internet');
    return content;
  };
  if (/\.ya?ml$/.test(url)) {
    const found = manifestsIn(read(url), url);
    if (typeof found === 'string') throw new KubectlError(found);
    return found.map((object) => resourceOf(object));
  }
  const [, repository, path, ref = 'master'] = ON_GITHUB.exec(url) ?? [];
  if (repository === undefined) throw notSimulated('kustomizations from the Internet');
  const directory = `https://raw.githubusercontent.com/${repository}/${ref}/${path}`;
  const spec = parseYaml(read(`${directory}/kustomization.yaml`));
  return (isRecord(spec) ? texts(spec, 'resources') : []).flatMap((file) =>
    downloaded(context, `${directory}/${file}`),
  );
}
