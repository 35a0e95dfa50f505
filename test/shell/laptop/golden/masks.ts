/**
 * Masks for values that differ between any two runs of the same commands, even on one cluster: random names, UIDs, times, addresses, versions.
 * They are applied to both outputs.
 */
const LETTERS = 'bcdfghjklmnpqrstvwxz2456789';
const MASKS: readonly (readonly [RegExp, string])[] = [
  [/\b[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}\b/g, 'UID'],
  [/\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z/g, 'TIME'],
  [/\b\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(\.\d+)? \+0000 UTC/g, 'TIME'],
  [/\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun), \d\d \w{3} \d{4} \d\d:\d\d:\d\d (\+0000|GMT)/g, 'TIME'],
  [/\b\w{3} \w{3} [ \d]\d \d\d:\d\d:\d\d \d{4}\b/g, 'TIME'],
  // helm's encoded release, and its time.
  [/(^ *release: )\S+|(modifiedAt: )"\d+"/gm, '$1$2PACKED'],
  [/\b[EWI]\d{4} \d\d:\d\d:\d\d\.\d+ +\d+ /g, 'LOGGED '],
  [/(resourceVersion"?: ?)"\d+"/g, '$1"VERSION"'],
  [/(?<="v":"meta.k8s.io\/v1","rv":)\d+/g, 'VERSION'],
  [/(too old resource version: \d+ \()\d+/g, '$1VERSION'],
  // The recordings contain no certificates.
  [/-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g, '<PEM certificate>'],
  [/(current: |record \()\d+/g, '$1VERSION'],
  [/\b(10\.(96(?!\.0\.(0|1|10)\b)|97|98|99|1[01]\d|244)\.\d+|192\.168\.5\d)\.\d+\b/g, 'ADDRESS'],
  [/\b(kube-api-access)-[a-z0-9]{5}\b/g, '$1-DRAWN'],
  // Pod template hashes and the five random characters of generated names.
  [new RegExp(`-[${LETTERS}]{8,10}(-[${LETTERS}]{5})?\\b`, 'g'), '-DRAWN'],
  [new RegExp(`\\b([a-z0-9]+)-[${LETTERS}]{5}\\b`, 'g'), '$1-DRAWN'],
  [/(pod-template-hash|controller-revision-hash)(=|: )[\w-]+/g, '$1$2DRAWN'],
  [/\.18[0-9a-f]{14}\b/g, '.DRAWN'],
  [/(?<=^|\s|\()(\d+[dhms]){1,2}(?=\s|\)|$)/gm, 'AGE'],
  [/\b\d+ \(AGE ago\)/g, 'N (AGE ago)'],
  [/\b(node|cp|zone)-\d\b/g, '$1-N'],
  [/"kid":"[\w-]+"/g, '"kid":"KEY"'],
  [/(\?hash=)[0-9A-F]{128}/g, '$1HASH'],
  [/X509SHA256=[0-9a-f]{64}/g, 'X509SHA256=HASH'],
  [/^(audit-id|x-kubernetes-pf-flowschema-uid|x-kubernetes-pf-prioritylevel-uid|content-length): .*\n/gm, ''],
  // The status alternates between these two, depending on the time.
  [/ErrImagePull|ImagePullBackOff/g, 'NO_IMAGE'],
  [/(?<=^crash +0\/1 +)(Error|CrashLoopBackOff)/gm, 'CRASHING'],
  [/(containerd:\/\/|sha256:)[0-9a-f]{64}/g, '$1HASH'],
];

/**
 * Output about containers and the progress of rollouts. The recorded nodes had a fake kubelet, which reported containers as running at once and
 * never pulled images.
 */
const PRETENDED = [
  /^.*\b(Normal|Warning) +(Pulling|Pulled|Created|Started|Killing|BackOff|Unhealthy|Failed) .*\n/gm,
  /^Waiting for .*\n/gm,
  /^( *)"containerStatuses": \[\n[\s\S]*?^\1\],?\n/gm,
  /^( *)containerStatuses:\n(\1[- ] .*\n)+/gm,
  /"containerStatuses":\[.*?\](?=,"qosClass")/g,
  // It did not report the resources of the pod as a whole.
  /(?<="qosClass": "BestEffort"),\n *"resources": \{\}|(?<=qosClass: BestEffort\n) *resources: \{\}\n/g,
  /^ *"?f:resources"?: \{\},?\n(?= *"?f:startTime)/gm,
  /^ *(Container|Image) ID: .*\n/gm,
  /"observedGeneration": ?\d+,(?=\s*"(phase|status)")/g,
  // curl reports this only sometimes, depending on when the reader closes the pipe.
  /^curl: \(23\) .*\n/gm,
];

/**
 * The recording used kubectl 1.35 on a host named `vm`, and a fork of the control plane that has one more controller and whose readiness
 * does not depend on etcd.
 */
const OTHERWISE: readonly (readonly [RegExp, string])[] = [
  [/"clientVersion": \{[^}]*\}|^(Client|Kustomize) Version: .*$|"kustomizeVersion": ".*"/gm, 'CLIENT'],
  // Lines that `describe` has gained since; test/sim/k8s/kubectl/describe.test.ts checks them.
  [/^Suspend: (.*\n)(Time Zone: .*\n)?/gm, 'SUSPEND $1'],
  [/^(Service Name|Pod Management Policy| +MaxUnavailable): .*\n/gm, ''],
  [/^Persistent Volume Claim Retention Policy:\n( .*\n)+/gm, ''],
  [/\bv1\.3[67]\.\d\b|(?<=[mM]inor": ")3\d/g, 'RELEASE'],
  [/"gitCommit": "[^"]*"/g, '"gitCommit": "COMMIT"'],
  [/^.*\bservice-ca-cert-publisher .*\n/gm, ''],
  [/^ *"\/readyz\/etcd(-readiness)?",\n/gm, ''],
  [/\b(vm|cp-1)_(?=[0-9a-f]{8}-)/g, 'HOST '],
  [/apiserver-[a-z2-7]{26}_?/g, 'apiserver-ID '],
];

/** The lines about four kinds and their roles, which the recording of 1.36 lacks. */
const NEWER_KINDS =
  /^[^{\n]*(cluster-?trust-?bundle|podcertificaterequest|devicetaintrule|storagemigration|storage-version-migrator).*\n/gm;

export function mask(whole: string): string {
  const text = whole.replace(NEWER_KINDS, '');
  const told = PRETENDED.reduce((so, pattern) => so.replace(pattern, ''), text);
  const masked = [...OTHERWISE, ...MASKS].reduce((so, [pattern, word]) => so.replace(pattern, word), told);
  if (masked === text) return text;
  // Column widths depend on the masked values.
  return writersSorted(masked)
    .replace(/"continue": "([^"]+)"/g, (_, token: string) => `"continue": ${atob(token).replace(/"rv":\d+/, '"rv":N')}`)
    .replace(/(?<=\S) {2,}(?=\S)/g, '  ')
    .replace(/-{3,}/g, '---')
    .replace(/ +$/gm, '');
}

/** Sorts managedFields entries. Their order depends on the second in which each manager wrote, which varies between runs. */
function writersSorted(text: string): string {
  return text
    .replace(/^( *)managedFields:\n((?:\1[- ] .*\n)+)/gm, (_, indent: string, items: string) => {
      const writers = items.split(new RegExp(`^(?=${indent}- )`, 'm'));
      return `${indent}managedFields:\n${writers.sort().join('')}`;
    })
    .replace(/^( *)"managedFields": \[\n([\s\S]*?)^\1\]/gm, (_, indent: string, items: string) => {
      const writers = items.split(new RegExp(`^${indent}  \\},?\n`, 'm'));
      return `${indent}"managedFields": [\n${writers.sort().join('')}${indent}]`;
    })
    .replace(/(?<="managedFields":)\[.*?\](?=\})/g, (list) =>
      list
        .split(/(?<=\}),(?=\{"manager")/)
        .sort()
        .join(),
    );
}
