"""Asks the real nginx and apache2 of Debian the requests in nginx.conf and httpd.conf, and writes their answers into these files.

A line `#> METHOD PATH | Header: value | body=TEXT` is a request to the server whose name stands above it. The next line has the answer:
`#=` is recorded, and `#!` is the simulator's refusal, which this script keeps.
"""
import base64, gzip, http.client, os, re, subprocess, tempfile, time

HERE = os.path.dirname(os.path.abspath(__file__))
SHOWN = re.compile(r'cache-control|content-(encoding|type)|location|server|vary|www-authenticate|x-.*')


def answer(host, line):
    first, *parts = line.split(' | ')
    method, path = first.split(' ')
    body = next((part[5:] for part in parts if part.startswith('body=')), None)
    headers = {'Host': host, **dict(part.split(': ', 1) for part in parts if not part.startswith('body='))}
    if 'Login' in headers:
        headers['Authorization'] = 'Basic ' + base64.b64encode(headers.pop('Login').encode()).decode()
    connection = http.client.HTTPConnection('127.0.0.1', 18080)
    connection.request(method, path, body, headers)
    try:
        response = connection.getresponse()
    except http.client.RemoteDisconnected:
        return 'closed'
    data = response.read()
    text = (gzip.decompress(data) if response.getheader('Content-Encoding') else data).decode()
    title = re.search('<title>(.*)</title>', text)
    names = sorted({name.lower() for name, _ in response.getheaders() if SHOWN.fullmatch(name.lower())})
    shown = [f'{name}: {response.getheader(name)}' for name in names]
    shown = [each for each in shown if not re.match(r'server: \w+/\d\.', each) and not (title and each.startswith('content-type'))]
    return ' | '.join([str(response.status), *shown, f'<{title[1]}>' if title else text.split('\n')[0]]).strip()


def record(name, command):
    with tempfile.TemporaryDirectory() as site:
        os.chmod(site, 0o755)
        subprocess.run(['sh', f'{HERE}/site.sh'], cwd=site, check=True)
        text = open(f'{HERE}/{name}').read()
        local = re.sub(r'(?im)(listen )(1808\d)', r'\g<1>127.0.0.1:\2', text).replace('/tmp/site', site)
        open(f'{site}/{name}', 'w').write(local.replace(' modules/', ' /usr/lib/apache2/modules/').replace('#debian ', '').replace('LoadModule log_config', '#'))
        server = subprocess.Popen([*command, f'{site}/{name}'], cwd=site)
        time.sleep(2)
        lines = [line for line in text.split('\n') if not line.lstrip().startswith('#=')]
        out, host = [], ''
        try:
            for line, following in zip(lines, [*lines[1:], '']):
                out.append(line)
                host = (re.findall(r'(?:server_name|ServerName) ([\w.]+)', line) or [host])[0]
                indent, mark, request = line.partition('#> ')
                if mark and '#!' not in following:
                    out.append(f'{indent}#= {answer(host, request)}')
        finally:
            server.terminate()
            server.wait()
        open(f'{HERE}/{name}', 'w').write('\n'.join(out))


record('nginx.conf', ['nginx', '-e', 'stderr', '-c'])
record('httpd.conf', ['apache2', '-DFOREGROUND', '-f'])
