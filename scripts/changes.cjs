// Tells whether files have changed since something was made from them. CommonJS, because bin/k8s-descompuesto.cjs loads it in a clone.
'use strict';
const { readdirSync, statSync } = require('node:fs');
const { join, resolve } = require('node:path');

const root = join(__dirname, '..');

/** What `dist` is built from. */
const SOURCES = ['src', 'frozen', 'lessons-content', 'scripts', 'package.json', 'package-lock.json'];

/** Not READMEs, and not the backup and swap files of editors. */
const isSource = (name) => !/^[.#]|~$|^README\.md$/.test(name);

/** @param paths  files and folders, relative to the project. @returns the time of the latest change in milliseconds; 0 if there is no such file */
function lastChange(paths) {
  let latest = 0;
  const visit = (path) => {
    const found = statSync(path, { throwIfNoEntry: false });
    if (found?.isDirectory()) {
      for (const name of readdirSync(path)) if (isSource(name)) visit(`${path}/${name}`);
    } else if (found) latest = Math.max(latest, found.mtimeMs);
  };
  for (const path of paths) visit(resolve(root, path));
  return latest;
}

/** The build gives `main.js` the time at which it began, so that a change during the build counts too. */
function isDistOutdated({ withSnapshots = false } = {}) {
  if (lastChange(SOURCES) > lastChange(['dist/main.js'])) return true;
  return withSnapshots && !readdirSync(join(root, 'dist')).some((name) => name.endsWith('.image'));
}

module.exports = { root, SOURCES, lastChange, isDistOutdated };
