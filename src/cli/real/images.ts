import type { ScriptedImage } from '../../core/world/cluster-shape.ts';
import { singleQuoted } from '../../core/formats/shell-quote.ts';
import type { RealSwarm } from './connect.ts';

/** Provides a lesson's custom images on all machines. If an image can't be pulled, builds an imitation from busybox. */
export async function provideImages(swarm: RealSwarm, images: readonly ScriptedImage[]): Promise<void> {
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
	if (lines.length > 0) await Promise.all(swarm.machines.map(({ name }) => swarm.run(name, lines.join('\n'))));
}

function programOf({ needs, startsMs, log, port, replies, ends, stops }: ScriptedImage): string {
	const ready = log.map((line) => `echo ${singleQuoted(line)}`);
	const lines = [`trap 'exit ${stops}' TERM`];
	for (const name of needs?.names ?? []) {
		const says = needs!.says.replaceAll('{name}', name);
		lines.push(`nslookup ${name} >/dev/null 2>&1 || { echo ${singleQuoted(says)} >&2; exit ${needs!.code}; }`);
	}
	lines.push(...ready.slice(0, -1), `sleep ${startsMs / 1000}`);
	if (port > 0) {
		const page = (replies['/'] ?? replies['*'])?.body ?? '';
		const text = `${singleQuoted(page.trimEnd())} | sed "s/{container}/$(hostname)/g"`;
		lines.push('mkdir -p /tmp/www', `printf '%s\\n' ${text} > /tmp/www/index.html`, `httpd -p ${port} -h /tmp/www`);
	}
	lines.push(...ready.slice(-1));
	if (ends)
		lines.push(`sleep ${ends.afterMs / 1000} & wait $!`, `echo ${singleQuoted(ends.says)} >&2`, `exit ${ends.code}`);
	else if (port > 0 || startsMs > 0) lines.push('while :; do sleep 3600 & wait $!; done');
	return lines.join('\n');
}
