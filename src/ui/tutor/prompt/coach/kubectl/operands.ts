/** Compares the operands of a call with the form of its command: a kind, a name, pairs, a command after `--`. */

import { nearest } from '../../../../../lessons/texts/nearest.ts';
import { findKind } from '../../../../../sim/k8s/api/kinds.ts';
import { objectTypeOf, typeSchema } from '../../../../../sim/k8s/api/schema.ts';
import { commandAt, fixedValuesOf, resolveCommand } from '../../../../../sim/k8s/kubectl/grammar.lazy.ts';
import { nameOf, objects, text } from '../../../../../sim/lib/fields.ts';
import { isComputed, unquoted } from '../../shell/split-line.ts';
import { type Remark, supplying } from '../advice.ts';
import { code, type Evidence, mayName } from '../evidence.ts';
import { formsIn } from '../forms.ts';
import { type Call, type Comparison, flagNamed, hasFlag, isFileCall, type Repair, rewritten, valueIn } from './call.ts';
import { isKnownKind, kindMeant, kindsFor, kindsWith, namespaceOf, targetOf } from './objects.ts';

const withOperands = (call: Call, operands: readonly string[], reason?: Remark): Repair => ({
  words: rewritten(call, { operands }),
  reason,
});
const deepestField = 6;
const selectsMany = (call: Call) => ['selector', 'all', 'field-selector'].some((name) => flagNamed(call, name));

/** The name of a kind is one word: `config map`, `replica set`. */
export const splitKind: Comparison = ({ operands: [first = '', second], path, words }, { corrections }) => {
  if (path === 'exec' || second === undefined || findKind(first) || !findKind(`${first}${second}`)) return undefined;
  const at = words.indexOf(first);
  if (words[at + 1] !== second) return undefined;
  return { words: words.toSpliced(at, 2, `${first}${second}`.toLowerCase()), reason: corrections.straySpace };
};

/** `logs`, `exec` and the like take a pod without its kind. */
export const podOperand: Comparison = (call, { corrections }) => {
  const { operands, path } = call;
  if (commandAt(path)?.completes !== 'pod' || selectsMany(call)) return undefined;
  const [first, name, ...rest] = operands;
  if (first === undefined) return withOperands(call, [corrections.holes.pod], corrections.needsPod);
  const kind = first === corrections.holes.pod ? undefined : kindMeant(first, false)?.singular;
  if (kind === 'pod' && name === undefined) return withOperands(call, [corrections.holes.pod], corrections.needsPod);
  if (kind === undefined || name === undefined) return undefined;
  if (kind === 'pod') return withOperands(call, [name, ...rest], corrections.noKind(code(path)));
  return withOperands(call, [`${first}/${name}`, ...rest], corrections.slash);
};

/** A word of plain speech between the operands: `scale deployment web to 3`. */
export const fillerWord: Comparison = (call, { corrections }) => {
  const { operands, path } = call;
  const at = operands
    .slice(0, -1)
    .findIndex((word) => /^(to|in|the|with|of|from|named|called|en|el|la|los|con|de|del)$/.test(word));
  const isCount = (word: string, index: number) => word === 'a' && index > 0 && /^\d+$/.test(operands[index + 1] ?? '');
  const extra = at < 0 ? operands.findIndex(isCount) : at;
  if (extra < 0 || path === 'exec' || path === '') return undefined;
  return withOperands(call, operands.toSpliced(extra, 1), corrections.tooMany(code(operands[extra] ?? '')));
};

/** Only `create` takes a type between the kind and the name: `delete secret generic db`. */
export const typeOperand: Comparison = (call, { corrections, output }) => {
  const [first = '', type = '', name] = call.operands;
  const creator = resolveCommand('create', findKind(first)?.singular ?? '');
  if (!creator || name === undefined || !resolveCommand(creator, type) || !output.includes(`"${type}" not found`))
    return undefined;
  return output.includes(`"${name}" deleted`)
    ? { reason: `${corrections.onlyForCreate(code(type))} ${corrections.wasDeleted(code(name))}` }
    : withOperands(call, call.operands.toSpliced(1, 1), corrections.onlyForCreate(code(type)));
};

/** The command for a container follows `--`, as separate words. */
export const containerCommand: Comparison = (call, { corrections, output }) => {
  const { command, operands, path, words } = call;
  if (path !== 'exec') return undefined;
  const [pod = '', second] = operands;
  if (!command && second !== undefined && !kindMeant(pod, false)) {
    const at = words.indexOf(second, words.indexOf(pod) + 1);
    const tail = words.slice(at);
    const late = tail.filter((word) => /^-(it|ti)$/.test(word));
    const rest = tail.filter((word) => !late.includes(word));
    return { words: [...words.slice(0, at), ...late, '--', ...rest], reason: corrections.dashes };
  }
  if (call.flags.some(({ spec }) => !spec) || (second !== undefined && !command)) return undefined;
  const isInteractive = call.flags.some(({ spec }) => /^(tty|stdin)$/.test(spec?.name ?? ''));
  if (!command?.length)
    return {
      words: rewritten(call, { command: [isInteractive ? 'sh' : corrections.holes.command] }),
      reason: corrections.dashes,
    };
  const [program = ''] = command;
  if (/^['"].* /.test(program) && command.length === 1)
    return { words: rewritten(call, { command: ['sh', '-c', program] }), reason: corrections.quotedCommand };
  if (program === 'cd') return { reason: supplying(corrections.noCd, formsIn(corrections).shellInPod) };
  if (/^(\/bin\/)?bash$/.test(program) && output.includes('bash"'))
    return { words: rewritten(call, { command: command.with(0, 'sh') }), reason: corrections.noBash };
  const late = command.findIndex((word) => /^(-n|--namespace)$/.test(word));
  if (late < 0 || !output.includes('(NotFound)')) return undefined;
  const moved = rewritten(call, { command: command.toSpliced(late, 2) }, ...command.slice(late, late + 2));
  return { words: moved, reason: corrections.flagAfterDashes };
};

/** In `run pod web`, the first word is not the name, and the second is not the image. */
export const kindAfterRun: Comparison = (call, { corrections }) => {
  const [first = '', ...rest] = call.operands;
  const hasKind = call.path === 'run' && rest.length > 0 && kindMeant(first, false)?.singular === 'pod';
  return hasKind ? withOperands(call, rest, corrections.noKind(code(call.path))) : undefined;
};

/** `run` and `create` take one new name. */
export const newName: Comparison = (call, evidence) => {
  const { operands, path } = call;
  const { corrections, output } = evidence;
  if (!/^(run$|create (?!token))/.test(path) || !commandAt(path)?.run) return undefined;
  const [name, ...rest] = operands;
  if (name === undefined) return withOperands(call, [corrections.holes.name], corrections.needsName);
  if (rest.length > 0 && path === 'run' && findKind(name))
    return withOperands(call, rest, corrections.noKind(code(path)));
  if (rest.length > 0 && path !== 'run') {
    const split = call.flags.find(({ at, words }) => call.words[at + words.length] === rest[0]);
    const isText = /^(from-literal|schedule)$/.test(split?.spec?.name ?? '');
    if (split?.spec && isText) {
      const isPair = split.spec.name !== 'from-literal' || split.value?.includes('=');
      const whole = `--${split.spec.name}=${isPair ? `'${[split.value, ...rest].join(' ')}'` : `${split.value}=${rest[0]}`}`;
      const others = { flags: call.flags.filter((flag) => flag !== split), operands: [name] };
      return { words: rewritten(call, others, whole), reason: isPair ? corrections.quotes : corrections.pairs };
    }
    if (!hasFlag(path, 'image') || call.command || !split) return { reason: corrections.oneName(code(rest[0] ?? '')) };
    return { words: rewritten(call, { operands: [name], command: rest }), reason: corrections.dashes };
  }
  if (!/RFC 1123|DNS-1035/.test(output) || name === corrections.holes.name || isComputed(name)) return undefined;
  const valid = unquoted(name)
    .normalize('NFD')
    .replace(/\p{Diacritic}/gu, '')
    .toLowerCase()
    .replace(/[^a-z\d]+/g, '-')
    .replace(/^-|-$/g, '');
  return valid === name || valid === ''
    ? undefined
    : withOperands(call, operands.with(0, valid), corrections.validName);
};

/** Most commands take `KIND NAME` or `KIND/NAME`. */
export const kindOperand: Comparison = (call, evidence) => {
  const { operands, path } = call;
  const { corrections } = evidence;
  const { holes } = corrections;
  if (commandAt(path)?.completes !== 'resource' || isFileCall(call) || flagNamed(call, 'raw')) return undefined;
  const needsName = !/^(get|describe|rollout .*)$/.test(path) && !selectsMany(call);
  const [first, second, ...rest] = operands;
  if (first === undefined || first.includes('='))
    return withOperands(
      call,
      [holes.kind, ...(needsName ? [holes.name] : []), ...operands],
      supplying(corrections.needsKind, kindsFor(call)[0] ?? 'pod'),
    );
  if (first === holes.kind || isComputed(first)) return undefined;
  const [kinds = '', name] = first.split('/');
  const unknown = kinds.split(',').find((kind) => !isKnownKind(kind, evidence));
  if (unknown === undefined) {
    if (name !== undefined) return undefined;
    if (second?.includes('/') && findKind(second.split('/')[0] ?? '')) return withOperands(call, operands.slice(1));
    const isList =
      path === 'get' && second !== undefined && evidence.output.includes(`"${second}"`) && findKind(second);
    if (isList && findKind(second) === findKind(first)) return withOperands(call, [first, ...rest]);
    if (isList) return withOperands(call, [`${first},${second}`, ...rest], corrections.comma);
    const lacksName = needsName && (second === undefined || second.includes('='));
    if (lacksName && path === 'scale' && /^(pod|service)$/.test(findKind(first)?.singular ?? ''))
      return withOperands(call, operands.with(0, 'deployment'), corrections.needsDeployment(code(path)));
    return lacksName ? withOperands(call, operands.toSpliced(1, 0, holes.name), corrections.needsName) : undefined;
  }
  if (second !== undefined && findKind(second) && name === undefined)
    return withOperands(call, [second, first, ...rest], corrections.kindFirst);
  if (name !== undefined && findKind(name))
    return withOperands(call, operands.with(0, `${name}/${kinds}`), corrections.kindFirst);
  const [own] = name === undefined ? kindsWith(first, call, evidence) : [];
  if (own !== undefined) return withOperands(call, [own, ...operands], corrections.whichKind(code(first)));
  const meant = kindMeant(unknown);
  if (meant)
    return withOperands(
      call,
      operands.with(0, first.replace(unknown, /[sz]$/.test(unknown) ? meant.plural : meant.singular)),
    );
  const [, glued = '', tail] = /^([a-z]+)[-:.](.+)$/.exec(first) ?? [];
  if (findKind(glued) && tail) return withOperands(call, operands.toSpliced(0, 1, glued, tail));
  const isName = name === undefined && path !== 'get' && (second === undefined || /[=:]/.test(second));
  return isName ? withOperands(call, [holes.kind, ...operands], corrections.whichKind(code(first))) : undefined;
};

/** `label`, `set env` and `set image` end with `KEY=VALUE`. */
export const pairOperands: Comparison = (call, evidence) => {
  const { operands, path } = call;
  const { corrections } = evidence;
  const target = targetOf(call);
  if (!/^(label|annotate|set env|set image)$/.test(path) || !target || selectsMany(call)) return undefined;
  const [head, pairs] = [operands.slice(0, target.at + 1), operands.slice(target.at + 1)];
  if (path === 'set image') return imagePair(call, head, pairs[0], evidence);
  const as = (right: readonly string[], reason = corrections.pairs) => withOperands(call, [...head, ...right], reason);
  if (pairs.some((pair) => /^[^=]+=[^=]*,[^=]+=/.test(pair)) && path === 'label')
    return as(
      pairs.flatMap((pair) => pair.split(',')),
      corrections.spaceBetween,
    );
  if (evidence.output.includes('--overwrite is false') && !flagNamed(call, 'overwrite'))
    return { words: rewritten(call, {}, '--overwrite'), reason: corrections.overwrite };
  if (pairs.some((pair) => /=|-$/.test(pair)) || ['from', 'list', 'env'].some((name) => flagNamed(call, name)))
    return undefined;
  const [key = corrections.holes.key, value = corrections.holes.value] = pairs
    .flatMap((pair) => pair.split(/:(.*)/s))
    .filter(Boolean);
  return as([`${key}=${value}`]);
};

function imagePair(
  call: Call,
  head: readonly string[],
  pair: string | undefined,
  evidence: Evidence,
): Repair | undefined {
  const { cluster, corrections } = evidence;
  const { holes } = corrections;
  const target = targetOf(call);
  const object = cluster.named(`${target?.kind}/${namespaceOf(call, evidence)}/${target?.name}`);
  const names = [
    ...objects(object, 'spec', 'template', 'spec', 'containers'),
    ...objects(object, 'spec', 'containers'),
  ].map((each) => text(each, 'name'));
  const [only = ''] = names;
  const container = names.length === 1 && mayName(evidence, only) ? only : holes.container;
  const [, typed, image = valueIn(call, 'image') ?? holes.image] = /^(?:([^=]*)=)?(.+)$/.exec(pair ?? '') ?? [];
  const isWrong = typed === undefined || evidence.output.includes(`container named "${typed}"`);
  if (!isWrong || (typed !== undefined && !nameOf(object))) return undefined;
  return withOperands(call, [...head, `${container}=${image}`], corrections.containerFirst);
}

/** `explain` takes a kind and the path of a field. */
export const fieldPath: Comparison = (call, { output }) => {
  const [typed] = call.operands;
  if (call.path !== 'explain' || typed === undefined || !/does not exist|resource type/.test(output)) return undefined;
  const [first = '', ...fields] = typed.split('.');
  const kind = findKind(first) ?? (pathTo(first, 'core.Pod') ? undefined : kindMeant(first));
  const last = fields.at(-1) ?? first;
  const parents = fields.slice(0, -1);
  const root = kind?.schema ?? 'core.Pod';
  const holder = parents.reduce((type, name) => structAt(type, name) ?? '', root);
  const below = pathTo(last, holder);
  const path = below ? [...parents, ...below] : pathTo(last, root);
  const meant = kind && fields.length === 0 ? kind.singular : path && [kind?.singular ?? 'pod', ...path].join('.');
  return meant && meant !== typed ? withOperands(call, [meant]) : undefined;
};

function structAt(type: string, name: string): string | undefined {
  const field = typeSchema(type)?.byName.get(name);
  return field && objectTypeOf(field.type);
}

/** @returns the shortest path to a field with about this name */
function pathTo(name: string, type: string): string[] | undefined {
  let level = [{ type, path: [] as string[] }];
  for (let depth = 0; depth < deepestField; depth++) {
    const fields = level.flatMap(({ path, type }) =>
      (typeSchema(type)?.fields ?? [])
        .toSorted((a, b) => Number(b.required) - Number(a.required))
        .map((field) => ({
          type: objectTypeOf(field.type) ?? '',
          path: [...path, field.name],
        })),
    );
    const names = fields.map(({ path }) => path.at(-1) ?? '');
    const found = fields[names.indexOf(names.includes(name) ? name : (nearest(name, names) ?? ''))];
    if (found) return found.path;
    level = fields.filter(({ path }) => !/^(status|metadata)$/.test(path[0] ?? ''));
  }
  return undefined;
}

/** `auth can-i` takes a verb of the API, then a kind. */
export const permission: Comparison = (call, { corrections }) => {
  const [verb = '', kind = '', ...rest] = call.operands;
  const verbs = fixedValuesOf('', 'verb') ?? [];
  if (call.path !== 'auth can-i' || verbs.includes(verb)) return undefined;
  if (verbs.includes(kind)) return withOperands(call, [kind, verb, ...rest], corrections.verbFirst);
  const near = nearest(verb, verbs);
  return near ? withOperands(call, call.operands.with(0, near)) : undefined;
};
