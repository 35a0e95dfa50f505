/** Collects the complaints that a lesson's cluster and commands print while a learner follows its steps. */
import { nodeFiles } from '../../src/host/nodejs/files.ts';
import type { WrittenLesson } from '../../src/lessons/format/lesson/lesson.ts';
import { hasGoals } from '../../src/lessons/format/lesson/tasks.ts';
import { followedCommandsAt, scriptOf } from '../../src/lessons/run/script/demonstration.ts';
import { typeLine } from '../../src/lessons/run/script/type-line.ts';
import { enter, type Prepared } from '../../src/lessons/start/prepare.ts';
import { setUp } from '../../src/lessons/start/set-up.ts';
import { letPass, unseenCopyOf } from '../../src/lessons/start/unseen.ts';
import { copyAt } from '../../src/lessons/verify/trial.ts';
import { podLogs } from '../../src/sim/cluster/observe/logs.ts';
import { objectsOf } from '../../src/sim/cluster/observe/objects.ts';
import type { World } from '../../src/sim/cluster/world.ts';
import type { KubeObject, Pod } from '../../src/sim/k8s/api/types.ts';
import { objects, text } from '../../src/sim/lib/fields.ts';

/** A learner may think for longer than a Deployment's progress deadline. */
const THINKING_SECONDS = 630;
const MAX_LENGTH = 240;
const COMPLAINT =
  /\b(errors?|warning|fail(s|ed)?|fatal|emerg|denied|refused|forbidden|unable|cannot|can't|timed out|NXDOMAIN|no such)\b/i;
const BAD_WHEN_TRUE = /Failure|Failed|Pressure|Unavailable|Limited/;
const STARTING = ['ContainerCreating', 'PodInitializing', 'Completed'];

export async function printedMessages(lesson: WrittenLesson): Promise<string[]> {
  const prepared = enter((await setUp(lesson, nodeFiles)).world);
  const { world } = prepared;
  const ofBoot = new Set(objectsOf(world.kernel.state, 'events', 'kube-system').map(occurrenceOf));
  const messages = complaintsIn(world, ofBoot);
  for (const [index, step] of lesson.steps.entries()) {
    if (hasGoals(step)) {
      const copy = await copyAt(prepared, (original) => enter(unseenCopyOf(original)));
      for (const line of [...scriptOf(lesson, index, 'en'), 'kubectl get pods'])
        messages.push(...(await errorsOf(copy, line)));
      await letPass(copy.world, isRollingOut(copy.world) ? THINKING_SECONDS : 30);
      messages.push(...complaintsIn(copy.world, ofBoot));
    }
    for (const line of followedCommandsAt(lesson, index))
      messages.push(...(await errorsOf(prepared, line)), ...complaintsIn(world, ofBoot));
  }
  return [...new Set(messages.map(withoutParticulars))].sort();
}

const occurrenceOf = (event: KubeObject) => `${event.metadata.uid} ${text(event, 'count')}`;

/** A row of a table is no message. */
const lastComplaints = (lines: readonly string[]) =>
  lines.filter((line) => COMPLAINT.test(line) && !/\S {3}/.test(line)).slice(-3);

async function errorsOf(prepared: Prepared, line: string): Promise<string[]> {
  const { output, exitCode } = await typeLine(prepared, line);
  const lines = output.split('\n');
  const hasErrors = exitCode !== 0 || /\b(logs|journalctl)\b/.test(line);
  return hasErrors ? lastComplaints(lines) : lines.filter((each) => each.startsWith('Warning: '));
}

function isRollingOut({ kernel: { state } }: World): boolean {
  return objectsOf(state, 'deployments')
    .flatMap((each) => objects(each, 'status', 'conditions'))
    .some((each) => each['type'] === 'Progressing' && each['reason'] !== 'NewReplicaSetAvailable');
}

/** The warnings, the bad conditions, and the states and last words of containers that have failed. */
function complaintsIn({ kernel: { state } }: World, ofBoot: ReadonlySet<string>): string[] {
  const warnings = objectsOf(state, 'events').filter(
    (event) => text(event, 'type') === 'Warning' && !ofBoot.has(occurrenceOf(event)),
  );
  const conditions = ['nodes', 'deployments', 'jobs', 'horizontalpodautoscalers', 'apiservices']
    .flatMap((kind) => objectsOf(state, kind))
    .flatMap((object) => objects(object, 'status', 'conditions'))
    .filter((each) => each['status'] !== (BAD_WHEN_TRUE.test(text(each, 'type')) ? 'False' : 'True'));
  const pods = objectsOf(state, 'pods') as Pod[];
  const containers = pods
    .flatMap(({ status }) => [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])])
    .flatMap(({ state, lastState }) => [state?.waiting, state?.terminated, lastState?.terminated]);
  const lastWords = pods
    .filter(({ status }) => status?.containerStatuses?.some(({ ready, restartCount }) => !ready && restartCount > 0))
    .flatMap(({ metadata: { namespace = '', name }, spec }) => {
      const host = state.hosts.get(spec.nodeName ?? '');
      return host ? [...podLogs(host, namespace, name).values()] : [];
    })
    .flatMap((log) => lastComplaints(log.slice(-3).map((line) => line.text)));
  return [...warnings, ...conditions, ...containers, ...pods.map(({ status }) => status)]
    .filter((each) => !['', 'Error', ...STARTING].includes(text(each, 'reason')))
    .map((each) => `${text(each, 'reason')}: ${text(each, 'message').replace('(combined from similar events): ', '')}`)
    .concat(lastWords);
}

/** Names, addresses, times and small numbers differ from cluster to cluster. */
function withoutParticulars(message: string): string {
  return message
    .replace(/\s+/g, ' ')
    .replace(/^(\w{3} \d\d [\d:]+ \S+ \S+: )?([EWIF]\d{4} [\d:.]+ +\d+ \S+\] )?/, '')
    .replace(/ \\?"[^" ]*"/g, ' …')
    .replace(/[^\s:=]*\d[^\s:]*/g, (word) => (/^([1-9]\d{2,3}|x509)\W?$/.test(word) ? word : '…'))
    .replace(/…([\s:,]*…)+/g, '…')
    .slice(0, MAX_LENGTH)
    .replace(/[\s:]+$/, '');
}
