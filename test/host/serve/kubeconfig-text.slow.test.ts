import { describe, expect, it } from 'vitest';
import { currentOf, withEntries, withoutEntries } from '../../../src/host/serve/kubeconfig-text.ts';

const ours = { name: 'ours', cluster: { server: 'https://127.0.0.1:1' }, user: { token: 't' }, context: {} };
const CLUSTER = '{ "name": "ours", "cluster": { "server": "https://127.0.0.1:1" } }';
const CONTEXT = '{ "name": "ours", "context": { "cluster": "ours", "user": "ours" } }';
const USER = '{ "name": "ours", "user": { "token": "t" } }';

const written = `# mine
apiVersion: v1
clusters:
- cluster:
    insecure-skip-tls-verify: yes # a boolean for kubectl
    server: https://example.com
  name: work
contexts:
- context: {cluster: work, user: me}
  name: "work"
current-context: "work"
kind: Config
preferences: {}
users:
- name: me
  user:
    token: 0123
`;

describe('our entries in the text of a kubeconfig', () => {
  it('are added before the others, and nothing else changes', () => {
    const changed = withEntries(written, ours);
    expect(changed).toBe(
      written
        .replace('clusters:\n', `clusters:\n- ${CLUSTER}\n`)
        .replace('contexts:\n', `contexts:\n- ${CONTEXT}\n`)
        .replace('users:\n', `users:\n- ${USER}\n`)
        .replace('current-context: "work"', 'current-context: ours'),
    );
    expect(withEntries(changed ?? '', ours)).toBe(changed);
  });

  it.each([
    ['as kubectl writes it', written],
    ['with indented lists', written.replace(/^([- ] .*)$/gm, '  $1')],
    ['with CRLF line endings', written.replaceAll('\n', '\r\n')],
    ['with empty lists', 'clusters: []\ncontexts: null\nusers:\nkind: Config\n'],
    ['without lists', 'kind: Config\n'],
    ['with an empty list item', 'clusters:\n- \n- name: a\n  cluster: {server: x}\nkind: Config\n'],
    [
      'in JSON',
      '{"kind": "Config", "clusters": [{"name": "a", "cluster": {"server": "{x}"}}], "users": [], "contexts": null}\n',
    ],
    ['with a byte order mark', `\ufeff${written}`],
    ['with a document start marker', `---\n${written}`],
    ['without a final newline', written.trimEnd()],
  ])('are removed without changing the other entries of a file %s', (_how, text) => {
    const changed = withEntries(text, ours) ?? '';
    expect(currentOf(changed)).toBe('ours');
    const left = withoutEntries(changed, 'ours') ?? '';
    expect(left.match(/ours/g)).toHaveLength(1);
    expect(currentOf(left)).toBe('ours');
    // Once more, because empty lists may be written differently now.
    expect(withoutEntries(withEntries(left, ours) ?? '', 'ours')).toBe(left);
  });

  it('are found after kubectl has rewritten the file', () => {
    const rewritten = written
      .replace('clusters:\n', 'clusters:\n- cluster:\n    server: https://127.0.0.1:1\n  name: ours\n')
      .replace('users:\n', 'users:\n- name: ours\n  user:\n    token: t\n')
      .replace('"work"\nkind', 'ours\nkind');
    expect(withoutEntries(rewritten, 'ours')).toBe(written.replace('"work"\nkind', 'ours\nkind'));
  });

  it('are not added to a text that is not a map or uses YAML aliases', () => {
    expect(withEntries('- a\n- b\n', ours)).toBeUndefined();
    expect(withEntries('clusters: &all [{name: a}]\nusers: *all\n', ours)).toBeUndefined();
  });
});
