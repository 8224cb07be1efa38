const { Lab, Rec, sleep, until, nodesOf, formSwarm, converged, rmAll } = require('../recorder.cjs');
(async () => {
	const lab = new Lab(process.argv[2] || 'c'),
		r = new Rec(lab, 'autolock');
	const R = (n, c, o) => r.run(n, c, { timeout: 45000, ...o }),
		M = (c, o) => R('mgr1', c, o),
		restart = async (n) => {
			const p = lab.dterm(n);
			await lab.gone(p);
			lab.dstart(n);
			await lab.dwait(n);
			r.event('restarted dockerd of ' + n);
		};
	if (process.argv[3] === 'form') console.log('formed', !!(await formSwarm(lab)));
	await M('docker service create -d --name web --replicas 6 nigelpoulton/tu-demo:v1');
	await converged(lab, 'web', 6);
	await M('docker swarm unlock-key', { note: 'autolock off' });
	await M('docker swarm unlock', { note: 'autolock off' });
	await M('docker swarm update --autolock=true');
	await r.both('mgr1', 'docker swarm unlock-key');
	const k1 = (await r.both('mgr1', 'docker swarm unlock-key -q')).stdout.trim();
	await M('docker swarm update --autolock=true', { note: 'again' });
	await R('wrk1', 'docker swarm unlock-key');
	await M("docker info --format '{{json .Swarm.Cluster.Spec.EncryptionConfig}}'");
	await M('docker info');
	await M('docker swarm unlock-key --rotate');
	const k2 = (await M('docker swarm unlock-key -q')).stdout.trim();
	const kr = (await M('docker swarm unlock-key --rotate -q')).stdout.trim();
	await M('docker swarm unlock', { tty: true, note: 'not locked now' });
	await sleep(4000);
	await restart('mgr2');
	for (const c of [
		'docker node ls',
		'docker service ls',
		'docker info',
		'docker ps',
		'docker swarm unlock-key',
		'docker swarm join-token worker',
		'docker service create nginx',
		'docker swarm init',
		'docker swarm join --token x 10.0.0.1:2377',
		'docker network ls',
		'docker swarm leave'
	])
		await r.both('mgr2', c, { note: 'locked' });
	await M('docker node ls', { note: 'mgr2 is locked' });
	await sleep(8000);
	await M('docker node ls', { note: 'mgr2 is locked' });
	await M('docker service ps web');
	await R('mgr2', 'docker swarm unlock', {
		tty: true,
		input: [{ after: /key: /, text: 'SWMKEY-1-wrongwrongwrong\n' }]
	});
	await R('mgr2', 'docker swarm unlock', {
		tty: true,
		input: [{ after: /key: /, text: k1 + '\n' }],
		note: 'the key from before the rotations'
	});
	await R('mgr2', 'docker swarm unlock', {
		tty: true,
		input: [{ after: /key: /, text: 'SWMKEY-1-' + kr.slice(9).split('').reverse().join('') + '\n' }],
		note: 'well-formed length, wrong key'
	});
	await R('mgr2', 'docker swarm unlock', { tty: true, input: [{ after: /key: /, text: '\n' }], note: 'empty' });
	await R('mgr2', 'docker node ls', { note: 'still locked' });
	await R('mgr2', 'docker swarm unlock foo');
	await R('mgr2', `docker swarm unlock`, { stdin: 'SWMKEY-1-wrong\n', note: 'key piped in, wrong' });
	await R('mgr2', 'docker swarm unlock', { tty: true, input: [{ after: /key: /, text: kr + '\n' }] });
	await R('mgr2', 'docker node ls', { note: 'right after unlock' });
	await r.cliSample('mgr2', 'docker node ls', { every: 300, ms: 8000, note: 'after unlock' });
	await R('mgr2', 'docker swarm unlock', { tty: true, note: 'already unlocked' });
	await restart('mgr3');
	await R('mgr3', 'docker swarm unlock', { stdin: kr + '\n', note: 'key piped in, right' });
	await sleep(4000);
	await R('mgr3', 'docker node ls');
	await restart('wrk1');
	await R('wrk1', "docker info --format '{{.Swarm.LocalNodeState}}'", { note: 'a worker does not lock' });
	await sleep(1000);
	await M('docker node ls');
	await restart('mgr1');
	await M('docker node ls', { note: 'the former leader is locked' });
	await sleep(14000);
	await R('mgr2', 'docker node ls');
	await M('docker swarm unlock', { tty: true, input: [{ after: /key: /, text: kr + '\n' }] });
	await sleep(5000);
	await M('docker node ls');
	await M('docker swarm update --autolock=false');
	await M('docker swarm unlock-key');
	await M('docker swarm unlock-key --rotate');
	await sleep(6000);
	await restart('mgr2');
	await sleep(3000);
	await R('mgr2', 'docker node ls', { note: 'autolock off again: no lock' });
	await rmAll(lab);
	console.log('DONE autolock');
})().catch((e) => {
	console.error(e);
	process.exit(1);
});
