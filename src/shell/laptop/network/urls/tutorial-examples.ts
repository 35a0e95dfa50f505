/** The files below https://k8s.io/examples that the security tutorials of kubernetes.io use, with the same names and settings. */

import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { yamlOf } from '../../../../sim/lib/yaml/sorted-yaml.ts';
import { TASK_EXAMPLES } from './task-examples.ts';

type Fields = Readonly<Record<string, unknown>>;

/** @param container  its name, image, command and security context */
function pod(name: string, container: Fields, spec: Fields = {}, labels?: Fields): KubeObject {
  const metadata = { name, ...(labels && { labels }) };
  return { apiVersion: 'v1', kind: 'Pod', metadata, spec: { ...spec, containers: [container] } } as KubeObject;
}

const NO_ESCALATION = { allowPrivilegeEscalation: false };
const HOUR = ['sh', '-c', 'sleep 1h'];

function seccompPod(name: string, seccompProfile: Fields, text: string): KubeObject {
  const args = [`-text=${text}`];
  const container = { name: 'test-container', image: 'hashicorp/http-echo:1.0', args, securityContext: NO_ESCALATION };
  return pod(name, container, { securityContext: { seccompProfile } }, { app: name });
}

const localhost = (localhostProfile: string) => ({ type: 'Localhost', localhostProfile });

function groupsPod(policy?: string): KubeObject {
  const securityContext = {
    runAsUser: 1_000,
    runAsGroup: 3_000,
    supplementalGroups: [4_000],
    ...(policy && { supplementalGroupsPolicy: policy }),
  };
  const image = 'registry.k8s.io/e2e-test-images/agnhost:2.45';
  const container = { name: 'sec-ctx-demo', image, command: HOUR, securityContext: NO_ESCALATION };
  return pod('security-context-demo', container, { securityContext });
}

function helloPod(number: number, own?: Fields, spec?: Fields): KubeObject {
  const container = {
    name: number === 2 ? 'sec-ctx-demo-2' : `sec-ctx-${number}`,
    image: 'gcr.io/google-samples/hello-app:2.0',
    ...(own && { securityContext: own }),
  };
  return pod(`security-context-demo-${number}`, container, spec);
}

/** A namespace with a Pod Security level. */
function namespace(level: string, modes: readonly string[]): KubeObject {
  const labels = modes.flatMap((mode) => [
    [`pod-security.kubernetes.io/${mode}`, level],
    [`pod-security.kubernetes.io/${mode}-version`, 'latest'],
  ]);
  const metadata = { name: `my-${level}-namespace`, labels: Object.fromEntries(labels) as Record<string, string> };
  return { apiVersion: 'v1', kind: 'Namespace', metadata };
}

const WITH_VOLUME = pod(
  'security-context-demo',
  {
    name: 'sec-ctx-demo',
    image: 'busybox:1.28',
    command: HOUR,
    volumeMounts: [{ name: 'sec-ctx-vol', mountPath: '/data/demo' }],
    securityContext: NO_ESCALATION,
  },
  {
    securityContext: { runAsUser: 1_000, runAsGroup: 3_000, fsGroup: 2_000, supplementalGroups: [4_000] },
    volumes: [{ name: 'sec-ctx-vol', emptyDir: {} }],
  },
);

const HELLO_APPARMOR = pod(
  'hello-apparmor',
  { name: 'hello', image: 'busybox:1.28', command: ['sh', '-c', "echo 'Hello AppArmor!' && sleep 1h"] },
  { securityContext: { appArmorProfile: localhost('k8s-apparmor-example-deny-write') } },
);

/** System calls that http-echo needs. */
const ECHO_CALLS =
  'accept4 epoll_wait pselect6 futex madvise epoll_ctl getsockname setsockopt vfork mmap read write close arch_prctl sched_getaffinity munmap brk rt_sigaction rt_sigprocmask sigaltstack gettid clone bind socket openat readlinkat exit_group epoll_create1 listen rt_sigreturn sched_yield clock_gettime connect dup2 epoll_pwait execve exit fcntl getpid getuid ioctl mprotect nanosleep open poll recvfrom sendto set_tid_address setitimer writev'.split(
    ' ',
  );
const PROFILES: Readonly<Record<string, Fields>> = {
  audit: { defaultAction: 'SCMP_ACT_LOG' },
  violation: { defaultAction: 'SCMP_ACT_ERRNO' },
  'fine-grained': {
    defaultAction: 'SCMP_ACT_ERRNO',
    architectures: ['SCMP_ARCH_X86_64', 'SCMP_ARCH_X86', 'SCMP_ARCH_X32'],
    syscalls: [{ names: ECHO_CALLS, action: 'SCMP_ACT_ALLOW' }],
  },
};

const CALLS = 'just made some syscalls!';
const MANIFESTS: Readonly<Record<string, KubeObject>> = {
  'pods/security/hello-apparmor': HELLO_APPARMOR,
  'pods/security/seccomp/ga/default-pod': seccompPod(
    'default-pod',
    { type: 'RuntimeDefault' },
    'just made some more syscalls!',
  ),
  'pods/security/seccomp/ga/audit-pod': seccompPod('audit-pod', localhost('profiles/audit.json'), CALLS),
  'pods/security/seccomp/ga/violation-pod': seccompPod('violation-pod', localhost('profiles/violation.json'), CALLS),
  'pods/security/seccomp/ga/fine-pod': seccompPod('fine-pod', localhost('profiles/fine-grained.json'), CALLS),
  'pods/security/security-context': WITH_VOLUME,
  'pods/security/security-context-2': helloPod(
    2,
    { runAsUser: 2_000, ...NO_ESCALATION },
    { securityContext: { runAsUser: 1_000 } },
  ),
  'pods/security/security-context-3': helloPod(3),
  'pods/security/security-context-4': helloPod(4, { capabilities: { add: ['NET_ADMIN', 'SYS_TIME'] } }),
  'pods/security/security-context-5': groupsPod(),
  'pods/security/security-context-6': groupsPod('Strict'),
  'security/example-baseline-pod': pod('nginx', { image: 'nginx', name: 'nginx', ports: [{ containerPort: 80 }] }),
  'security/podsecurity-privileged': namespace('privileged', ['enforce']),
  'security/podsecurity-baseline': namespace('baseline', ['enforce', 'warn']),
  'security/podsecurity-restricted': namespace('restricted', ['enforce', 'warn']),
};

/** The file at a path below `examples/`; undefined if it is not built in. */
export function tutorialExample(path: string): string | undefined {
  const profile = /^pods\/security\/seccomp\/profiles\/([\w-]+)\.json$/.exec(path)?.[1] ?? '';
  if (Object.hasOwn(PROFILES, profile)) return `${JSON.stringify(PROFILES[profile], null, 4)}\n`;
  const name = path.replace(/\.yaml$/, '');
  if (name !== path && Object.hasOwn(TASK_EXAMPLES, name)) return TASK_EXAMPLES[name]?.map(yamlOf).join('---\n');
  return name !== path && Object.hasOwn(MANIFESTS, name) ? yamlOf(MANIFESTS[name]) : undefined;
}
