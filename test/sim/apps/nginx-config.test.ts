/** Error messages of `nginx -t`. */
import { describe, expect, it } from 'vitest';
import { configProblem } from '../../../src/sim/apps/nginx/check.ts';
import { readNginxConfig } from '../../../src/sim/apps/nginx/config.ts';

const errorOf = (text: string, others: Readonly<Record<string, string>> = {}) => {
  const files: Readonly<Record<string, string>> = { '/nginx.conf': text, ...others };
  const match = (pattern: string) => Object.keys(files).filter((path) => path.startsWith(pattern.split('*')[0]!));
  const result = readNginxConfig('/nginx.conf', { read: (path) => files[path], isForbidden: () => false, match });
  return result.ok ? configProblem(result.directives) : result.error;
};

describe('nginx -t', () => {
  it.each([
    ['events {} http { server { listen 80; location ~ \\.php$ { return 200 "a;b{}\\n"; } } }', undefined],
    ["http { map $a $b { default 0; 'x y' 1; } types { text/html html; } }", undefined],
    ['# only a comment', undefined],
    ['http {\n  server { listen 80 }\n}', 'unexpected "}" in /nginx.conf:2'],
    ['http {\n  server { listen 80; }', 'unexpected end of file, expecting "}" in /nginx.conf:2'],
    ['http {}\n}', 'unexpected "}" in /nginx.conf:2'],
    ['user nginx', 'unexpected end of file, expecting ";" or "}" in /nginx.conf:1'],
    ['http { server { listen 80 location / { } } }', 'directive "listen" is not terminated by ";" in /nginx.conf:1'],
    ['http;', 'directive "http" has no opening "{" in /nginx.conf:1'],
    ['server { }', '"server" directive is not allowed here in /nginx.conf:1'],
    ['http { sever { } }', 'unknown directive "sever" in /nginx.conf:1'],
    ['http { root; }', 'invalid number of arguments in "root" directive in /nginx.conf:1'],
    ['http { server { return 200 $BACKEND; } }', 'unknown "backend" variable'],
    ['http { access_log /log json; }', 'unknown log format "json" in /nginx.conf:1'],
    ['http { server { location / { proxy_pass web:80; } } }', 'invalid URL prefix in /nginx.conf:1'],
    ['http { server { location / {} location / {} } }', 'duplicate location "/" in /nginx.conf:1'],
    ['include /gone.conf;', 'open() "/gone.conf" failed (2: No such file or directory) in /nginx.conf:1'],
  ])('%s', (text, error) => {
    expect(errorOf(text)).toBe(error);
  });

  // The messages are those of a real nginx with PCRE2.
  it.each([
    ['rewrite ( x;', 'missing closing parenthesis in "("'],
    ['rewrite ) x;', 'unmatched closing parenthesis in ")" at ")"'],
    ['rewrite [a x;', 'missing terminating ] for character class in "[a"'],
    ['rewrite *a x;', 'quantifier does not follow a repeatable item in "*a" at "*a"'],
    ['rewrite "a{2,1}" x;', 'numbers out of order in {} quantifier in "a{2,1}" at "}"'],
    ['location ~ (a {}', 'missing closing parenthesis in "(a"'],
    ['if ($uri ~ "(a") {}', 'missing closing parenthesis in "(a"'],
  ])('refuses the regular expression of %s', (directive, reason) => {
    expect(errorOf(`http { server { ${directive} } }`)).toBe(`pcre2_compile() failed: ${reason} in /nginx.conf:1`);
  });

  it.each([
    'rewrite ^/(?<a>[^)(]++)\\((?>.*?)$ x;',
    'rewrite (?i)[]([:alpha:]] x;',
    'if ($uri ~ ^/(a|b)) {}',
    'if ( $uri ~* (a) ) {}',
    'location /( {}',
  ])('accepts %s', (directive) => expect(errorOf(`http { server { ${directive} } }`)).toBeUndefined());

  it('reads includes, and limits their nesting', () => {
    expect(errorOf('http {\ninclude /conf.d/*.conf; }', { '/conf.d/a.conf': '\n\nlisen 80;' })).toBe(
      'unknown directive "lisen" in /conf.d/a.conf:3',
    );
    expect(errorOf('include /nginx.conf;')).toContain('Too many open files');
    expect(errorOf(`http { server { ${'location / { '.repeat(1_000)}`)).toContain('too many nested blocks');
  });

  it('rejects long invalid input quickly', () => {
    for (const text of ['${', '"', '\\', 'a ', "'x"]) expect(errorOf(text.repeat(50_000))).toBeDefined();
  });
});
