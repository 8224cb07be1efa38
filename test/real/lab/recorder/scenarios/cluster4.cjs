const { Lab, Rec, sleep, until, nodesOf, formSwarm } = require('../recorder.cjs');
(async () => {
	const lab = new Lab(process.argv[2] || 'a'),
		r = new Rec(lab, 'cluster', true);
	const R = (n, c, o) => r.run(n, c, o);
	r.event(
		'part 4: again a fresh six-node swarm (t restarts at 0): in part 3 the back-to-back promote/demote left wrk1 a manager, so mgr1 was not the last one; here it is'
	);
	console.log('formed', !!(await formSwarm(lab)));
	const NL = async (n, ms, note) => r.cliSample(n, 'docker node ls', { every: 250, ms, note });
	await R('mgr1', 'docker node rm mgr2', { note: 'a reachable manager' });
	await R('mgr1', 'docker node rm --force mgr2');
	await R('mgr1', 'docker node demote mgr3');
	await NL('mgr1', 4000, 'demote mgr3');
	await R('mgr1', 'docker swarm leave', { note: 'one of two managers' });
	await R('mgr2', 'docker swarm leave', { note: 'follower, one of two managers' });
	await R('mgr1', 'docker node demote mgr2');
	await NL('mgr1', 5000, 'demote mgr2 (two managers -> one)');
	await R('mgr1', 'docker node ls');
	await R('mgr1', 'docker node demote mgr1', { note: 'the last manager' });
	await R('mgr1', 'docker node update --role worker self');
	await R('mgr1', 'docker node rm --force mgr1');
	await R('mgr1', 'docker swarm leave', { note: 'the only manager' });
	await R('mgr1', 'docker node ls');
	await R('mgr1', 'docker node promote mgr2 mgr3');
	await NL('mgr1', 5000, 'promote mgr2 mgr3');
	await R('mgr1', 'docker node demote mgr1', { note: 'the leader demotes itself' });
	await NL('mgr2', 12000, 'leader demoted itself');
	await R('mgr1', 'docker node ls');
	await R('mgr2', 'docker node ls');
	await R('mgr2', 'docker node promote mgr1');
	await NL('mgr2', 6000, 'promote mgr1 again');
	await R('mgr1', 'docker node ls');
	await R('mgr2', 'docker node rm wrk2');
	await R('mgr2', 'docker node rm --force wrk2');
	await R('mgr2', 'docker node ls');
	await sleep(4000);
	await R('wrk2', "docker info --format '{{.Swarm.LocalNodeState}} {{.Swarm.Error}}'");
	await R('wrk2', 'docker info');
	await R('wrk2', 'docker node ls');
	await R('wrk2', 'docker swarm leave');
	await R('wrk2', "docker info --format '{{.Swarm.LocalNodeState}} {{.Swarm.Error}}'");
	const tw = (await R('mgr2', 'docker swarm join-token -q worker')).stdout.trim();
	await R('wrk2', `docker swarm join --token ${tw} 10.0.0.2:2377`);
	await R('mgr2', 'docker node ls');
	await R('wrk3', 'docker swarm leave');
	await NL('mgr2', 22000, 'worker wrk3 left');
	await R('mgr2', 'docker node rm wrk3');
	await R('mgr2', 'docker node ls');
	await R('wrk3', `docker swarm join --token ${tw} 10.0.0.2:2377 --availability drain`);
	await R('mgr2', 'docker node ls');
	await R('mgr2', 'docker node update --availability active wrk3');
	await R('mgr3', 'docker swarm leave --force', { note: 'a follower manager leaves by force' });
	await NL('mgr2', 45000, 'manager mgr3 left by force');
	await R('mgr2', 'docker node rm mgr3');
	await R('mgr2', 'docker node demote mgr3');
	await sleep(1500);
	await R('mgr2', 'docker node rm mgr3');
	await sleep(1000);
	const tm = (await R('mgr2', 'docker swarm join-token -q manager')).stdout.trim();
	await R('mgr3', `docker swarm join --token ${tm} 10.0.0.2:2377`);
	await NL('mgr2', 3000, 'mgr3 joined again');
	await R('mgr2', 'docker swarm join-token --rotate worker');
	await R('mgr2', 'docker swarm ca');
	await R('mgr2', 'docker swarm ca --rotate', { tty: true, timeout: 60000 });
	await R('mgr2', 'docker node ls');
	await R('mgr2', 'docker swarm join-token -q worker', { note: 'the token changes with the root CA' });
	const L = await until(async () => {
		for (const m of ['mgr1', 'mgr2', 'mgr3']) {
			const l = (await nodesOf(lab, m)).find((n) => n.ManagerStatus && n.ManagerStatus.Leader);
			if (l) return l.Description.Hostname;
		}
	});
	for (const n of ['wrk1', 'wrk2', 'wrk3']) await R(n, 'docker swarm leave');
	const F = ['mgr1', 'mgr2', 'mgr3'].filter((x) => x !== L);
	await R(F[0], 'docker swarm leave --force');
	await R(L, 'docker node ls');
	await R(F[1], 'docker swarm leave');
	await R(F[1], 'docker swarm leave --force');
	await R(L, 'docker node ls', { timeout: 30000, note: 'two of three managers left by force: no quorum' });
	await R(L, 'docker info');
	await R(L, 'docker swarm leave');
	await R(L, 'docker swarm leave --force');
	await R(L, 'docker node ls');
	console.log('DONE cluster3');
})().catch((e) => {
	console.error(e);
	process.exit(1);
});
