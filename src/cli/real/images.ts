import type { ScriptedImage } from '../../core/world/cluster-shape.ts';
import { singleQuoted } from '../../core/formats/shell-quote.ts';
import type { RealSwarm } from './connect.ts';

/** Provides a lesson's custom images on some machines. If an image can't be pulled, builds an imitation from busybox. */
export async function provideImages(
	swarm: RealSwarm,
	images: readonly ScriptedImage[],
	machines: readonly string[]
): Promise<void> {
	const lines = images.flatMap((image) =>
		image.tags.map((tag) => {
			const name = `${image.name}:${tag}`;
			const changes = [
				`CMD ${JSON.stringify(['sh', '-c', programOf(image)])}`,
				...(image.port > 0 ? [`EXPOSE ${image.port}`] : [])
			];
			const commit = `docker commit ${changes.map((change) => `--change ${singleQuoted(change)}`).join(' ')} $id ${name}`;
			return `docker image inspect ${name} >/dev/null 2>&1 || docker pull -q ${name} 2>/dev/null || { id=$(docker create busybox) && ${commit} && docker rm $id; }`;
		})
	);
	if (lines.length > 0) await Promise.all(machines.map((name) => swarm.run(name, lines.join('\n'))));
}

function programOf(image: ScriptedImage): string {
	const { needs, startsMs, log, port, ends, stops } = image;
	const ready = log.map((line) => `echo ${singleQuoted(line)}`);
	const lines = [`trap 'exit ${stops}' TERM`];
	for (const name of needs?.names ?? []) {
		const says = needs!.says.replaceAll('{name}', name);
		lines.push(`nslookup ${name} >/dev/null 2>&1 || { echo ${singleQuoted(says)} >&2; exit ${needs!.code}; }`);
	}
	lines.push(...ready.slice(0, -1), `sleep ${startsMs / 1000}`);
	if (port > 0) lines.push(...websiteOf(image), `httpd -p ${port} -h /tmp/www`);
	lines.push(...ready.slice(-1));
	if (ends)
		lines.push(`sleep ${ends.afterMs / 1000} & wait $!`, `echo ${singleQuoted(ends.says)} >&2`, `exit ${ends.code}`);
	else if (port > 0 || startsMs > 0) lines.push('while :; do sleep 3600 & wait $!; done');
	return lines.join('\n');
}

/** Returns commands that write an image's pages to /tmp/www. Only the home page makes the image's calls. */
function websiteOf({ replies, calls = [], settings = [] }: ScriptedImage): string[] {
	const homeCalls = calls.filter(({ when, paths = ['/'] }) => when === 'request' && paths.includes('/'));
	const variables = new Map([
		['container', '$(hostname)'],
		...[...settings, ...homeCalls]
			.filter(({ name }) => /^\w+$/.test(name))
			.map(({ name, default: value = '' }): [string, string] => [
				name,
				`\${${name}-$(printf %s ${singleQuoted(value)})}`
			])
	]);
	const filled = (text: string): string =>
		singleQuoted(text).replace(/\{(\w+)\}/g, (all, name: string) =>
			variables.has(name) ? `'"${variables.get(name)!}"'` : all
		);
	const print = (text: string): string => `printf '%s\\n' ${filled(text.trimEnd())}`;
	const home = print((replies['/'] ?? replies['*'])?.body ?? '');
	const script = [
		'#!/bin/sh',
		...homeCalls.map(({ name, to, timeoutMs, fails, default: fallback }) => {
			const seconds = Math.ceil(timeoutMs / 1000);
			const call = to.includes('://')
				? `timeout ${seconds} wget -qO- ${filled(to)}`
				: `nc -w ${seconds} ${to.split(':').map(filled).join(' ')} </dev/null`;
			const variable = variables.has(name) ? name : '_';
			const failure = `{ printf 'Status: ${fails.status} Error\\r\\n\\r\\n'; ${print(fails.body)}; exit; }`;
			return `${variable}=$(${call}) || ${fallback === undefined ? failure : `unset ${variable}`}`;
		}),
		"printf 'Content-Type: text/html\\r\\n\\r\\n'",
		home
	];
	return [
		'mkdir -p /tmp/www/cgi-bin',
		...Object.entries(replies)
			.filter(([path, { status }]) => status === 200 && /^\/[\w.-]+$/.test(path))
			.map(([path, { body }]) => `${print(body)} > /tmp/www${path}`),
		homeCalls.length === 0
			? `${home} > /tmp/www/index.html`
			: `printf '%s\\n' ${singleQuoted(script.join('\n'))} > /tmp/www/cgi-bin/index.cgi; chmod +x /tmp/www/cgi-bin/index.cgi`
	];
}
