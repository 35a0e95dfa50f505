// Finds the lessons, exam tasks, exercises and causes that a change has touched.
import { load } from 'js-yaml';

const PREFIXES = { exam: 'exam', exercises: 'exercise' };

/**
 * @param changed  paths from the project's root
 * @param read     gives the text of a path, or undefined if the change has deleted it
 * @returns        the ids of the lessons, and the arguments of each `verify` that proves what has changed
 */
export function changedContent(changed, read) {
  const [lessons, tasks, causes] = [new Set(), new Set(), new Set()];
  let hasAllIncidents = false;
  for (const path of changed) {
    const [top, folder, name = ''] = path.split('/');
    if (top !== 'lessons-content') continue;
    const [, id] = /^id: *(\S+)/m.exec(read(`${top}/${folder}/${name}/lesson.yaml`) ?? '') ?? [];
    if (id !== undefined) lessons.add(id);
    const text = name.endsWith('.yaml') ? read(path) : undefined;
    if (text === undefined) continue;
    if (folder in PREFIXES) tasks.add(`${PREFIXES[folder]}-${name.replace(/\.yaml$/, '')}`);
    const named = folder === 'causes' ? causesIn(text) : [];
    for (const cause of named) causes.add(cause);
    // Any incident may draw a system or an innocent change.
    hasAllIncidents ||= ['causes', 'systems'].includes(folder) && named.length === 0;
  }
  const proofs = [
    ...(lessons.size + tasks.size > 0 ? [[...lessons, ...tasks]] : []),
    ...(causes.size > 0 ? [['--causes', '--seeds', '1', ...causes]] : []),
    ...(hasAllIncidents ? [['--incidents', '1..3']] : []),
  ];
  return { lessons: [...lessons], proofs };
}

function causesIn(text) {
  try {
    return Object.keys(load(text)?.causes ?? {});
  } catch {
    // `verify --incidents` then names the line with the mistake.
    return [];
  }
}
