/**
 * Finds in the trace what a change has set off. Something is a consequence if its chain of causes leads back to the change, or if it happens to
 * an object that a consequence has touched. The second rule covers what follows from a timeout, such as a node that stops reporting.
 */

import { isEvent } from '../../../kernel/events.ts';
import { isNote, type Note } from '../../../kernel/note.ts';
import type { QueueRow } from '../../../kernel/queue.ts';
import type { KernelState } from '../../../kernel/state.ts';
import type { TraceRow } from '../../../kernel/trace.ts';
import { at, integer, text } from '../../../lib/fields.ts';
import { type Hop, type HopAct, hopOf, partOf } from '../hops.ts';
import { isAboutNewLeader } from '../milestones.ts';
import { noteText } from '../note-words.ts';
import { objectNamed } from '../objects.ts';
import { nameOf } from '../trace.ts';
import type { Fact, FactKind, Subject, Verb } from './fact.ts';
import { controllerOf, isDeleted, type Meaning, meaningsOf } from './meaning.ts';
import { createWriteReader, isWriteRequest, type Write } from './writes.ts';

/** A chain of causes ends at a longer wait. Otherwise periodic timers would make everything a consequence. */
const longestLinkUs = 250_000;
/** A container that ends this soon after the user's `exec` in its pod was ended by that command. */
const longestExecLinkUs = 2_000_000;
const execPath = /\/namespaces\/([^/]+)\/pods\/([^/]+)\/exec$/;
const components = /^(containerd|etcd|haproxy|kubelet|kube-(apiserver|controller-manager|proxy|scheduler))$/;
/** Kinds that a pod may be waiting for. */
const podInputs = /^(ConfigMap|PersistentVolumeClaim|Secret)$/;
/** In these facts the actor tells the API server. In the others it reacts to a watch event. */
const reports: ReadonlySet<FactKind> = new Set(['ready', 'removed', 'unready', 'warning']);
const actOfVerb: Readonly<Partial<Record<Verb, HopAct>>> = { create: 'create', delete: 'delete', evict: 'delete' };

/**
 * @param hosts  the machines that the change has touched directly; empty if it went through the API
 * @param programs  by the `requestKey` of each request of the learner's programs, its sender as `HOST/FILE`
 * @returns      a function to call with each row of the trace from the change on, in order
 */
export function createConsequenceReader(
  hosts: readonly string[],
  programs: ReadonlyMap<string, string>,
): (traced: TraceRow, state: KernelState) => Fact[] {
  const readWrite = createWriteReader();
  /** When each row that follows from the change was executed, by its number. */
  const caused = new Map<number, number>();
  const touched = new Set(hosts.map((name) => keyOf({ kind: 'Node', namespace: '', name })));
  const touchedInputs = new Set<string>();
  /** The API server that last sent each process a watch event. */
  const servers = new Map<string, string>();
  const userRequests = new Map<unknown, QueueRow>();
  /** When the user last ran a command in each pod. */
  const execs = new Map<string, number>();
  const isOnMachines = hosts.length > 0;
  const isTouchedNode = (name: string) => touched.has(keyOf({ kind: 'Node', namespace: '', name }));
  const isOfUser = ({ event, from }: QueueRow, state: KernelState) =>
    nameOf(from, state) === 'you' && !programs.has(requestKey(at(event, 'body')));
  const touch = (subject: Subject) => {
    touched.add(keyOf(subject));
    if (podInputs.test(subject.kind)) touchedInputs.add(`"${subject.name}"`);
  };
  /** The owner will replace it. */
  const touchOwnerIfDeleted = (write: Write) => isDeleted(write.after) && touch(ownerOf(write));

  const isRelated = ({ kind, subject }: Meaning, write: Write, state: KernelState): boolean => {
    if (touched.has(keyOf(subject)) || (isOnMachines && subject.kind === 'Node')) return true;
    const isByOwner = kind === 'created' || kind === 'deleted' || kind === 'scaled';
    if (isByOwner && touched.has(keyOf(ownerOf(write)))) return true;
    if (subject.kind !== 'Pod') return false;
    const spec = at(objectNamed(state, `pod/${subject.namespace}/${subject.name}`), 'spec');
    if ((isOnMachines || kind === 'bound') && isTouchedNode(text(spec, 'nodeName'))) return true;
    return kind === 'started' && [...touchedInputs].some((name) => JSON.stringify(spec ?? '').includes(name));
  };

  const factsOfWrite = (write: Write, state: KernelState): Fact[] => {
    const { request, answer, subject } = write;
    const program = programs.get(requestKey(at(request.event, 'body')));
    const [actor, server] = [program ?? partOf(request.from, state), partOf(request.to, state)];
    if (isOfUser(request, state)) {
      touch(subject);
      touchOwnerIfDeleted(write);
      const detail = verbOf(write);
      const asked = hop('laptop', server, actOfVerb[detail] ?? 'update', subject);
      const stored = hop(server, partOf(answer.from, state), 'store', subject);
      return [
        { kind: 'asked', atUs: request.at, subject, actor: 'laptop', detail, hop: asked },
        { kind: 'stored', atUs: answer.at, subject, actor: server, detail, hop: stored },
      ];
    }
    // A component that has just started works off what has piled up.
    const isCaused = program !== undefined || caused.has(request.seq) || touched.has(actor);
    const meanings = meaningsOf(write).filter((meaning) => isCaused || isRelated(meaning, write, state));
    return meanings.map((meaning) => {
      caused.set(answer.seq, answer.at);
      if (answer.cause !== 0) caused.set(answer.cause, answer.at);
      touch(meaning.subject);
      touchOwnerIfDeleted(write);
      if (meaning.kind === 'joined' || meaning.kind === 'left')
        touch({ ...meaning.subject, kind: 'Service', name: meaning.detail });
      const message = reports.has(meaning.kind)
        ? hop(actor, server, 'report', meaning.subject)
        : hop(servers.get(request.from) ?? server, actor, 'isChanged', meaning.subject);
      return { ...meaning, atUs: answer.at, actor, hop: message, ...(program && { isProgram: true }) };
    });
  };

  const factsOfNote = (note: Note, row: QueueRow, state: KernelState): Fact[] => {
    const actor = partOf(row.to, state);
    const fact = (kind: FactKind, subject: Subject, detail = '', message?: Hop) => [
      { kind, atUs: row.at, subject, actor, detail, hop: message },
    ];
    const services = isNote(note, 'wroteRules') ? note.services : [];
    const service = services.map((name) => subjectNamed('Service', name)).find((each) => touched.has(keyOf(each)));
    const server = servers.get(row.to);
    if (service) return fact('rules', service, '', server ? hop(server, actor, 'isChanged', service) : undefined);
    const { pod: podName, how } = isNote(note, 'containerEnded') ? note : {};
    const pod = subjectNamed('Pod', podName ?? '');
    const isAfterExec = row.at - (execs.get(keyOf(pod)) ?? Number.NEGATIVE_INFINITY) <= longestExecLinkUs;
    if (how !== undefined && (touched.has(keyOf(pod)) || isAfterExec || caused.has(row.seq))) {
      const object = objectNamed(state, `pod/${podName}`);
      // The end of a deleted pod's container is no news, and that of a component has its own fact.
      if (isDeleted(object) || text(controllerOf(object), 'kind') === 'Node') return [];
      touch(pod);
      return fact('ended', pod, how);
    }
    if (!isOnMachines) return [];
    if (isAboutNewLeader(note)) {
      touched.add(actor);
      return fact('leader', programSubject(actor));
    }
    const [, backend, health] = /^lb: (\S+) is (up|down)$/.exec(noteText(note)) ?? [];
    return backend ? fact('balanced', { kind: '', namespace: '', name: backend }, health) : [];
  };

  /** The parts of the components' processes, because a process that has ended is not in the state any more. */
  const parts = new Map<string, string>();
  const factsOfProcess = (row: QueueRow, state: KernelState): Fact[] => {
    const { event } = row;
    if (!isOnMachines || (event.type !== 'SPAWNED' && event.type !== 'EXITED')) return [];
    const id = text(event, 'process');
    const actor = parts.get(id) ?? partOf(id, state);
    const subject = programSubject(actor);
    if (!components.test(subject.name)) return [];
    touched.add(actor);
    return [
      { kind: event.type === 'EXITED' ? 'programEnded' : 'programStarted', atUs: row.at, subject, actor, detail: '' },
    ];
  };

  const factsOfRefusal = (row: QueueRow, state: KernelState): Fact[] => {
    const { event } = row;
    if (!isEvent(event, 'REPLY') || nameOf(row.to, state) !== 'you') return [];
    const request = userRequests.get(event.call);
    const status = integer(event.body, 'status');
    if (!request || (event.ok && status < 400)) return [];
    const sent = hopOf(request, state, new Map());
    const [kind = '', name = ''] = sent?.object.split(' ') ?? [];
    const subject = subjectNamed(kind, name);
    const actor = partOf(request.to, state);
    const verb = text(request.event, 'body', 'path').endsWith('/eviction') ? 'evict' : sent?.act;
    const asked = verb === 'create' || verb === 'delete' || verb === 'evict' ? verb : 'change';
    const detail = event.ok ? text(event.body, 'body', 'message') || String(status) : event.error;
    const answer = hop(actor, 'laptop', 'refuse', subject);
    return [
      { kind: 'asked', atUs: request.at, subject, actor: 'laptop', detail: asked, hop: sent },
      { kind: event.ok ? 'refused' : 'unanswered', atUs: row.at, subject, actor, detail, hop: answer },
    ];
  };

  return ({ row, notes }, state) => {
    if (parts.size === 0) for (const { id } of state.processes.values()) parts.set(id, partOf(id, state));
    const causeAt = row.cause === 0 ? row.at : caused.get(row.cause);
    if (causeAt !== undefined && row.at - causeAt <= longestLinkUs) caused.set(row.seq, row.at);
    if (row.event.type === 'STREAM' && state.processes.get(row.from)?.program === 'kube-apiserver')
      servers.set(row.to, partOf(row.from, state));
    if (isEvent(row.event, 'REQUEST') && isWriteRequest(row) && isOfUser(row, state))
      userRequests.set(row.event.call, row);
    const [, namespace, name] = (row.event.type === 'REQUEST' && execPath.exec(text(row.event, 'body', 'path'))) || [];
    if (namespace && name && isOfUser(row, state)) execs.set(keyOf({ kind: 'Pod', namespace, name }), row.at);
    const write = readWrite(row, state);
    return [
      ...(write ? factsOfWrite(write, state) : []),
      ...notes.flatMap((note) => factsOfNote(note, row, state)),
      ...factsOfProcess(row, state),
      ...factsOfRefusal(row, state),
    ];
  };
}

/** The same for a request in the input log and in the trace. */
export function requestKey(request: unknown): string {
  return JSON.stringify([at(request, 'method'), at(request, 'path'), at(request, 'body')]);
}

/** An object without an owner stands for itself. */
function ownerOf({ subject, before, after }: Write): Subject {
  const owner = controllerOf(after ?? before);
  return owner === undefined ? subject : { ...subject, kind: text(owner, 'kind'), name: text(owner, 'name') };
}

function verbOf({ request, before, after }: Write): Verb {
  if (before === undefined) return 'create';
  if (text(request.event, 'body', 'path').endsWith('/eviction')) return 'evict';
  if (isDeleted(after)) return 'delete';
  const differs = (field: string) => at(before, 'spec', field) !== at(after, 'spec', field);
  if (differs('unschedulable')) return at(after, 'spec', 'unschedulable') === true ? 'cordon' : 'uncordon';
  return differs('replicas') ? 'scale' : 'change';
}

function hop(from: string, to: string, act: HopAct, { kind, namespace, name }: Subject): Hop {
  return {
    from,
    to,
    act,
    object: `${kind} ${namespace === '' || namespace === 'default' ? '' : `${namespace}/`}${name}`,
  };
}

function keyOf({ kind, namespace, name }: Subject): string {
  return `${kind} ${namespace} ${name}`;
}

/** @param path  `default/web`, or only a name */
function subjectNamed(kind: string, path: string): Subject {
  const slash = path.indexOf('/');
  return { kind, namespace: path.slice(0, Math.max(0, slash)), name: path.slice(slash + 1) };
}

function programSubject(part: string): Subject {
  return { kind: '', namespace: '', name: part.slice(part.indexOf('/') + 1) };
}
