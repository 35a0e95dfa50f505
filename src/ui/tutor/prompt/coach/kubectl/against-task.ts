/** Compares a line with the commands that the step offers and with the task's solution. */

import { nearest } from '../../../../../lessons/texts/nearest.ts';
import { findKind } from '../../../../../sim/k8s/api/kinds.ts';
import { editDistance } from '../../../../../sim/lib/edit-distance.ts';
import { baseName } from '../../../../../sim/lib/paths.ts';
import { type Advice, type Remark, supplying } from '../advice.ts';
import { code, type Evidence, namesIn, pathOf } from '../evidence.ts';
import { formsIn } from '../forms.ts';
import { type Call, callsIn, flagNamed, hasFlag, valueIn } from './call.ts';
import { lineOn, namespaceOf, namespacesWanted } from './objects.ts';

/** A failed line that is this many letters from an offered command was copied wrongly. */
const mostEdits = 3;

export function nearOffered({ corrections, line, task }: Evidence): Advice | undefined {
  const isNear = (each: string) =>
    each !== line &&
    Math.abs(each.length - line.length) <= mostEdits &&
    editDistance(each, line) <= Math.min(mostEdits, each.length / 5);
  const meant = task.offered.includes(line) ? undefined : task.offered.find(isNear);
  return meant ? supplying(corrections.stepHas, meant) : undefined;
}

/** A line that has worked, but has made something other than the task asks for. */
export function besideTask(evidence: Evidence): Remark | undefined {
  const { corrections, line, output, task } = evidence;
  const [call] = callsIn([line]);
  if (!call) return objectAsFile(evidence) ?? otherPath(evidence);
  if (flagNamed(call, 'dry-run')) return undefined;
  const [name = '', second] = call.operands;
  if (call.path === 'run' && findKind(name) && second !== undefined && output.includes(`pod/${name} created`))
    return supplying(corrections.podCalled, name, lineOn('delete', 'pod', name, call));
  if (
    call.path === 'run' &&
    second !== undefined &&
    call.flags.every(({ at }) => at > call.words.indexOf(second)) &&
    output.includes(' created')
  )
    return corrections.becameArgument(code(name), code(second));
  if (call.path === 'run' && /^(:|v?\d|latest$)/.test(second ?? '') && output.includes(' created'))
    return supplying(corrections.splitTag, second ?? '', lineOn('delete', 'pod', name, call));
  const isShell = /^(\/bin\/)?(ba)?sh$/.test(call.command?.join(' ') ?? '');
  if (call.path === 'exec' && isShell && !call.words.some((word) => /^(-t?it?|--stdin.*)$/.test(word)))
    return supplying(
      corrections.shellEnded,
      ['kubectl exec -it', ...call.rest.filter((word) => word !== '-t')].join(' '),
    );
  if (
    call.path === 'exec' &&
    /^(echo|printf)$/.test(call.command?.[0] ?? '') &&
    /^[^'"]*(['"][^'"]*['"][^'"]*)*> *\//.test(line)
  )
    return supplying(corrections.redirectsHere, formsIn(corrections).writeFileInPod);
  if (call.path === 'apply' && !/ created$/m.test(output)) {
    const isUnchanged = task.solution.length > 0 && /^\S+ unchanged\n?$/.test(output);
    return otherNamespace(call, [], evidence) ?? (isUnchanged ? corrections.unchanged : undefined);
  }
  if (!/ (created|exposed|labeled|updated)$/m.test(output)) return undefined;
  const login = call.flags.find(({ spec }) => /^(password|username|token)$/.test(spec?.name ?? ''))?.spec?.name;
  if (login && hasFlag(call.path, 'from-literal'))
    return supplying(corrections.loginFlag, `--${login}`, `--from-literal=${login}=${corrections.holes.value}`);
  const solved = callsIn(task.solution).filter(({ path }) => path === call.path);
  const advice = otherNamespace(call, solved, evidence) ?? otherValue(call, solved, evidence);
  return advice && unlessRight(advice, call, evidence);
}

/** The goals may accept more than the solution, so the learner's call takes the place of the most similar line in it. */
function unlessRight(advice: Advice, call: Call, { task }: Evidence): Advice {
  const typed = namesIn(call.words.join(' '));
  const likeness = (line: string) => namesIn(line).filter((word) => typed.includes(word)).length;
  const [replaced] = task.solution
    .filter((line) => callsIn([line]).some(({ path }) => path === call.path))
    .sort((a, b) => likeness(b) - likeness(a));
  if (replaced === undefined) return advice;
  return { ...advice, unlessSolvedBy: task.solution.slice(task.solution.indexOf(replaced) + 1) };
}

/** An editor was given a kind and a name, which it takes for files. */
function objectAsFile(evidence: Evidence): Advice | undefined {
  const [, editor = '', kind = '', name = ''] = /^(nano|vim?) ([a-z]+)[ /]([a-z][\w-]*)$/.exec(evidence.line) ?? [];
  if (!findKind(kind) || !evidence.cluster.all(kind).some(({ metadata }) => metadata.name === name)) return undefined;
  return supplying(evidence.corrections.opensFiles, editor, `kubectl edit ${kind} ${name}`);
}

/** The line writes a file that has the name of the task's file, but not its directory. */
function otherPath({ corrections, line, place, task }: Evidence): Advice | undefined {
  const written = (text: string) => /> *([\w./-]+)/.exec(text)?.[1];
  const file = written(line);
  if (file === undefined) return undefined;
  const wanted = task.solution
    .flatMap((each) => written(each) ?? [])
    .find((path) => path.startsWith('/') && baseName(path) === baseName(file));
  if (!wanted || wanted === (pathOf(place, file) ?? file) || !namesIn(wanted).every((word) => task.words.has(word)))
    return undefined;
  return supplying(file.startsWith('/') ? corrections.taskSays : corrections.relativePath, file, wanted);
}

function otherNamespace(call: Call, solved: readonly Call[], evidence: Evidence): Advice | undefined {
  const same = solved.filter(({ operands }) => operands.length > 0 && operands.join() === call.operands.join());
  const wanted = same.length > 0 ? same.map((each) => valueIn(each, 'namespace')) : namespacesLacking(evidence);
  const used = namespaceOf(call, evidence);
  const [first] = wanted;
  if (first === undefined || !evidence.task.words.has(first) || wanted.some((each) => (each ?? used) === used))
    return undefined;
  return supplying(evidence.corrections.wentTo, used, first, `-n ${first}`);
}

/** @returns the namespaces in which the task wants the objects that the output reports, and which do not have them yet */
function namespacesLacking(evidence: Evidence): string[] {
  const reports = evidence.output.matchAll(/^([a-z]+)[\w.]*\/(\S+) (?:created|exposed|configured|unchanged)$/gm);
  return [...reports].flatMap(([, type = '', name = '']) => {
    const kind = findKind(type);
    const wanted = kind?.namespaced ? namespacesWanted(kind, name, evidence) : [];
    return wanted.filter((namespace) => !evidence.cluster.named(`${type}/${namespace}/${name}`));
  });
}

function otherValue(call: Call, solved: readonly Call[], { corrections, past, task }: Evidence): Advice | undefined {
  const valuesOf = ({ flags, operands }: Call) =>
    namesIn([...operands, ...flags.map(({ value = '' }) => value)].join(' '));
  const typed = valuesOf(call);
  const wanted = solved
    .flatMap(valuesOf)
    .filter((word) => task.words.has(word) && !typed.includes(word) && !findKind(word));
  for (const word of typed) {
    const meant = task.words.has(word) || past.seen.has(word) || findKind(word) ? undefined : nearest(word, wanted);
    if (meant !== undefined) return supplying(corrections.taskSays, word, meant);
  }
  return undefined;
}
