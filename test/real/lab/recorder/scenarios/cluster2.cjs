const { Lab, Rec, sleep, until, nodesOf } = require('../recorder.cjs');
(async () => {
	const lab = new Lab(process.argv[2] || 'a'),
		r = new Rec(lab, 'cluster', true);
	const R = (n, c, o) => r.run(n, c, o),
		B = (n, c, o) => r.both(n, c, o);
	r.event('part 2 (same cluster, t restarts at 0)');
	let tm = (await R('mgr1', 'docker swarm join-token -q manager')).stdout.trim();
	await R('mgr1', 'docker node ls', { note: 'minutes after the leave' });
	let down = await until(async () => (await nodesOf(lab)).find((n) => n.Status.State === 'down'), 40000);
	r.event('left node seen as down');
	await R('mgr1', `docker node inspect ${down.ID} --pretty`);
	await R('mgr1', `docker node rm ${down.ID.slice(0, 8)}`);
	await R('mgr1', 'docker node ls');
	await R('mgr3', 'docker swarm leave');
	await R('mgr3', 'docker swarm leave --force');
	for (let i = 0; i < 12; i++) {
		await R('mgr1', 'docker node ls');
		await sleep(1000);
	}
	await R('mgr1', 'docker node rm mgr3');
	await R('mgr1', 'docker node rm --force mgr3');
	await R('mgr1', 'docker node demote mgr3');
	await sleep(1000);
	await R('mgr1', 'docker node rm mgr3');
	await sleep(2000);
	await R('mgr1', 'docker node rm mgr3');
	await R('mgr1', 'docker node ls');
	await R(
		'mgr3',
		`docker swarm join --token ${tm} 10.0.0.1:2377 --advertise-addr 10.0.0.3:2377 --listen-addr 10.0.0.3:2377`
	);
	await sleep(2000);
	await R('mgr1', 'docker node ls');
	await R('mgr1', 'docker swarm leave', { note: 'leader of three managers' });
	await R('mgr2', 'docker swarm leave');
	// demote to one manager; demote the last; leave the last
	await R('mgr1', 'docker node demote mgr3');
	await sleep(6000);
	await R('mgr1', 'docker node ls');
	await R('mgr1', 'docker swarm leave', { note: 'one of two managers' });
	await R('mgr1', 'docker node demote mgr2');
	await sleep(6000);
	await R('mgr1', 'docker node ls');
	await R('mgr1', 'docker node demote mgr1');
	await R('mgr1', 'docker node update --role worker self');
	await R('mgr1', 'docker swarm leave', { note: 'the only manager' });
	await R('mgr1', 'docker node promote mgr2 mgr3');
	await sleep(6000);
	await R('mgr1', 'docker node ls');
	// demote the leader itself
	await R('mgr1', 'docker node demote mgr1');
	await R('mgr2', 'docker node ls');
	for (let i = 0; i < 8; i++) {
		await sleep(700);
		await R('mgr2', 'docker node ls');
	}
	await R('mgr1', 'docker node ls');
	await R('mgr2', 'docker node promote mgr1');
	await sleep(6000);
	await R('mgr1', 'docker node ls');
	// node rm --force of a live worker; node rm of a down one after stop
	await R('mgr2', 'docker node rm wrk2');
	await R('mgr2', 'docker node rm --force wrk2');
	await R('mgr2', 'docker node ls');
	await sleep(3000);
	await R('wrk2', "docker info --format '{{.Swarm.LocalNodeState}} {{.Swarm.Error}}'");
	await R('wrk2', 'docker info');
	await R('wrk2', 'docker swarm leave');
	const tw3 = (await R('mgr2', 'docker swarm join-token -q worker')).stdout.trim();
	await R('wrk2', `docker swarm join --token ${tw3} 10.0.0.2:2377`);
	await R('mgr2', 'docker node ls');
	console.log('DONE cluster');
})().catch((e) => {
	console.error(e);
	process.exit(1);
});
