/**
 * `kubectl label` and `kubectl annotate`.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/label/label.go, annotate/annotate.go
 */

import { record, text, withField } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { createMergePatch } from '../../api/patch/patch.ts';
import { KubectlError, throwAll } from '../errors.ts';
import { collect, queryOf, type ResourceInfo, select } from '../resources.ts';
import type { Session } from '../session.ts';
import { FILE_FLAGS, PRINT_FLAGS, type Subcommand } from '../subcommand.ts';
import type { Task } from '../task.ts';
import { dryRunOf, patchObject, resultPrinter, withCause, writeQuery } from './changes.ts';

interface Edit {
  readonly set: ReadonlyMap<string, string>;
  readonly remove: readonly string[];
}

interface EditResult {
  readonly object: JsonObject;
  readonly added: number;
  readonly removed: number;
}

function* label(session: Session): Task<undefined> {
  return yield* run(session, 'labels', parseEdit(session, 'label'), (outcome) => {
    if (outcome.added > 0 && outcome.removed > 0) return 'modified';
    if (outcome.added > 0) return 'labeled';
    return outcome.removed > 0 ? 'unlabeled' : 'not labeled';
  });
}

function* annotate(session: Session): Task<undefined> {
  return yield* run(session, 'annotations', parseEdit(session, 'annotation'), () => 'annotated');
}

/** Splits the arguments into resources and changes. */
function parseEdit(session: Session, word: 'label' | 'annotation'): { edit: Edit; resources: string[] } {
  const isPair = (arg: string): boolean => /^[^=]+=|.-$/.test(arg);
  const resources: string[] = [];
  const set = new Map<string, string>();
  const remove: string[] = [];
  let pairs = 0;
  for (const arg of session.flags.args) {
    if (!isPair(arg) || (pairs === 0 && arg.includes('/') && !arg.includes('=') && !arg.endsWith('-'))) {
      if (pairs > 0) throw new KubectlError(`all resources must be specified before ${word} changes: ${arg}`);
      resources.push(arg);
      continue;
    }
    pairs++;
    if (!arg.includes('=')) {
      remove.push(arg.slice(0, -1));
      continue;
    }
    const key = arg.slice(0, arg.indexOf('='));
    const value = arg.slice(arg.indexOf('=') + 1);
    if (word === 'label' && value.includes('=')) throw new KubectlError(`invalid label spec: ${arg}`);
    if (word === 'label' && !/^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$/.test(value)) {
      throw new KubectlError(`invalid label value: ${JSON.stringify(arg)}: ${labelRule}`);
    }
    set.set(key, value);
  }
  const conflicts = remove.filter((key) => set.has(key)).join(', ');
  if (conflicts !== '') {
    throw new KubectlError(
      word === 'label'
        ? 'can not both modify and remove a label in the same command'
        : `can not both modify and remove the following annotation(s) in the same command: ${conflicts}`,
    );
  }
  if (resources.length === 0 && session.flags.list('filename').length === 0) {
    throw new KubectlError('one or more resources must be specified as <resource> <name> or <resource>/<name>');
  }
  if (set.size === 0 && remove.length === 0 && !session.flags.is('list'))
    throw new KubectlError(`at least one ${word} update is required`);
  return { edit: { set, remove }, resources };
}

const labelRule =
  "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')";

function* run(
  session: Session,
  field: 'labels' | 'annotations',
  { edit, resources }: { edit: Edit; resources: string[] },
  operation: (outcome: EditResult) => string,
): Task<undefined> {
  const { flags } = session;
  const local = flags.is('local');
  const print = yield* resultPrinter(session);
  if (flags.is('list') && flags.text('output') !== '') {
    throw new KubectlError('--list and --output may not be specified together');
  }
  if (flags.is('all') && flags.text('selector') !== '') {
    throw new KubectlError('cannot set --all and --selector at the same time');
  }
  if (flags.is('all') && flags.text('field-selector') !== '') {
    throw new KubectlError('cannot set --all and --field-selector at the same time');
  }
  if (local && resources.length > 0) {
    const name = field === 'labels' ? 'pod' : 'rsrc';
    throw new KubectlError(
      `can only use local files by -f ${name}.yaml or --filename=${name}.json when --local=true is set`,
    );
  }
  const { infos, errors, single } = yield* select(session, { ...queryOf(session, resources), latest: !local });
  const failures = [...errors];
  if (!single && flags.text('resource-version') !== '') {
    throw new KubectlError('--resource-version may only be used with a single resource');
  }
  for (const info of infos) {
    yield* collect(failures, function* () {
      const isSent = !local && !flags.is('list') && dryRunOf(session) !== 'client';
      if (isSent && field === 'labels') {
        const missing = edit.remove.filter((key) => !(key in record(info.object, 'metadata', field)));
        for (const key of missing) session.out(`label "${key}" not found.\n`);
      }
      const outcome = edited(session, info, field, edit);
      if (flags.is('list')) {
        listing(session, { ...info, object: outcome.object }, field, single);
        return;
      }
      const changed = outcome.added + outcome.removed > 0 || flags.is('record');
      const result = changed && isSent ? yield* send(session, info, outcome.object) : outcome.object;
      print(result, operation(outcome), info.resource);
    });
  }
  throwAll(failures);
  return undefined;
}

function listing(session: Session, info: ResourceInfo, field: string, single: boolean): void {
  const { kind, group } = info.resource;
  if (!single) session.out(`Listing ${field} for ${kind}.${group}/${info.name}:\n`);
  for (const [key, value] of Object.entries(record(info.object, 'metadata', field))) {
    session.out(`${single ? '' : ' '}${key}=${String(value)}\n`);
  }
}

function edited(session: Session, info: ResourceInfo, field: 'labels' | 'annotations', edit: Edit): EditResult {
  const current = record(info.object, 'metadata', field);
  if (!session.flags.is('overwrite')) {
    const isFree = (key: string) => field === 'annotations' && key === 'kubernetes.io/change-cause';
    const clashes = [...edit.set].filter(([key, value]) => key in current && current[key] !== value && !isFree(key));
    const messages = clashes.map(([key]) => `'${key}' already has a value (${text(current, key)})`);
    if (clashes.length > 0 && field === 'labels') {
      throwAll(messages.map((each) => new KubectlError(`${each}, and --overwrite is false`)));
    }
    if (clashes.length > 0) {
      throw new KubectlError(
        `--overwrite is false but found the following declared annotation(s): ${messages.join('; ')}`,
      );
    }
  }
  const next: JsonObject = { ...current };
  let added = 0;
  let removed = 0;
  for (const [key, value] of edit.set) {
    if (next[key] !== value) added++;
    next[key] = value;
  }
  for (const key of edit.remove) {
    if (key in next) removed++;
    delete next[key];
  }
  const version = session.flags.text('resource-version');
  const object = withCause(session, withField(info.object, ['metadata', field], next));
  return {
    object: version === '' ? object : withField(object, ['metadata', 'resourceVersion'], version),
    added,
    removed,
  };
}

function* send(session: Session, info: ResourceInfo, object: JsonObject): Task<JsonObject> {
  const before =
    session.flags.text('resource-version') === ''
      ? info.object
      : withField(info.object, ['metadata', 'resourceVersion'], undefined);
  const body = createMergePatch(before, object);
  return yield* patchObject(session, info.resource, info, { kind: 'merge', body, query: writeQuery(session) });
}

export const annotateCommand: Subcommand = {
  name: 'annotate',
  short: 'Update the annotations on a resource',
  usage:
    'kubectl annotate [--overwrite] (-f FILENAME | TYPE NAME) KEY_1=VAL_1 ... KEY_N=VAL_N [--resource-version=version] [options]',
  examples: [
    ['Add an annotation', "kubectl annotate pod menu example.com/owner='Shop team'"],
    [
      'Set the reason that rollout history shows',
      "kubectl annotate deployment web kubernetes.io/change-cause='New image' --overwrite",
    ],
    ['Remove an annotation with a final -', 'kubectl annotate pod menu example.com/owner-'],
  ],
  flags: [
    ...PRINT_FLAGS,
    'f filename=[]',
    "k kustomize=''",
    'R recursive=true',
    'all=false',
    'A all-namespaces=false',
    "dry-run='none'",
    "field-manager='kubectl-annotate'",
    "field-selector=''",
    'list=false',
    'local=false',
    'overwrite=false',
    "resource-version=''",
    "l selector=''",
    '!record=false',
  ],
  completes: 'resource',
  run: annotate,
};

export const labelCommand: Subcommand = {
  name: 'label',
  short: 'Update the labels on a resource',
  usage:
    'kubectl label [--overwrite] (-f FILENAME | TYPE NAME) KEY_1=VAL_1 ... KEY_N=VAL_N [--resource-version=version] [options]',
  examples: [
    ['Add a label', 'kubectl label node node-1 disk=ssd'],
    ['Change an existing label', 'kubectl label pod menu tier=back --overwrite'],
    ['Label every pod that a selector matches', 'kubectl label pods -l app=web team=shop'],
    ['Remove a label with a final -', 'kubectl label pod menu tier-'],
  ],
  flags: [
    ...PRINT_FLAGS,
    ...FILE_FLAGS,
    'all=false',
    'A all-namespaces=false',
    "dry-run='none'",
    "field-manager='kubectl-label'",
    "field-selector=''",
    'list=false',
    'local=false',
    'overwrite=false',
    "resource-version=''",
    "l selector=''",
    '!record=false',
  ],
  completes: 'resource',
  run: label,
};
