/**
 * `kubectl kustomize DIR` and `-k DIR`: builds manifests from a kustomization.
 * @source sigs.k8s.io/kustomize/api/internal/target/kusttarget.go, api/internal/plugins/builtinconfig
 */

import { withoutByteOrderMark } from '../../../lib/bytes.ts';
import { errorMessage } from '../../../lib/engine/error-message.ts';
import { compareText, nameOf, objects, record, text, texts, withField } from '../../../lib/fields.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { isWithin } from '../../../lib/paths.ts';
import { type GoRegex, goRegex } from '../../../lib/regex/go-regex.ts';
import { steadyRegex } from '../../../lib/regex/steady-regex.ts';
import { YamlError } from '../../../lib/yaml/cursor.ts';
import { parseYaml } from '../../../lib/yaml/values.ts';
import { kindOf } from '../../api/kinds.ts';
import { matchesSelector, parseSelector } from '../../api/selector.ts';
import { applyLocally } from '../change/strategic.ts';
import type { CommandContext } from '../client.ts';
import { KubectlError, notSimulated, RawExit } from '../errors.ts';
import { Flags, parseSpecs } from '../flags.ts';
import { parseManifests } from '../manifest.ts';
import { toYaml } from '../output/yaml.ts';
import { resolvePath } from '../paths.ts';
import type { Session } from '../session.ts';
import type { Subcommand } from '../subcommand.ts';
import { catching, type Task } from '../task.ts';
import { configMapOf, secretOf, withContentHash } from './create-data.ts';

interface BuiltResource {
  readonly object: JsonObject;
  /** All its names so far, because patches and references may use any of them. */
  readonly names: readonly string[];
  /** Hash suffix of a generated object's name; '' for none. */
  readonly hash: string;
}

const FILES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];
const FIELDS =
  'apiVersion kind metadata resources bases namespace namePrefix nameSuffix labels commonLabels commonAnnotations images replicas patches patchesStrategicMerge patchesJson6902 configMapGenerator secretGenerator generatorOptions'.split(
    ' ',
  );
const DEPRECATED = {
  bases: 'resources',
  commonLabels: 'labels',
  patchesJson6902: 'patches',
  patchesStrategicMerge: 'patches',
};
const NOT_SIMULATED =
  'buildMetadata components configurations crds generators helmCharts helmGlobals openapi replacements sortOptions transformers validators vars'.split(
    ' ',
  );
/** Kinds in order of creation, so that dependencies come first. @source api/internal/builtins/SortOrderTransformer.go */
const ORDER =
  'Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount PodSecurityPolicy Role ClusterRole RoleBinding ClusterRoleBinding ConfigMap Secret Endpoints Service LimitRange PriorityClass PersistentVolume PersistentVolumeClaim Deployment StatefulSet CronJob PodDisruptionBudget'.split(
    ' ',
  );
const LAST = ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'];
const UNNAMED = ['Namespace', 'CustomResourceDefinition', 'APIService'];
const SCALED = ['Deployment', 'ReplicaSet', 'ReplicationController', 'StatefulSet'];

/** Fields with name references. In NAMED_BELOW, the name is in the field's `name`; in NAMED_IN, it is the field's own value. */
const NAMED_BELOW: Readonly<Record<string, string>> = {
  configMap: 'ConfigMap',
  configMapRef: 'ConfigMap',
  configMapKeyRef: 'ConfigMap',
  secret: 'Secret',
  secretRef: 'Secret',
  secretKeyRef: 'Secret',
  imagePullSecrets: 'Secret',
  service: 'Service',
};
const NAMED_IN: Readonly<Record<string, string>> = {
  secretName: 'Secret',
  serviceAccountName: 'ServiceAccount',
  claimName: 'PersistentVolumeClaim',
  serviceName: 'Service',
  priorityClassName: 'PriorityClass',
  storageClassName: 'StorageClass',
  ingressClassName: 'IngressClass',
  volumeName: 'PersistentVolume',
  policyName: 'ValidatingAdmissionPolicy',
};
const VERSION = 'kustomize.config.k8s.io/v1beta1';
/** Fields that must be texts, by the name of their Go struct. */
const TEXTS: readonly (readonly [struct: string, list: string, fields: readonly string[]])[] = [
  ['Image', 'images', ['name', 'newName', 'newTag', 'tagSuffix', 'digest']],
  ['Replica', 'replicas', ['name']],
  ['Patch', 'patches', ['path', 'patch']],
];

/** @returns YAML with the objects in the order in which to apply them */
export function* buildKustomization(context: CommandContext, directory: string): Task<string> {
  const place = (kind: string) => {
    const index = ORDER.indexOf(kind);
    return index >= 0 ? index : LAST.includes(kind) ? ORDER.length + 1 : ORDER.length;
  };
  return (yield* build(context, directory))
    .map(({ object }) => object)
    .sort((a, b) => place(text(a, 'kind')) - place(text(b, 'kind')) || compareText(idOf(a), idOf(b)))
    .map(toYaml)
    .join('---\n');
}

const idOf = (object: JsonObject) =>
  `${text(object, 'kind')} ${text(object, 'metadata', 'namespace')} ${nameOf(object)}`;

const missing = (given: string, path: string) =>
  `evalsymlink failure on '${given}' : lstat ${path}: no such file or directory`;

const REMOTE = /^https?:|^git@|^github\.com/;
const ON_GITHUB = /^(?:https:\/\/)?github\.com\/([^/]+\/[^/]+?)(?:\.git)?\/+([^?]+?)\/?(?:\?ref=(.+))?$/;

/** The objects of a published manifest, or of a directory on GitHub. The kustomizations that are built in only list files. */
function downloaded(context: CommandContext, url: string): BuiltResource[] {
  const read = (file: string) => {
    const content = context.download?.(file);
    if (content === undefined) throw notSimulated('kustomizations from the Internet');
    return content;
  };
  if (/\.ya?ml$/.test(url)) return parseManifests(read(url), url).map(({ object }) => itemOf(object));
  const [, repository, path, ref = 'master'] = ON_GITHUB.exec(url) ?? [];
  if (repository === undefined) throw notSimulated('kustomizations from the Internet');
  const directory = `https://raw.githubusercontent.com/${repository}/${ref}/${path}`;
  const spec = parseYaml(read(`${directory}/kustomization.yaml`));
  return (isRecord(spec) ? texts(spec, 'resources') : []).flatMap((file) =>
    downloaded(context, `${directory}/${file}`),
  );
}

/** @param above  parent directories, to detect cycles */
function* build(context: CommandContext, directory: string, above: readonly string[] = []): Task<BuiltResource[]> {
  const path = resolvePath(context, directory);
  if (REMOTE.test(directory)) return downloaded(context, directory);
  if (!(yield* context.fs.exists(path)))
    throw new KubectlError(`must build at directory: not a valid directory: ${missing(directory, path)}`);
  const names = (yield* context.fs.isDirectory(path)) ? yield* context.fs.list(path) : [];
  const [file, second] = FILES.filter((name) => names.includes(name));
  if (second !== undefined) throw new KubectlError(`Found multiple kustomization files under: ${path}\n`);
  if (file === undefined)
    throw new KubectlError(
      `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${path}'`,
    );
  const here = { ...context, cwd: path };
  const read = function* (name: string): Task<string> {
    const full = resolvePath(here, name);
    if (!(yield* context.fs.exists(full))) throw new KubectlError(missing(full, full));
    checkWithinRoot(full, path);
    return yield* context.fs.readFile(full);
  };
  const spec = parsed(yield* read(file), 'invalid Kustomization');
  if (!isRecord(spec)) throw new KubectlError('kustomization.yaml is empty');
  for (const field of Object.keys(spec)) {
    if (NOT_SIMULATED.includes(field)) throw notSimulated(`kustomize: ${field}`);
    if (!FIELDS.includes(field)) throw new KubectlError(`invalid Kustomization: json: unknown field "${field}"`);
  }

  checkTexts(spec);
  for (const [field, better] of Object.entries(DEPRECATED))
    if (spec[field] !== undefined)
      context.stderr(
        `# Warning: '${field}' is deprecated. Please use '${better}' instead. Run 'kustomize edit fix' to update your Kustomization automatically.\n`,
      );

  if (!['', VERSION].includes(text(spec, 'apiVersion')))
    throw new KubectlError(
      `Failed to read kustomization file under ${path}:\napiVersion for Kustomization should be ${VERSION}`,
    );

  let items: BuiltResource[] = [];
  for (const resource of [...texts(spec, 'resources'), ...texts(spec, 'bases')]) {
    if (REMOTE.test(resource)) {
      items.push(...downloaded(context, resource));
      continue;
    }
    const found = resolvePath(here, resource);
    if (!(yield* context.fs.exists(found)))
      throw new KubectlError(
        `accumulating resources: accumulation err='accumulating resources from '${resource}': ${missing(found, found)}': must build at directory: not a valid directory: ${missing(found, found)}`,
      );
    if (yield* context.fs.isDirectory(found))
      items.push(...(yield* buildResource(here, resource, found, [...above, path])));
    else if (!isWithin(found, path))
      throw new KubectlError(
        `accumulating resources: accumulation err='accumulating resources from '${resource}': ${outsideRootError(found, path)}': must build at directory: '${found}': file is not directory`,
      );
    else for (const { object } of parseManifests(yield* read(resource), resource)) items.push(itemOf(object));
  }
  items.push(...(yield* generated(here, spec)));

  const texted = texts(spec, 'patchesStrategicMerge').map((patch) =>
    /\n|^\s*\{/.test(patch) ? { patch } : { path: patch },
  );
  const patchAll = function* (entries: readonly JsonObject[]) {
    for (const entry of entries) {
      const file = text(entry, 'path');
      const source =
        file === ''
          ? text(entry, 'patch')
          : yield* catching(read(file), (error) => {
              if (!(error instanceof KubectlError)) throw error;
              throw new KubectlError(
                texted.some((each) => each === entry)
                  ? `trouble configuring builtin PatchStrategicMergeTransformer with config: \`\n${toYaml({ paths: texts(spec, 'patchesStrategicMerge') })}\`: ${error.message}`
                  : `trouble configuring builtin PatchTransformer with config: \`\n${toYaml(entry)}\`: failed to get the patch file from path(${file}): ${error.message}`,
              );
            });
      const documents = withoutByteOrderMark(source).split(/^---.*$/m);
      for (const patch of documents.map((each) => parsed(each, `unable to parse SM or JSON patch from [${file}]`)))
        if (typeof patch === 'object' && patch !== null) items = patched(items, patch, record(entry, 'target'));
    }
  };
  yield* patchAll([...texted, ...objects(spec, 'patches')]);
  items = renamed(
    items.map((item) => ({ ...item, object: transformed(item, spec) })),
    spec,
  );
  yield* patchAll(objects(spec, 'patchesJson6902'));
  return items;
}

function parsed(yaml: string, what: string): unknown {
  try {
    return parseYaml(yaml);
  } catch (error) {
    throw error instanceof YamlError ? new KubectlError(`${what}: yaml: ${error.message}`) : error;
  }
}

const outsideRootError = (file: string, root: string) => `security; file '${file}' is not in or below '${root}'`;

function checkWithinRoot(file: string, root: string): void {
  if (!isWithin(file, root)) throw new KubectlError(outsideRootError(file, root));
}

/** Go's JSON decoder refuses numbers and booleans where a text is expected. */
function checkTexts(spec: JsonObject): void {
  const check = (value: unknown, field: string) => {
    if (value === undefined || value === null || typeof value === 'string') return;
    const type = typeof value === 'boolean' ? 'bool' : typeof value === 'number' ? 'number' : 'object';
    throw new KubectlError(
      `invalid Kustomization: json: cannot unmarshal ${type} into Go struct field ${field} of type string`,
    );
  };
  for (const field of ['namespace', 'namePrefix', 'nameSuffix']) check(spec[field], `Kustomization.${field}`);
  for (const field of ['commonLabels', 'commonAnnotations'])
    for (const value of Object.values(record(spec, field))) check(value, `Kustomization.${field}`);
  for (const label of objects(spec, 'labels'))
    for (const value of Object.values(record(label, 'pairs'))) check(value, 'Label.labels.pairs');
  for (const [struct, list, fields] of TEXTS)
    for (const entry of objects(spec, list))
      for (const field of fields) check(entry[field], `${struct}.${list}.${field}`);
}

/** Builds a directory that is listed under `resources`. */
function* buildResource(
  context: CommandContext,
  resource: string,
  path: string,
  above: readonly string[],
): Task<BuiltResource[]> {
  const where = `accumulating resources: accumulation err='accumulating resources from '${resource}': '${path}' must resolve to a file'`;
  const root = above.find((visited) => isWithin(visited, path));
  if (root !== undefined)
    throw new KubectlError(`${where}: cycle detected: candidate root '${path}' contains visited root '${root}'`);
  try {
    return yield* build(context, resource, above);
  } catch (error) {
    if (!(error instanceof KubectlError) || error instanceof RawExit) throw error;
    throw new KubectlError(`${where}: recursed accumulation of path '${path}': ${error.message}`);
  }
}

const itemOf = (object: JsonObject, hash = ''): BuiltResource => ({ object, names: [nameOf(object)], hash });

function* generated(context: CommandContext, spec: JsonObject): Task<BuiltResource[]> {
  const found: BuiltResource[] = [];
  for (const [field, make] of [
    ['configMapGenerator', configMapOf],
    ['secretGenerator', secretOf],
  ] as const)
    for (const entry of objects(spec, field)) {
      if (!['', 'create'].includes(text(entry, 'behavior'))) throw notSimulated(`${field} with a behavior`);
      const envs = [...texts(entry, 'envs'), ...[text(entry, 'env')].filter(Boolean)];
      const files = texts(entry, 'files');
      checkSources(context, 'env source files', envs);
      checkSources(context, 'file sources', files);
      const buildResource = function* (sources: Readonly<Record<string, readonly string[]>>) {
        const flags = new Flags(parseSpecs("from-literal=[] from-file=[] from-env-file=[] type='Opaque'"));
        const type = text(entry, 'type');
        for (const [name, values] of Object.entries({ ...sources, type: type === '' ? [] : [type] }))
          for (const value of values) flags.set(flags.find(name)!, value);
        return yield* make({ context, flags, command: '' }, text(entry, 'name'));
      };
      // kubectl create refuses environment files together with other sources, a generator does not.
      let object = yield* buildResource({ 'from-literal': texts(entry, 'literals'), 'from-file': files });
      if (envs.length > 0) object = withData(object, yield* buildResource({ 'from-env-file': envs }));
      const options = { ...record(spec, 'generatorOptions'), ...record(entry, 'options') };
      const hash =
        options['disableNameSuffixHash'] === true
          ? ''
          : nameOf(withContentHash(withField(object, ['metadata', 'name'], '')));
      let decorated = object;
      for (const part of ['labels', 'annotations'])
        decorated = merged(decorated, ['metadata', part], record(options, part));
      const namespace = text(entry, 'namespace');
      found.push(
        itemOf(namespace === '' ? decorated : withField(decorated, ['metadata', 'namespace'], namespace), hash),
      );
    }
  return found;
}

function checkSources(context: CommandContext, what: string, sources: readonly string[]): void {
  for (const source of sources) {
    const file = resolvePath(context, source.slice(source.indexOf('=') + 1));
    if (!isWithin(file, context.cwd))
      throw new KubectlError(
        `loading KV pairs: ${what}: [${sources.join(' ')}]: ${outsideRootError(file, context.cwd)}`,
      );
  }
}

function withData(object: JsonObject, more: JsonObject): JsonObject {
  const data = { ...record(object, 'data'), ...record(more, 'data') };
  const sorted = Object.entries(data).sort(([a], [b]) => compareText(a, b));
  return { ...object, data: Object.fromEntries(sorted) };
}

/** A regular expression for the whole value; an empty one matches everything. */
function patternOf(wanted: string): GoRegex {
  try {
    return goRegex(wanted === '' ? '' : `^(?:${wanted})$`);
  } catch (error) {
    throw new KubectlError(errorMessage(error));
  }
}

function patched(items: readonly BuiltResource[], patch: unknown, target: JsonObject): BuiltResource[] {
  const wanted = Object.keys(target).length > 0 ? target : { kind: text(patch, 'kind'), name: nameOf(patch) };
  const selector = parseSelector(text(wanted, 'labelSelector'));
  const patterns = new Map(
    ['kind', 'name', 'group', 'version', 'namespace'].map((field) => [field, patternOf(text(wanted, field))]),
  );
  const fits = ({ object, names }: BuiltResource) => {
    const [group = '', version = ''] = text(object, 'apiVersion').includes('/')
      ? text(object, 'apiVersion').split('/')
      : ['', text(object, 'apiVersion')];
    const fieldMatches = (field: string, values: readonly string[]) =>
      values.some((value) => patterns.get(field)?.test(value));
    return (
      fieldMatches('kind', [text(object, 'kind')]) &&
      fieldMatches('name', names) &&
      fieldMatches('group', [group]) &&
      fieldMatches('version', [version]) &&
      fieldMatches('namespace', [text(object, 'metadata', 'namespace') || 'default']) &&
      (!selector.ok ||
        matchesSelector(selector.selector, record(object, 'metadata', 'labels') as Record<string, string>))
    );
  };
  if (wanted !== target && !items.some(fits)) {
    const [version = '', group] = text(patch, 'apiVersion').split('/').reverse();
    const id = `${text(patch, 'kind')}.${version}.${group ?? '[noGrp]'}/${nameOf(patch)}.${text(patch, 'metadata', 'namespace') || '[noNs]'}`;
    throw new KubectlError(
      `no resource matches strategic merge patch "${id}": no matches for Id ${id}; failed to find unique target for patch ${id}`,
    );
  }
  return items.flatMap((item) => {
    if (!fits(item)) return [item];
    if (isRecord(patch) && patch['$patch'] === 'delete') return [];
    const { object } = item;
    const resource = { group: text(object, 'apiVersion').split('/').slice(0, -1).join(''), kind: text(object, 'kind') };
    const body = isRecord(patch) ? withField(patch, ['metadata', 'name'], nameOf(object)) : patch;
    return [{ ...item, object: applyLocally(resource, object, isRecord(patch) ? 'strategic' : 'json', body) }];
  });
}

/** Applies labels, annotations, images and replicas. */
function transformed({ object: given, names }: BuiltResource, spec: JsonObject): JsonObject {
  let object = given;
  const kind = text(object, 'kind');
  const templates = [
    ['spec', 'jobTemplate'],
    ['spec', 'jobTemplate', 'spec', 'template'],
    ['spec', 'template'],
  ].filter((path) => Object.keys(record(object, ...path)).length > 0);
  const all = [{ pairs: record(spec, 'commonLabels'), includeSelectors: true }, ...objects(spec, 'labels')];
  for (const label of all) {
    const pairs = record(label, 'pairs');
    const selects = label['includeSelectors'] === true;
    object = merged(object, ['metadata', 'labels'], pairs);
    if (selects || label['includeTemplates'] === true)
      for (const path of templates) object = merged(object, [...path, 'metadata', 'labels'], pairs);
    if (selects && kind === 'Service') object = merged(object, ['spec', 'selector'], pairs);
    for (const field of ['selector', 'podSelector'])
      if (selects && isRecord(record(object, 'spec', field)['matchLabels']) && kind !== 'Job')
        object = merged(object, ['spec', field, 'matchLabels'], pairs);
  }
  for (const path of [[], ...templates])
    object = merged(object, [...path, 'metadata', 'annotations'], record(spec, 'commonAnnotations'));
  const images = objects(spec, 'images');
  if (images.length > 0) object = withImages(object, images) as JsonObject;
  for (const { name, count } of objects(spec, 'replicas'))
    if (SCALED.includes(kind) && names.includes(String(name))) object = withField(object, ['spec', 'replicas'], count);
  return object;
}

function merged(object: JsonObject, path: readonly string[], more: JsonObject): JsonObject {
  return Object.keys(more).length === 0 ? object : withField(object, path, { ...record(object, ...path), ...more });
}

function withImages(value: unknown, images: readonly JsonObject[]): unknown {
  if (Array.isArray(value)) return value.map((each) => withImages(each, images));
  if (!isRecord(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => {
      if (!/^(initC|c)ontainers$/.test(key) || !Array.isArray(inner)) return [key, withImages(inner, images)];
      return [
        key,
        inner.map((each) => (isRecord(each) ? { ...each, image: imageOf(text(each, 'image'), images) } : each)),
      ];
    }),
  );
}

const NAME_AND_VERSION = steadyRegex(/^(.*?)((?::[^:/@]+)?(?:@.*)?)$/);

function imageOf(image: string, images: readonly JsonObject[]): string {
  const [, name = '', rest = ''] = NAME_AND_VERSION.exec(image) ?? [];
  const change = images.find((each) => each['name'] === name);
  if (change === undefined) return image;
  const [tag, digest] = [text(change, 'newTag'), text(change, 'digest')];
  return `${text(change, 'newName') || name}${digest !== '' ? `@${digest}` : tag !== '' ? `:${tag}` : rest}`;
}

/** Applies new names and namespaces, and updates references to them. */
function renamed(items: readonly BuiltResource[], spec: JsonObject): BuiltResource[] {
  const namespace = text(spec, 'namespace');
  const names = new Map<string, string>();
  /** Previous namespaces of ServiceAccounts and Services, whose references name the namespace. */
  const homes = new Map<string, string>();
  const moved = items.map((item) => {
    const { hash } = item;
    let { object } = item;
    const [kind, before] = [text(object, 'kind'), nameOf(object)];
    // A hash suffix is added only once, and stays at the end.
    const isHashed = hash !== '' && before.endsWith(hash);
    const bare = isHashed ? before.slice(0, -hash.length) : before;
    const name = UNNAMED.includes(kind)
      ? before
      : `${text(spec, 'namePrefix')}${bare}${text(spec, 'nameSuffix')}${hash}`;
    for (const old of item.names) {
      names.set(`${kind}/${old}`, name);
      if (kind === 'ServiceAccount' || kind === 'Service')
        homes.set(`${kind}/${old}`, text(object, 'metadata', 'namespace'));
    }
    object = withField(object, ['metadata', 'name'], kind === 'Namespace' && namespace !== '' ? namespace : name);
    if (namespace !== '' && kindOf(text(object, 'apiVersion'), kind)?.namespaced !== false)
      object = withField(object, ['metadata', 'namespace'], namespace);
    return { object, names: [...item.names, name], hash };
  });
  const refer = (value: unknown, above: string): unknown => {
    if (Array.isArray(value)) return value.map((each) => refer(each, above));
    if (!isRecord(value)) return value;
    const entries = Object.entries(value).map(([key, inner]) => {
      if (typeof inner !== 'string') return [key, refer(inner, key)];
      const kind =
        key === 'name' ? (NAMED_BELOW[above] ?? (/Ref$|^subjects$/.test(above) ? value['kind'] : '')) : NAMED_IN[key];
      return [key, names.get(`${kind}/${inner}`) ?? inner];
    });
    const changed = Object.fromEntries(entries);
    if (namespace === '') return changed;
    if (above === 'service' && typeof value['namespace'] === 'string') {
      const home = homes.get(`Service/${String(value['name'])}`);
      return ['', value['namespace']].includes(home ?? '-') ? { ...changed, namespace } : changed;
    }
    if (above !== 'subjects' || value['kind'] !== 'ServiceAccount') return changed;
    const home = homes.get(`ServiceAccount/${String(value['name'])}`);
    const isInHomeNamespace = ['', 'default', home].includes(text(value, 'namespace')) && home !== undefined;
    if (!isInHomeNamespace && value['name'] !== 'default') return home === undefined ? changed : value;
    return { ...changed, namespace };
  };
  const kept = ['metadata', 'data', 'stringData', 'binaryData'];
  return moved.map((item) => ({
    ...item,
    object: Object.fromEntries(
      Object.entries(item.object).map(([key, value]) => [key, kept.includes(key) ? value : refer(value, key)]),
    ),
  }));
}

function* kustomize(session: Session): Task<undefined> {
  const { args } = session.flags;
  if (args.length > 1) throw new KubectlError('specify one path to kustomization.yaml');
  const built = yield* buildKustomization(session.context, args[0] ?? '.');
  const output = session.flags.text('output');
  const path = resolvePath(session.context, output);
  if (output === '') session.out(built);
  else if (yield* session.context.fs.isDirectory(path)) throw notSimulated('kustomize with a directory as --output');
  else yield* session.context.fs.writeFile(path, built);
}

export const kustomizeCommand: Subcommand = {
  name: 'kustomize',
  short: 'Build a kustomization target from a directory or URL',
  usage: 'kubectl kustomize DIR [flags] [options]',
  examples: [
    ['Print the manifests that overlay/kustomization.yaml produces', 'kubectl kustomize overlay'],
    ['Write them to a file', 'kubectl kustomize overlay -o built.yaml'],
  ],
  flags: [
    "o output=''",
    "!as-current-user=false !enable-alpha-plugins=false !enable-helm=false e !env=[] !helm-api-versions=[] !helm-command='helm' !helm-debug=false",
    "!helm-kube-version='' !load-restrictor='LoadRestrictionsRootOnly' !mount=[] !network=false !network-name='bridge'",
  ],
  run: kustomize,
};
