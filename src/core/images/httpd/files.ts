export const ROOT = '/usr/local/apache2/htdocs';
export const CONFIG = '/usr/local/apache2/conf/httpd.conf';

export const HTTPD_FILES: Readonly<Record<string, string>> = {
	[`${ROOT}/index.html`]: '<html><body><h1>It works!</h1></body></html>\n',
	[CONFIG]: `# The real file is much longer. Swarmlab's httpd always does what this one says.
Listen 80
DocumentRoot "${ROOT}"
DirectoryIndex index.html
ErrorLog /proc/self/fd/2
CustomLog /proc/self/fd/1 common
`
};
