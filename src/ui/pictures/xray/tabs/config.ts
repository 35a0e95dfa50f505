/** The tab of a component's configuration: its flags, the files that they name, and when each certificate expires. */

import { describeRetired } from '../../../../shell/why/retired/then-and-now.ts';
import { whyWords } from '../../../../shell/why/words/words.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import {
  type Blocks,
  blank,
  definitionList,
  disclosure,
  indented,
  line,
  pinned,
  row,
  subtitle,
  type TreeRow,
  tree,
  yaml,
} from '../../../words/data-blocks.ts';
import { formatDuration } from '../../../words/format-time.ts';
import { apart, type Content, clipped, dim, key, signed, strong } from '../../../words/spans.ts';
import type { CertificateView, ConfigTab, FileView } from '../config.ts';
import { xrayWords } from '../words.ts';

/** Certificates that expire within this time are highlighted. */
const soonUs = 30 * 86_400 * 1_000_000;

export function configBlocks({ files, flags, source }: ConfigTab, language: Language): Blocks {
  const words = xrayWords[language].config;
  const rows = flags.map(({ name, retired, value, written }) =>
    row(
      [clipped(key(name), 40), value],
      [
        written !== undefined && signed('warning', words.written(written)),
        retired !== undefined && signed('warning', describeRetired(retired, whyWords[language])),
      ],
    ),
  );
  return [
    source !== '' && pinned(line(dim(words.source(source)))),
    rows.length > 0 ? definitionList(rows) : line(dim(words.noFlags)),
    files.length > 0 && [blank, subtitle(strong(words.files))],
    files.map((file) => fileBlock(file, language)),
  ];
}

function fileBlock({ certificates, content, kind, path }: FileView, language: Language): Blocks {
  const word = xrayWords[language].config.kinds[kind];
  const label = [
    path,
    apart(kind === 'unreadable' ? signed('broken', word) : kind === 'missing' ? signed('warning', word) : dim(word)),
  ];
  if (kind === 'text') return disclosure(label, [indented(3, yaml(content))]);
  const remark = (kind === 'kubeconfig' || kind === 'unreadable') && apart(content);
  const children = certificates.map((certificate): TreeRow => [1, certificateOf(certificate, language)]);
  return tree([[0, [label, remark]], ...children], { levelIndent: 3 });
}

/** `● expires in 364 d  CN=kube-apiserver signed by kubernetes` */
function certificateOf({ expiresInUs, isCa, issuer, subject }: CertificateView, language: Language): Content {
  const words = xrayWords[language].config;
  return [
    expiresInUs < 0
      ? signed('broken', words.expired(formatDuration(-expiresInUs)))
      : signed(expiresInUs < soonUs ? 'warning' : 'good', words.expires(formatDuration(expiresInUs))),
    apart(`CN=${subject}`),
    dim(isCa && issuer === subject ? words.authority : words.issuer(issuer)),
  ];
}
