import { splitTarget, type HttpResponse } from '../../formats/http/server.ts';
import { withoutHeaders } from '../common/proxy/forward.ts';
import { headerOf, type Header } from '../../formats/http/message.ts';
import { sampleOf, type AclContext } from './conditions.ts';
import { builtInPage } from './pages.ts';
import { valueAfter, type Rule } from './sections.ts';

/** Applies http-request rules in order. Returns a response if a rule produces one, as `deny` and `redirect` do. */
export function applyRequestRules(rules: readonly Rule[], context: AclContext): HttpResponse | undefined {
	for (const { args, applies } of rules) {
		if (!applies(context)) continue;
		const [action, first = ''] = args;
		if (action === 'allow') return undefined;
		if (action === 'deny')
			return builtInPage(Number(valueAfter(args, 'deny_status') ?? valueAfter(args, 'status') ?? 403));
		if (action === 'redirect')
			return {
				status: Number(valueAfter(args, 'code') ?? 302),
				headers: [['location', locationOf(args, context)]],
				body: ''
			};
		if (action === 'return') {
			const type = valueAfter(args, 'content-type');
			const body = valueAfter(args, 'string') ?? expandSamples(valueAfter(args, 'lf-string') ?? '', context);
			return { status: Number(valueAfter(args, 'status') ?? 200), headers: type ? [['content-type', type]] : [], body };
		}
		if (action === 'set-path')
			context.target = expandSamples(first, context) + context.target.slice(splitTarget(context.target)[0].length);
		else context.headers = applyHeaderAction(context.headers, args, context);
	}
	return undefined;
}

/** Applies a set-header, add-header or del-header action, and returns the new headers. */
export function applyHeaderAction(
	headers: readonly Header[],
	[action, name = '', value = '']: readonly string[],
	context: AclContext
): Header[] {
	const kept = action === 'add-header' ? [...headers] : withoutHeaders(headers, name);
	return action === 'del-header' ? kept : [...kept, [name.toLowerCase(), expandSamples(value, context)]];
}

function locationOf([, kind, given = '']: readonly string[], context: AclContext): string {
	const value = expandSamples(given, context);
	if (kind === 'scheme') return `${value}://${headerOf(context.headers, 'host') ?? ''}${context.target}`;
	return kind === 'prefix' ? value.replace(/^\/$/, '') + context.target : value;
}

function expandSamples(text: string, context: AclContext): string {
	return text.replace(/%\[([^\]]*)\]/g, (_, sample: string) => sampleOf(sample)?.(context) ?? '');
}
