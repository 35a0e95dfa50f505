/**
 * What sprig's `semver` returns: a version with its methods.
 * @source github.com/Masterminds/semver/v3 version.go
 */
import { GoFunction, GoStruct, Int64, typeOf } from '../../../../../sim/lib/go-template/values.ts';
import { compareVersions } from '../../../../../sim/lib/versions/order.ts';
import { parseVersion, type Version, versionText } from '../../../../../sim/lib/versions/semver.ts';

const POINTER = '*semver.Version';

export function versionStruct(version: Version): GoStruct {
  const comparing = (result: (order: number) => unknown) =>
    new GoFunction('a', (other: unknown) => {
      if (!(other instanceof GoStruct) || other.type !== POINTER)
        throw new Error(`wrong type for value; expected ${POINTER}; got ${typeOf(other)}`);
      return result(compareVersions(version, parseVersion(other.text ?? '')));
    });
  const members = {
    ...valueMethods(version),
    Original: version.text,
    Compare: comparing(BigInt),
    Equal: comparing((order) => order === 0),
    LessThan: comparing((order) => order < 0),
    LessThanEqual: comparing((order) => order <= 0),
    GreaterThan: comparing((order) => order > 0),
    GreaterThanEqual: comparing((order) => order >= 0),
  };
  return new GoStruct(POINTER, members, { text: versionText(version) });
}

/** The methods that need no pointer. Only these exist on the versions that they return. */
function valueMethods(version: Version): Readonly<Record<string, unknown>> {
  const { numbers, prerelease, metadata } = version;
  const [major, minor, patch] = numbers;
  const changed = (change: Partial<Version>) => {
    const next = { ...version, ...change };
    return new GoStruct('semver.Version', valueMethods(next), { text: versionText(next) });
  };
  const release = (...next: Version['numbers']) =>
    new GoFunction('', () => changed({ numbers: next, prerelease: '', metadata: '' }));
  const setter = (field: 'prerelease' | 'metadata') =>
    new GoFunction('s', (text: string) => {
      for (const part of text === '' ? [] : text.split('.')) {
        if (!/^[\dA-Za-z-]+$/.test(part)) throw new Error(`invalid ${field} string`);
        // It throws the error for a leading zero.
        if (field === 'prerelease') parseVersion(`0-${part}`);
      }
      return changed({ [field]: text });
    });
  return {
    Major: new Int64(major),
    Minor: new Int64(minor),
    Patch: new Int64(patch),
    Prerelease: prerelease,
    Metadata: metadata,
    String: versionText(version),
    IncMajor: release(major + 1n, 0n, 0n),
    IncMinor: release(major, minor + 1n, 0n),
    IncPatch: release(major, minor, prerelease === '' ? patch + 1n : patch),
    SetPrerelease: setter('prerelease'),
    SetMetadata: setter('metadata'),
  };
}
