/** Draws the flags, then each file they refer to: its content, and when a certificate expires. */

import { storyOf } from '../../../../shell/why/then-and-now.ts';
import { cells, neutralise, toWidth } from '../../../tutor/line.ts';
import type { Text } from '../../../tutor/text/en.ts';
import type { CertificateView, ConfigTab, FileView } from '../../../tutor/xray/config.ts';
import type { Theme } from '../../theme.ts';
import { formatDuration } from './format-duration.ts';
import { paintYaml } from './object.ts';
import type { TabLines } from './tab-lines.ts';

/** Certificates that expire within this time are highlighted. */
export const soonUs = 30 * 86_400 * 1_000_000;

export function composeConfig({ source, flags, files }: ConfigTab, theme: Theme, text: Text): TabLines {
  const words = text.xray.config;
  const nameWidth = Math.min(40, Math.max(0, ...flags.map(({ name }) => cells(name))));
  const lines = flags.flatMap(({ name, value, written, retired }) => [
    `${theme.paint('accent', toWidth(neutralise(name), nameWidth))} ${neutralise(value)}`,
    ...(written === undefined ? [] : [`   ${theme.state('warning', words.written(neutralise(written)))}`]),
    ...(retired === undefined ? [] : [`   ${theme.state('warning', storyOf(retired, text.why))}`]),
  ]);
  return {
    head: source === '' ? [] : [theme.paint('dim', words.source(source))],
    lines: [
      ...(lines.length === 0 ? [theme.paint('dim', words.noFlags)] : lines),
      ...(files.length === 0 ? [] : ['', theme.paint('heading', words.files)]),
      ...files.flatMap((file) => fileLines(file, theme, text)),
    ],
  };
}

function fileLines({ path, kind, content, certificates }: FileView, theme: Theme, text: Text): string[] {
  const words = text.xray.config;
  const label =
    kind === 'unreadable'
      ? theme.state('broken', words.kinds[kind])
      : kind === 'missing'
        ? theme.state('warning', words.kinds[kind])
        : theme.paint('dim', words.kinds[kind]);
  const about = kind === 'kubeconfig' || kind === 'unreadable' ? `  ${neutralise(content).replaceAll('\n', ' ')}` : '';
  const whole = kind === 'text' ? neutralise(content).trimEnd().split('\n') : [];
  return [
    `${neutralise(path)}  ${label}${about}`,
    ...certificates.map((certificate) => `   ${certificateLine(certificate, theme, text)}`),
    ...whole.map((line) => `   ${paintYaml(line, theme)}`),
  ];
}

/** `● CN=kube-apiserver, from kubernetes: expires in 364 d` */
function certificateLine({ subject, issuer, isCa, expiresInUs }: CertificateView, theme: Theme, text: Text): string {
  const words = text.xray.config;
  const health = expiresInUs < 0 ? 'broken' : expiresInUs < soonUs ? 'warning' : 'good';
  const expiry =
    expiresInUs < 0 ? words.expired(formatDuration(-expiresInUs)) : words.expires(formatDuration(expiresInUs));
  const from = isCa && issuer === subject ? words.authority : words.issuer(neutralise(issuer));
  return `${theme.state(health, expiry)}  CN=${neutralise(subject)} ${theme.paint('dim', from)}`;
}
