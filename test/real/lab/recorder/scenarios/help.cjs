const { Lab, Rec } = require('../recorder.cjs');
const { execFileSync } = require('child_process');
(async () => {
	const lab = new Lab(process.argv[2] || 'a'),
		r = new Rec(lab, 'help');
	r.quiet = true;
	const top = [
		'',
		'swarm',
		'node',
		'service',
		'network',
		'secret',
		'config',
		'stack',
		'container',
		'image',
		'volume',
		'system',
		'context'
	];
	for (const client of ['28.2.2', '20.10.24']) {
		const cmds = new Set();
		for (const t of top) {
			cmds.add(`docker ${t} --help`.replace('  ', ' '));
			if (t) cmds.add(`docker ${t}`);
			const h = await r.run('mgr1', `docker ${t} --help`, { norecord: true, http: false, client });
			if (['swarm', 'node', 'service', 'network', 'secret', 'config', 'stack', 'container', 'volume'].includes(t)) {
				let on = false;
				for (const l of h.stdout.split('\n')) {
					if (/Commands:$/.test(l)) {
						on = true;
						continue;
					}
					const m = on && l.match(/^  ([a-z-]+)\*? /);
					if (m) cmds.add(`docker ${t} ${m[1]} --help`);
					else if (on && !l.trim()) on = false;
				}
			}
		}
		for (const c of [
			'ps',
			'info',
			'version',
			'logs',
			'exec',
			'run',
			'images',
			'rm',
			'stop',
			'start',
			'kill',
			'inspect',
			'events',
			'pull',
			'create',
			'restart',
			'rmi',
			'stats',
			'top',
			'port',
			'login',
			'tag',
			'push',
			'build',
			'search',
			'system info',
			'system df',
			'system events',
			'system prune',
			'image ls',
			'image pull',
			'image inspect',
			'image rm'
		])
			cmds.add(`docker ${c} --help`);
		for (const c of [
			'docker',
			'docker -v',
			'docker --version',
			'docker help',
			'docker help swarm',
			'docker help service create',
			'docker help nosuch',
			'docker swarm init -h',
			'docker -h',
			'docker service create -h',
			'docker version',
			"docker version --format '{{.Server.Version}}'",
			"docker version --format '{{json .}}'",
			"docker version -f '{{.Client.APIVersion}} {{.Server.APIVersion}}'",
			'docker version --format json',
			"docker version -f '{{.Foo}}'",
			'docker info',
			"docker info --format '{{json .}}'",
			"docker info -f '{{.ServerVersion}}'",
			"docker info -f '{{.Foo}}'",
			'docker context ls',
			'docker foo',
			'docker service crate',
			'docker srevice ls',
			'docker ps --foo',
			'docker --foo',
			'docker service ls -x',
			'docker compose version',
			'docker buildx ls',
			'docker stack deploy',
			'docker -H tcp://10.0.0.99:2375 ps'
		])
			cmds.add(c);
		for (const c of cmds) await r.run('mgr1', c, { client, timeout: 15000 });
	}
	console.log('DONE help', r.seq);
})().catch((e) => {
	console.error(e);
	process.exit(1);
});
