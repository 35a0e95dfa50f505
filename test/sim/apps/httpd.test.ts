import { describe, expect, it } from 'vitest';
import type { AppResponse } from '../../../src/sim/lib/network/http.ts';
import { booted, runPod } from './run-pod.ts';

/** Starts httpd with additional lines before its default configuration. */
function web(lines: string, then = 'exec httpd-foreground') {
  const node = booted();
  const conf = '/usr/local/apache2/conf';
  const script = `cd ${conf}; cat > own.conf; printf '%s\\n' "$LINES" > new.conf; grep -v '^ *#' httpd.conf >> new.conf; mv new.conf httpd.conf; ${then}`;
  const env = [{ name: 'LINES', value: lines }];
  const pod = runPod(node, 'web', 'httpd:2.4', ['sh', '-c', script], { env });
  node.run(0.5);
  const ask = (path: string, host = 'shop', port = 80) =>
    node.ask(`${pod.box.ip}:${port}`, {
      method: 'GET',
      path,
      headers: { Host: host, 'User-Agent': 'curl/8' },
    }) as AppResponse;
  return { ...pod, node, ask, log: () => node.log(pod.log) };
}

describe('httpd -t', () => {
  /** Messages of a real Apache 2.4.72 for the same lines. */
  it.each([
    ['ServerName x', 'Syntax OK'],
    [
      'Foo bar',
      `AH00526: Syntax error on line 1 of CONF:\nInvalid command 'Foo', perhaps misspelled or defined by a module not included in the server configuration`,
    ],
    ['</Directory>', 'httpd: Syntax error on line 1 of CONF: </Directory> without matching <Directory> section'],
    [
      '<VirtualHost *:80>\nServerName a\n</Directory>',
      'httpd: Syntax error on line 3 of CONF: Expected </VirtualHost> but saw </Directory>',
    ],
    ['Listen abc', 'AH00526: Syntax error on line 1 of CONF:\nPort must be specified'],
    ['Listen', 'AH00526: Syntax error on line 1 of CONF:\nListen requires 1 or 2 arguments.'],
    ['Listen 99999', 'AH00526: Syntax error on line 1 of CONF:\nInvalid address or port'],
    [
      'DocumentRoot /nope',
      `AH00526: Syntax error on line 1 of CONF:\nDocumentRoot '/nope' is not a directory, or is not readable`,
    ],
    [
      'Include conf/nope.conf',
      'httpd: Syntax error on line 1 of CONF: Could not open configuration file /usr/local/apache2/conf/nope.conf: No such file or directory',
    ],
    [
      'Include conf/none/*.conf',
      'httpd: Syntax error on line 1 of CONF: Include/IncludeOptional: Could not open directory /usr/local/apache2/conf/none: No such file or directory',
    ],
    ['LoadModule rewrite_module modules/mod_rewrite.so\nServerName x\nRewriteEngine on', 'Syntax OK'],
    [
      'LoadModule nope_module modules/nope.so',
      'httpd: Syntax error on line 1 of CONF: Cannot load modules/nope.so into server: /usr/local/apache2/modules/nope.so: cannot open shared object file: No such file or directory',
    ],
    [
      'RewriteEngine on',
      `AH00526: Syntax error on line 1 of CONF:\nInvalid command 'RewriteEngine', perhaps misspelled or defined by a module not included in the server configuration`,
    ],
    ['ServerName x\n<IfModule nope.c>\nFoo\n</IfModule>', 'Syntax OK'],
    [
      'ErrorDocument 404',
      'AH00526: Syntax error on line 1 of CONF:\nErrorDocument takes two arguments, Change responses for HTTP errors',
    ],
    [
      'ServerName x y',
      'AH00526: Syntax error on line 1 of CONF:\nServerName takes one argument, The hostname and port of the server',
    ],
    ['Require all granted', 'AH00526: Syntax error on line 1 of CONF:\nRequire not allowed here'],
    [
      '<Directory>\n</Directory>',
      'AH00526: Syntax error on line 1 of CONF:\n<Directory> directive requires additional arguments',
    ],
    ['Options Foo', 'AH00526: Syntax error on line 1 of CONF:\nIllegal option Foo'],
  ])('%s', (lines, said) => {
    const { log } = web(lines, 'httpd -t');
    expect(log().join('\n').replace('/usr/local/apache2/conf/httpd.conf', 'CONF')).toBe(said);
  });

  it('reports a missing MPM', () => {
    const { log } = web('', 'echo "Listen 80" > httpd.conf; httpd -t');
    expect(log()).toEqual(['AH00534: httpd: Configuration error: No MPM loaded.']);
  });

  it('reports a section that is not closed', () => {
    const { log } = web('', 'echo "<Location /x>" > httpd.conf; httpd -t');
    const conf = '/usr/local/apache2/conf/httpd.conf';
    expect(log()).toEqual([`httpd: Syntax error on line 1 of ${conf}: ${conf}:1: <Location> was not closed.`]);
  });
});

describe('httpd', () => {
  it('serves files, lists directories and returns 404 for missing files', () => {
    const { ask, log, box } = web('', 'mkdir ../htdocs/d; echo hi > ../htdocs/d/a.txt; exec httpd-foreground');
    expect(ask('/')).toMatchObject({ status: 200, body: '<html><body><h1>It works!</h1></body></html>\n' });
    expect(ask('/d/a.txt')).toMatchObject({ status: 200, headers: { 'Content-Type': 'text/plain' }, body: 'hi\n' });
    expect(ask('/d').headers?.['Location']).toBe('http://shop/d/');
    expect(ask('/d/').body).toContain('<li><a href="a.txt"> a.txt</a></li>');
    expect(ask('/nope')).toMatchObject({ status: 404, body: expect.stringContaining('<h1>Not Found</h1>') });
    expect(ask('/.htpasswd').status).toBe(403);
    expect(log().slice(0, 2)).toEqual(
      Array(2).fill(
        expect.stringContaining(
          `AH00558: httpd: Could not reliably determine the server's fully qualified domain name, using ${box.ip}.`,
        ),
      ),
    );
    expect(log()[2]).toMatch(
      /^\[Thu Jan 01 [\d:.]{15} 2026\] \[mpm_event:notice\] \[pid 1:tid 1\] AH00489: Apache\/2\.4\.68 \(Unix\) configured/,
    );
    expect(log().at(-1)).toMatch(/^10\.\S+ - - \[01\/Jan\/2026:\S+ \+0000\] "GET \/\.htpasswd HTTP\/1\.1" 403 \d+$/);
  });

  it('applies redirects, error documents, access rules and virtual hosts', () => {
    const { ask, log } = web(
      `ServerName main
Listen 8080
Redirect /old /new
Redirect permanent /gone http://a/b
ErrorDocument 404 "no such page"
<Location /secret>
Require all denied
</Location>
<VirtualHost *:8080>
ServerName one
DocumentRoot /usr/local/apache2/htdocs/one
</VirtualHost>
<VirtualHost *:8080>
ServerName two
Redirect / http://elsewhere/
</VirtualHost>`,
      'mkdir -p ../htdocs/one; echo one > ../htdocs/one/index.html; exec httpd-foreground',
    );
    expect(ask('/old/x')).toMatchObject({ status: 302, headers: { Location: 'http://shop/new/x' } });
    expect(ask('/gone')).toMatchObject({ status: 301, headers: { Location: 'http://a/b' } });
    expect(ask('/nope')).toMatchObject({ status: 404, body: 'no such page' });
    expect(ask('/secret').status).toBe(403);
    expect(
      log().some((line) => /\[authz_core:error\] .*AH01630: client denied by server configuration/.test(line)),
    ).toBe(true);
    expect(ask('/', 'one', 8080).body).toBe('one\n');
    expect(ask('/a', 'two', 8080).headers?.['Location']).toBe('http://elsewhere/a');
  });

  it('proxies requests', () => {
    const { node, ask, log } = web(`ServerName x
LoadModule proxy_module modules/mod_proxy.so
LoadModule proxy_http_module modules/mod_proxy_http.so
ProxyPass /app http://10.244.1.3:5678/
ProxyPass /lost http://10.244.1.3:81/
LoadModule ssl_module modules/mod_ssl.so
SSLProxyEngine on
ProxyPass /secure https://10.244.1.3:5678/`);
    const other = runPod(node, 'app', 'hashicorp/http-echo', [], { args: ['-text=hi'] });
    node.run(0.1);
    expect(other.box.ip).toBe('10.244.1.3');
    expect(ask('/app/x').body).toBe('hi\n');
    expect(ask('/lost').status).toBe(503);
    expect(log().at(-2)).toMatch(/AH01114: HTTP: failed to make connection to backend: 10\.244\.1\.3$/);
    expect(ask('/secure')).toMatchObject({ status: 500, body: expect.stringContaining('Error during SSL Handshake') });
  });

  it('reloads its configuration on `httpd -k graceful`', () => {
    const change = `sed -i 's/^Listen 80$/Listen 81/' httpd.conf`;
    const { ask, log } = web(
      'ServerName x',
      `${change}; httpd-foreground & sleep 0.1; sed -i 's/^Listen 81$/Listen 82/' httpd.conf; httpd -k graceful; wait`,
    );
    expect([ask('/', 'x', 81), ask('/', 'x', 82)]).toMatchObject([{ ok: false }, { status: 200 }]);
    expect(log().some((line) => line.includes('AH00493: SIGUSR1 received.  Doing graceful restart'))).toBe(true);
  });

  it('exits if its port is in use or its PID file cannot be written', () => {
    const taken = web('ServerName x', 'httpd-foreground & sleep 0.2; httpd -DFOREGROUND; echo "= $?"');
    expect(taken.log().slice(-5)).toEqual([
      '(98)Address already in use: AH00072: make_sock: could not bind to address [::]:80',
      '(98)Address already in use: AH00072: make_sock: could not bind to address 0.0.0.0:80',
      'no listening sockets available, shutting down',
      'AH00015: Unable to open logs',
      '= 1',
    ]);
    const node = booted();
    const pod = runPod(node, 'web', 'httpd:2.4', [], { user: { uid: 1000, gid: 1000, groups: [] } });
    node.run(0.5);
    expect([pod.status().exitCode, node.log(pod.log).at(-1)]).toEqual([
      1,
      expect.stringContaining('AH00100: httpd: could not log pid to file /usr/local/apache2/logs/httpd.pid'),
    ]);
  });
});

describe('a volume', () => {
  it("hides the image's files at its mount point", () => {
    const node = booted();
    const mounts = [{ containerPath: '/usr/local/apache2/htdocs', hostPath: '/var/empty', readOnly: false }];
    const pod = runPod(node, 'web', 'httpd:2.4', ['sh', '-c', 'ls htdocs; cat htdocs/index.html; ls'], { mounts });
    node.run(0.5);
    const missing = 'cat: htdocs/index.html: No such file or directory';
    expect(node.log(pod.log)).toEqual([missing, 'conf', 'htdocs', 'logs']);
  });
});
