/** One table knows the releases of Kubernetes, so the next port changes one file. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { minorOf, RELEASES } from '../../src/sim/lib/versions/releases.ts';

const source = join(import.meta.dirname, '../../src');
const TABLE = 'sim/lib/versions/releases.ts';
/** A path's beginning → why its numbers do not change with a port. */
const OTHER_NUMBERS = {
  'shell/released/': 'what released versions have saved',
  'shell/why/retired/': 'history: the release that retired a flag or a field',
  'shell/laptop/commands/kubeadm/addons.ts': 'history, in a warning of kubeadm',
  'shell/laptop/commands/helm/templates/template-data.ts': 'the client library that our helm was built with',
  'sim/addons/cluster-autoscaler/chart.ts': 'the application version of one published chart',
  'sim/apps/catalogue/images/metrics.ts': 'tags of other programs',
  'sim/apps/catalogue/images/kubernetes-tests.ts': 'tags of busybox',
  'sim/k8s/api/pods/pod-security-checks.ts': 'history: the policy version that changed a check',
  'sim/sh/tools/busybox-version.ts': 'the versions of busybox',
  'sim/sh/tools/options.ts': 'the versions of tar and busybox',
};

const minors = RELEASES.map(({ version }) => minorOf(version)).join('|');
const LITERAL = new RegExp(`(?<![\\d.])1\\.(${minors})\\b|\\bminor\\b.{0,6}\\b(${minors})\\b`, 'i');
/** The versions of busybox look the same, and so do some sizes. */
const isRelease = (line: string) => LITERAL.test(line) && !/busybox|font:|polygons/.test(line);

test('no other file of the source spells a release that a cluster can have', () => {
  const paths = readdirSync(source, { recursive: true, encoding: 'utf8' }).filter((path) =>
    /\.(tsx?|json|md)$/.test(path),
  );
  const spelling = paths.filter((path) => readFileSync(join(source, path), 'utf8').split('\n').some(isRelease));
  const allowed = [TABLE, ...Object.keys(OTHER_NUMBERS)];
  expect(spelling.filter((path) => !allowed.some((start) => path.startsWith(start)))).toEqual([]);
  expect(allowed.filter((start) => !spelling.some((path) => path.startsWith(start)))).toEqual([]);
});
