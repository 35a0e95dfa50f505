/**
 * The project's public repository on GitHub, or empty while it has none. All its other addresses follow from this one.
 * Set it with `npm run set-address -- ADDRESS`, which also fills package.json.
 */
const REPOSITORY = '';

export interface ProjectAddresses {
  readonly source: string;
  readonly bugs: string;
  /** On GitHub Pages. */
  readonly site: string;
}

/** @returns undefined unless `repository` has the form `https://github.com/OWNER/NAME` */
export function addressesOf(repository: string): ProjectAddresses | undefined {
  const [, owner, name] = /^https:\/\/github\.com\/([A-Za-z\d][A-Za-z\d-]*)\/(?!\.+$)([\w.-]+)$/.exec(repository) ?? [];
  if (owner === undefined || name === undefined) return undefined;
  const host = `${owner.toLowerCase()}.github.io`;
  // A repository that has the name of the host is published at its root.
  const site = name.toLowerCase() === host ? `https://${host}/` : `https://${host}/${name}/`;
  return { source: repository, bugs: `${repository}/issues`, site };
}

export const PROJECT = addressesOf(REPOSITORY);

/** Follows "report it" in a crash report. */
export const WHERE_TO_REPORT = PROJECT
  ? `at ${PROJECT.bugs}`
  : 'to whoever gave you this program (it has no bug tracker yet)';

/** Ends a request to report a bug on the tutor's screen; empty without a bug tracker. @param at  the preposition in the text's language */
export function atBugTracker(at: string): string {
  return PROJECT ? ` ${at} ${PROJECT.bugs}` : '';
}

/** @param path  of a file or folder in the repository */
export function addressInSource(path: string): string | undefined {
  return PROJECT && `${PROJECT.source}/blob/HEAD/${path}`;
}

export const PACKAGE_ADDRESS = 'https://www.npmjs.com/package/k8s-descompuesto';
