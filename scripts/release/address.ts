/** Writes the project's public address, and the fields of package.json that follow from it. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { addressesOf, type ProjectAddresses } from '../../src/sim/lib/project-address.ts';
import { Refusal } from './refusal.ts';

export const SETTING_FILE = 'src/sim/lib/project-address.ts';
const SETTING = /(?<=^const REPOSITORY =\s+')[^']*/m;

/** @param address  of the repository, also as git prints it for an https remote; empty to remove it */
export function setAddress(root: string, address: string): ProjectAddresses | undefined {
  const repository = address.replace(/(?<=.)(\.git)?\/?$/, '');
  const addresses = checked(repository);
  const [setting, manifest] = [join(root, SETTING_FILE), join(root, 'package.json')];
  const filled = { ...JSON.parse(readFileSync(manifest, 'utf8')), ...fieldsOf(addresses) };
  writeFileSync(setting, readFileSync(setting, 'utf8').replace(SETTING, repository));
  writeFileSync(manifest, `${JSON.stringify(filled, null, 2)}\n`);
  return addresses;
}

/** Refuses a setting that was edited by hand and is wrong, or that package.json does not agree with. */
export function readAddress(root: string): ProjectAddresses | undefined {
  const [setting = ''] = SETTING.exec(readFileSync(join(root, SETTING_FILE), 'utf8')) ?? [];
  const addresses = checked(setting);
  const { repository, homepage, bugs } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  if (JSON.stringify({ repository, homepage, bugs }) !== JSON.stringify(fieldsOf(addresses)))
    throw new Refusal(
      `package.json has other addresses than ${SETTING_FILE}: run npm run set-address -- '${setting}'.`,
    );
  return addresses;
}

function checked(repository: string): ProjectAddresses | undefined {
  const addresses = addressesOf(repository);
  if (addresses === undefined && repository !== '')
    throw new Refusal(`The project's address must have the form https://github.com/OWNER/NAME, not "${repository}".`);
  return addresses;
}

/** npm accepts a package with provenance only if `repository.url` names the repository that built it. */
function fieldsOf(addresses: ProjectAddresses | undefined) {
  return {
    repository: addresses && { type: 'git', url: `git+${addresses.source}.git` },
    homepage: addresses?.site,
    bugs: addresses && { url: addresses.bugs },
  };
}
