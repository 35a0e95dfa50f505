/** Requests for `/O=system:nodes/CN=jane` that the signers for kubelets refuse. */
import { create, patch, type Step } from '../admission/requests.ts';
import { shows } from './objects.ts';

/** By their subjectAltName. */
const REQUESTS = {
  none: 'MIGlMFkCAQAwJjEVMBMGA1UECgwMc3lzdGVtOm5vZGVzMQ0wCwYDVQQDDARqYW5lMCowBQYDK2VwAyEAZi6WPjilV8OxkB69ShG5pMpWgI3TXwrmZQbNJKZGihygADAFBgMrZXADQQCuaFXSwFtkI2aRyaO2y9hC1xuiOoQzr9N/ev6x24BvSUng2ryC0BbtWvw59b5xy3bWIog0ABf0EHXoa9DAItYO',
  dns: 'MIHEMHgCAQAwJjEVMBMGA1UECgwMc3lzdGVtOm5vZGVzMQ0wCwYDVQQDDARqYW5lMCowBQYDK2VwAyEAZi6WPjilV8OxkB69ShG5pMpWgI3TXwrmZQbNJKZGihygHzAdBgkqhkiG9w0BCQ4xEDAOMAwGA1UdEQQFMAOCAWEwBQYDK2VwA0EAQ60rvfH91Wf+Ew7JOyetS7j/t8FDahh3Rzre4kPzrboHVGjBl9bsrp0EGyNVx8XanpiQqT9+UY/i5yT2kzFaDQ==',
  ip: 'MIHHMHsCAQAwJjEVMBMGA1UECgwMc3lzdGVtOm5vZGVzMQ0wCwYDVQQDDARqYW5lMCowBQYDK2VwAyEAZi6WPjilV8OxkB69ShG5pMpWgI3TXwrmZQbNJKZGihygIjAgBgkqhkiG9w0BCQ4xEzARMA8GA1UdEQQIMAaHBAoAAAEwBQYDK2VwA0EAtWSLKMPBLTt9s6jkO4kBeh5gFobxKfwi1X6i6B9s2Bpnn7USLpLlUy3Ax+bn9+9Xqp0aC1jqcTrTC6kDmBMdBg==',
};

export function refusedRequest(
  name: string,
  signer: string,
  names: keyof typeof REQUESTS,
  usage: string,
  problem: string,
): Step[] {
  const request = btoa(`-----BEGIN CERTIFICATE REQUEST-----\n${REQUESTS[names]}\n-----END CERTIFICATE REQUEST-----\n`);
  const spec = { request, signerName: `kubernetes.io/${signer}`, usages: ['digital signature', usage] };
  return [create('certificatesigningrequests', name, { spec }), ...refusedAfterApproval(name, problem)];
}

export function refusedAfterApproval(name: string, problem: string): Step[] {
  const path = `certificatesigningrequests/${name}`;
  return [
    patch(`${path}/approval`, { status: { conditions: [{ type: 'Approved', status: 'True' }] } }),
    shows(path, problem),
  ];
}
