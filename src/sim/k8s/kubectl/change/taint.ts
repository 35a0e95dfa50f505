/**
 * `kubectl taint nodes`.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/taint
 */

import { objects, text, withField } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { KubectlError, throwAll, usageError } from '../errors.ts';
import { outputPrinter, typeAndName } from '../output/printers.ts';
import { collect, select } from '../resources.ts';
import type { Session } from '../session.ts';
import { PRINT_FLAGS, type Subcommand } from '../subcommand.ts';
import type { Task } from '../task.ts';
import { dryRunOf, patchObject, writeQuery } from './changes.ts';
import { twoWayPatch } from './strategic.ts';

interface TaintChange {
  readonly key: string;
  readonly value: string;
  readonly effect: string;
}

function* taint(session: Session): Task<undefined> {
  const { flags } = session;
  const isTaint = (arg: string): boolean => arg.includes('=') || arg.includes(':') || arg.endsWith('-');
  const resources: string[] = [];
  const specs: string[] = [];
  for (const arg of flags.args) {
    if (isTaint(arg)) specs.push(arg);
    else if (specs.length > 0) throw new KubectlError(`all resources must be specified before taint changes: ${arg}`);
    else resources.push(arg);
  }
  const [type, ...names] = resources;
  if (type === undefined) throw new KubectlError('one or more resources must be specified as <resource> <name>');
  if (specs.length === 0) throw new KubectlError('at least one taint update is required');
  const { add, remove } = parseAll(session, specs);
  const resource = yield* session.mapping(type);
  if (resource.kind !== 'Node') throw new KubectlError(`invalid resource type ${type}, only node types are supported`);
  const clashing = add.flatMap((each) =>
    remove.filter((other) => other.key === each.key && (other.effect === '' || other.effect === each.effect)),
  );
  if (clashing.length > 0) {
    const clashText = clashing.map((each) => `${each.key}=${each.effect}`).join(', ');
    throw new KubectlError(`can not both modify and remove the following taint(s) in the same command: ${clashText}`);
  }
  const all = flags.is('all');
  const selector = flags.text('selector');
  if (all && selector !== '') throw new KubectlError("setting 'all' parameter with a non empty selector is prohibited");
  if (!all && selector === '' && names.length === 0) {
    throw new KubectlError("at least one resource name must be specified since 'all' parameter is not set");
  }
  const printer = yield* outputPrinter(session);
  const { infos, errors } = yield* select(session, {
    args: ['nodes', ...(all || selector !== '' ? [] : names)],
    all,
    ...(selector === '' ? {} : { selector }),
  });
  const failures = [...errors];
  for (const info of infos) {
    yield* collect(failures, function* () {
      const { operation, taints } = reorganize(info.object, add, remove, flags.is('overwrite'));
      const after = withField(info.object, ['spec', 'taints'], taints.length === 0 ? undefined : taints);
      const { kind, body } = twoWayPatch(info.resource, info.object, after);
      const patched =
        dryRunOf(session) === 'client'
          ? after
          : yield* patchObject(session, info.resource, info, {
              kind,
              body,
              query: writeQuery(session, { validate: true }),
            });
      // Unlike other commands, `taint` does not add "(dry run)".
      session.out(printer?.(patched, info.resource) ?? `${typeAndName(patched, info.resource)} ${operation}\n`);
    });
  }
  throwAll(failures);
  return undefined;
}

function parseAll(session: Session, specs: readonly string[]): { add: TaintChange[]; remove: TaintChange[] } {
  const add: TaintChange[] = [];
  const remove: TaintChange[] = [];
  const wrong = (message: string): KubectlError => usageError(session.command, message);
  for (const spec of specs) {
    if (spec.endsWith('-')) {
      remove.push(parseOne(spec.slice(0, -1), wrong));
      continue;
    }
    const wanted = parseOne(spec, wrong);
    if (wanted.effect === '') throw wrong(`invalid taint spec: ${spec}`);
    if (add.some((each) => each.key === wanted.key && each.effect === wanted.effect)) {
      throw wrong(
        `duplicated taints with the same key and effect: {${wanted.key} ${wanted.value} ${wanted.effect} <nil>}`,
      );
    }
    add.push(wanted);
  }
  return { add, remove };
}

function parseOne(spec: string, wrong: (message: string) => KubectlError): TaintChange {
  const [left = '', effect, more] = spec.split(':');
  if (more !== undefined) throw wrong(`invalid taint spec: ${spec}`);
  if (effect === undefined) return { key: checkedKey(spec, spec, wrong), value: '', effect: '' };
  if (!['NoSchedule', 'PreferNoSchedule', 'NoExecute'].includes(effect)) {
    throw wrong(`invalid taint effect: ${effect}, unsupported taint effect`);
  }
  const [key = '', value = '', extra] = left.split('=');
  if (extra !== undefined) throw wrong(`invalid taint spec: ${spec}`);
  if (!/^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$/.test(value)) {
    throw wrong(
      `invalid taint spec: ${spec}, a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')`,
    );
  }
  return { key: checkedKey(key, spec, wrong), value, effect };
}

function checkedKey(key: string, spec: string, wrong: (message: string) => KubectlError): string {
  const name = key.split('/').at(-1) ?? '';
  if (/^[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$/.test(name)) return key;
  throw wrong(
    `invalid taint spec: ${spec}, name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')`,
  );
}

function reorganize(
  node: JsonObject,
  add: readonly TaintChange[],
  remove: readonly TaintChange[],
  overwrite: boolean,
): { operation: string; taints: JsonObject[] } {
  const existing = objects(node, 'spec', 'taints');
  const same = (taintObject: JsonObject, wanted: TaintChange): boolean =>
    text(taintObject, 'key') === wanted.key && (wanted.effect === '' || text(taintObject, 'effect') === wanted.effect);
  const clashes = add.filter((wanted) => existing.some((each) => same(each, wanted))).map((wanted) => wanted.key);
  if (!overwrite && clashes.length > 0) {
    throw new KubectlError(
      `node ${text(node, 'metadata', 'name')} already has ${clashes.join(',')} taint(s) with same effect(s) and --overwrite is false`,
    );
  }
  const fresh: JsonObject[] = add.map(({ key, value, effect }) => ({
    effect,
    key,
    ...(value === '' ? {} : { value }),
  }));
  const together = [...fresh, ...existing.filter((each) => !add.some((wanted) => same(each, wanted)))];
  let taints = together;
  for (const wanted of remove) {
    const left = taints.filter((each) => !same(each, wanted));
    if (left.length === taints.length) throw notFound(wanted);
    taints = left;
  }
  const added = together.length !== existing.length;
  const operation = (added && remove.length > 0) || overwrite ? 'modified' : added ? 'tainted' : 'untainted';
  return { operation, taints };
}

function notFound(wanted: TaintChange): KubectlError {
  return new KubectlError(
    wanted.effect === '' ? `taint "${wanted.key}" not found` : `taint "${wanted.key}:${wanted.effect}" not found`,
  );
}

export const taintCommand: Subcommand = {
  name: 'taint',
  short: 'Update the taints on one or more nodes',
  usage: 'kubectl taint NODE NAME KEY_1=VAL_1:TAINT_EFFECT_1 ... KEY_N=VAL_N:TAINT_EFFECT_N [options]',
  examples: [
    ['Keep new pods off a node unless they tolerate team=data', 'kubectl taint node node-1 team=data:NoSchedule'],
    ['Also evict the running pods that do not tolerate the taint', 'kubectl taint node node-1 repair:NoExecute'],
    ['Remove a taint with a final -', 'kubectl taint node cp-1 node-role.kubernetes.io/control-plane:NoSchedule-'],
  ],
  flags: [
    ...PRINT_FLAGS,
    'all=false',
    "dry-run='none'",
    "field-manager='kubectl-taint'",
    'overwrite=false',
    "l selector=''",
    "validate='strict'",
  ],
  completes: 'resource',
  run: taint,
};
