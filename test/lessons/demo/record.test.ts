/** How typed lines, and the inputs that they have made, become a demo. */

import { describe, expect, test } from 'vitest';
import { entriesOf, type Recording } from '../../../src/lessons/demo/record/commands.ts';
import { fileCommand } from '../../../src/lessons/demo/record/edits.ts';
import { randomPodsIn } from '../../../src/lessons/demo/record/typed-lines.ts';
import { type RecordedStart, writeDemo } from '../../../src/lessons/demo/record/write-demo.ts';
import { DEMO_SEED } from '../../../src/lessons/format/lesson/seeds.ts';
import { NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';
import type { KubeObject } from '../../../src/sim/k8s/api/types.ts';
import { SECOND } from '../../../src/sim/lib/units.ts';
import { placeAt } from '../../support/shell-place.ts';
import { pod, worldWith } from '../plain-pods.ts';

interface Logged {
  readonly input: object;
  readonly command?: object;
  /** It has come after its line was entered. */
  readonly isLate?: boolean;
}

interface Line {
  readonly line: string;
  readonly seconds?: number;
  readonly endSeconds?: number;
  readonly exitCode?: number;
  readonly isMistyped?: boolean;
  readonly prompt?: string;
  readonly nextPrompt?: string;
  readonly pods?: KubeObject[];
  readonly inputs?: Logged[];
}

const HOME = 'root@laptop:~# ';
const write = (path: string, content: string, host = 'laptop') => ({
  input: { type: 'write-file', host, path, content },
});
const copy = (name: string, content: string) => ({ ...write(`/root/${name}`, content), command: { line: '--files' } });
const listed = (list: string, name: string) => ({
  input: { type: 'append-file', host: 'laptop', path: `/etc/k8s-descompuesto/${list}-files`, content: `${name}\n` },
  command: { line: '--files' },
});
const api = (method: string, path: string, body?: object, contentType?: string) => ({
  input: { type: 'request', body: { method, path, body, contentType } },
});
const change = [write('/tmp/a', '')];

function recording(
  typed: (Line | string)[],
  earlier: Logged[] = [],
  eventSeconds: number[] = [],
  world: object = {},
): Recording {
  const inputs = earlier.map((each) => ({ ...each, at: -1 }));
  const lines = typed.map((given) => {
    const each: Line = typeof given === 'string' ? { line: given } : given;
    const {
      line,
      seconds = 0,
      endSeconds = seconds,
      exitCode = 0,
      isMistyped = false,
      prompt = HOME,
      pods = [],
    } = each;
    const end = { atUs: endSeconds * SECOND, exitCode, place: placeAt(each.nextPrompt ?? HOME), isMistyped };
    const count = inputs.length;
    inputs.push(
      ...(each.inputs ?? []).map((logged) => ({ ...logged, at: seconds * SECOND + (logged.isLate ? 1 : 0) })),
    );
    return { line, atUs: seconds * SECOND, inputs: count, place: placeAt(prompt), pods, end };
  });
  const inputsSince = (from: number, to?: number) => inputs.slice(from, to);
  const whole = {
    ...worldWith([]),
    now: 1_000 * SECOND,
    seed: DEMO_SEED,
    spec: NAMED_CLUSTERS.small,
    inputs,
    inputsSince,
    ...world,
  };
  return { world: whole, lines, eventsUs: eventSeconds.map((seconds) => seconds * SECOND) } as unknown as Recording;
}

const entries = (...given: Parameters<typeof recording>) =>
  entriesOf(recording(...given)).map(({ kind, text }) => (kind === 'command' ? text : `${kind}: ${text}`));

describe('a typed line', () => {
  test.each<[Line, boolean]>([
    [{ line: 'clear' }, false],
    [{ line: 'clear; ls' }, true],
    [{ line: '  ' }, false],
    [{ line: 'kubeclt', exitCode: 127 }, false],
    [{ line: 'touch a; kubeclt', exitCode: 127, inputs: [api('GET', '/api'), ...change] }, true],
    [{ line: 'kubectl get --wide', exitCode: 1, isMistyped: true }, false],
    [{ line: 'echo (', exitCode: 2 }, false],
    [{ line: 'echo (', exitCode: 1 }, true],
    [{ line: 'ls nope', exitCode: 2 }, true],
    [{ line: 'curl a; ls nope', exitCode: 2, inputs: [api('GET', '/api')] }, true],
    [{ line: 'kubectl get pdos', exitCode: 1 }, false],
    [{ line: 'kubectl get pdos' }, true],
    ...['vpa', 'routes', 'pods nope'].map((kind): [Line, boolean] => [
      { line: `kubectl get ${kind}`, exitCode: 1 },
      true,
    ]),
  ])('%j is kept: %s', (line, isKept) => {
    expect(entries([line])).toEqual(isKept ? [line.line] : []);
  });

  test('is joined with its further lines, unless the command was given up or undone', () => {
    const begun = { line: 'cat <<EOF', nextPrompt: '> ' };
    const further = (line: string, more = {}) => ({ line, prompt: '> ', ...more });
    expect(entries([begun, further('', { nextPrompt: '> ' }), further('EOF'), '## Next'])).toEqual([
      'cat <<EOF\n\nEOF',
      'heading: Next',
    ]);
    expect(entries([begun, further('', { exitCode: 130 }), begun, 'ls', begun])).toEqual(['ls']);
    expect(entries([{ line: 'ls |', nextPrompt: '> ' }, further('')])).toEqual(['ls |']);
  });

  test.each<[Partial<Line>, number[], string[]]>([
    [{}, [13], ['a', 'b']],
    [{}, [11, 14], ['a', 'sleep 5', 'b']],
    [{}, [18], ['a', 'sleep 5', 'b']],
    [{}, [19], ['a', 'sleep 10', 'b']],
    [{}, [200], ['a', 'sleep 190', 'b']],
    [{}, [5, 204], ['a', 'b', 'sleep 5']],
    [{}, [800, 900], ['a', 'b', 'sleep 600']],
    [{ endSeconds: 100 }, [100], ['a', 'b']],
    [{ endSeconds: 100, exitCode: 130 }, [100], ['a', 'sleep 30', 'b']],
  ])('with %j is followed by a sleep if the cluster changes at the seconds %j', (first, events, expected) => {
    expect(
      entries(
        [
          { line: 'a', seconds: 10, ...first },
          { line: 'b', seconds: 200 },
        ],
        [],
        events,
      ),
    ).toEqual(expected);
  });
});

describe('an editor', () => {
  const saved = [
    write('/root/a.txt', 'old\n'),
    write('/root/a.txt', 'new\n'),
    write('/root/other', ''),
    copy('a.txt', 'copied'),
  ];
  const document = (command: string) => `offstage: ${command} <<'EOF'\nnew\nEOF`;
  const PATH = '/apis/apps/v1/namespaces/default/deployments/web';

  test.each<[Line, string[]]>([
    [{ line: 'vim a.txt && ls;', inputs: saved }, [document('cat > a.txt'), 'cat a.txt', 'ls']],
    [
      { line: 'vim ../a.txt', prompt: 'root@laptop:~/sub# ', inputs: saved },
      [document('cat > /root/a.txt'), 'cat /root/a.txt'],
    ],
    [{ line: 'vim /etc/a', inputs: [write('/etc/a', 'new')] }, [document('cat > /etc/a'), 'cat /etc/a']],
    [
      { line: 'ssh cp-1 vi a', inputs: [write('/root/a', 'new', 'cp-1')] },
      [document("ssh cp-1 'cat > /root/a'"), 'ssh cp-1 cat /root/a'],
    ],
    [{ line: 'vim a.txt' }, []],
    [{ line: 'vim .env', inputs: [copy('.env', 'A=1'), write('/root/.env', 'A=2')] }, ['leftOut: vim .env']],
    [
      { line: 'vi .env', prompt: 'root@cp-1:~# ', inputs: [copy('.env', ''), write('/root/.env', 'new', 'cp-1')] },
      [document('cat > .env'), 'cat .env'],
    ],
    [{ line: 'systemctl edit kubelet' }, ['leftOut: systemctl edit kubelet']],
    [{ line: 'echo "a; vim b\n"' }, ['echo "a; vim b\n"']],
    [
      {
        line: 'k edit deploy web',
        inputs: [api('PATCH', PATH, { a: 1 }), api('PATCH', PATH, { a: 2 }), api('GET', PATH)],
      },
      [`kubectl patch deployments web -p '{"a":2}'`],
    ],
    [{ line: 'k edit deploy web', exitCode: 1, inputs: [api('PATCH', PATH, {})] }, []],
    [
      {
        line: 'kubectl -n shop edit deploy web',
        inputs: [api('PATCH', `${PATH.replace('default', 'shop')}/status`, { a: 1 }, 'application/merge-patch+json')],
      },
      [`kubectl patch deployments web -n shop --subresource status --type merge -p '{"a":1}'`],
    ],
  ])('is replaced by commands (%#)', (line, expected) => {
    expect(entries([line])).toEqual(expected);
  });

  test('outside has each version written once, before the first command on the laptop that names and reads it', () => {
    const earlier = [copy('dir/a', 'old'), copy('same', ''), copy('same', ''), copy('.env', '1'), copy('.env', '2')];
    const lines = [
      'cat same .env',
      { line: 'ls dir', prompt: 'root@cp-1:~# ' },
      { line: 'tar c dir', inputs: [listed('read', 'dir/a'), { ...copy('dir/a', 'late'), isLate: true }] },
      { line: 'cat dir/a', inputs: [listed('read', 'dir/a')] },
      'cat dir/a',
      { line: 'ls .', inputs: [copy('dir/a', 'new')] },
      { line: 'tar c .', inputs: [listed('read', 'dir/a')] },
    ];
    const written = (text: string) => `offstage: ${fileCommand('dir/a', text)}`;
    expect(entries(lines, earlier)).toEqual([
      ...['cat same .env', 'ls dir', written('old'), 'tar c dir', written('late')],
      ...['cat dir/a', 'cat dir/a', 'ls .', written('new'), 'tar c .'],
    ]);
  });

  test('is left out if its text may come from a private file or from a real cluster', () => {
    const edits = ['a', 'b'].map((name) => ({ line: `vi ${name}`, inputs: [write(`/root/${name}`, 'new')] }));
    const fill = { line: 'fill', inputs: [write('/root/a', 'A=1')] };
    const expected = ['fill', 'leftOut: vi a', document('cat > b'), 'cat b'];
    expect(entries([fill, ...edits], [listed('used-private', '.env')])).toEqual(expected);
    const edit = { line: 'k edit deploy web', inputs: [api('PATCH', PATH, { a: 1 })] };
    expect(entries([fill, ...edits, edit], [], [], { spec: { copy: {} } })).toEqual([
      ...expected,
      `leftOut: ${edit.line}`,
    ]);
  });

  test("may save a text with the here-document's usual end", () => {
    expect(fileCommand('a', 'x\n EOF\n')).toBe("cat > a <<'EOF_'\nx\n EOF\nEOF_");
  });
});

describe('a random name of a pod', () => {
  const web = pod('web-x2x4z', { generateName: 'web-', labels: { app: 'web', 'pod-template-hash': '1' } });
  const db = pod('db-b7b8c', { generateName: 'db-', namespace: 'shop' });
  const lookUp = (variable: string, flags: string) =>
    `offstage: ${variable}=$(kubectl get pods ${flags} --field-selector spec.nodeName=node-1 --sort-by .metadata.creationTimestamp -o jsonpath='{.items[-1].metadata.name}')`;

  test('is found in a line', () => {
    expect(randomPodsIn('k logs web-x2x4z own-x2x4z', worldWith([web, db, pod('own-x2x4z')]))).toEqual([web]);
  });

  test('becomes a variable that is set once, also inside quotes', () => {
    const lines = [
      { line: 'k logs web-x2x4z', pods: [web] },
      { line: `echo "web-x2x4z" 'a db-b7b8c'`, pods: [web, db] },
    ];
    expect(entries(lines)).toEqual([
      lookUp('POD', '-l app=web'),
      'k logs $POD',
      lookUp('POD2', '-n shop'),
      `echo "$POD" 'a '$POD2''`,
    ]);
  });

  test.each([{ line: 'ls web-x2x4z', prompt: 'root@cp-1:~# ' }, { line: 'echo "\n" web-x2x4z' }])(
    'stays in %j',
    (line) => {
      expect(entries([{ ...line, pods: [web] }])).toEqual([line.line]);
    },
  );
});

describe('the file', () => {
  const words = {
    title: 'Mine',
    start: 'Start',
    unknownStart: 'Unknown',
    otherSeed: 'Seed',
    leftOut: (line: string) => `No ${line}`,
  };
  const written = (given: Recording, start?: object) => writeDemo(given, words, start as RecordedStart);
  const changing = (line: string) => ({ line, inputs: change });
  const partsOf = (given: Recording, start?: object) =>
    written(given, start)?.markdown.trimEnd().split('\n\n').slice(2);
  const block = (...lines: string[]) => ['```sh', ...lines.map((line) => `$ ${line}`), '```'].join('\n');
  const offstage = (...lines: string[]) => `<!-- offstage -->\n${block(...lines)}`;

  test('is not written without a command', () => {
    expect(written(recording(['# Title', 'clear']))).toBeUndefined();
  });

  test('begins a step with each change, up to the first comment', () => {
    const edit = { line: 'vim a', inputs: [write('/root/a', 'x')] };
    const lines = ['ls', '#', 'pwd', edit, changing('exit'), '# Own <!--', changing('rm a'), 'systemctl edit a-->'];
    expect(partsOf(recording(lines))).toEqual([
      ...['## ls', block('ls', 'pwd')],
      ...['## cat a', offstage(fileCommand('a', 'x')), block('cat a', 'exit')],
      ...['## Own <! --', block('rm a'), '<!-- No systemctl edit a-- > -->'],
    ]);
    expect(written(recording(lines))?.gaps).toEqual(['No systemctl edit a-->']);
  });

  test.each([
    ['kubectl drain node-1 --force now', '## kubectl drain node-1'],
    ['kubectl --help', '## kubectl'],
    ['a b c d e f', '## a b c d e'],
    ['kubectl apply -f - <<EOF\nkind: Pod\nmetadata: {name: web}\nEOF', '## kubectl apply: Pod web'],
  ])('heads %j with %s', (line, heading) => {
    expect(partsOf(recording([line]))?.[0]).toBe(heading);
  });

  test('keeps a fence and a redirection inside a command', () => {
    expect(partsOf(recording(['echo "```" \\\n> a', 'ls']))?.[1]).toBe('````sh\n$ echo "```" \\\n> > a\n$ ls\n````');
  });

  test.each<[Logged[], object, string[]]>([
    [[api('GET', '/api')], {}, []],
    [[api('GET', '/api'), ...change], {}, ['Unknown']],
    [[], { origin: {} }, ['Unknown']],
    [[], { forgotten: {}, seed: DEMO_SEED + 1 }, ['Unknown', 'Seed']],
  ])('says what it does not know of the start (%#)', (earlier, world, gaps) => {
    const given = recording([changing('ls')], earlier, [], world);
    expect(written(given)?.gaps).toEqual(gaps);
    expect(partsOf(given)?.slice(0, -2)).toEqual(gaps.map((gap) => `<!-- ${gap} -->`));
  });

  test('sets up a known start offstage', () => {
    const start = {
      world: { manifests: [{ name: 'a.yaml', text: 'a' }], settleSeconds: 9 },
      script: '# Visit\ncurl a',
    };
    expect(partsOf(recording(['ls'], change), start)).toEqual([
      ...['## Start', offstage(fileCommand('a.yaml', 'a'), 'kubectl apply -f a.yaml', 'sleep 9', 'curl a')],
      ...['## ls', block('ls')],
    ]);
  });

  test('names its cluster, or has the fields that differ from the usual one', () => {
    const matterOf = (spec: object) => written(recording(['ls'], [], [], { spec }))?.markdown.split('\n\n')[0];
    expect(matterOf(NAMED_CLUSTERS.ha)).toBe('---\ncluster: ha\n---');
    expect(matterOf({ ...NAMED_CLUSTERS.small, name: 'own', workers: 5 })).toBe(
      '---\ncluster:\n  name: own\n  workers: 5\n---',
    );
  });
});
