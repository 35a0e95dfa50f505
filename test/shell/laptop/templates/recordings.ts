/**
 * The format of the recordings, and how a case is given to each program. A case is a line `$ TEMPLATE`, or `? TEMPLATE` if the simulation refuses it.
 * A template without braces is one action. The next line is the answer of the real program.
 */

export interface Case {
  readonly line: string;
  readonly template: string;
  readonly isRefused: boolean;
  readonly answer: string;
}

export function casesOf(recording: string): Case[] {
  return [...recording.matchAll(/^([$?] (.*))\n(?:= (.*)\n)?/gm)].map(([, line = '', text = '', answer = '']) => ({
    line,
    template: text.startsWith('{{') || text.startsWith('a ') ? text : `{{ ${text} }}`,
    isRefused: line.startsWith('?'),
    answer,
  }));
}

export const HELM_ARGS = ['template', 'x', 'c'];

/** The files of a chart that prints the result of a template as a quoted string. */
export const chartWith = (template: string): Record<string, string> => ({
  'c/Chart.yaml': 'apiVersion: v2\nname: c\nversion: 0.1.0\n',
  'c/values.yaml':
    '{i: 5, z: 0, f: 1.5, big: 12345678, s: text, t: true, nul: null, l: [1, two, {three: 3}], m: {b: x, a: 1}}',
  'c/f.txt': 'a\nb\n',
  'c/templates/_t': template,
  'c/templates/a.yaml': 'a: {{ include "c/templates/_t" . | quote }}',
});

/** The result or the error on one line, without the parts that all cases share. */
export function helmAnswer(stdout: string, stderr: string): string {
  if (stderr === '') return /^a: (.*)$/m.exec(stdout)?.[1] ?? stdout;
  return stderr
    .replace(/c\/templates\/a\.yaml:1:6\n.*\n.*error calling include:\n|\n+Use --debug.*/g, '')
    .replaceAll('c/templates/', '')
    .replace(/\s*\n\s*/g, ' ')
    .trim();
}

export const POD = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { labels: { app: 'web' }, name: 'web' },
  spec: { containers: [{ name: 'a', ports: [{ containerPort: 80 }] }, { name: 'b' }], priority: 2 },
};

/** The result, or the error from the template's name on. */
export const kubectlAnswer = (output: string, error: string): string =>
  error === '' ? JSON.stringify(output) : `Error: ${/template: (output.*)/.exec(error)?.[1] ?? error.trim()}`;

/** The series for which an alert fires; a case is the alert's annotation. */
export const SERIES = { labels: { __name__: 'up', instance: 'web-1:80', job: 'web app' }, value: 1234567.891 };
