/**
 * `--patches`: a directory of files named TARGET[SUFFIX][+TYPE].yaml, which change what kubeadm generates.
 * @source cmd/kubeadm/app/util/patches/patches.go
 */

import { applyPatch, type PatchType } from '../../../../sim/k8s/api/patch/patch.ts';
import { KubectlError } from '../../../../sim/k8s/kubectl/errors.ts';
import { filesBelow } from '../../../../sim/kernel/files/disk-files.ts';
import { resolvePath } from '../../../../sim/lib/paths.ts';
import { steadyRegex } from '../../../../sim/lib/regex/steady-regex.ts';
import { loadYamlDocuments } from '../../../../sim/lib/yaml/load.ts';
import { yamlOf } from '../../../../sim/lib/yaml/sorted-yaml.ts';
import type { CommandIo } from '../../context/command.ts';
import { machineOf } from '../../context/machine-state.ts';
import { parseDocument } from './options.ts';

/** Applies the patches for a target, such as `etcd`, to its YAML. @throws KubectlError */
export type Patcher = (target: string, yaml: string) => string;

interface Patch {
  readonly target: string;
  readonly type: PatchType;
  readonly body: unknown;
}

/** Target → the type whose merge keys a strategic patch uses. */
const TARGETS: Readonly<Record<string, string>> = {
  etcd: 'core.Pod',
  'kube-apiserver': 'core.Pod',
  'kube-controller-manager': 'core.Pod',
  'kube-scheduler': 'core.Pod',
  kubeletconfiguration: '',
  corednsdeployment: 'apps.Deployment',
  kubeproxydaemonset: 'apps.DaemonSet',
};
const CONTENT_TYPES = { json: 'json', merge: 'merge', strategic: 'strategic-merge' } as const;
const FILE_NAME = steadyRegex(`^(${Object.keys(TARGETS).join('|')})[^.+]*(\\+)?(json|merge|strategic)?`);

/** Reads the directory when the first target is generated. @param directory  '' = no patches */
export async function patcherOf(io: CommandIo, directory: string): Promise<Patcher> {
  const exists = await io.fs.exists(resolvePath(io.cwd, directory));
  let patches: readonly Patch[] | undefined;
  return (target, yaml) => {
    if (directory === '') return yaml;
    patches ??= readPatches(io, directory, exists);
    let object: unknown = parseDocument(yaml);
    for (const { type, body } of patches.filter((patch) => patch.target === target)) {
      const what = `patch of type "application/${CONTENT_TYPES[type]}-patch+json" to target "${target}"`;
      const result = applyPatch(type, object, body, TARGETS[target] ?? '');
      if (!result.ok)
        throw new KubectlError(
          `could not apply the following ${what}:\n${JSON.stringify(body)}\n: ${result.status.message}`,
        );
      object = result.value;
      io.stdout(`[patches] Applied ${what}\n`);
    }
    return yamlOf(object);
  };
}

function readPatches(io: CommandIo, directory: string, exists: boolean): Patch[] {
  io.stdout(`[patches] Reading patches from path "${directory}"\n`);
  const problem = (why: string) => new KubectlError(`could not list patch files for path "${directory}": ${why}`);
  const { files } = machineOf(io);
  const root = resolvePath(io.cwd, directory);
  if (files.has(root)) throw problem(`getPatchSetsFromPath ${root.split('/').at(-1)}: not a directory`);
  const paths = filesBelow(files, root).sort();
  if (!exists) throw problem(`lstat ${directory}: no such file or directory`);
  const patches: Patch[] = [];
  const found: string[] = [];
  const ignored: string[] = [];
  for (const path of paths) {
    const name = path.split('/').at(-1) ?? '';
    const content = files.get(path)?.content ?? '';
    const [, target, plus, written] = FILE_NAME.exec(name) ?? [];
    const ignore = (line: string) => {
      io.stdout(`[patches] Ignoring ${line}\n`);
      ignored.push(name);
    };
    if (!/.\.(json|yaml)$/.test(name)) ignore(`file "${name}": the file extension must be one of [json yaml]`);
    else if (target === undefined)
      ignore(`file "${name}": unknown target, must be one of [${Object.keys(TARGETS).join(' ')}]`);
    else if (plus !== undefined && written === undefined)
      throw problem("unknown or missing patch type after '+', must be one of [json merge strategic]");
    else if (content === '') ignore(`empty file: "${name}"`);
    else {
      const type = written === 'json' || written === 'merge' ? written : 'strategic';
      const bodies = loadYamlDocuments(content);
      if (typeof bodies === 'string') throw problem(`could not convert patch to JSON:\n${content}`);
      patches.push(...bodies.map((body): Patch => ({ target, type, body })));
      found.push(name);
    }
  }
  if (found.length > 0) io.stdout(`[patches] Found the following patch files: [${found.join(' ')}]\n`);
  if (ignored.length > 0) io.stdout(`[patches] Ignored the following files: [${ignored.join(' ')}]\n`);
  return patches;
}
