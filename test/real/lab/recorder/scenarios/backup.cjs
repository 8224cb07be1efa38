const { Lab, Rec, sleep, until, nodesOf, formSwarm, converged, NODES } = require('../recorder.cjs');
const { execFileSync } = require('child_process'),
	fs = require('fs'),
	path = require('path');
(async () => {
	const lab = new Lab(process.argv[2] || 'c'),
		r = new Rec(lab, 'backup');
	const R = (n, c, o) => r.run(n, c, { timeout: 60000, ...o }),
		M = (c, o) => R('mgr1', c, o);
	if (process.argv[3] === 'form') console.log('formed', !!(await formSwarm(lab)));
	await M('docker network create -d overlay Unimatrix-01');
	await M('echo "missing" | docker secret create missing_drones -');
	await M(
		'docker service create -d --name borg --replicas 3 --network Unimatrix-01 --secret missing_drones nigelpoulton/tu-demo:v1'
	);
	await converged(lab, 'borg', 3);
	await M('docker network ls');
	await M('docker secret ls');
	await M('docker service ls');
	await M('docker node ls');
	r.event('stop dockerd on mgr3 (a non-leader manager)');
	let p = lab.dterm('mgr3');
	await lab.gone(p);
	await R('mgr3', 'docker node ls', { note: 'daemon stopped' });
	await R(
		'mgr3',
		'ls -l /var/lib/docker/swarm /var/lib/docker/swarm/* && tar -czvf /root/swarm.bkp -C / var/lib/docker/swarm'
	);
	await R('mgr3', 'cat /var/lib/docker/swarm/docker-state.json /var/lib/docker/swarm/state.json');
	lab.dstart('mgr3');
	await lab.dwait('mgr3');
	r.event('dockerd on mgr3 started again');
	await sleep(2500);
	await M('docker node ls');
	await M('docker network create -d overlay after-backup', {
		note: 'made after the backup: will be gone after the restore'
	});
	await M('docker service scale -d borg=5');
	await sleep(3000);
	r.event('disaster: every node loses /var/lib/docker/swarm');
	for (const n of NODES) {
		const q = lab.dkill(n);
		await lab.gone(q);
	}
	for (const n of NODES) {
		lab.sh('poweroff', n);
		fs.rmSync(path.join(lab.dir, n, 'vld/swarm'), { recursive: true, force: true });
		fs.rmSync(path.join(lab.dir, n, 'vld/containers'), { recursive: true, force: true });
		lab.boot(n);
	}
	for (const n of NODES) {
		lab.dstart(n);
	}
	for (const n of NODES) await lab.dwait(n);
	await M('docker node ls');
	await R('mgr3', 'docker node ls');
	await R('mgr3', 'docker network ls');
	r.event('restore on mgr3');
	p = lab.dterm('mgr3');
	await lab.gone(p);
	await R('mgr3', 'rm -rf /var/lib/docker/swarm && tar -zxvf /root/swarm.bkp -C /');
	lab.dstart('mgr3');
	await lab.dwait('mgr3');
	r.event('dockerd on mgr3 started with the restored data');
	await R('mgr3', 'docker node ls', { note: 'restored, before force-new-cluster: no quorum' });
	await R('mgr3', 'docker info');
	await sleep(12000);
	await R('mgr3', 'docker node ls', { note: 'restored, 12 s later' });
	await R('mgr3', 'docker swarm init', { note: 'without --force-new-cluster' });
	await R('mgr3', 'docker swarm init --force-new-cluster --advertise-addr 10.0.0.3:2377 --listen-addr 10.0.0.3:2377');
	await R('mgr3', 'docker node ls');
	await r.cliSample('mgr3', 'docker node ls', { every: 300, ms: 20000, note: 'after force-new-cluster' });
	await R('mgr3', 'docker network ls');
	await R('mgr3', 'docker secret ls');
	await R('mgr3', 'docker service ls');
	await R('mgr3', 'docker service ps borg');
	await R('mgr3', 'docker ps');
	await R('mgr3', "docker info --format '{{json .Swarm}}'");
	const tm = (await R('mgr3', 'docker swarm join-token -q manager')).stdout.trim(),
		tw = (await R('mgr3', 'docker swarm join-token -q worker')).stdout.trim();
	await R('mgr1', `docker swarm join --token ${tm} 10.0.0.3:2377`);
	await R('mgr2', `docker swarm join --token ${tm} 10.0.0.3:2377`);
	for (const n of ['wrk1', 'wrk2', 'wrk3']) await R(n, `docker swarm join --token ${tw} 10.0.0.3:2377`);
	await sleep(3000);
	await R('mgr3', 'docker node ls', { note: 'old entries are Down and remain' });
	for (const n of (await nodesOf(lab, 'mgr3')).filter((n) => n.Status.State === 'down'))
		await R('mgr3', `docker node rm ${n.ID}`);
	await R('mgr3', 'docker node ls');
	await R('mgr3', 'docker service ps borg');
	await sleep(4000);
	await R('mgr3', 'docker service update --force borg', { tty: true });
	await R('mgr3', 'docker service ps borg');
	await R('mgr3', 'docker swarm init --force-new-cluster', { note: 'on a healthy three-manager cluster' });
	await sleep(1500);
	await R('mgr3', 'docker node ls');
	console.log('DONE backup');
})().catch((e) => {
	console.error(e);
	process.exit(1);
});
