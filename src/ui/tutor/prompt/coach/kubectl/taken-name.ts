/** Says what to do when a call creates an object that exists already. */
import { objects, text } from '../../../../../sim/lib/fields.ts';
import { joined, supplying } from '../advice.ts';
import { code, type Evidence } from '../evidence.ts';
import { type Call, type Comparison, callsIn, flagNamed, flagWords, rewritten, valueIn } from './call.ts';
import { aboutMisplaced, createdKind, createdName, lineOn, namespaceOf, namespacesWanted } from './objects.ts';

/** An editor can change little of a pod or a Job, and shows the values of a Secret encoded. */
const easierToReplace = ['pod', 'job', 'secret'];

export const takenName: Comparison = (call, evidence) => {
  const { cluster, corrections, task } = evidence;
  if (call.path === 'create' && evidence.output.includes('already exists'))
    return { words: rewritten(call, { path: 'apply' }), reason: corrections.createsOnce };
  const [kind, name = '', namespace] = [createdKind(call), createdName(call), namespaceOf(call, evidence)];
  const object = kind && cluster.named(`${kind.plural}/${namespace}/${name}`);
  if (!kind || !object || flagNamed(call, 'dry-run') || isJustCreated(name, evidence)) return undefined;
  const exists = corrections.exists(kind.kind, code(name));
  if (kind.singular === 'namespace') return { reason: `${exists} ${corrections.useIt}` };
  const wanted = kind.namespaced ? namespacesWanted(kind, name, evidence) : [];
  const [other = ''] = wanted;
  if (!wanted.includes(namespace) && task.words.has(other) && !cluster.named(`${kind.plural}/${other}/${name}`))
    return { reason: aboutMisplaced(kind, name, namespace, other, evidence) };
  const replicas = otherReplicas(call, object);
  if (replicas !== undefined) {
    const flags = call.flags.filter(({ spec }) => spec?.name === 'namespace');
    const scale = { path: 'scale', operands: [kind.singular, name], flags, command: undefined };
    return { words: rewritten(call, scale, ...flagWords('replicas', replicas)), reason: exists };
  }
  const edit = lineOn('edit', kind.singular, name, call);
  if (!kind.namespaced || !canCreateAgain(call, evidence))
    return { reason: joined(exists, supplying(corrections.checkName, edit)) };
  return {
    reason: easierToReplace.includes(kind.singular) ? exists : joined(exists, supplying(corrections.changeIt, edit)),
    first: { line: lineOn('delete', kind.singular, name, call), sentence: corrections.deleteFirst },
  };
};

/** The object exists because of this very line, in which another command has failed. */
function isJustCreated(name: string, { output }: Evidence): boolean {
  return (
    !output.includes('already exists') && ['created', 'exposed'].some((done) => output.includes(`/${name} ${done}`))
  );
}

/** @returns the call's number of replicas, if it asks for the same image as the Deployment has, and for another number */
function otherReplicas(call: Call, deployment: unknown): string | undefined {
  const replicas = valueIn(call, 'replicas');
  const images = objects(deployment, 'spec', 'template', 'spec', 'containers').map((each) => text(each, 'image'));
  const isSameImage = images.join() === valueIn(call, 'image');
  return isSameImage && replicas !== text(deployment, 'spec', 'replicas') ? replicas : undefined;
}

/** If the solution does not create this object, the learner may be unable to make it again. */
function canCreateAgain(call: Call, { task: { solution } }: Evidence): boolean {
  const creates = (each: Call) =>
    (createdKind(each) === createdKind(call) && createdName(each) === createdName(call)) ||
    /^(apply|create|replace)$/.test(each.path);
  return solution.length === 0 || callsIn(solution).some(creates);
}
