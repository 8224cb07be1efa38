import { lateProgram } from '../../engine/runtime/late-program.ts';
import type { ContainerProgram } from '../../engine/runtime/program.ts';
import { nginxCode } from './late.ts';

const nginx = lateProgram(
	{ name: 'nginx', handles: ['SIGTERM', 'SIGINT', 'SIGQUIT', 'SIGHUP', 'SIGUSR1', 'SIGWINCH'] },
	nginxCode,
	(code, world) => code.runNginx(world)
);

export const NGINX_PROGRAMS: Readonly<Record<string, ContainerProgram>> = {
	'docker-entrypoint.sh': lateProgram({ name: 'docker-entrypoint.sh', handles: [] }, nginxCode, (code, world) =>
		code.runEntrypoint(world)
	),
	nginx,
	'nginx-debug': nginx
};

/** The settings are those of the official image. The pages are our own. */
export const NGINX_FILES: Readonly<Record<string, string>> = {
	'/etc/nginx/nginx.conf': `user  nginx;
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
    keepalive_timeout  65;

    include /etc/nginx/conf.d/*.conf;
}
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
	'/etc/nginx/mime.types': `types {
    text/html html htm;
    text/css css;
    text/xml xml;
    text/plain txt;
    image/gif gif;
    image/jpeg jpeg jpg;
    image/png png;
    image/svg+xml svg;
    image/x-icon ico;
    application/javascript js;
    application/json json;
    application/pdf pdf;
    application/zip zip;
}
`,
	'/etc/nginx/fastcgi_params': 'fastcgi_param  QUERY_STRING  $query_string;\n',
	'/etc/nginx/uwsgi_params': 'uwsgi_param  QUERY_STRING  $query_string;\n',
	'/docker-entrypoint.d/': '',
	'/var/cache/nginx/': '',
	'/var/log/nginx/access.log': '',
	'/var/log/nginx/error.log': '',
	'/usr/share/nginx/html/50x.html': `<!DOCTYPE html>
<html>
<head>
<title>Error</title>
</head>
<body>
<h1>An error occurred.</h1>
<p>The reason is in nginx's error log.</p>
</body>
</html>
`,
	'/usr/share/nginx/html/index.html': `<!DOCTYPE html>
<html>
<head>
<title>Welcome to nginx!</title>
</head>
<body>
<h1>Welcome to nginx!</h1>
<p>The web server works; this page is /usr/share/nginx/html/index.html.</p>
</body>
</html>
`
};
