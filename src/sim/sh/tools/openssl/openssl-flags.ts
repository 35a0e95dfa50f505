/** The options of the commands of openssl 3. */
import type { Support } from '../../../lib/flags/support.ts';

/** They choose the source of algorithms and of random numbers. */
const COMMON = '-engine: -rand: -writerand: -provider: -provider-path: -provparam: -propquery:';

export const KEY_FLAGS: Support = {
  works: '-out: -algorithm: -pkeyopt: -genkey -text -outform: -help',
  harmless: {
    'keys and signatures are only names here': '-name: -f4|-F4 -traditional',
    'there are no parameters or progress marks to print': '-noout -quiet -verbose',
  },
  ignored: `-pass: -passout: -aes128 -aes256 -des3 -3 -primes: -paramfile: -config: -inform: -param_enc: -check -check_named -no_seed -conv_form: ${COMMON}`,
  notSimulated: '-genparam -list_curves -in',
};

export const CONVERT_FLAGS: Support = {
  works: '-in: -out: -inform: -outform: -pubin -pubout -noout -modulus -check -text -text_pub -help',
  harmless: {
    'keys and signatures are only names here': '-traditional',
  },
  ignored: `-passin: -passout: -aes128 -aes256 -des3 -RSAPublicKey_in -pvk-strong -pvk-weak -pvk-none -param_enc: -conv_form: -no_public -pubcheck -ec_conv_form: -ec_param_enc: ${COMMON}`,
  notSimulated: '-RSAPublicKey_out -param_out',
};

export const REQ_FLAGS: Support = {
  works: `-in: -out: -inform: -outform: -keyform: -new -x509 -CA: -CAkey: -key: -newkey: -pkeyopt: -keyout: -subj: -addext: -days: -config: -section: -extensions: -reqexts:
    -set_serial: -noout -text -subject -modulus -verify -nameopt: -pubkey -copy_extensions: -nodes -noenc -help`,
  harmless: {
    'keys and signatures are only names here': '-sha256 -sha384 -sha512',
    'it never asks, reads UTF-8 and prints no progress': '-batch -utf8 -quiet -verbose',
  },
  ignored: `-passin: -passout: -sha1 -keygen_engine: -reqopt: -multivalue-rdn -precert -sigopt: -vfyopt: -newhdr ${COMMON}`,
};

export const X509_FLAGS: Support = {
  works: `-in: -out: -inform: -outform: -keyform: -noout -checkend: -dates -startdate -enddate -subject -issuer -serial -pubkey -modulus -fingerprint -sha256 -hash
    -subject_hash -issuer_hash -text -ext: -req -new -subj: -force_pubkey: -CA: -CAkey: -set_serial: -signkey: -key: -days: -extfile: -extensions: -copy_extensions:
    -nameopt: -dateopt: -nocert -alias -email -checkhost: -checkemail: -checkip: -x509toreq -next_serial -purpose -md5 -sha1 -sha384 -sha512 -help`,
  harmless: {
    'serial numbers are random, so they need no file': '-CAcreateserial -CAserial:',
  },
  ignored: `-passin: -vfyopt: -ocsp_uri -certopt: -preserve_dates -clrext -sigopt: -CAform: -CAkeyform: -trustout -setalias: -clrtrust -addtrust: -clrreject -addreject: ${COMMON}`,
  notSimulated: '-subject_hash_old -issuer_hash_old -ocspid -badsig',
};

export const VERIFY_FLAGS: Support = {
  works: `-CAfile: -untrusted: -trusted: -CApath: -attime: -no_check_time -purpose: -verify_hostname: -verify_ip: -nameopt: -help`,
  harmless: {
    'it prints the same for a valid certificate': '-verbose',
  },
  ignored: `-CAstore: -no-CAfile -no-CApath -no-CAstore -CRLfile: -crl_download -show_chain -policy: -verify_name: -verify_depth: -auth_level: -verify_email:
    -ignore_critical -issuer_checks -crl_check -crl_check_all -policy_check -explicit_policy -inhibit_any -inhibit_map -x509_strict -extended_crl -use_deltas
    -policy_print -check_ss_sig -trusted_first -suiteB_128_only -suiteB_128 -suiteB_192 -partial_chain -no_alt_chains -allow_proxy_certs -vfyopt: ${COMMON}`,
};

export const RAND_FLAGS: Support = {
  works: '-hex -base64 -out: -help',
  ignored: COMMON,
};

export const ENC_FLAGS: Support = {
  works: '-base64 -a -A -d -in: -out: -help',
  harmless: {
    'it is the default': '-e',
  },
  ignored: COMMON,
  notSimulated: `-list -ciphers -p -P -k -kfile -pass -v -nopad -salt -nosalt -debug -bufsize -K -S -iv -md -iter -pbkdf2 -none`,
};

export const DGST_FLAGS: Support = {
  works: '-md5 -sha1 -sha512 -binary -r -hmac: -out: -help',
  harmless: {
    'it is the default': '-sha256 -hex',
  },
  ignored: COMMON,
  notSimulated: `-list -engine_impl -passin -c -keyform -xoflen -d -debug -sign -verify -prverify -sigopt -signature -mac -macopt -fips-fingerprint`,
};

export const PASSWD_FLAGS: Support = {
  works: '-apr1 -salt: -stdin -in: -table -reverse -help',
  harmless: {
    'it never asks or warns': '-quiet -noverify',
  },
  ignored: COMMON,
  notSimulated: '-6 -5 -1 -aixmd5',
};

export const VERSION_FLAGS: Support = {
  works: '-help',
  harmless: {
    'it is the default': '-v',
  },
  ignored: `-a -b -d -e -m -f -o -p -r -c ${COMMON}`,
};

export const CLIENT_FLAGS: Support = {
  works: `-connect: -host: -port: -servername: -noservername -showcerts -CAfile: -brief -quiet -verify_return_error -CApath: -attime: -verify_hostname: -verify_ip:
    -nameopt: -help`,
  harmless: {
    "it stops after the server's certificates":
      '-verify: -cert: -key: -alpn: -tls1_2 -tls1_3 -prexit -crlf -ign_eof -no_ign_eof -4',
  },
  ignored: `-ssl_client_engine: -ssl_config: -ct -noct -ctlogfile: -bind: -proxy_user: -proxy_pass: -6 -maxfraglen: -max_send_frag: -split_send_frag: -max_pipelines:
    -read_buf: -fallback_scsv -certform: -cert_chain: -build_chain -keyform: -pass: -CAstore: -no-CAfile -no-CApath -no-CAstore -requestCAfile: -dane_tlsa_domain:
    -dane_tlsa_rrdata: -dane_ee_no_namechecks -psk_identity: -psk: -psk_session: -name: -reconnect -sess_out: -sess_in: -xmpphost: -debug -msg -msgfile: -nbio_test
    -state -keymatexport: -keymatexportlen: -security_debug -security_debug_verbose -trace -keylogfile: -nocommands -tlsextdebug -ignore_unexpected_eof -status
    -serverinfo: -async -nbio -tls1 -tls1_1 -timeout -mtu: -nextprotoneg: -early_data: -enable_pha -use_srtp: -srpuser: -srppass: -srp_lateuser -srp_moregroups
    -srp_strength: -no_ssl3 -no_tls1 -no_tls1_1 -no_tls1_2 -no_tls1_3 -bugs -no_comp -comp -no_ticket -serverpref -legacy_renegotiation -client_renegotiation
    -no_renegotiation -legacy_server_connect -no_resumption_on_reneg -no_legacy_server_connect -allow_no_dhe_kex -prioritize_chacha -strict -sigalgs:
    -client_sigalgs: -groups: -curves: -named_curve: -cipher: -ciphersuites: -min_protocol: -max_protocol: -record_padding: -debug_broken_protocol -no_middlebox
    -no_etm -policy: -purpose: -verify_name: -verify_depth: -auth_level: -verify_email: -ignore_critical -issuer_checks -crl_check -crl_check_all -policy_check
    -explicit_policy -inhibit_any -inhibit_map -x509_strict -extended_crl -use_deltas -policy_print -check_ss_sig -trusted_first -suiteB_128_only -suiteB_128
    -suiteB_192 -partial_chain -no_alt_chains -no_check_time -allow_proxy_certs -CRL: -crl_download -CRLform: -verify_quiet -chainCAfile: -chainCApath:
    -chainCAstore: -verifyCAfile: -verifyCApath: -verifyCAstore: -xkey: -xcert: -xchain: -xchain_build -xcertform: -xkeyform: ${COMMON}`,
  notSimulated: '-starttls -proxy -unix -dtls -dtls1 -dtls1_2',
};

/** Any cipher or digest can be an option or a command. */
export const ALGORITHM =
  /^(aes|aria|bf|blake2|camellia|cast|chacha|des|md[45]|rc[24]|r(ipe)?md|seed|sha|sm[34])[\w-]*$/;

export const OTHER_COMMANDS =
  'asn1parse ca ciphers cmp cms crl crl2pkcs7 dhparam dsa dsaparam engine errstr fipsinstall gendsa help info kdf list mac nseq ocsp pkcs12 pkcs7 pkcs8 pkeyparam pkeyutl prime rehash rsautl s_server s_time sess_id smime speed spkac srp storeutl ts';
