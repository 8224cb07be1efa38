import { splitTarget, type HttpResponse } from '../../formats/http/server.ts';
import { withoutHeaders } from '../common/proxy/forward.ts';
import { headerOf, type Header } from '../../formats/http/message.ts';
import { sampleOf, type Subject } from './conditions.ts';
import { ownPage } from './pages.ts';
import { after, type Rule } from './sections.ts';

/** Applies http-request rules in order. Returns a response if a rule produces one, as `deny` and `redirect` do. */
export function applyRequestRules(rules: readonly Rule[], subject: Subject): HttpResponse | undefined {
	for (const { args, applies } of rules) {
		if (!applies(subject)) continue;
		const [action, first = ''] = args;
		if (action === 'allow') return undefined;
		if (action === 'deny') return ownPage(Number(after(args, 'deny_status') ?? after(args, 'status') ?? 403));
		if (action === 'redirect')
			return {
				status: Number(after(args, 'code') ?? 302),
				headers: [['location', locationOf(args, subject)]],
				body: ''
			};
		if (action === 'return') {
			const type = after(args, 'content-type');
			const body = after(args, 'string') ?? filled(after(args, 'lf-string') ?? '', subject);
			return { status: Number(after(args, 'status') ?? 200), headers: type ? [['content-type', type]] : [], body };
		}
		if (action === 'set-path')
			subject.target = filled(first, subject) + subject.target.slice(splitTarget(subject.target)[0].length);
		else subject.headers = changedHeaders(subject.headers, args, subject);
	}
	return undefined;
}

/** Applies a set-header, add-header or del-header action, and returns the new headers. */
export function changedHeaders(
	headers: readonly Header[],
	[action, name = '', value = '']: readonly string[],
	subject: Subject
): Header[] {
	const kept = action === 'add-header' ? [...headers] : withoutHeaders(headers, name);
	return action === 'del-header' ? kept : [...kept, [name.toLowerCase(), filled(value, subject)]];
}

function locationOf([, kind, given = '']: readonly string[], subject: Subject): string {
	const value = filled(given, subject);
	if (kind === 'scheme') return `${value}://${headerOf(subject.headers, 'host') ?? ''}${subject.target}`;
	return kind === 'prefix' ? value.replace(/^\/$/, '') + subject.target : value;
}

function filled(text: string, subject: Subject): string {
	return text.replace(/%\[([^\]]*)\]/g, (_, sample: string) => sampleOf(sample)?.(subject) ?? '');
}
