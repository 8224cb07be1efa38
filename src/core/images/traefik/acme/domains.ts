import { attempt, TraefikError, type Domain, type Router } from '../configuration.ts';
import { parseExpression, type Expression } from '../expression.ts';

/**
 * Returns the domain names of each certificate that a router needs. Without tls.domains, a single certificate covers
 * all hosts in the router's rule.
 */
export function domainsFor({ tls, rule = '' }: Router): string[][] {
	if (tls?.domains?.length) return tls.domains.map(namesOf);
	const expression = attempt(() => parseExpression(rule));
	return expression instanceof TraefikError ? [] : [namesOf({ sans: hostsIn(expression) })];
}

export function namesOf({ main = '', sans }: Domain): string[] {
	return [...new Set([main, ...(sans ?? [])].map((name) => name.toLowerCase().replace(/\.$/, '')))].filter(Boolean);
}

function hostsIn(expression: Expression): string[] {
	if ('call' in expression) return expression.call.toLowerCase() === 'host' ? expression.args : [];
	if ('not' in expression) return hostsIn(expression.not);
	return ('all' in expression ? expression.all : expression.any).flatMap(hostsIn);
}
