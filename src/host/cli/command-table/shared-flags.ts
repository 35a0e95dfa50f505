/** The flags that several commands take. */
import { AREAS } from '../../../lessons/incidents/plan.ts';
import { LANGUAGES } from '../../../sim/lib/language.ts';
import type { Flag, Parsed } from '../flags.ts';

export const language: Flag = {
  name: 'lang',
  value: 'LANG',
  choices: LANGUAGES.toReversed(),
  about: 'language (default: K8SD_LANG, in the tutor your last choice, else the locale)',
};
export const json: Flag = { name: 'json', about: 'print one JSON document and nothing else' };
export const seed: Flag = { name: 'seed', value: 'N', about: 'random seed (default 1)' };
export const speed: Flag = { name: 'speed', value: 'N', about: 'simulated seconds per real second (1–1000)' };
export const clusters =
  'single, small, ha, big, lab, bare, cloud, pair, a cluster file, or a dump (kubectl get … -A -o yaml)';
export const cluster: Flag = { name: 'cluster', value: 'NAME|FILE', about: `${clusters} (default small)` };
export const withSecrets: Flag = {
  name: 'with-secrets',
  about: 'with a dump as --cluster: keep the values of its Secrets',
};
export const lessonFolders: Flag = {
  name: 'lessons',
  value: 'DIR',
  isList: true,
  about: 'folder with your own lessons, or the file of a demo (repeatable)',
};
export const examplesFlag: Flag = {
  name: 'examples',
  value: 'DIR',
  about: 'your checkout of kubernetes/website, for the files at k8s.io/examples (default: K8SD_EXAMPLES)',
};
export const filesFlag: Flag = {
  name: 'files',
  value: 'DIR',
  about: "a folder whose files appear in the laptop's home; nothing is written back",
};
export const demoFiles: Flag = {
  ...filesFlag,
  about: "the folder that a demo's commands read (default: that of its file)",
};
export const demoCluster: Flag = {
  ...cluster,
  about:
    'the cluster of a demo, instead of that of its front matter: a name, such as lab for volumes, load balancers, Ingresses, network policies and metrics, or a cluster file',
};
export const demoSecrets: Flag = {
  ...withSecrets,
  about: "give the audience the values of the Secrets in a demo's files, instead of placeholders",
};
export const ownProgram: readonly Flag[] = [
  {
    name: 'run',
    value: 'COMMAND',
    about:
      'test your own program, in any language, in a project such as my-operator or one of --lessons; it runs on your computer, in the folder of --files or else the current one, and must use the cluster and the client certificate in KUBECONFIG',
  },
  {
    name: 'starter',
    value: 'LANGUAGE',
    choices: ['go', 'python', 'javascript'],
    about: 'write a first program for --run into that folder; never overwrites a file',
  },
];

export function hasOwnProgram({ values }: Parsed): boolean {
  return ownProgram.some(({ name }) => values.has(name));
}

export const listening: readonly Flag[] = [
  {
    name: 'host',
    value: 'ADDRESS',
    about: 'address to listen on (default 127.0.0.1); 0.0.0.0 accepts connections from your whole network',
  },
  { name: 'port', value: 'N', about: 'port to listen on (default 8036, or the next free one)' },
];
export const incidentKind: readonly Flag[] = [
  { name: 'level', value: 'N', about: 'number of causes of the incident: 1, 2 or 3' },
  { name: 'area', value: 'AREA', choices: AREAS, about: 'area of its causes' },
];
export const catalogueMark: Flag = {
  name: 'catalogue',
  value: 'MARK',
  about: 'the mark from a shared line; warns if your causes differ',
};
/** Flags of every command that opens the tutor. */
export const screen: readonly Flag[] = [
  { name: 'no-alt-screen', about: "do not switch to the terminal's alternate screen" },
  { name: 'large', about: 'large print for a projector (L toggles it on the first screen)' },
  { name: 'screen-reader', about: 'print plain lines of text, for a screen reader' },
];
