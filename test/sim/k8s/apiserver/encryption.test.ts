/** Encryption at rest: the first provider writes, and any provider of the list may read. */
import { describe, expect, it } from 'vitest';
import { readEncryptionConfiguration } from '../../../../src/sim/k8s/apiserver/store/encryption-configuration.ts';
import { CORE, create, verdict, worldWith } from './requests.ts';

const key = (name: string, letter = name, bytes = 32) => ({ name, secret: btoa(letter.repeat(bytes)) });
const aescbc = (...keys: object[]) => ({ aescbc: { keys } });
const IDENTITY = { identity: {} };
const fileOf = (resources: unknown) =>
  JSON.stringify({ apiVersion: 'apiserver.config.k8s.io/v1', kind: 'EncryptionConfiguration', resources });
const forSecrets = (...providers: object[]) => fileOf([{ resources: ['secrets'], providers }]);
const forResources = (...lists: string[][]) => fileOf(lists.map((resources) => ({ resources, providers: [IDENTITY] })));

describe('the configuration', () => {
  it.each<[string, string | undefined]>([
    ['no such file or directory', undefined],
    ['is empty', ''],
    ['no kind "Other" is registered', fileOf([]).replace('EncryptionConfiguration', 'Other')],
    ['resources: Required value: at least one resources is required', fileOf(null)],
    ['cannot unmarshal bool into Go struct field EncryptionConfiguration.resources of type []v1.ResourceConfiguration', fileOf(true)],
    ['cannot unmarshal array into Go struct field ResourceConfiguration.resources.resources of type string', fileOf([{ resources: [[]] }])],
    ['unknown field "resources[0].providers[0].aes"', forSecrets({ aes: {} })],
    ['at least one resources[0].resources is required', forResources([])],
    ['at least one resources[0].providers is required', forSecrets()],
    ['the same resource cannot be specified multiple times', forResources(['secrets', 'secrets.'])],
    ['using overlapping resources', forResources(['secrets', '*.'])],
    ['using overlapping resources', forResources(['*.*', 'deployments.apps'])],
    ['resource "secrets" is masked by earlier rule "*."', forResources(['*.'], ['secrets'])],
    ['resource "jobs.batch" is masked by earlier rule "*.*"', forResources(['*.*'], ['jobs.batch'])],
    ['should not contain capital letters', forResources(['Secrets'])],
    ["use '*.' to encrypt all the resources from core API group", forResources(['*'])],
    ['do not have REST API/s', forResources(['serviceipallocations'])],
    ["Use 'events' instead", forResources(['events.events.k8s.io'])],
    ["'extensions' group has been removed", forResources(['ingresses.extensions'])],
    ['encrypting the same resource across groups is not supported', forResources(['secrets.*'])],
    ['provider does not contain any of the expected providers', forSecrets({})],
    ['"Secretbox":null,"Identity":{},"KMS":null}: more than one provider specified', forSecrets({ ...IDENTITY, ...aescbc(key('a')) })],
    ['aescbc.keys: Required value', forSecrets(aescbc())],
    ['name is a mandatory field for a key', forSecrets(aescbc(key('', 'a')))],
    ['secret is a mandatory field for a key', forSecrets(aescbc({ name: 'a' }))],
    ['secrets must be base64 encoded', forSecrets(aescbc({ name: 'a', secret: 'abc' }))],
    ['secrets must be base64 encoded', forSecrets(aescbc({ name: 'a', secret: '-'.repeat(32) }))],
    ['got 20, expected one of [16 24 32]', forSecrets(aescbc(key('a', 'a', 20)))],
    ['got 16, expected one of [32]', forSecrets({ secretbox: { keys: [key('a', 'a', 16)] } })],
    ['not simulated: the kms provider', forSecrets(IDENTITY, { kms: { name: 'k' } })],
  ])('is refused: %s', (error, text) => {
    expect(readEncryptionConfiguration('/e', text)).toEqual(expect.stringContaining(error));
  }); // biome-ignore format: a table

  it('may have a wildcard for another group, or in a later rule', () => {
    expect(readEncryptionConfiguration('/e', forResources(['secrets', '*.apps'], ['*.*']))).toBeInstanceOf(Map);
  });
});

describe('a Secret that was written with the aescbc key a', () => {
  const SECRETS = `${CORE}/secrets`;
  const flags = ['--encryption-provider-config=/etc/e', '--encryption-provider-config-automatic-reload=true'];
  const world = worldWith(flags, { '/etc/e': forSecrets(IDENTITY) });
  const reload = (...providers: object[]) => {
    world.kernel.files.writeHost('cp-1', '/etc/e', forSecrets(...providers));
    world.run(61);
  };
  const read = (name: string) => verdict(world.get(`${SECRETS}/${name}`)).replace('500 Internal error occurred: ', '');
  create(world, SECRETS, { metadata: { name: 'plain' } });
  reload(aescbc(key('a')), IDENTITY);
  create(world, SECRETS, { metadata: { name: 'sealed' } });

  const NO_PREFIX = 'no matching prefix found';
  it.each<[string, object[], string, string]>([
    ['the key as the second one', [aescbc(key('b'), key('a'))], 'ok', NO_PREFIX],
    ['the key in the second provider', [IDENTITY, aescbc(key('a'))], 'ok', 'ok'],
    ['another key', [aescbc(key('b')), IDENTITY], 'no matching key was found for the provided AES transformer', 'ok'],
    ['another secret under the same name', [aescbc(key('a', 'x'))], 'invalid padding on input', NO_PREFIX],
    ['the key in another type of provider', [{ aesgcm: { keys: [key('a')] } }], NO_PREFIX, NO_PREFIX],
  ])('and an older plain one are read with %s', (_what, providers, ...expected) => {
    reload(...providers);
    expect([read('sealed'), read('plain')]).toEqual(expected);
  });

  it('gets the new key from a write that changes nothing, but only once', () => {
    reload(aescbc(key('b'), key('a')), IDENTITY);
    const rewrite = () => world.patch(`${SECRETS}/sealed`, {}).body;
    const first = rewrite();
    expect(rewrite()).toEqual(first);
    reload(aescbc(key('b')), IDENTITY);
    expect([read('sealed'), verdict(world.get(SECRETS))]).toEqual(['ok', 'ok']);
  });

  it('stays readable when the file becomes invalid', () => {
    reload(aescbc(key('b'), key('a')));
    reload();
    expect(read('sealed')).toBe('ok');
    expect(world.log().join('\n')).toContain('error processing encryption config file /etc/e');
  });
});
