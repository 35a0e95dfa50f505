// Writes THIRD_PARTY_LICENSES: the licences of all bundled packages.
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';

/** The API's field descriptions are extracted from these packages, which are not bundled. */
const DESCRIBED = ['kubernetes-models', '@kubernetes-models/apimachinery', '@kubernetes/client-node'];

/** Normalized text of the Apache License up to the end of its terms. */
const termsOf = (text) =>
  text
    .replace(/END OF TERMS[\s\S]*$/, '')
    .replace(/\W+/g, ' ')
    .trim();

const NO_FILE = '(the package carries no licence file)';

/**
 * @param modules  the absolute paths of everything that was bundled
 * @returns the content of THIRD_PARTY_LICENSES; throws if a bundled package declares no licence
 */
export function thirdPartyLicenses(root, modules) {
  const paths = modules.map((path) => relative(root, path).replaceAll(sep, '/'));
  const folders = new Set(paths.flatMap((path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+(?=\/)/.exec(path) ?? []));
  for (const name of DESCRIBED) folders.add(`node_modules/${name}`);
  const ours = termsOf(readFileSync(join(root, 'LICENSE'), 'utf8'));
  /** Licence text without copyright lines → the packages that use it, with their copyright holders. */
  const texts = new Map();
  for (const folder of [...folders].sort()) {
    const { name, version, license } = JSON.parse(readFileSync(join(root, folder, 'package.json'), 'utf8'));
    if (!license) throw new Error(`build: ${name} states no licence`);
    const file = readdirSync(join(root, folder)).find((entry) => /^(licen[cs]e|copying)/i.test(entry));
    const lines = file
      ? readFileSync(join(root, folder, file), 'utf8')
          .trim()
          .split('\n')
      : [NO_FILE];
    const isOwn = (line) => /^\W*(\(?The )?(MIT|ISC) License\W*(\(MIT\))?\W*$|^\W*Copyright \(?(c|©|\d)/i.test(line);
    // Refer to LICENSE instead of repeating it.
    const text =
      termsOf(lines.join('\n')) === ours
        ? 'Its licence is the text in LICENSE.'
        : lines
            .filter((line) => !isOwn(line))
            .join('\n')
            .trim();
    const words = text.replace(/\W+/g, ' ').toLowerCase();
    const known = texts.get(words) ?? { text, packages: [] };
    const holders = lines.filter((line) => isOwn(line) && /copyright/i.test(line)).map((line) => `  ${line.trim()}\n`);
    known.packages.push(`${name} ${version} (${license})\n${holders.join('')}`);
    texts.set(words, known);
  }
  const entries = [...texts.values()].map(({ text, packages }) => `${packages.join('')}\n${text}\n`);
  return `The bundles of k8s-descompuesto contain code of these packages. NOTICE credits the programs that it imitates.\n\n${entries.join(`\n${'-'.repeat(80)}\n\n`)}`;
}
