/** A table that is too wide loses whole columns, and never its names or statuses. */
import { expect, test } from 'vitest';
import { createTheme } from '../../../../src/ui/ink/theme.ts';
import { outputOf } from '../../../../src/ui/ink/work/output.ts';
import { createScrollback, print } from '../../../../src/ui/tutor/prompt/shell/scrollback.ts';

const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });

function shown(lines: readonly string[], width: number, height = 20, filter = '') {
  const scrollback = createScrollback();
  print(scrollback, `${lines.join('\n')}\n`);
  const { hiddenColumns, rows } = outputOf(scrollback, width, height, theme, filter);
  return { hiddenColumns, rows: rows.map(({ text }) => text) };
}

const allPods = [
  'NAMESPACE            NAME                                      READY   STATUS             RESTARTS      AGE',
  'kube-system          kube-controller-manager-cp-1              1/1     Running            0             23h',
  'local-path-storage   local-path-provisioner-567f868bf9-x2k8p   0/1     CrashLoopBackOff   5 (40s ago)   23h',
];

test('a table that fits stays as it is', () => {
  expect(shown(allPods, 120)).toEqual({ rows: allPods, hiddenColumns: 0 });
});

test('gaps shrink before a column goes, and the age goes first', () => {
  expect(shown(allPods, 104).hiddenColumns).toBe(0);
  expect(shown(allPods, 100).rows[0]).toMatch(/^NAMESPACE +NAME +READY +STATUS +RESTARTS$/);
});

test('name and status stay whole', () => {
  expect(shown(allPods, 78)).toEqual({
    rows: [
      'NAMESPACE           NAME                                     STATUS',
      'kube-system         kube-controller-manager-cp-1             Running',
      'local-path-storage  local-path-provisioner-567f868bf9-x2k8p  CrashLoopBackOff',
    ],
    hiddenColumns: 3,
  });
});

test('a row is wrapped if even name and status do not fit', () => {
  expect(
    shown(allPods, 42)
      .rows.slice(-2)
      .map((row) => row.trim()),
  ).toEqual(['local-path-provisioner-567f868bf9-x2k8p', 'CrashLoopBackOff']);
});

test('-o wide keeps what it was asked for, and loses the empty columns', () => {
  const wide = [
    'NAME                   READY   STATUS    RESTARTS   AGE   IP           NODE     NOMINATED NODE   READINESS GATES',
    'web-5d7665d8b4-4ng7p   1/1     Running   0          54s   10.244.1.4   node-2   <none>           <none>',
  ];
  expect(shown(wide, 78).rows[1]).toBe('web-5d7665d8b4-4ng7p  1/1    Running  0         54s  10.244.1.4  node-2');
  expect(shown(wide, 62).rows[0]).toMatch(/^NAME +READY +STATUS +AGE +IP +NODE$/);
});

test.each([
  ['-A', 'NAMESPACE'],
  ['-Ao wide', 'NAMESPACE IP NODE'],
  ['--output=wide', 'IP NODE'],
  ['-L app,example.com/tier', 'APP TIER'],
  ['\\\n> -Ltier', 'TIER'],
  ['--sort-by=.metadata.creationTimestamp', 'AGE'],
  ["--sort-by '{.status.containerStatuses[0].restartCount}'", 'RESTARTS'],
  ['--field-selector spec.nodeName=node-1', 'NODE'],
  ['-o custom-columns-file=columns.txt', 'NAMESPACE READY RESTARTS AGE IP NODE APP TIER'],
])('%j keeps %s at every width', (flags, names) => {
  const table = [
    `${allPods[0]}   IP           NODE     APP       TIER`,
    `${allPods[2]}   10.244.1.4   node-1   storage   system`,
  ];
  for (let width = 38; width < 140; width += 5) {
    const { rows } = shown([`me@laptop:~$ kubectl get pods ${flags}`, ...table], width);
    expect(rows.join(' ').split(/ +/)).toEqual(expect.arrayContaining(names.split(' ')));
    expect(Math.max(...rows.map(({ length }) => length))).toBeLessThanOrEqual(width);
  }
});

test('labels take the room of the age and the restarts, or else lines of their own', () => {
  const pods = [
    'NAME                   READY   STATUS    RESTARTS   AGE   LABELS',
    'web-5d7665d8b4-4ng7p   1/1     Running   0          54s   app=web,pod-template-hash=5d7665d8b4',
  ];
  expect(shown(pods, 78).rows[0]).toMatch(/^NAME +READY +STATUS +LABELS$/);
  expect(shown(pods, 38).rows).toEqual([
    'NAME                  READY  STATUS',
    '    LABELS',
    'web-5d7665d8b4-4ng7p  1/1    Running',
    '    app=web,',
    '    pod-template-hash=5d7665d8b4',
  ]);
});

test('an empty cell does not shift the cells after it', () => {
  const volumes = [
    'NAME     CAPACITY   ACCESS MODES   RECLAIM POLICY   STATUS      CLAIM       STORAGECLASS   REASON   AGE',
    'orders   1Gi        RWO            Retain           Available               manual                  3m',
    'books    2Gi        RWO            Retain           Bound       shop/data                           3m',
  ];
  expect(shown(volumes, 40).rows).toEqual([
    'NAME    CAPACITY  STATUS     CLAIM',
    'orders  1Gi       Available',
    'books   2Gi       Bound      shop/data',
  ]);
});

test("helm's tabs separate columns, even where one becomes a single space", () => {
  const releases = [
    'NAME   \tNAMESPACE\tREVISION\tUPDATED                                \tSTATUS         \tCHART      \tAPP VERSION',
    'website\tdefault  \t2       \t2026-01-05 09:00:00.000000000 +0000 UTC\tpending-upgrade\tweb-0.1.0  \t1.16.0',
  ];
  expect(shown(releases, 78).rows[1]).toMatch(/^website +default +2 +pending-upgrade +web-0.1.0 +1.16.0$/);
});

test('the header counts when it has scrolled away, or the filter hides it', () => {
  const long = [...allPods, ...Array<string>(500).fill(allPods[2] ?? '')];
  for (const { hiddenColumns, rows } of [shown(long, 78, 5), shown(long, 78, 5, 'crash')]) {
    expect(rows).toEqual(Array(5).fill(expect.stringMatching(/x2k8p {2}CrashLoopBackOff$/)));
    expect(hiddenColumns).toBe(3);
  }
});

test('rows without a header lose nothing', () => {
  const { hiddenColumns, rows } = shown(allPods.slice(1), 78);
  expect(rows.join(' ').split(/ +/)).toEqual(allPods.slice(1).join(' ').split(/ +/));
  expect([hiddenColumns, Math.max(...rows.map(({ length }) => length)) <= 78]).toEqual([0, true]);
});

test('the message of an event is wrapped, and no column goes for it', () => {
  const events = [
    'LAST SEEN   TYPE      REASON             OBJECT    MESSAGE',
    '12s         Warning   FailedScheduling   pod/web   0/4 nodes are available: 4 Insufficient cpu.',
  ];
  expect(shown(events, 78)).toEqual({
    rows: [
      'LAST SEEN  TYPE     REASON            OBJECT   MESSAGE',
      '12s        Warning  FailedScheduling  pod/web  0/4 nodes are available: 4',
      '    Insufficient cpu.',
    ],
    hiddenColumns: 0,
  });
});

test('a table with a frame keeps the frame', () => {
  const members = [
    '+------------------+---------+------+-----------------------+',
    '|        ID        | STATUS  | NAME |      PEER ADDRS       |',
    '+------------------+---------+------+-----------------------+',
    '| 8e9e05c52164694d | started | cp-1 | https://10.0.0.2:2380 |',
    '+------------------+---------+------+-----------------------+',
  ];
  expect(shown(members, 30)).toEqual({
    rows: [
      '+---------+------+',
      '| STATUS  | NAME |',
      '+---------+------+',
      '| started | cp-1 |',
      '+---------+------+',
    ],
    hiddenColumns: 2,
  });
});

test('a wide last column is wrapped, so kubectl auth whoami shows the user at every width', () => {
  const identity = [
    'ATTRIBUTE                                           VALUE',
    'Username                                            kubernetes-admin',
    'Groups                                              [kubeadm:cluster-admins system:authenticated]',
    `Extra: authentication.kubernetes.io/credential-id   [X509SHA256=${'3f'.repeat(32)}]`,
  ];
  expect(shown(identity, 78).rows.join('\n')).toMatch(/^Username +kubernetes-admin\nGroups +\S+\n {4}system:/m);
  for (let width = 38; width < 140; width += 5) {
    const { hiddenColumns, rows } = shown(identity, width);
    expect(rows.join('').replaceAll(' ', '')).toBe(identity.join('').replaceAll(' ', ''));
    expect([hiddenColumns, rows.filter(({ length }) => length > width)]).toEqual([0, []]);
  }
});

test('a wide column in the middle is shortened, and the age goes for it', () => {
  const ingresses = [
    'NAME   CLASS   HOSTS                                                    PORTS   AGE',
    'shop   nginx   shop.example.com,www.shop.example.com,api.shop.example   80      3m',
  ];
  expect(shown(ingresses, 50)).toEqual({
    rows: ['NAME  CLASS  HOSTS                           PORTS', 'shop  nginx  shop.example.com,www.shop.exa…  80'],
    hiddenColumns: 1,
  });
});

test('rows that end in a sentence lose the same padding as their header', () => {
  const { rows } = shown(
    [
      'target     prot opt source               destination',
      'DNAT       6    --  0.0.0.0/0            10.96.0.80           tcp dpt:80 to:10.244.3.2:80',
    ],
    78,
  );
  expect(rows[1]?.indexOf('10.96.0.80')).toBe(rows[0]?.indexOf('destination'));
  expect(rows).toHaveLength(2);
});
