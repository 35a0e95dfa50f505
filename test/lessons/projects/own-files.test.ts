/** Which files of a folder belong to a project, and how they are read. */
import { describe, expect, test } from 'vitest';
import type { Project, ProjectFiles } from '../../../src/lessons/format/lesson/project.ts';
import { loadProject, withEmptyHome } from '../../../src/lessons/format/load/load-project.ts';
import { areSameFiles, filesOf, filesOfTexts } from '../../../src/lessons/projects/files.ts';
import { givenManifests, takesCommand } from '../../../src/lessons/projects/outside-command.ts';
import { type FileRule, fileRuleOf, ownFiles } from '../../../src/lessons/projects/own-files.ts';
import { folderOfProject } from '../../../src/lessons/projects/project-folder.ts';
import { encodingMistakeIn } from '../../../src/lessons/projects/script-encoding.ts';
import { withStandIns } from '../../../src/lessons/projects/sources.ts';
import type { SchemaError } from '../../../src/sim/lib/schema/yaml-position.ts';
import { worldWith } from '../plain-pods.ts';
import { filesWith } from '../verify/bare-lesson.ts';

const POD = 'apiVersion: v1\nkind: Pod\n';
const empty = (names: string) => Object.fromEntries((names.match(/\S+/g) ?? []).map((name) => [name, '']));
const program = (file: string, more = {}) => ({ file, hosts: ['laptop'], ...more });

/** @param solutions  the names of each stage's files */
function project(solutions: string[], more: object = {}): Project {
  const stages = solutions.map((names) => ({ solution: empty(names), starters: {} }));
  return { programs: [], sources: [], stages, ...more } as unknown as Project;
}

describe("a project's files", () => {
  const scripts = { names: ['a.sh'] };
  const manifests = { names: ['a.yaml', 'a.txt'] };

  test.each<[string, FileRule, ProjectFiles, string]>([
    ['what it names', scripts, { 'a.sh': '', 'b.sh': '', 'pod.yaml': POD }, 'a.sh'],
    ['no hidden or binary file', { names: ['.a', 'b'] }, { '.a': '', b: '\0' }, ''],
    [
      'all manifests, if it has any',
      manifests,
      { 'z.yaml': POD, 'b/c.yaml': POD, 'values.yaml': 'kind: A' },
      'b/c.yaml z.yaml',
    ],
    [
      "none of Helm's templates",
      manifests,
      { 'c/Chart.yaml': '', 'c/templates/a.yaml': POD, 'c/b.yaml': POD },
      'c/b.yaml',
    ],
    [
      'nothing of another project',
      { ...manifests, otherProjects: ['x', 'y'] },
      { 'x/a.yaml': POD, 'b.yaml': POD },
      'b.yaml',
    ],
    [
      'what its scripts name, and theirs',
      scripts,
      { 'a.sh': '. b.jq', 'b.jq': 'run', run: '#!\nc.txt', 'c.txt': 'd', d: '' },
      'a.sh b.jq c.txt run',
    ],
    ['what a named file without an ending names', { names: ['main'] }, { main: 'c', c: '' }, 'c main'],
    ['nothing that a manifest names', manifests, { 'a.yaml': 'b.sh', 'b.sh': '' }, 'a.yaml'],
    ['no part of a name', scripts, { 'a.sh': 'my-b.sh c.shx $d; xe e', ...empty('b.sh c.sh d e') }, 'a.sh e'],
    ['scripts by a wildcard', scripts, { 'a.sh': '*.sh *undefined', ...empty('b.sh c.jq d sub/e.sh') }, 'a.sh b.sh'],
    [
      'the scripts of a named folder',
      scripts,
      { 'a.sh': 'lib/$x b.txt', ...empty('lib/a.jq lib/c.txt other/b.txt') },
      'a.sh lib/a.jq',
    ],
    [
      'files above and beside a script',
      { names: ['sub/a.sh'] },
      { 'sub/a.sh': 'b c', ...empty('b sub/c') },
      'b sub/a.sh sub/c',
    ],
    [
      'nothing that it names in another project',
      { ...scripts, otherProjects: ['x'] },
      { 'a.sh': 'x/b.sh', 'x/b.sh': '' },
      'a.sh',
    ],
  ])('are %s', (_, rule, files, expected) => {
    expect([...ownFiles(rule, filesOfTexts(files)).keys()].join(' ')).toBe(expected);
  });

  test('are all files if it has a start script, but private ones only by their names', () => {
    const hidden = ['started', 'named', 'secret'].map(
      (name) => [name, { text: '', mode: 0, isPrivate: true }] as const,
    );
    const files = new Map([...filesOfTexts({ 'a.yaml': 'named', notes: '' }), ...hidden]);
    expect([...ownFiles({ ...manifests, start: 'cat started' }, files).keys()]).toEqual([
      'a.yaml',
      'named',
      'notes',
      'started',
    ]);
  });

  test('are named by its last solution, its programs and the solutions that stand in', () => {
    const sources = [{ id: 'x', solution: empty('tools.sh') }];
    const given = project(['old', 'new'], { sources, programs: [program('b.sh', { from: 'x' })] });
    expect(fileRuleOf(given).names).toEqual(['new', 'x/tools.sh', 'x/b.sh']);
    expect(['x', 'x/a', 'xy/a'].map((name) => Object.keys(withStandIns(given.sources, empty(name))))).toEqual([
      ['x'],
      ['x/a'],
      ['xy/a', 'x/tools.sh'],
    ]);
  });

  test("are the visible texts in the laptop's home, in the order of their paths", () => {
    const files = empty('/root/b /root/a /root/.kube/config /etc/hosts');
    expect(Object.keys(filesOf(worldWith([], { files })))).toEqual(['a', 'b']);
  });

  test('are the same if they have the same names and texts', () => {
    const others = [
      { b: '', a: '' },
      { a: '', b: '1' },
      { a: '', b: '', c: '' },
    ];
    expect(others.map((other) => areSameFiles(empty('a b'), other))).toEqual([true, false, false]);
  });
});

describe('the folder of a project', () => {
  const all: Record<string, Project> = {
    cafe: project(['cafe.yaml', 'cafe.yaml db.yaml']),
    scheduler: project(['scheduler.sh tools.sh'], { programs: [program('scheduler.sh')] }),
    election: project(['election.sh tools.sh'], { programs: [program('election.sh')] }),
    whole: project(['cafe.yaml', 'cafe.yaml whole.yaml scheduler/scheduler.sh'], {
      programs: [program('scheduler.sh', { from: 'scheduler' })],
      sources: [{ id: 'scheduler', solution: {} }],
    }),
  };
  const projects = { ids: Object.keys(all), get: (id: string) => all[id] };

  test.each<[string, string, string[], boolean]>([
    ['scheduler', '', ['cafe'], false],
    ['unknown', 'cafe.yaml', [], false],
    ['scheduler', 'scheduler.sh scheduler/a cafe.yaml', [], false],
    ['scheduler', 'scheduler/a', ['scheduler'], true],
    ['scheduler', 'cafe.yaml', ['scheduler'], false],
    ['scheduler', 'tools.sh', [], true],
    ['scheduler', 'cafe.yaml', [], true],
    ['scheduler', 'notes', ['cafe'], true],
    ['scheduler', 'notes', [], false],
    ['scheduler', 'election/a', [], true],
    ['cafe', 'cafe.yaml db.yaml', [], false],
    ['cafe', 'cafe.yaml scheduler/scheduler.sh', [], false],
    ['cafe', 'cafe.yaml whole.yaml', [], true],
    ['cafe', 'cafe.yaml', ['whole'], true],
    ['cafe', 'db.yaml election/a', [], false],
    ['whole', 'cafe.yaml db.yaml', [], true],
    ['whole', 'cafe.yaml', [], false],
    ['whole', 'election/a', [], false],
  ])('%s, beside the files "%s" and the remembered %j, is a subfolder: %s', (id, names, residents, isSubfolder) => {
    const given = { read: () => ({ files: filesOfTexts(empty(names)) }), open: (name: string) => name };
    expect(folderOfProject(given as never, id, projects, residents)).toBe(isSubfolder ? id : given);
  });
});

describe('loading a project', () => {
  function loaded(texts: Record<string, string>, settings: object = {}, stage: object = {}) {
    const files = filesWith(texts);
    const complaints: SchemaError[] = [];
    const earlier = [{ id: 'other' }, { id: 'x', project: project(['old.sh', 'a.sh']) }];
    const data = { programs: [], stages: [{ id: 'one' }, { id: 'two', ...stage }], ...settings };
    const { sources, stages } = loadProject(
      { files, folder: '/p', complaints, earlier, read: files.read },
      data as never,
    );
    return { sources: sources.map(({ id }) => id), solutions: stages.map(({ solution }) => solution), complaints };
  }

  test('lays each solution over the earlier ones, and those over the starters', () => {
    const texts = {
      'one/solution/a': '1',
      'one/solution/.hidden': '',
      'one/solution/b': '1',
      'two/starter/a': 'start',
      'two/starter/sub/c': 'start',
      'two/solution/b': '2',
    };
    expect(loaded(Object.fromEntries(Object.entries(texts).map(([path, text]) => [`/p/${path}`, text])))).toEqual({
      sources: [],
      solutions: [
        { a: '1', b: '1' },
        { a: '1', b: '2', 'sub/c': 'start' },
      ],
      complaints: [],
    });
  });

  test('takes a program from the last solution of an earlier project', () => {
    const programs = [program('own.sh'), program('old.sh', { from: 'x' }), program('a.sh', { from: 'y' })];
    expect(loaded({}, { needsRun: true, programs }, { programs: [program('a.sh', { from: 'x' })] })).toMatchObject({
      sources: ['x'],
      complaints: [
        { message: "the solution of x has no file 'old.sh'" },
        { message: "from: there is no earlier project 'y'" },
      ],
    });
  });

  test('removes the manifests of its world from the home', () => {
    const timelineOf = (names: string[]) =>
      withEmptyHome({ manifests: names.map((name) => ({ name })), timeline: [] } as never).timeline;
    expect([timelineOf([]), timelineOf(['a', 'b'])]).toEqual([[], [{ atSeconds: 0, run: "rm -f -- 'a' 'b'" }]]);
  });
});

describe('the command of --run', () => {
  test.each([
    [[program('a')], true],
    [[], false],
    [[program('a'), program('b')], false],
    [[program('a', { from: 'x' })], false],
    [[program('a', { hosts: ['laptop', 'node-1'] })], false],
  ])('can take the place of %j: %s', (programs, expected) => {
    expect(takesCommand(project([], { programs }))).toBe(expected);
  });

  test('gets the manifests among the starters of its stages so far', () => {
    const stages = [
      { starters: empty('a.yaml a.sh') },
      { starters: empty('b.yaml'), programs: [] },
      { starters: empty('c.yaml') },
    ];
    const given = project([], { programs: [program('a.sh')], stages });
    expect([givenManifests(given), givenManifests(given, given.stages[0])]).toEqual([
      empty('a.yaml c.yaml'),
      empty('a.yaml'),
    ]);
  });
});

test.each<[ProjectFiles, string | undefined]>([
  [{ 'start.sh': '\uFEFFls' }, 'start.sh begins with a byte order mark'],
  [{ 'sub/run.sh': 'ls\r\n' }, 'sub/run.sh has Windows line ends'],
  [{ 'main.sh': '. tools', tools: '#!/bin/sh\r\n' }, 'tools has Windows line ends'],
  [{ 'start.sh': '. a.sh start.sh', 'a.sh': '\r\n' }, 'a.sh has Windows line ends'],
  [{ 'main.sh': 'main.sh data\r\n', data: '\r\n', 'unused.sh': '\r\n' }, undefined],
])('the wrong encoding among %j is: %s', (files, start) => {
  const given = project([], { start: 'bash start.sh', programs: [program('main.sh')] });
  expect(encodingMistakeIn(files, given, { trial: [{ run: 'cd sub; bash run.sh' }] } as never)?.en.split(',')[0]).toBe(
    start,
  );
});
