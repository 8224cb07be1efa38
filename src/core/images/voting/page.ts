import { escapeHtml } from '../../formats/html.ts';
import { httpDate, type HttpResponse } from '../../formats/http/server.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';

const STYLE =
	'body{font:18px/1.5 system-ui,sans-serif;max-width:24em;margin:2em auto;padding:0 1em;text-align:center;color:#222;background:#fff}' +
	'button{display:block;width:100%;margin:.5em 0;padding:.8em;font:inherit;color:#fff;border:0;background:#1565c0}' +
	'#b{background:#00796b}progress{width:100%}';

/** Builds an HTML response. `title` is escaped, and `body` is inserted as HTML. */
export function page({ machine }: ContainerSys, status: number, title: string, body: string): HttpResponse {
	return {
		status,
		headers: [
			['Date', httpDate(machine.sim.wallMs)],
			['Content-Type', 'text/html; charset=utf-8']
		],
		body: `<!DOCTYPE html>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<title>${escapeHtml(title)}</title>\n<style>${STYLE}</style>\n</head>\n<body>\n${body}\n</body>\n</html>\n`
	};
}
