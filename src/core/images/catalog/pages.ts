import { httpDate, type HttpRequest, type HttpResponse } from '../../formats/http/server.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import type { MainProgram } from './server.ts';

/** Matches health check and monitoring paths, which get a plain "OK" response. */
const CHECKS = /health|ping|ready|alive|status|metrics/;

/** Returns a placeholder response for an application whose web pages aren't simulated. */
export function placeholderResponse(
	{ facts, version }: MainProgram,
	sys: ContainerSys,
	{ target }: HttpRequest
): HttpResponse {
	const isSearch = facts.name.includes('elasticsearch');
	const [type, body] = isSearch
		? ['application/json', elasticsearchStatus(sys, version)]
		: CHECKS.test(target)
			? ['text/plain', 'OK\n']
			: ['text/html; charset=utf-8', page(facts.name, version, sys.hostname)];
	return {
		status: 200,
		headers: [
			['Date', httpDate(sys.machine.sim.wallMs)],
			['Content-Type', type]
		],
		body
	};
}

function page(name: string, version: string, container: string): string {
	return `<!DOCTYPE html>
<html>
<head>
<title>${name}</title>
</head>
<body>
<h1>${name}</h1>
<p>${name} ${version} is running in container ${container}.</p>
<p>Swarmlab simulates this image, so there's nothing else to see here.</p>
</body>
</html>
`;
}

function elasticsearchStatus(sys: ContainerSys, version: string): string {
	const cluster = sys.env.get('cluster.name') ?? 'docker-cluster';
	const answer = { name: sys.hostname, cluster_name: cluster, status: 'green', version: { number: version } };
	return `${JSON.stringify(answer)}\n`;
}
