/**
 * Versions as kubeadm and helm's `--kube-version` read them.
 * @source staging/src/k8s.io/apimachinery/pkg/util/version/version.go
 */
import { goQuote } from '../go-quote.ts';
import { compareVersions, hasLeadingZero, type Ordered, parseUint } from './order.ts';

const EXTRA = /^(?:-([\dA-Za-z-]+(?:\.[\dA-Za-z-]+)*))?(?:\+[\dA-Za-z-]+(?:\.[\dA-Za-z-]+)*)?\s*$/;

/**
 * A `semantic` version has three numbers. A `generic` one has two or more, and what follows them is ignored.
 * @returns the version, or the library's error
 */
export function parseKubernetesVersion(text: string, grammar: 'semantic' | 'generic'): Ordered | string {
  const quoted = goQuote(text);
  const zeroPrefixed = (part: string) => `illegal zero-prefixed version component ${goQuote(part)} in ${quoted}`;
  const [, written, extra = ''] = /^\s*v?(\d+(?:\.\d+)*)(.*)$/s.exec(text) ?? [];
  if (written === undefined || extra.includes('\n')) return `could not parse ${quoted} as version`;
  const isSemantic = grammar === 'semantic';
  const parts = written.split('.');
  if (isSemantic ? parts.length !== 3 : parts.length < 2) return `illegal version string ${quoted}`;
  const numbers: bigint[] = [];
  for (const part of parts) {
    if ((isSemantic || numbers.length === 0) && hasLeadingZero(part)) return zeroPrefixed(part);
    const number = parseUint(part);
    if (typeof number === 'string')
      return `illegal non-numeric version component ${goQuote(part)} in ${quoted}: ${number}`;
    numbers.push(number);
  }
  if (!isSemantic) return { numbers, prerelease: '' };
  const found = EXTRA.exec(extra);
  if (found === null) return `could not parse pre-release/metadata (${extra}) in version ${quoted}`;
  const [, prerelease = ''] = found;
  const padded = prerelease.split('.').find(hasLeadingZero);
  return padded === undefined ? { numbers, prerelease } : zeroPrefixed(padded);
}

/** False if one of them is no semantic version. */
export function isOlder(version: string, other: string): boolean {
  const [a, b] = [parseKubernetesVersion(version, 'semantic'), parseKubernetesVersion(other, 'semantic')];
  return typeof a !== 'string' && typeof b !== 'string' && compareVersions(a, b) < 0;
}
