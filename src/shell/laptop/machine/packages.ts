/** The packages of a node. Those of Kubernetes come from one repository for each minor version. */

import { packagesOf } from '../../../sim/cluster/bootstrap/node-files.ts';
import { REPOSITORY_LIST, SIGNING_KEY } from '../../../sim/cluster/bootstrap/package-repository.ts';
import { PACKAGE_LIST } from '../../../sim/lib/linux/packages.ts';
import { KUBERNETES_VERSION, minorOf, versionsOf } from '../../../sim/lib/versions/releases.ts';
import { readText } from '../../../sim/sh/files.ts';
import type { ShellRun } from '../../../sim/sh/task.ts';
import type { PackageDatabase } from '../../../sim/sh/tools/system/package-database.ts';
import { DEBIAN_PACKAGES } from '../../../sim/sh/tools/system/packages.ts';

/** What `apt-get update` has downloaded: the minor version of the repository. */
const LISTS = '/var/lib/apt/lists/pkgs.k8s.io_core_stable_deb_Packages';
const MIRROR = 'https://prod-cdn.packages.k8s.io/repositories/isv:/kubernetes:/core:/stable:';
const KUBERNETES = ['kubeadm', 'kubectl', 'kubelet'];
const KILOBYTES: Readonly<Record<string, number>> = {
  kubeadm: 12_600,
  kubectl: 11_600,
  kubelet: 13_000,
  'cri-tools': 16_400,
};

/** Other packages that installation guides name; every machine has them. */
const OTHERS = Object.entries({
  'apparmor-utils': '4.1.0-1', 'apt-transport-https': '3.0.3', 'apt-utils': '3.0.3', 'bash-completion': '1:2.16.0-7', conntrack: '1:1.4.8-2',
  gpg: '2.4.7-21', ipset: '7.22-1', kmod: '34.2-2', 'nfs-common': '1:2.8.3-1', 'nfs-kernel-server': '1:2.8.3-1', 'open-iscsi': '2.1.11-1',
  ...Object.fromEntries(['ca-certificates', 'curl', 'dnsutils', 'gnupg', 'jq', 'socat', 'vim', 'wget'].map((name) => [name, DEBIAN_PACKAGES.get(name)?.version ?? ''])),
}).map(([name, version]) => ({ name, version, isHeld: false })); // biome-ignore format: a table reads best as running text

const PRESENT = [...packagesOf(KUBERNETES_VERSION), ...OTHERS];

export const NODE_PACKAGES: PackageDatabase = {
  downloadUs: 0,
  present: () => PRESENT,
  offers(run, name) {
    if (!PRESENT.some((each) => each.name === name)) return undefined;
    const minor = knownMinor(run);
    if (minor === undefined) return [];
    const versions = KUBERNETES.includes(name)
      ? versionsOf(minor).map((version) => `${version.slice(1)}-1.1`)
      : packagesOf(`v1.${minor}.0`).flatMap((each) => (each.name === name ? each.version : []));
    const label = `isv:kubernetes:core:stable:v1.${minor}:pkgs.k8s.io`;
    return versions.map((version) => ({
      name,
      version,
      kilobytes: KILOBYTES[name] ?? 10_000,
      source: sourceOf(minor),
      label,
    }));
  },
  indexes(run) {
    const debian = { name: 'http://deb.debian.org/debian trixie InRelease', kilobytes: undefined };
    const minor = repositoryOf(run);
    if (minor === undefined) return [debian];
    if (versionsOf(minor).length === 0) return `packages of Kubernetes 1.${minor}`;
    const index = { name: `${MIRROR}/v1.${minor}/deb  InRelease`, kilobytes: undefined };
    if (isSigned(run)) return [debian, knownMinor(run) === minor ? index : { ...index, kilobytes: 12 }];
    return [debian, { ...index, unsigned: { key: '234654DA9A296436', repository: `${sourceOf(minor)} InRelease` } }];
  },
  saveIndexes: (run) => run.io.writeFile(LISTS, `${repositoryOf(run) ?? ''}\n`),
  saveStatus: (run, text) => run.io.writeFile(PACKAGE_LIST, text),
  startCommand: (name) => (name === 'nfs-kernel-server' ? ['systemctl', 'enable', '--now', 'nfs-server'] : undefined),
};

/** The repository has no suite, so apt prints an empty word after its address. */
const sourceOf = (minor: number) => `https://pkgs.k8s.io/core:/stable:/v1.${minor}/deb `;

/** Minor version of the repository in apt's sources. */
function repositoryOf(run: ShellRun): number | undefined {
  const text = readText(run, REPOSITORY_LIST);
  const minor = /^\s*deb .*stable:\/v1\.(\d+)\//m.exec(text ?? '')?.[1];
  return text === undefined ? minorOf(KUBERNETES_VERSION) : minor === undefined ? undefined : Number(minor);
}

/** Minor version whose packages apt knows since the last update. */
function knownMinor(run: ShellRun): number | undefined {
  const text = readText(run, LISTS);
  return text === undefined ? repositoryOf(run) : Number(text) || undefined;
}

/** Whether the key file that apt's sources name contains the key of the repository. */
function isSigned(run: ShellRun): boolean {
  const list = readText(run, REPOSITORY_LIST);
  const path = /signed-by=([^\s\]]+)/.exec(list ?? '')?.[1];
  return list === undefined || (path !== undefined && readText(run, path) === SIGNING_KEY);
}
