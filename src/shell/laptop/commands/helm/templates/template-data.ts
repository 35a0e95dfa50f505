/**
 * Data of templates: `.Chart`, `.Files`, `.Capabilities`, `.Release`, `.Values`.
 * @source helm pkg/engine/engine.go, files.go, pkg/chart/common.go, pkg/chart/common/capabilities.go
 */

import { toYaml } from '../../../../../sim/k8s/kubectl/output/yaml.ts';
import { bytesToBase64 } from '../../../../../sim/lib/base64.ts';
import { bytesOf } from '../../../../../sim/lib/bytes.ts';
import { objects, text } from '../../../../../sim/lib/fields.ts';
import { functionsOf, refused } from '../../../../../sim/lib/go-template/function-table.ts';
import {
  type CollectionType,
  entriesOf,
  GoBytes,
  GoFunction,
  GoStruct,
  nilIfEmpty,
  stringList,
  stringMap,
  typed,
} from '../../../../../sim/lib/go-template/values.ts';
import { isRecord } from '../../../../../sim/lib/is-record.ts';
import { globSource } from '../../../../../sim/lib/regex/glob.ts';
import { matchesGoRegex } from '../../../../../sim/lib/regex/go-regex.ts';
import { parseKubernetesVersion } from '../../../../../sim/lib/versions/kubernetes-version.ts';
import { type Chart, chartName } from '../chart.ts';
import { isTable, type Values } from '../merge-maps.ts';

export interface ReleaseData {
  readonly name: string;
  readonly namespace: string;
  readonly revision: number;
  readonly isUpgrade: boolean;
}

/** Kubernetes version and APIs of a cluster. */
export interface Capabilities {
  /** `vX.Y.Z` */
  readonly version: string;
  /** The numbers of `--kube-version` without a suffix such as `-gke.1`. Charts' ranges are checked against them. */
  readonly plainVersion?: string;
  readonly apiVersions: readonly string[];
}

/** APIs that helm assumes without a cluster. */
const KNOWN =
  'v1 admissionregistration.k8s.io/v1,v1alpha1,v1beta1 internal.apiserver.k8s.io/v1alpha1 apps/v1,v1beta1,v1beta2 ' +
  'authentication.k8s.io/v1,v1alpha1,v1beta1 authorization.k8s.io/v1,v1beta1 autoscaling/v1,v2,v2beta1,v2beta2 batch/v1,v1beta1 ' +
  'certificates.k8s.io/v1,v1beta1,v1alpha1 coordination.k8s.io/v1alpha2,v1beta1,v1 discovery.k8s.io/v1,v1beta1 ' +
  'events.k8s.io/v1,v1beta1 extensions/v1beta1 flowcontrol.apiserver.k8s.io/v1,v1beta1,v1beta2,v1beta3 ' +
  'networking.k8s.io/v1,v1beta1 node.k8s.io/v1,v1alpha1,v1beta1 policy/v1,v1beta1 rbac.authorization.k8s.io/v1,v1beta1,v1alpha1 ' +
  'resource.k8s.io/v1,v1beta2,v1beta1,v1alpha3 scheduling.k8s.io/v1alpha1,v1beta1,v1 storage.k8s.io/v1beta1,v1,v1alpha1 ' +
  'storagemigration.k8s.io/v1beta1 apiextensions.k8s.io/v1beta1,v1';

/** @param given  the value of `--kube-version` @returns helm's error if that is no version */
export function defaultCapabilities(given: string, more: readonly string[] = []): Capabilities | string {
  const version = given || 'v1.35.0';
  const parsed = parseKubernetesVersion(version, 'generic');
  if (typeof parsed === 'string') return `invalid kube version '${given}': ${parsed}`;
  const known = KNOWN.split(' ').flatMap((each) => {
    const [group, versions] = each.split('/');
    return versions === undefined ? [each] : versions.split(',').map((one) => `${group}/${one}`);
  });
  const plainVersion = `v${parsed.numbers.join('.')}`;
  return { version: version.replace(/^v?/, 'v'), plainVersion, apiVersions: [...known, ...more] };
}

export const HELM_VERSION = 'v4.1.4';

export const BUILD_INFO = {
  Version: HELM_VERSION,
  GitCommit: '05fa37973dc9e42b76e1d2883494c87174b6074f',
  GitTreeState: 'clean',
  GoVersion: 'go1.25.9',
  KubeClientVersion: 'v1.35',
};

export function capabilitiesStruct({ version, plainVersion = version, apiVersions }: Capabilities): GoStruct {
  const [major = '', minor = ''] = plainVersion.slice(1).split('.');
  const methods = () => functionsOf({ Has: ['s', (wanted: string) => apiVersions.includes(wanted)] });
  const build = Object.entries(BUILD_INFO).map(([name, value]) => [
    name.replace(/\B[A-Z]/g, '_$&').toLowerCase(),
    value,
  ]);
  const json = { Version: version, Major: major, Minor: minor };
  const fields = { Version: version, normalizedVersion: plainVersion, Major: major, Minor: minor };
  const ofVersion = functionsOf({ GitVersion: ['', () => version], String: ['', () => plainVersion] });
  return new GoStruct('*common.Capabilities', {
    KubeVersion: new GoStruct('common.KubeVersion', { ...fields, ...ofVersion }, { json }),
    APIVersions: typed([...apiVersions], { name: 'common.VersionSet', item: 'string', methods }),
    HelmVersion: new GoStruct('version.BuildInfo', BUILD_INFO, { json: Object.fromEntries(build) }),
    ...refused('Copy', 'the method'),
  });
}

/** Go may give one map several types. A proxy is another object with the same entries, which can have a type of its own. */
const alias = (map: Values): Values => new Proxy(map, {});

const VALUES: CollectionType = {
  name: 'common.Values',
  methods: (self) => ({
    AsMap: new GoFunction('', () => alias(entriesOf(self))),
    ...refused('Encode PathValue Table YAML', 'the method'),
  }),
};

export const asValues = (map: Values): Values => typed(alias(map), VALUES);

function filesMap(files: Readonly<Record<string, string>>): Values {
  const get = (name: string) => (Object.hasOwn(files, name) ? (files[name] ?? '') : '');
  const asYaml = (write: (data: string) => string) =>
    new GoFunction('', () => {
      const entries = Object.entries(files).map(([name, data]) => [name.split('/').at(-1), write(data)]);
      return toYaml(Object.fromEntries(entries)).replace(/\n$/, '');
    });
  const members = {
    Get: new GoFunction('s', get),
    GetBytes: new GoFunction('s', (name: string) => new GoBytes(get(name))),
    Glob: new GoFunction('s', (glob: string) => {
      const pattern = globSource(glob, true);
      return filesMap(Object.fromEntries(Object.entries(files).filter(([name]) => matchesGoRegex(pattern, name))));
    }),
    Lines: new GoFunction('s', (name: string) =>
      stringList(get(name) === '' ? [] : get(name).replace(/\n$/, '').split('\n')),
    ),
    AsConfig: asYaml((data) => data),
    AsSecrets: asYaml((data) => bytesToBase64(bytesOf(data))),
  };
  const contents = Object.entries(files).map(([name, data]) => [name, new GoBytes(data)]);
  return typed(Object.fromEntries(contents), { name: 'engine.files', item: '[]uint8', methods: () => members });
}

/** Fields of Chart.yaml by their names in Go, with Go's zero values for absent ones. */
function chartData({ metadata }: Chart, isRoot: boolean): Values {
  const texts = 'Name Home Version Description Icon APIVersion Condition Tags AppVersion KubeVersion Type'.split(' ');
  const fieldOf = (name: string) => name.replace(/^(API|[A-Z])/, (start) => start.toLowerCase());
  const named = (object: object): Values =>
    Object.fromEntries(
      Object.entries(object).map(([key, value]) => [key.charAt(0).toUpperCase() + key.slice(1), value]),
    );
  return {
    ...Object.fromEntries(texts.map((name) => [name, text(metadata, fieldOf(name))])),
    Sources: metadata['sources'] ?? [],
    Keywords: metadata['keywords'] ?? [],
    Maintainers: objects(metadata, 'maintainers').map((each) => ({ Email: '', Name: '', URL: '', ...named(each) })),
    Dependencies: objects(metadata, 'dependencies').map(named),
    Annotations: nilIfEmpty(stringMap(isRecord(metadata['annotations']) ? { ...metadata['annotations'] } : {})),
    Deprecated: metadata['deprecated'] === true,
    IsRoot: isRoot,
  };
}

export interface TemplateFile {
  readonly name: string;
  readonly text: string;
  readonly data: Values;
}

/** All templates of a chart and its subcharts by full path, each with its data. */
export function templatesOf(
  chart: Chart,
  values: Values,
  { name, namespace, revision, isUpgrade }: ReleaseData,
  capabilities: Capabilities,
): TemplateFile[] {
  const shared = {
    Release: {
      Name: name,
      Namespace: namespace,
      IsUpgrade: isUpgrade,
      IsInstall: !isUpgrade,
      Revision: BigInt(revision),
      Service: 'Helm',
    },
    Capabilities: capabilitiesStruct(capabilities),
  };
  const templates: TemplateFile[] = [];
  const visit = (one: Chart, own: Values, parent: string): Values => {
    const path = parent + chartName(one);
    const files = Object.fromEntries(one.files.map((file) => [file.name, file.data]));
    const subcharts: Values = {};
    const data = {
      ...shared,
      Chart: chartData(one, parent === ''),
      Files: filesMap(files),
      Values: asValues(own),
      Subcharts: subcharts,
    };
    for (const child of one.dependencies) {
      const below = own[chartName(child)];
      subcharts[chartName(child)] = visit(child, isTable(below) ? below : {}, `${path}/charts/`);
    }
    for (const file of one.templates) {
      if (text(one.metadata, 'type') === 'library' && !/(^|\/)_[^/]*$/.test(file.name)) continue;
      templates.push({ name: `${path}/${file.name}`, text: file.data, data: asValues(data) });
    }
    return data;
  };
  visit(chart, values, '');
  return templates;
}
