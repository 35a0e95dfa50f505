/** The packages of a Debian machine, as /var/lib/dpkg/status lists them. */
import { KUBERNETES_VERSION } from '../versions/releases.ts';

export const PACKAGE_LIST = '/var/lib/dpkg/status';

export interface InstalledPackage {
  readonly name: string;
  /** As Debian writes it: `2.2.1-1`. */
  readonly version: string;
  readonly isHeld: boolean;
}

export function readPackageList(text: string): InstalledPackage[] {
  return text.split('\n\n').flatMap((paragraph) => {
    const lines = paragraph.split('\n');
    const field = (name: string) => lines.find((line) => line.startsWith(`${name}: `))?.slice(name.length + 2) ?? '';
    const name = field('Package');
    return name === '' ? [] : [{ name, version: field('Version'), isHeld: field('Status').startsWith('hold') }];
  });
}

export function writePackageList(packages: readonly InstalledPackage[]): string {
  return [...packages]
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ name, version, isHeld }) => {
      const status = `Package: ${name}\nStatus: ${isHeld ? 'hold' : 'install'} ok installed\n`;
      return `${status}${version === '' ? '' : `Version: ${version}\n`}\n`;
    })
    .join('');
}

/** @returns the version of a program of Kubernetes, as `vX.Y.Z`; the newest if the list does not say, as on the laptop */
export function installedVersion(read: (path: string) => string | undefined, name: string): string {
  const text = read(PACKAGE_LIST);
  const found = text === undefined ? undefined : readPackageList(text).find((each) => each.name === name)?.version;
  return found === undefined || found === '' ? KUBERNETES_VERSION : `v${found.replace(/-.*/, '')}`;
}
