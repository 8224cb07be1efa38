const { Lab, Rec, sleep, until, nodesOf, formSwarm, converged, NODES } = require('../recorder.cjs');
(async () => {
	const lab = new Lab(process.argv[2] || 'b'),
		r = new Rec(lab, 'backup', true);
	const R = (n, c, o) => r.run(n, c, { timeout: 60000, ...o });
	r.event(
		'part 2 (fresh swarm, t restarts at 0): quorum lost for good, recovered with --force-new-cluster while the workers live'
	);
	console.log('formed', !!(await formSwarm(lab)));
	await R('mgr1', 'docker service create -d --name web --replicas 12 nigelpoulton/tu-demo:v1');
	await converged(lab, 'web', 12);
	await R('mgr3', 'docker node ls');
	await R('mgr3', 'docker service ps web');
	for (const m of ['mgr1', 'mgr2']) {
		lab.sh('linkdown', m);
		lab.poweroff(m);
	}
	r.event('mgr1 and mgr2 are dead');
	await R('mgr3', 'docker node ls', { note: 'asked right after' });
	await R('mgr3', 'docker node ls');
	await R('mgr3', 'docker swarm init --force-new-cluster', { note: 'without --advertise-addr' });
	await R('mgr3', 'docker node ls');
	await R('mgr3', 'docker swarm init --force-new-cluster --advertise-addr 10.0.0.3');
	r.event('force-new-cluster done');
	const w = r.watch('mgr3', { every: 150, services: false });
	let done = false;
	const cl = ['docker node ls', 'docker service ps web'].map((c) =>
		r.cliSample('mgr3', c, { every: 500, ms: 90000, until: () => done, note: 'after force-new-cluster' })
	);
	await sleep(65000);
	done = true;
	await Promise.all(cl);
	await w.end();
	await R('mgr3', 'docker node ls');
	await R('mgr3', 'docker service ps web');
	r.event('mgr1 powered on: it still believes in the old cluster');
	lab.sh('linkup', 'mgr1');
	lab.boot('mgr1');
	lab.dstart('mgr1');
	await lab.dwait('mgr1');
	await sleep(8000);
	await R('mgr1', 'docker node ls');
	await R('mgr3', 'docker node ls');
	await R('mgr1', 'docker info');
	await R('mgr3', 'docker node rm mgr2');
	await R('mgr3', 'docker node rm --force mgr2');
	await R('mgr3', 'docker node ls');
	await R('mgr1', 'docker swarm leave --force');
	await R('mgr3', 'docker node rm mgr1');
	await R('mgr3', 'docker swarm init --force-new-cluster --advertise-addr 10.0.0.3', {
		note: 'again, on a healthy one-manager cluster'
	});
	await sleep(1000);
	await R('mgr3', 'docker node ls');
	console.log('DONE backup2');
})().catch((e) => {
	console.error(e);
	process.exit(1);
});
