/** The signatures of signing requests that OpenSSL has made. */
import { expect, it } from 'vitest';
import { DRY, verdict, worldWith } from './requests.ts';

const REQUESTS = {
  'RSA with SHA-1':
    'MIIBSzCBtQIBADAMMQowCAYDVQQDDAFhMIGfMA0GCSqGSIb3DQEBAQUAA4GNADCBiQKBgQDef3KjjsbGuj6QA8a5TAkknyBEy7+JCRm4GaI4nAM4pnsjvPh2tf1rrGR9hTKxT9tURD26krL9XfbkLVVZkAABdDhhuF71RTZxarlgAWRrVD88vfNUPPasNH0NM+Gfp/cWBlD9H/dBY/w7SLD84M8IxUNNDfHauYydahViWSDIDwIDAQABoAAwDQYJKoZIhvcNAQEFBQADgYEAppYwz8AJkxQQZ5FiZwk0ijQh/zEKBmXbqWm6LhhNyuNfO0auEIwwJtOr90BhJbKfwBGXnlLBqbibhZAD42vik6Qol9Ntc66GHTTU5pXn/zRCZfsx6kMJ9WAL1W8H2g3z8/6BfrZqoH57R56bhTmcJH6+dMALEj4xAaYxZXm7BeQ=',
  'ECDSA with SHA-1':
    'MIHFMG4CAQAwDDEKMAgGA1UEAwwBYTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABPMWKEqkwvnUI3JXJeb3LqQ1mAWzwwajlLXVu25QV/7uXPfKK5MeB7VOUu6D6w1xo0BMRqpimNCwcEBMMqP9JBSgADAJBgcqhkjOPQQBA0gAMEUCIQCWwefVJfKw4qyzAyGBcsl8/5xCfnCA0jboPZME9ZfdwQIgRRHoBpMpGIfR94EHm5vac714Pg3LJRPT3FrvTH4u7/k=',
  MD5: 'MIIBSzCBtQIBADAMMQowCAYDVQQDDAFhMIGfMA0GCSqGSIb3DQEBAQUAA4GNADCBiQKBgQDef3KjjsbGuj6QA8a5TAkknyBEy7+JCRm4GaI4nAM4pnsjvPh2tf1rrGR9hTKxT9tURD26krL9XfbkLVVZkAABdDhhuF71RTZxarlgAWRrVD88vfNUPPasNH0NM+Gfp/cWBlD9H/dBY/w7SLD84M8IxUNNDfHauYydahViWSDIDwIDAQABoAAwDQYJKoZIhvcNAQEEBQADgYEANLub2S4w1LQsqNOzcTz2UVrGy7DuTp7PBjcu3a/C4rM9S4WtArOWhrqFoZ01oaTDR86jnrJX+N8mmtZUZaggiWJiYrtYB5Axxkl4F7Tbh3E5RjMqYh8/tW0HcZv/SGx0+Q5Ds8pw/NlUgS4UnGpCL/h/vj961UQz4xBkW1RRPX8=',
  'RSA-PSS':
    'MIIBfzCBtQIBADAMMQowCAYDVQQDDAFhMIGfMA0GCSqGSIb3DQEBAQUAA4GNADCBiQKBgQDef3KjjsbGuj6QA8a5TAkknyBEy7+JCRm4GaI4nAM4pnsjvPh2tf1rrGR9hTKxT9tURD26krL9XfbkLVVZkAABdDhhuF71RTZxarlgAWRrVD88vfNUPPasNH0NM+Gfp/cWBlD9H/dBY/w7SLD84M8IxUNNDfHauYydahViWSDIDwIDAQABoAAwQQYJKoZIhvcNAQEKMDSgDzANBglghkgBZQMEAgEFAKEcMBoGCSqGSIb3DQEBCDANBglghkgBZQMEAgEFAKIDAgEgA4GBAEytQrwHezcTRhbNsWfP+lh0+BDNEFO/xUT1bAWKzfCOqh2KojGtEcg9E3eY2QXZmprkgi/uzlcYgIcYFN1y3s2CRTfH2poKLTrF0RWyalwlit6GeINpLaOUKTiSdo5Qz9DeT73ehsKwfqdlISysQC+tR/TqkOcBTDeSxoVl6w9c',
};
const world = worldWith();

it.each([
  ['RSA with SHA-1', 'sound', /^ok$/],
  ['RSA with SHA-1', 'broken', /^422 .*crypto\/rsa: verification error$/],
  ['ECDSA with SHA-1', 'sound', /^ok$/],
  ['ECDSA with SHA-1', 'broken', /^422 .*x509: ECDSA verification failure$/],
  ['MD5', 'sound', /^422 .*insecure algorithm MD5-RSA$/],
  ['RSA-PSS', 'sound', /^501 not simulated: the signature algorithm rsassaPss$/],
] as const)('a signature by %s that is %s', (algorithm, state, expected) => {
  const der = Buffer.from(REQUESTS[algorithm], 'base64');
  if (state === 'broken') der.writeUInt8(der.readUInt8(der.length - 1) ^ 1, der.length - 1);
  const pem = `-----BEGIN CERTIFICATE REQUEST-----\n${der.toString('base64')}\n-----END CERTIFICATE REQUEST-----\n`;
  const spec = { request: btoa(pem), signerName: 'example.com/a', usages: ['client auth'] };
  const path = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
  expect(verdict(world.post(path, { metadata: { name: 'a' }, spec }, DRY))).toMatch(expected);
});
