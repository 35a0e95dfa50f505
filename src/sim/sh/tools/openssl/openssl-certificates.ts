/** The `openssl` commands for keys, signing requests and certificates. All components of the cluster accept their signatures. */

import {
  type Certificate,
  type CertificateRequest,
  issue,
  keyIdOf,
  newKeyId,
  onlyPrivateKey,
  parseCertificates,
  parseSigningRequest,
  privateKeyIdOf,
  privateKeyPem,
  publicKeyIdsOf,
  publicKeyPem,
  type SigningRequest,
  signingRequestPem,
} from '../../../lib/certificates/certificate.ts';
import {
  certificatePart,
  emailsOf,
  FINGERPRINTS,
  isValidFor,
  modulusText,
  nameText,
  pemOf,
  requestText,
  styledName,
  wholeKeyText,
} from '../../../lib/certificates/certificate-text.ts';
import { RSA_SIZES, sizedSeed } from '../../../lib/certificates/rsa.ts';
import { fnv32a } from '../../../lib/fnv.ts';
import { readText } from '../../files.ts';
import { write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import { fail, notSimulated, reportIgnored, type ToolOptions } from '../options.ts';
import {
  emit,
  inOutputFormat,
  load,
  type OpensslCall,
  type OpensslCommand,
  styleOf,
  usageError,
  withoutIn,
} from './openssl-call.ts';
import {
  extensionsOf,
  ignoredExtensions,
  type OpensslConfig,
  partsOfSubject,
  readOpensslConfig,
  settingOf,
  subjectOf,
} from './openssl-config.ts';
import { CONVERT_FLAGS, KEY_FLAGS, REQ_FLAGS, VERIFY_FLAGS, X509_FLAGS } from './openssl-flags.ts';
import { verifyFiles } from './openssl-verify.ts';

const DAY_MS = 24 * 3_600_000;

const makeKey: OpensslCommand = {
  options: KEY_FLAGS,
  act(call) {
    const { run, command, options } = call;
    if (command === 'ecparam' && !options.has('genkey')) return notSimulated(run, 'openssl ecparam without -genkey');
    const key = newKey(call, command === 'ecparam' ? 'EC' : options.get('algorithm'), options.rest[0]);
    return emit(call, inOutputFormat(call, privateKeyPem(key)) + (options.has('text') ? wholeKeyText(key, false) : ''));
  },
};

const convertKey: OpensslCommand = {
  options: CONVERT_FLAGS,
  readsInput: withoutIn,
  act(call) {
    const { run, command, options } = call;
    const isPublic = options.has('pubin');
    const what = `${isPublic ? 'public' : 'private'} key`;
    const text = load(call, what, options.get('in'));
    if (typeof text === 'number') return text;
    const key = isPublic ? publicKeyIdsOf(text)[0] : privateKeyIdOf(text);
    if (key === undefined) return fail(run, `Could not find ${what} from ${options.get('in') ?? '<stdin>'}`);
    const verdict = command === 'rsa' ? 'RSA key ok\n' : 'Key is valid\n';
    const numbers =
      options.has('text') || options.has('text_pub') ? wholeKeyText(key, isPublic || options.has('text_pub')) : '';
    const shown = numbers + (options.has('modulus') ? modulusText(key) : '') + (options.has('check') ? verdict : '');
    if (options.has('noout')) return emit(call, shown);
    return emit(
      call,
      shown + inOutputFormat(call, isPublic || options.has('pubout') ? publicKeyPem(key) : onlyPrivateKey(text)),
    );
  },
};

const req: OpensslCommand = {
  options: REQ_FLAGS,
  readsInput: (options) => !['in', 'new', 'newkey', 'x509', 'key', 'CA'].some(options.has),
  act: (call) =>
    call.options.has('in') || !['new', 'newkey', 'x509', 'key', 'CA'].some(call.options.has)
      ? showRequest(call)
      : makeRequest(call),
};

const x509: OpensslCommand = {
  options: X509_FLAGS,
  readsInput: (options) => withoutIn(options) && !options.has('new'),
  act(call) {
    if (!call.options.has('new') && !call.options.has('req')) return showCertificate(call);
    const request = call.options.has('new') ? newRequest(call) : readRequest(call);
    return typeof request === 'number' ? request : signRequest(call, request);
  },
};

export const CERTIFICATE_COMMANDS: Readonly<Record<string, OpensslCommand>> = {
  ec: convertKey,
  ecparam: makeKey,
  genpkey: makeKey,
  genrsa: makeKey,
  pkey: convertKey,
  req,
  rsa: convertKey,
  verify: { options: VERIFY_FLAGS, readsInput: ({ rest }) => rest.length === 0, act: verifyFiles },
  x509,
};

const makesCertificate = (options: ToolOptions) => options.has('x509') || options.has('CA');

/** `req -new` creates a signing request, `req -x509` a certificate, which is self-signed without `-CA`. */
function makeRequest(call: OpensslCall): number {
  const { run, options } = call;
  const config = configOf(run, options.get('config'));
  if (typeof config === 'number') return config;
  const times = validity(call);
  if (typeof times === 'number') return times;
  const settings = config.get(options.get('section') ?? 'req');
  const named = config.get(settingOf(settings, 'distinguished_name') ?? '');
  const given = options.get('subj');
  const subject = given === undefined ? named && subjectOf(named) : subjectOf(partsOfSubject(given));
  if (subject === undefined)
    return notSimulated(run, 'questions about the subject; say it with -subj "/O=group/CN=name"');
  const keyId = options.has('key')
    ? loadKey(call, 'private key', options.get('key'))
    : newKey(call, options.get('newkey'), settingOf(settings, 'default_bits'));
  if (typeof keyId === 'number') return keyId;
  if (!options.has('key') && emit(call, privateKeyPem(keyId), options.get('keyout') ?? 'privkey.pem') !== 0) return 1;
  const isPlain = ['key', 'nodes', 'noenc', 'passout'].some(options.has) || settingOf(settings, 'encrypt_key') === 'no';
  if (!isPlain) run.io.meetLimit('not simulated: the password of a new key; openssl req has acted as with -noenc');
  const usual = settingOf(settings, makesCertificate(options) ? 'x509_extensions' : 'req_extensions');
  const section = config.get(options.get('extensions') ?? options.get('reqexts') ?? usual ?? '') ?? [];
  const added = readOpensslConfig(options.all('addext').join('\n')).get('') ?? [];
  reportIgnored(run, 'openssl extension', ignoredExtensions([...section, ...added]));
  // A CA certificate by default, as in openssl's own configuration.
  const { sans, usages, isCa = true } = extensionsOf([...section, ...added], config);
  const authority = options.has('CA') ? authorityOf(call) : 'self';
  if (typeof authority === 'number') return authority;
  const pem = makesCertificate(options)
    ? issue(authority, { subject, keyId, sans, usages, isCa, ...times })
    : signingRequestPem({ subject, sans, keyId, ...(usages.length > 0 && { usages }) });
  if (makesCertificate(options)) return printCertificate(call, pem);
  return printRequest(call, pem);
}

function showRequest(call: OpensslCall): number {
  const text = load(call, 'X509 request', call.options.get('in'));
  if (typeof text === 'number') return text;
  const request = makesCertificate(call.options) ? parseSigningRequest(text) : undefined;
  return request === undefined ? printRequest(call, text) : signRequest(call, request);
}

function printRequest(call: OpensslCall, text: string): number {
  const { run, options } = call;
  const request = parseSigningRequest(text);
  if (request === undefined) return fail(run, 'Unable to load X509 request');
  if (options.has('verify')) write(run, 'Certificate request self-signature verify OK\n', 2);
  const parts = [
    options.has('text') ? requestText(request, styleOf(options)) : '',
    options.has('subject') ? `subject=${styledName(request.subject, styleOf(options))}\n` : '',
    options.has('pubkey') ? publicKeyPem(request.keyId) : '',
    options.has('modulus') ? modulusText(request.keyId) : '',
    options.has('noout') ? '' : inOutputFormat(call, text),
  ];
  return emit(call, parts.join(''));
}

/** `x509 -new` takes the subject and the key from its options. */
function newRequest(call: OpensslCall): SigningRequest | number {
  const { run, options } = call;
  const path = options.get('force_pubkey') ?? options.get('key') ?? options.get('signkey');
  if (!options.has('subj')) return fail(run, 'The -new option requires a subject to be set using -subj');
  if (path === undefined) return fail(run, 'The -new option requires using the -key or -force_pubkey option');
  const text = load(call, 'key', path);
  if (typeof text === 'number') return text;
  const keyId = keyIdOf(text);
  return keyId === undefined
    ? fail(run, `Could not find key from ${path}`)
    : { subject: subjectOf([]), sans: [], keyId };
}

function readRequest(call: OpensslCall): SigningRequest | number {
  const { run, options } = call;
  const text = load(call, 'certificate request', options.get('in'));
  if (typeof text === 'number') return text;
  return (
    parseSigningRequest(text) ?? fail(run, `Could not read certificate request from ${options.get('in') ?? '<stdin>'}`)
  );
}

/** Signs with a CA, or with the certificate's own key. */
function signRequest(call: OpensslCall, request: SigningRequest): number {
  const { run, options } = call;
  const config = configOf(run, options.get('extfile'));
  if (typeof config === 'number') return config;
  const times = validity(call);
  if (typeof times === 'number') return times;
  const authority = authorityOf(call);
  if (typeof authority === 'number') return authority;
  const section = options.get('extensions') ?? settingOf(config.get(''), 'extensions') ?? '';
  reportIgnored(run, 'openssl extension', ignoredExtensions(config.get(section) ?? []));
  const { sans, usages, isCa } = extensionsOf(config.get(section) ?? [], config);
  const copied = options.get('copy_extensions')?.startsWith('copy') === true ? request : undefined;
  const given = options.get('subj');
  const certificate = issue(authority, {
    subject: given === undefined ? request.subject : subjectOf(partsOfSubject(given)),
    keyId: request.keyId,
    sans: sans.length > 0 ? sans : (copied?.sans ?? []),
    usages: usages.length > 0 ? usages : (copied?.usages ?? []),
    // Without extensions it is a certificate of version 1, which Go accepts as a CA.
    isCa: isCa ?? (authority === 'self' && options.has('new') && !options.has('extfile')),
    ...times,
  });
  if (options.has('req'))
    write(run, `Certificate request self-signature ok\nsubject=${nameText(request.subject)}\n`, 2);
  return printCertificate(call, certificate);
}

function authorityOf(call: OpensslCall): Parameters<typeof issue>[0] | number {
  const { run, options } = call;
  const own = options.has('CA') ? undefined : (options.get('signkey') ?? options.get('key'));
  if (own !== undefined) return typeof loadKey(call, 'private key', own) === 'number' ? 1 : 'self';
  if (!options.has('CA')) return fail(run, 'We need a private key to sign with');
  const certificate = load(call, 'CA certificate', options.get('CA'));
  if (typeof certificate === 'number') return certificate;
  const keyId = loadKey(call, 'CA private key', options.get('CAkey') ?? options.get('CA'));
  if (typeof keyId === 'number') return keyId;
  if (keyIdOf(certificate) !== keyId) return fail(run, 'CA certificate and CA private key do not match');
  return { certificate, key: privateKeyPem(keyId) };
}

function showCertificate(call: OpensslCall): number {
  const text = load(call, 'certificate', call.options.get('in'));
  return typeof text === 'number' ? fail(call.run, 'Unable to load certificate') : printCertificate(call, pemOf(text));
}

function printCertificate(call: OpensslCall, pem: string): number {
  const { run, options } = call;
  const [certificate] = parseCertificates(pem);
  if (certificate === undefined)
    return fail(run, `Could not read certificate from ${options.get('in') ?? '<stdin>'}\nUnable to load certificate`);
  const digest = options.inOrder.findLast(([name]) => name !== 'fingerprint' && FINGERPRINTS.has(`-${name}`))?.[0];
  const parts = options.inOrder.map(([name, value]) => {
    if (name !== 'fingerprint' && FINGERPRINTS.has(`-${name}`)) return '';
    const option = `-${name === 'fingerprint' ? (digest ?? name) : name}`;
    return certificatePart(name === 'ext' ? `-ext ${value}` : option, certificate, pem, styleOf(options)) ?? '';
  });
  const checks = nameChecks(certificate, options);
  parts.push(...checks.map(([what, isMatch]) => `${what} does${isMatch ? '' : ' NOT'} match certificate\n`));
  if (checks.some(([, isMatch]) => !isMatch)) return emit(call, parts.join('')) || 1;
  const { subject, keyId } = certificate;
  const object = options.has('x509toreq') ? signingRequestPem({ subject, keyId, sans: [] }) : pem;
  const isShown = !options.has('noout') && !options.has('nocert');
  if (!options.has('checkend')) return emit(call, parts.join('') + (isShown ? inOutputFormat(call, object) : ''));
  const expires = certificate.notAfter < run.io.wallMs() + Number(options.get('checkend')) * 1_000;
  return emit(call, `${parts.join('')}Certificate will ${expires ? '' : 'not '}expire\n`) || Number(expires);
}

/** For `-checkhost`, `-checkemail` and `-checkip`. */
function nameChecks(certificate: Certificate, { all }: ToolOptions): (readonly [what: string, isMatch: boolean])[] {
  return [
    ...all('checkhost').map((name) => [`Hostname ${name}`, isValidFor(certificate, name)] as const),
    ...all('checkemail').map((address) => [`Email ${address}`, emailsOf(certificate).includes(address)] as const),
    ...all('checkip').map((ip) => [`IP ${ip}`, certificate.sans.length > 0 && isValidFor(certificate, ip)] as const),
  ];
}

function loadKey(call: OpensslCall, what: string, path: string | undefined): string | number {
  const text = load(call, what, path);
  if (typeof text === 'number') return text;
  return privateKeyIdOf(text) ?? fail(call.run, `Could not find ${what} from ${path}`);
}

function configOf(run: ShellRun, path: string | undefined): OpensslConfig | number {
  const text = path === undefined ? '' : readText(run, path);
  if (text === undefined) return fail(run, `Can't open "${path}" for reading, No such file or directory`);
  return readOpensslConfig(text);
}

/** Also depends on the time, because the shell of a machine may start with the same random numbers each time. */
function newKey({ run: { io }, options }: OpensslCall, algorithm = 'RSA', usualBits = '2048'): string {
  if (!/^(rsa(:|$)|\d)/i.test(algorithm))
    io.meetLimit('not simulated: new keys other than RSA; openssl has made an RSA key');
  const sizes = [...options.all('pkeyopt'), algorithm].map(
    (text) => /^(?:rsa_keygen_bits:|rsa:)?(\d+)$/i.exec(text)?.[1],
  );
  const wanted = sizes.find((size) => size !== undefined) ?? usualBits;
  const bits = RSA_SIZES.find((size) => size === Number(wanted));
  if (bits === undefined) io.meetLimit(`not simulated: a key of ${wanted} bits; openssl has made one of 2048`);
  const id = newKeyId(() => fnv32a(`${io.now}/${io.random()}`) / 2 ** 32);
  return sizedSeed(id, bits ?? RSA_SIZES[0]);
}

/** The fields of a new certificate that `-days` and `-set_serial` decide. */
function validity({
  run,
  command,
  options,
}: OpensslCall): Pick<CertificateRequest, 'notBefore' | 'notAfter' | 'serial'> | number {
  const [days = '30', serial] = [options.get('days'), options.get('set_serial')];
  if (!/^-?\d{1,6}$/.test(days)) return usageError(run, command, `Can't parse "${days}" as a number`);
  if (serial !== undefined && !/^(\d{1,60}|0x[\da-f]{1,60})$/i.test(serial)) return usageError(run, command);
  const notBefore = Math.floor(run.io.wallMs() / 1_000) * 1_000;
  const digits = serial === undefined ? undefined : BigInt(serial).toString(16);
  return {
    notBefore,
    notAfter: notBefore + Number(days) * DAY_MS,
    ...(digits !== undefined && { serial: digits.length % 2 === 0 ? digits : `0${digits}` }),
  };
}
