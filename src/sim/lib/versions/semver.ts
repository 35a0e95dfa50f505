/**
 * Versions as helm reads them: `1.2.3-rc.1+build`, and also `v1.2`.
 * @source github.com/Masterminds/semver/v3 version.go
 */
import { hasLeadingZero, type Ordered, parseUint } from './order.ts';

export interface Version extends Ordered {
  readonly numbers: readonly [major: bigint, minor: bigint, patch: bigint];
  readonly metadata: string;
  readonly text: string;
}

const VERSION =
  /^v?(\d+)(?:\.(\d+))?(?:\.(\d+))?(?:-([\dA-Za-z-]+(?:\.[\dA-Za-z-]+)*))?(?:\+([\dA-Za-z-]+(?:\.[\dA-Za-z-]+)*))?$/;

/** @throws Error with the library's message */
export function parseVersion(text: string): Version {
  const found = VERSION.exec(text);
  if (found === null) throw new Error('invalid semantic version');
  const [, major = '0', minor = '0', patch = '0', prerelease = '', metadata = ''] = found;
  const numbers = [segmentOf(major), segmentOf(minor), segmentOf(patch)] as const;
  if (prerelease.split('.').some(hasLeadingZero)) throw new Error('version segment starts with 0');
  return { numbers, prerelease, metadata, text };
}

function segmentOf(text: string): bigint {
  const number = parseUint(text);
  if (typeof number === 'string') throw new Error(`error parsing version segment: ${number}`);
  return number;
}

/** @returns undefined if the text is no version */
export function validVersion(text: string): Version | undefined {
  try {
    return parseVersion(text);
  } catch {
    return undefined;
  }
}

/** Whether it has three numbers, no `v` and no leading zeros. */
export function isStrictVersion(text: string): boolean {
  const version = validVersion(text);
  return version !== undefined && versionText(version) === text;
}

export function versionText({ numbers, prerelease, metadata }: Version): string {
  return numbers.join('.') + (prerelease && `-${prerelease}`) + (metadata && `+${metadata}`);
}
