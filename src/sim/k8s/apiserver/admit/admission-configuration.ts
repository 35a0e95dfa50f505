/**
 * The file of --admission-control-config-file, which configures admission plugins. Only the settings of PodSecurity have an effect.
 * @source staging/src/k8s.io/apiserver/pkg/admission/config.go, staging/src/k8s.io/pod-security-admission/admission/api
 */

import { at, objects, text, texts } from '../../../lib/fields.ts';
import type { Support } from '../../../lib/flags/support.ts';
import { normalPath, parentOf } from '../../../lib/paths.ts';
import { loadYamlDocuments } from '../../../lib/yaml/load.ts';
import { aggregateText, duplicate, type FieldError, fieldErrorText, goJson, invalid } from '../../api/field-error.ts';
import { isDnsLabel, isDnsSubdomain } from '../../api/names.ts';
import { LEVELS, type Level, type Rule } from '../../api/pods/pod-security-checks.ts';
import { decodeConfiguration } from '../start/configuration-file.ts';
import { type Files, type LackingCheck, lackingChecksOf } from './lacking-checks.ts';

/** How PodSecurity treats namespaces without labels, and who is exempt. */
export interface PodSecuritySettings {
  readonly enforce: Rule;
  readonly audit: Rule;
  readonly warn: Rule;
  readonly exempt: {
    readonly usernames: readonly string[];
    readonly runtimeClasses: readonly string[];
    readonly namespaces: readonly string[];
  };
}

const PRIVILEGED: Rule = { level: 'privileged', version: 'latest' };
export const DEFAULT_SETTINGS: PodSecuritySettings = {
  enforce: PRIVILEGED,
  audit: PRIVILEGED,
  warn: PRIVILEGED,
  exempt: { usernames: [], runtimeClasses: [], namespaces: [] },
};

export type AdmissionConfiguration =
  | {
      readonly ok: true;
      readonly podSecurity: PodSecuritySettings;
      /** Other plugins that the file configures. */
      readonly others: readonly string[];
      readonly lackingChecks: readonly LackingCheck[];
    }
  /** `isFatal`: the server crashes instead of returning the error. */
  | { readonly ok: false; readonly error: string; readonly isFatal?: true };

const FILE_FIELDS: Support = {
  works: 'plugins.name plugins.path plugins.configuration:any',
  goTypes: { plugins: '[]VERSION.AdmissionPluginConfiguration' },
};
const POD_SECURITY_FIELDS: Support = {
  works: `defaults.enforce defaults.enforce-version defaults.audit defaults.audit-version defaults.warn defaults.warn-version
    exemptions.usernames:strings exemptions.runtimeClasses:strings exemptions.namespaces:strings`,
  goTypes: { defaults: 'VERSION.PodSecurityDefaults', exemptions: 'VERSION.PodSecurityExemptions' },
};

const failed = (error: string): AdmissionConfiguration => ({ ok: false, error: `failed to apply admission: ${error}` });

export function readAdmissionConfiguration(path: string, files: Files): AdmissionConfiguration {
  const content = files.readFile(path);
  const unreadable = `failed to read plugin config: unable to read admission control configuration from "${path}"`;
  if (content === undefined) return failed(`${unreadable} [open ${path}: no such file or directory]`);
  const file = decodeConfiguration(content, 'AdmissionConfiguration', FILE_FIELDS);
  if (typeof file === 'string') return failed(`failed to read plugin config: ${file}`);
  const plugins = objects(file.fields, 'plugins');
  // The settings are in the file itself, or in one that it names.
  const configured = plugins.flatMap((plugin) => {
    const [name, inline, named] = [text(plugin, 'name'), at(plugin, 'configuration'), text(plugin, 'path')];
    const place = named.startsWith('/') ? named : normalPath(`${parentOf(path)}/${named}`);
    return !inline && named === '' ? [] : { name, place, written: inline ? goJson(inline) : files.readFile(place) };
  });
  const own = configured.find(({ name }) => name === 'PodSecurity');
  if (own !== undefined && own.written === undefined) {
    const error = `Couldn't open admission plugin configuration ${own.place}: &fs.PathError{Op:"open", Path:"${own.place}", Err:0x2}`;
    return { ok: false, error, isFatal: true };
  }
  const podSecurity = own?.written === undefined ? DEFAULT_SETTINGS : settingsIn(own.written);
  if (typeof podSecurity === 'string') return failed(podSecurity);
  const others = plugins.flatMap(({ name }) => (name === 'PodSecurity' ? [] : [String(name)]));
  const lackingChecks = configured.flatMap(({ name, written = '' }) =>
    lackingChecksOf(name, loadYamlDocuments(written)[0], files),
  );
  return { ok: true, podSecurity, others, lackingChecks };
}

function settingsIn(content: string): PodSecuritySettings | string {
  const group = 'pod-security.admission.config.k8s.io';
  const file = decodeConfiguration(content, 'PodSecurityConfiguration', POD_SECURITY_FIELDS, group);
  if (typeof file === 'string') return `couldn't init admission plugin "PodSecurity": ${file}`;
  const problems: string[] = [];
  const rule = (mode: string): Rule => {
    const level = text(file.fields, 'defaults', mode) || 'privileged';
    const version = text(file.fields, 'defaults', `${mode}-version`) || 'latest';
    if (!isLevel(level)) problems.push(`${mode}: must be one of ${LEVELS.join(', ')}`);
    if (!isVersion(version)) problems.push(`${mode}-version: must be "latest" or "v1.x"`);
    return { level: isLevel(level) ? level : 'restricted', version };
  };
  const rules = { enforce: rule('enforce'), audit: rule('audit'), warn: rule('warn') };
  const refused = 'failed to initialize admission plugin "PodSecurity": PodSecurity';
  if (problems.length > 0) return `${refused} configuration error: ${aggregateText(problems)}`;
  const errors: FieldError[] = [];
  const exempted = (key: string, complaintsOf: (name: string) => readonly string[]) => {
    const names = texts(file.fields, 'exemptions', key);
    for (const [i, name] of names.entries()) {
      const complaints = complaintsOf(name).join(', ');
      if (complaints !== '') errors.push(invalid(`exemptions.${key}[${i}]`, name, complaints));
      else if (names.indexOf(name) < i) errors.push(duplicate(`exemptions.${key}[${i}]`, name));
    }
    return names;
  };
  const exempt = {
    namespaces: exempted('namespaces', isDnsLabel),
    runtimeClasses: exempted('runtimeClasses', isDnsSubdomain),
    usernames: exempted('usernames', (name) => (name === '' ? ['username must not be empty'] : [])),
  };
  return errors.length > 0 ? `${refused} invalid: ${aggregateText(errors.map(fieldErrorText))}` : { ...rules, exempt };
}

export const isLevel = (text: string): text is Level => LEVELS.some((level) => level === text);

export const isVersion = (text: string): boolean => text === 'latest' || /^v1\.(\d|[1-9]\d*)$/.test(text);
