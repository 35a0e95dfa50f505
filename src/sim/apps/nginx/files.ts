/** Files of nginx images: configuration and pages. */
import type { ImageFile } from '../../linux/containerd/images.ts';

export const NGINX_FILES: Readonly<Record<string, ImageFile>> = {
  '/var/log/nginx/access.log': { text: '', mode: 0o777, target: '/dev/stdout' },
  '/var/log/nginx/error.log': { text: '', mode: 0o777, target: '/dev/stderr' },
  '/etc/nginx/nginx.conf': `
user  nginx;
worker_processes  auto;

error_log  /var/log/nginx/error.log notice;
pid        /run/nginx.pid;


events {
    worker_connections  1024;
}


http {
    include       /etc/nginx/mime.types;
    default_type  application/octet-stream;

    log_format  main  '$remote_addr - $remote_user [$time_local] "$request" '
                      '$status $body_bytes_sent "$http_referer" '
                      '"$http_user_agent" "$http_x_forwarded_for"';

    access_log  /var/log/nginx/access.log  main;

    sendfile        on;
    #tcp_nopush     on;

    keepalive_timeout  65;

    #gzip  on;

    include /etc/nginx/conf.d/*.conf;
}
`,
  '/etc/nginx/mime.types': `
types {
    text/html                                        html htm shtml;
    text/css                                         css;
    text/xml                                         xml;
    image/gif                                        gif;
    image/jpeg                                       jpeg jpg;
    application/javascript                           js;
    text/plain                                       txt;
    image/png                                        png;
    image/svg+xml                                    svg svgz;
    image/x-icon                                     ico;
    application/json                                 json;
    application/pdf                                  pdf;
    application/zip                                  zip;
    application/wasm                                 wasm;
    image/webp                                       webp;
    font/woff                                        woff;
    font/woff2                                       woff2;
    video/mp4                                        mp4;
}
`,
  '/etc/nginx/fastcgi_params': `
fastcgi_param  QUERY_STRING       $query_string;
fastcgi_param  REQUEST_METHOD     $request_method;
fastcgi_param  CONTENT_TYPE       $content_type;
fastcgi_param  CONTENT_LENGTH     $content_length;
fastcgi_param  SCRIPT_NAME        $fastcgi_script_name;
fastcgi_param  REQUEST_URI        $request_uri;
fastcgi_param  DOCUMENT_URI       $document_uri;
fastcgi_param  DOCUMENT_ROOT      $document_root;
fastcgi_param  SERVER_PROTOCOL    $server_protocol;
`,
  '/etc/nginx/conf.d/default.conf': `server {
    listen       80;
    server_name  localhost;

    location / {
        root   /usr/share/nginx/html;
        index  index.html index.htm;
    }

    error_page   500 502 503 504  /50x.html;
    location = /50x.html {
        root   /usr/share/nginx/html;
    }
}
`,
  '/usr/share/nginx/html/index.html': `<!DOCTYPE html>
<html>
<head>
<title>Welcome to nginx!</title>
<style>
html { color-scheme: light dark; }
body { width: 35em; margin: 0 auto;
font-family: Tahoma, Verdana, Arial, sans-serif; }
</style>
</head>
<body>
<h1>Welcome to nginx!</h1>
<p>If you see this page, nginx is successfully installed and working.</p>
</body>
</html>
`,
  '/usr/share/nginx/html/50x.html': `<!DOCTYPE html>
<html>
<head>
<title>Error</title>
</head>
<body>
<h1>An error occurred.</h1>
</body>
</html>
`,
};

const OTHER_PLACES = ['proxy', 'client_body', 'fastcgi', 'uwsgi', 'scgi']
  .map((name) => `    ${name}_temp_path /tmp/${name.replace('_body', '')}_temp;\n`)
  .join('');

/** Files of the unprivileged image: it keeps its own files in /tmp and listens on 8080. @source github.com/nginx/docker-nginx-unprivileged Dockerfile */
export const UNPRIVILEGED_NGINX_FILES: typeof NGINX_FILES = {
  ...NGINX_FILES,
  '/etc/nginx/nginx.conf': String(NGINX_FILES['/etc/nginx/nginx.conf'])
    .replace('user  nginx;\n', '')
    .replace('/run/nginx.pid', '/tmp/nginx.pid')
    .replace('http {\n', `http {\n${OTHER_PLACES}`),
  '/etc/nginx/conf.d/default.conf': String(NGINX_FILES['/etc/nginx/conf.d/default.conf']).replace(' 80;', ' 8080;'),
};

/** Files of `nginxdemos/hello`, which shows the address and name of the pod, as HTML or plain text. @source github.com/nginxinc/NGINX-Demos nginx-hello */
export function helloFiles(port: number, isPlain: boolean): Readonly<Record<string, ImageFile>> {
  const page = `    root /usr/share/nginx/html;
    try_files /index.html =404;

    expires -1;

    sub_filter_once off;
    sub_filter 'server_hostname' '$hostname';
    sub_filter 'server_address' '$server_addr:$server_port';
    sub_filter 'server_url' '$request_uri';
    sub_filter 'server_date' '$time_local';
    sub_filter 'request_id' '$request_id';
`;
  const plain = `    location / {
        default_type text/plain;
        expires -1;
        return 200 'Server address: $server_addr:$server_port\\nServer name: $hostname\\nDate: $time_local\\nURI: $request_uri\\nRequest ID: $request_id\\n';
    }
`;
  const rows = { address: 'server_address', name: 'server_hostname', date: 'server_date', URI: 'server_url' };
  const info = Object.entries(rows).map(([title, value]) => {
    const shown = title === 'address' || title === 'name' ? `Server&nbsp;${title}` : title === 'date' ? 'Date' : title;
    return `<p><span>${shown}:</span> <span>${value}</span></p>\n`;
  });
  return {
    ...(port === 80 ? NGINX_FILES : UNPRIVILEGED_NGINX_FILES),
    '/etc/nginx/conf.d/default.conf': `server {\n    listen ${port};\n\n${isPlain ? plain : page}}\n`,
    '/usr/share/nginx/html/index.html': `<!DOCTYPE html>\n<html>\n<head>\n<title>Hello World</title>\n</head>\n<body>\n<div class="info">\n${info.join('')}</div>\nRequest ID: request_id<br/>\n</body>\n</html>\n`,
  };
}
