/** `learn LESSON --on CONTEXT`: runs a lesson on a real cluster, in a namespace of its own that is deleted at the end. */

import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import type { WrittenLesson } from '../../../lessons/format/lesson/lesson.ts';
import { type RealLesson, realLessonOf } from '../../../lessons/run/real/real-lesson.ts';
import { explainSaveProblem } from '../../../platform/save-problem.ts';
import { quote } from '../../../shell/laptop/text/bash-text.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { remove } from '../../nodejs/remove.ts';
import { saveFile } from '../../nodejs/save-file.ts';
import { type CommandContext, complain, exitStatus } from '../command.ts';
import type { Parsed } from '../flags.ts';
import { converse } from './dialogue.ts';
import { watchGoals } from './goal-watch.ts';
import {
  checkSelection,
  kubeconfigOf,
  type LearnerShell,
  openLearnerShell,
  selectingKubeconfig,
} from './learner-shell.ts';
import { connect, findContext, type RealCluster, type RealContext } from './real-cluster.ts';
import { setUpOnCluster } from './set-up.ts';
import { ON_CLUSTER_TEXT } from './words.ts';

/** The flags of `learn` that have a meaning with `--on`. */
const FLAGS = ['on', 'lang', 'lessons', 'screen-reader'];

interface Visit {
  readonly real: RealLesson;
  readonly target: RealContext;
  readonly language: Language;
  readonly shell: LearnerShell;
  readonly context: CommandContext;
}

/** @returns 0 if the lesson was solved */
export async function learnOn(
  parsed: Parsed,
  lessons: readonly WrittenLesson[],
  language: Language,
  given: CommandContext,
): Promise<number> {
  const words = ON_CLUSTER_TEXT[language];
  const context = { ...given, environment: { ...given.environment, KUBECONFIG: kubeconfigOf(given.environment) } };
  const other = [...parsed.switches, ...parsed.values.keys()].find((flag) => !FLAGS.includes(flag));
  const real = other === undefined ? chosenLesson(parsed.operands, lessons, language) : words.alone(other);
  if (typeof real === 'string') return complain(context, real, exitStatus.usage);
  const target = findContext(parsed.values.get('on') ?? '', context.environment, words);
  if (typeof target === 'string') return complain(context, target, exitStatus.usage);
  const shell = openLearnerShell(context);
  try {
    const commands = real.steps.map((step) => ['kubectl', ...step.map(quote)].join(' '));
    context.stdout.write(words.plan({ ...real, context: target.name, server: target.server, commands }));
    const answer = await shell.readLine(words.question);
    if (/^(y|yes|s|sí|si)$/i.test(answer?.trim() ?? '')) return await visit({ real, target, language, shell, context });
    shell.say(words.declined);
    return shell.signal.aborted ? exitStatus.interrupted : exitStatus.failed;
  } finally {
    shell.close();
  }
}

/** @returns the lesson with a new namespace, or why it cannot run and which ones can */
function chosenLesson(
  ids: readonly string[],
  lessons: readonly WrittenLesson[],
  language: Language,
): RealLesson | string {
  const words = ON_CLUSTER_TEXT[language];
  const lesson = ids.length === 1 ? lessons.find(({ id }) => id === ids[0]) : undefined;
  const namespace = `k8sd-${randomBytes(4).toString('hex')}`;
  const real = lesson && realLessonOf(lesson, namespace);
  if (typeof real === 'object') return real;
  const able = lessons.filter((each) => typeof realLessonOf(each, namespace) === 'object').map(({ id }) => id);
  return `${real === undefined ? words.whichLesson : words.cannot(ids.join(), words.obstacles[real])} ${words.able(able)}`;
}

/** Runs the lesson, and cleans up however it ends. */
async function visit(run: Visit): Promise<number> {
  const { real, target, shell, context } = run;
  const directory = mkdtempSync(join(tmpdir(), 'k8sd-lesson-'));
  const place = { env: context.environment, cwd: join(directory, real.lesson.id) };
  const cluster = connect(target, real.namespace, place, shell.signal);
  // A closed terminal or pipe ends the process without returning here.
  const atExit = () => cleanUp(run, cluster, directory);
  process.once('exit', atExit);
  let status: number = exitStatus.interrupted;
  try {
    status = await play(run, cluster, directory, place.cwd);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    if (!shell.signal.aborted)
      status = complain(context, ON_CLUSTER_TEXT[run.language].failed(reason), exitStatus.failed);
  }
  process.off('exit', atExit);
  if (!cleanUp(run, cluster, directory)) return exitStatus.failed;
  return shell.signal.aborted ? exitStatus.interrupted : status;
}

async function play(
  { real, target, language, shell, context }: Visit,
  cluster: RealCluster,
  directory: string,
  cwd: string,
): Promise<number> {
  const words = ON_CLUSTER_TEXT[language];
  const { kubectl } = cluster;
  const kubeconfig = join(directory, 'kubeconfig.json');
  mkdirSync(cwd);
  save(kubeconfig, selectingKubeconfig(target, real.namespace));
  for (const [name, content] of Object.entries(real.files)) save(join(cwd, name), content);
  const env = { ...context.environment, KUBECONFIG: `${kubeconfig}${delimiter}${context.environment['KUBECONFIG']}` };
  const refusal = checkSelection(target, real.namespace, { env, cwd }, words);
  shell.signal.throwIfAborted();
  if (refusal !== undefined) return complain(context, refusal, exitStatus.usage);
  shell.say(words.preparing);
  await cluster.createNamespace(real.namespaceLabels);
  const watch = watchGoals(real.lesson, kubectl);
  const isBroken = await setUpOnCluster(real, kubectl, watch, shell.signal);
  shell.signal.throwIfAborted();
  if (!isBroken) return complain(context, words.noFault, exitStatus.failed);
  await converse({
    ...real,
    language,
    shell,
    kubectl,
    watch,
    prompt: `${target.name} ${real.namespace} $ `,
    place: { env, cwd },
  });
  return watch.isSolved() ? exitStatus.good : exitStatus.failed;
}

function save(path: string, content: string): void {
  const problem = saveFile(path, content);
  if (problem !== undefined) throw new Error(explainSaveProblem(problem));
}

/** @returns false if the namespace may be left */
function cleanUp(
  { real: { namespace }, target, language, shell, context }: Visit,
  cluster: RealCluster,
  directory: string,
): boolean {
  const words = ON_CLUSTER_TEXT[language];
  const result = cluster.deleteNamespace(() => shell.say(words.deleting(namespace)));
  remove(directory);
  if (result.outcome === 'deleted' || result.outcome === 'terminating') shell.say(words[result.outcome](namespace));
  if (result.outcome !== 'failed') return true;
  const command = `kubectl --context ${quote(target.name)} delete namespace ${namespace}`;
  complain(context, words.notDeleted(command, result.reason), exitStatus.failed);
  return false;
}
