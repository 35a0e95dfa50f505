/** `npm run set-address -- https://github.com/OWNER/NAME` */
import { root } from '../changes.cjs';
import { SETTING_FILE, setAddress } from './address.ts';
import { Refusal, runScript } from './refusal.ts';

runScript(() => {
  const [address, ...others] = process.argv.slice(2);
  if (address === undefined || others.length > 0)
    throw new Refusal("Give one address: npm run set-address -- https://github.com/OWNER/NAME, or '' to remove it.");
  const set = setAddress(root, address);
  console.log(set ? `Source: ${set.source}\nBugs:   ${set.bugs}\nSite:   ${set.site}` : 'The project has no address.');
  console.log(`Commit ${SETTING_FILE} and package.json.`);
});
