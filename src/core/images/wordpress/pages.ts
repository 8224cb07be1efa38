import { escapeHtml } from '../../formats/html.ts';
import type { HttpResponse } from '../../formats/http/server.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';

const HTML = ['Content-Type', 'text/html; charset=UTF-8'] as const;
const STYLE =
	'body{font:16px/1.5 system-ui,sans-serif;max-width:36em;margin:2em auto;padding:0 1em;color:#1d2327;background:#fff}' +
	'label{display:block;margin:.8em 0}label input,textarea{display:block;width:100%;font:inherit}' +
	'.message{border-left:4px solid #b32d2e;padding-left:.8em}nav a{margin-right:1em}';

/** Builds an HTML response. `title` is escaped, and `body` is inserted as HTML. */
export function page(title: string, body: string, { status = 200, head = '' } = {}): HttpResponse {
	return {
		status,
		headers: [HTML],
		body: `<!DOCTYPE html>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<title>${escapeHtml(title)}</title>\n${head}<style>${STYLE}</style>\n</head>\n<body>\n${body}\n</body>\n</html>\n`
	};
}

export function redirect(location: string, status = 302): HttpResponse {
	return {
		status,
		headers: [['X-Redirect-By', 'WordPress'], ['Location', location.replace(/\p{Cc}/gu, '')], HTML],
		body: ''
	};
}

export function notSimulated({ machine }: ContainerSys, what: string): HttpResponse {
	machine.sim.notes.show(
		`Swarmlab doesn't simulate ${what}. In WordPress, you can install, log in, and write and read posts.`
	);
	return page('Not simulated', paragraph(`Swarmlab doesn't simulate ${what}.`), { status: 501 });
}

export function heading(text: string): string {
	return `<h1>${escapeHtml(text)}</h1>\n`;
}

export function paragraph(text: string): string {
	return `<p>${escapeHtml(text)}</p>\n`;
}

/** Renders a form's error message, or returns '' if there is none. */
export function message(text: string | undefined): string {
	return text === undefined ? '' : `<p class="message">${escapeHtml(text)}</p>\n`;
}

export function link(address: string, text: string): string {
	return `<a href="${escapeHtml(address)}">${escapeHtml(text)}</a>`;
}

export function form(action: string, fields: readonly string[], button: { name: string; value: string }): string {
	const submit = `<input type="submit" name="${button.name}" value="${button.value}">`;
	return `<form method="post" action="${escapeHtml(action)}">\n${[...fields, submit].join('\n')}\n</form>\n`;
}

export function field(label: string, name: string, value = '', type = 'text'): string {
	return `<label>${label} <input type="${type}" name="${name}" value="${escapeHtml(value)}"></label>`;
}

export function hidden(name: string, value: string): string {
	return `<input type="hidden" name="${name}" value="${escapeHtml(value)}">`;
}
