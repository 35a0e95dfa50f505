import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import { counted } from '../../../../sim/lib/language.ts';
import { shorten } from '../../words/shorten.ts';
import type { EvidenceKinds } from './kinds.ts';

export const unless = (list: string, text: string) => (list === '' ? '' : text);

export const evidenceEnglish: Sentences<EvidenceKinds> = {
  lastSaid: ({ error }) => `Last log line: ${error}`,
  noVerdict: ({ subject }) => `No verdict on ${subject}: why cannot tell whether it does what you intend.`,
  notExamined: 'not judged: what ConfigMaps, Secrets, roles and custom resources say',
  diskFills: ({ subject, directory, percent }) => `No fault yet, but ${directory} on ${subject} is ${percent} % full.`,
  oddIn: ({ subject, fact }) => `${subject}: ${fact}`,
  hasCondition: ({ condition }) => `Condition: ${shorten(condition)}`,
  fieldAtFault: ({ container, field }) => `Container ${container} is held up by ${field}.`,
  lastWarning: ({ error }) => `Last warning: ${error}`,
  hasStatus: ({ status }) => `Its status: ${shorten(status)}`,
  hasKeys: ({ keys }) => `Its keys: ${keys}.`,
  usedBy: ({ users }) => (users === '' ? 'No workload, Ingress, claim or binding names it.' : `Named by ${users}.`),
  notIssued: ({ subject, signer }) => `${subject} is approved, but ${signer} has issued no certificate.`,
  isRefused: ({ subject, address }) => `${subject} calls ${address}, and is refused.`,
  fileFrom: ({ path, source }) => `${path} is a file from ${source}.`,
  scriptBegins: ({ path, source, line }) =>
    `${path} from ${source} exists; its first line names the interpreter: ${line}`,
  directoryHolds: ({ path, source, node, names }) =>
    `${path} is a directory from ${source}; ${unless(node, `on ${node} `)}it ${names === '' ? 'is empty' : `holds ${names}`}.`,
  otherNodeHas: ({ subject, path, names }) => `Each node has its own ${path}; that of ${subject} has ${names}.`,
  nodesWith: ({ path, node, others }) =>
    `The pod is on ${node}; ${path} ${others === '' ? 'is on no node' : `exists on ${others}`}.`,
  alsoMounts: ({ container, path }) => `Container ${container} mounts the same volume at ${path}.`,
  hiddenByMount: ({ container, volume, mountPath, file }) =>
    `Container ${container} mounts the volume ${volume} at ${mountPath}, which hides the image's ${file}. Mount single files with subPath, or use another mountPath.`,
  emptySubPath: ({ path, subPath, source, keys }) =>
    `${path} is an empty directory: its subPath ${subPath} was not in the volume of ${source}${unless(keys, `, which has ${keys}`)}.`,
  inNoVolume: ({ path, container, mounts, unused }) =>
    `${path} is in no volume; container ${container} mounts ${mounts || 'none of its own'}${unless(unused, `, and not the volume ${unused}`)}.`,
  readOnlyMount: ({ path, source, isAlways }) =>
    `${path} is mounted read-only from ${source}${isAlways ? ', as ConfigMaps and Secrets always are' : ''}.`,
  notRunnable: ({ path, source, mode, hasKeys }) =>
    `${path} from ${source} has the mode ${mode}, so nobody may run it.${hasKeys ? " The volume's defaultMode sets that." : ''}`,
  modeAndOwner: ({ path, source, mode, owner }) =>
    `${path} from ${source} has the mode ${mode} and the owner ${owner}.`,
  groupIgnored: ({ subject }) => `fsGroup has not changed the group of this directory of ${subject}.`,
  runsAs: ({ container, user, groups, isAsked }) =>
    `Container ${container} runs as user ${user} (${isAsked ? 'runAsUser' : 'USER of its image'}), with the groups ${groups}.`,
  setBy: ({ name, value, holder, hasBreak }) =>
    `${name}${unless(value, `=${shorten(value)}`)} comes from ${holder}${hasBreak ? ', and ends with a line break' : ''}.`,
  setByImage: ({ name, value, image }) => `${name}=${value} comes from the image ${image}.`,
  setByKubelet: ({ name, value, service }) => `The kubelet sets ${name}=${value} for ${service} (enableServiceLinks).`,
  notSet: ({ container, names, others }) =>
    `Container ${container} gets no variable ${names}${unless(others, `; it gets ${others}`)}.`,
  newerService: ({ container, service, name }) =>
    `Container ${container} started before ${service} existed, so it has no ${name}. A new container gets it.`,
  unexpanded: ({ reference, place }) =>
    `${reference} in ${place} stays as it is. The kubelet replaces only $(NAME), and only with a variable that is defined before.`,
  probeRuns: ({ probe, commandLine }) => `The ${probe} runs: ${shorten(commandLine)}`,
  probeCalls: ({ probe, call, port, declared }) =>
    `The ${probe} tries ${call} on port ${port}${unless(declared, `; the container declares ${declared}`)}.`,
  probeHost: ({ probe, host, node }) =>
    `The ${probe} has host: ${host}, so the kubelet calls that from ${node}, outside the pod. Without host it calls the pod's IP.`,
  probePort: ({ probe, port, ports }) =>
    `The ${probe} calls port ${port}; the pod listens ${ports === '' ? 'on no port' : `only on ${ports}`}.`,
  probePortName: ({ probe, name, names }) =>
    `The ${probe} calls the port named ${name}; the container names ${names || 'no port'}.`,
  probeWaits: ({ probe, seconds }) => `The ${probe} waits ${seconds} s for an answer (timeoutSeconds).`,
  probeAllows: ({ probe, seconds }) =>
    `The ${probe} must pass within about ${seconds} s of the start (initialDelaySeconds + failureThreshold × periodSeconds).`,
  runsCommand: ({ container, line, entrypoint }) =>
    `Container ${container} runs ${shorten(line)}${unless(entrypoint, `; its command replaces the image's ${entrypoint}`)}.`,
  onlyArgument: ({ sign }) => `There “${sign}” is only an argument. A shell reads it: [sh, -c, "the whole line"].`,
  restartsAlways: 'That ends without an error, and restartPolicy: Always starts it again.',
  hookRuns: ({ container, hook }) => `The postStart hook of container ${container} has failed: ${shorten(hook)}`,
  portHeld: ({ port, holder }) => `${holder} listens on port ${port} already, at the same IP address.`,
  portNames: ({ subject, names }) =>
    `${subject} gives ${names === '' ? 'none of its ports a name' : `its ports the names ${names}`}.`,
  logsAreGone:
    'With restartPolicy: OnFailure its pod was deleted, and the log with it. restartPolicy: Never keeps both.',
  memoryLimit: ({ container, limit }) => `Container ${container} has a memory limit of ${limit}.`,
  filesInMemory: ({ used, places }) =>
    `Files in memory (${places}) take ${used} and count against that limit. A restart does not free them; deleting the pod does.`,
  lastLineOf: ({ subject, error }) => `Last log line of ${subject}: ${error}`,
  schedulersRun: ({ names }) => `The schedulers that run: ${names || 'none'}.`,
  pointsNowhere: ({ field, target, namespace, isOptional, others }) =>
    `There is no ${target} (${field}${isOptional ? ', optional' : ''})${unless(namespace, ` in the namespace ${namespace}`)}${unless(others, `, only ${others}`)}.`,
  namesake: ({ field, target, namespace, other, elsewhere }) =>
    `The field ${field} names ${target}${unless(namespace, ` in the namespace ${namespace}`)}; there is only ${other}${unless(elsewhere, ` in ${elsewhere}`)}.`,
  noDefaultClass: ({ classes }) =>
    classes === '' ? 'The cluster has no StorageClass.' : `None of the StorageClasses is the default: ${classes}.`,
  noKey: ({ subject, key, keys }) => `${subject} has no key ${key}${unless(keys, `, but ${keys}`)}.`,
  noPullSecrets: ({ secrets }) => `The pod has no imagePullSecrets, so it does not use ${secrets}.`,
  pullSecret: ({ subject, type, registries }) =>
    `${subject} has the type ${type}${unless(registries, `, and a login for ${registries}`)}.`,
  selects: ({ selector, chosen }) => `It selects ${chosen || 'nothing'}${unless(selector, ` (${selector})`)}.`,
  matchesElsewhere: ({ subject, namespace }) => `${subject} has these labels, but is in the namespace ${namespace}.`,
  nearestLabels: ({ subject, wanted, labels }) =>
    `${subject} comes nearest: it does not match ${wanted}${unless(labels, `, and has ${labels}`)}.`,
  nobodyHas: ({ objectKind, label }) => `No ${objectKind} matches ${label}.`,
  taintStops: ({ subject, taint, tolerations }) =>
    `${subject} has the taint ${taint}; the pod ${tolerations === '' ? 'has no toleration for it' : `tolerates ${tolerations}`}.`,
  mostRoom: ({ resource, wanted, node, free, all }) =>
    `The pod requests ${wanted} of ${resource}; ${node} has the most left: ${free} of ${all}.`,
  cannotPreempt: ({ node, priority }) =>
    `This pod of a DaemonSet can run only on ${node}, and its priority (${priority}) preempts no pod there. A higher priorityClassName, such as system-node-critical, makes room; the preempted pods then need another node.`,
  neighbours: ({ field, selector, places, nodes }) =>
    `Its ${field} is about pods with ${selector}; ${places === '' ? 'no node has one' : `they are on ${places}`} (usable nodes: ${nodes}).`,
  oneWord: ({ word }) => `“${shorten(word)}” is passed as one word. Give each argument its own list item.`,
  onlyFirstWord: ({ script }) =>
    `With -c the shell runs only “${shorten(script)}”. Put the whole script into that one list item.`,
  unexpandedInProbe: ({ reference, probe }) =>
    `${reference} in the ${probe} does not get its value. A probe has no shell, and replaces only $(NAME) with a literal value from env.`,
  lacksProgram: ({ image, program }) => `The container (image ${image}) has no ${program} in its PATH.`,
  lineOfFile: ({ source, path, number, line }) => `Line ${number} of ${path}, from ${source}: ${shorten(line)}`,
  dropsCapabilities: ({ container, dropped, added }) =>
    `Container ${container} drops the capabilities ${dropped}${unless(added, `, except ${added}`)}, which limits even root.`,
  notPrivileged: ({ container }) =>
    `Container ${container} is not privileged, so /proc/sys and /sys are read-only in it.`,
  onlyRootChowns: 'Only root may give a file to another owner.',
  initServes: ({ container, ports }) =>
    `Init container ${container} listens on ${ports}, but must exit before the next one starts. A sidecar needs restartPolicy: Always.`,
  heldBack: ({ setting, pods }) =>
    `Its updateStrategy has ${setting}, so ${counted(pods, 'pod keeps', 'pods keep')} an earlier template.`,
  notRunYet: ({ schedule, zone }) => `It has not run on schedule yet: “${schedule}”, in the time zone ${zone}.`,
  leavesOut: ({ nodes }) => `It starts no pod on ${nodes}.`,
  usesOfRequest: ({ subject, resource, used, percent, goal }) =>
    `A pod of ${subject} uses ${used} of ${resource} on average: ${percent} % of its request. The target is ${goal} %.`,
  usesAmount: ({ subject, resource, used, goal }) =>
    `A pod of ${subject} uses ${used} of ${resource} on average. The target is ${goal}.`,
  needsReplicas: ({ replicas }) =>
    `The pods share their requests, so a higher maxReplicas helps: this load needs at least ${replicas} pods.`,
  morePodsUseless: ({ resource, isRequest, enough }) => {
    const reason =
      resource === 'cpu'
        ? 'these pods use that CPU without serving requests'
        : 'more pods do not lower the memory that each one holds';
    return `A higher maxReplicas does not help: ${reason}. The ${isRequest ? 'request' : 'target'} is too low for that use; raise it to ${enough} or more.`;
  },
  scalesBetween: ({ replicas, min, max }) => `Replicas: ${replicas} (minReplicas: ${min}, maxReplicas: ${max}).`,
  waitsToScaleDown: 'It scales down only after its stabilization window (5 minutes by default).',
  surgesFirst: 'The rolling update adds a pod before it removes one (maxSurge), and the quota has no room for both.',
  initCounts: ({ container }) => `${container} is an init container, and the quota applies to those too.`,
  defaultLimit: ({ subject, container, resource, limit }) =>
    `Container ${container} sets no ${resource} limit, so ${subject} gives it ${limit}.`,
  milliBytes: 'The suffix m means thousandths of a byte; mebibytes are Mi.',
  requestsLimit: ({ container, resource, limit }) =>
    `Container ${container} sets no ${resource} request, so it requests its limit: ${limit}.`,
  podLimit: ({ subject, pods }) => `${subject} takes at most ${pods} pods (the kubelet's maxPods), and is full.`,
  fileAsVariable: ({ subject, key, name }) =>
    `${name} is only a line in the key ${key} of ${subject}. Each variable needs a key of its own (--from-env-file).`,
  notShared: ({ container, volume, path }) =>
    `Container ${container} uses ${path} too, but does not mount the volume ${volume}, so it has files of its own there.`,
  windowsLines: 'The \\r is part of a Windows line ending (CRLF). Save the script with LF.',
  afterEntrypoint: ({ entrypoint }) =>
    `Its args are appended to the image's entrypoint ${entrypoint}. Only command replaces that.`,
};
