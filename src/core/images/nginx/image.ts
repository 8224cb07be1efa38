import { lazyProgram } from '../../engine/runtime/lazy-program.ts';
import type { ContainerProgram } from '../../engine/runtime/program.ts';
import { type ImageSource, PATH } from '../../engine/images/source.ts';
import { LazyModule } from '../../sim/lazy.ts';
import type { Application } from '../application.ts';
import { ALPINE, DEBIAN, layers, PLATFORMS } from '../common/layers.ts';
import type * as Code from './nginx-programs.ts';

const nginxModule = new LazyModule<typeof Code>('nginx');

const nginx = lazyProgram(
	{ name: 'nginx', handles: ['SIGTERM', 'SIGINT', 'SIGQUIT', 'SIGHUP', 'SIGUSR1', 'SIGWINCH'] },
	nginxModule,
	(code, sys) => code.runNginx(sys)
);

const NGINX_PROGRAMS: Readonly<Record<string, ContainerProgram>> = {
	'docker-entrypoint.sh': lazyProgram({ name: 'docker-entrypoint.sh', handles: [] }, nginxModule, (code, sys) =>
		code.runEntrypoint(sys)
	),
	nginx,
	'nginx-debug': nginx
};

/**
 * The files in the nginx image. The configuration matches the official image, but the HTML pages are Swarmlab's own.
 */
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

function nginxImages(): ImageSource[] {
	const config = (version: string): ImageSource['config'] => ({
		entrypoint: ['/docker-entrypoint.sh'],
		cmd: ['nginx', '-g', 'daemon off;'],
		env: [PATH, `NGINX_VERSION=${version}`],
		exposedPorts: ['80/tcp'],
		stopSignal: 'SIGQUIT',
		labels: { maintainer: 'NGINX Docker Maintainers' }
	});
	const common = {
		name: 'nginx',
		platforms: PLATFORMS,
		programs: NGINX_PROGRAMS,
		accounts: ['nginx:101'],
		also: ['curl', 'envsubst'],
		files: NGINX_FILES
	};
	return [
		{
			...common,
			tags: ['latest', '1', '1.27', '1.27.5', 'mainline'],
			content: '1.27.5',
			createdMs: Date.UTC(2025, 3, 16, 14, 50, 31),
			layers: layers(
				[...DEBIAN],
				[43.9, 117.4, 'RUN /bin/sh -c install nginx # buildkit'],
				[0.001, 0.005, 'COPY docker-entrypoint.sh / # buildkit']
			),
			config: config('1.27.5'),
			userland: 'debian'
		},
		{
			...common,
			tags: ['alpine', '1-alpine', '1.27-alpine', '1.27.5-alpine', 'mainline-alpine'],
			content: '1.27.5-alpine',
			createdMs: Date.UTC(2025, 3, 16, 14, 52, 12),
			layers: layers(
				[...ALPINE],
				[1.8, 4.7, 'RUN /bin/sh -c apk add nginx # buildkit'],
				[15.2, 35.2, 'RUN /bin/sh -c install modules # buildkit']
			),
			config: config('1.27.5'),
			userland: 'busybox'
		},
		{
			...common,
			tags: ['stable', '1.26', '1.26.3'],
			content: '1.26.3',
			createdMs: Date.UTC(2025, 1, 5, 21, 27, 16),
			layers: layers(
				[...DEBIAN],
				[43.4, 116.2, 'RUN /bin/sh -c install nginx # buildkit'],
				[0.001, 0.005, 'COPY docker-entrypoint.sh / # buildkit']
			),
			config: config('1.26.3'),
			userland: 'debian'
		}
	];
}

export const NGINX: Application<typeof Code> = { code: nginxModule, images: nginxImages() };
