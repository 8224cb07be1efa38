const { Lab, Rec, sleep, until, nodesOf, tasksOf, converged, rmAll, formSwarm } = require('../recorder.cjs');
(async () => {
	const lab = new Lab(process.argv[2] || 'c'),
		r = new Rec(lab, 'failures');
	const R = (n, c, o) => r.run(n, c, { timeout: 45000, ...o }),
		M = (c, o) => R('mgr1', c, o);
	const MG = ['mgr1', 'mgr2', 'mgr3'];
	console.log('formed', !!(await formSwarm(lab)));
	const leader = async () =>
		until(
			async () => {
				for (const m of MG) {
					const l = (await nodesOf(lab, m)).find((n) => n.ManagerStatus && n.ManagerStatus.Leader);
					if (l) return l.Description.Hostname;
				}
			},
			60000,
			100
		);
	const ready = () =>
		until(
			async () =>
				(await nodesOf(lab, 'mgr1')).length &&
				(await nodesOf(lab, 'mgr1')).every(
					(n) => n.Status.State === 'ready' && (!n.ManagerStatus || n.ManagerStatus.Reachability === 'reachable')
				),
			60000,
			100
		);
	// Records one case: runs `act` while polling the API for changes every 100 ms, and the CLI on `ask` every 250 ms.
	const kase = async (name, ask, ms, act, cmds = ['docker node ls', 'docker service ps web']) => {
		r.event('case: ' + name);
		const w = r.watch(ask, { every: 100, services: false });
		let done = false;
		const cli = cmds.map((c) => r.cliSample(ask, c, { every: 250, ms: ms + 60000, until: () => done, note: name }));
		await sleep(400);
		await act();
		await sleep(ms);
		done = true;
		await Promise.all(cli);
		await w.end();
	};
	await M('docker service create -d --name web --replicas 12 nigelpoulton/tu-demo:v1');
	await M('docker service create -d --name glob --mode global nigelpoulton/tu-demo:v1');
	await converged(lab, 'web', 12);
	await M('docker service ps web');
	const ls = async (n, note) => {
		await R(n, 'docker node ls', { note });
		await R(n, 'docker service ls', { note });
		await R(n, 'docker service ps web', { note });
		await R(n, 'docker service ps glob', { note });
	};
	await kase('wrk1 dies at once (power cut): link down + everything killed', 'mgr1', 28000, async () => {
		lab.sh('linkdown', 'wrk1');
		lab.poweroff('wrk1');
		r.event('power cut wrk1 done');
	});
	await ls('mgr1', 'wrk1 is down');
	await M('docker node inspect --pretty wrk1');
	await M('docker service ps --no-trunc web');
	await M('docker node rm wrk1', { note: 'a Down node, not removed: see the next line first' }).catch(() => {});
	r.event(
		'note: node rm of a Down worker works without --force; it was just removed, so it must join again after the reboot'
	);
	await kase('wrk1 powered on again', 'mgr1', 14000, async () => {
		lab.sh('linkup', 'wrk1');
		lab.boot('wrk1');
		lab.dstart('wrk1');
		r.event('boot wrk1');
	});
	await R('wrk1', 'docker info');
	await R('wrk1', 'docker ps -a');
	await R('wrk1', 'docker node ls');
	await R('wrk1', 'docker swarm leave');
	const tw = (await M('docker swarm join-token -q worker')).stdout.trim();
	await R('wrk1', `docker swarm join --token ${tw} 10.0.0.1:2377`);
	await M('docker node ls');
	await sleep(3000);
	await M('docker service ps web', { note: 'nothing moves back to the returned node' });
	await M('docker service ps glob');
	await kase('wrk2: dockerd stopped gracefully (SIGTERM), started after 30 s', 'mgr1', 12000, async () => {
		const p = lab.dterm('wrk2');
		r.event('SIGTERM wrk2 dockerd');
		await lab.gone(p);
		r.event('wrk2 dockerd is gone');
		await R('wrk2', 'docker ps');
		await R('wrk2', 'docker node ls');
		await sleep(28000);
		lab.dstart('wrk2');
		r.event('start wrk2 dockerd');
	});
	await ls('mgr1', 'wrk2 back');
	await R('wrk2', 'docker ps -a');
	await kase('wrk2: dockerd stopped for 4 s only (restart)', 'mgr1', 14000, async () => {
		const p = lab.dterm('wrk2');
		await lab.gone(p);
		await sleep(3000);
		lab.dstart('wrk2');
		r.event('start wrk2 dockerd');
	});
	await ls('mgr1');
	await kase('wrk3: dockerd SIGKILL, started again after 25 s', 'mgr1', 12000, async () => {
		const p = lab.dkill('wrk3');
		r.event('SIGKILL wrk3 dockerd');
		await sleep(25000);
		lab.dstart('wrk3');
		r.event('start wrk3 dockerd');
	});
	await ls('mgr1');
	await R('wrk3', 'docker ps -a');
	// leader
	let L = await leader();
	let F = MG.filter((m) => m !== L);
	await kase(`leader ${L} dies at once (power cut)`, F[0], 48000, async () => {
		lab.sh('linkdown', L);
		lab.poweroff(L);
		r.event('power cut ' + L);
	});
	for (const f of F) await ls(f, 'old leader ' + L + ' is gone');
	await R(F[0], 'docker info');
	await R('wrk1', "docker info --format '{{json .Swarm.RemoteManagers}}'");
	await kase(`old leader ${L} powered on again`, F[0], 12000, async () => {
		lab.sh('linkup', L);
		lab.boot(L);
		lab.dstart(L);
		r.event('boot ' + L);
	});
	await ls(L, 'returned, not leader');
	await ready();
	// quorum loss: two of three managers gone
	L = await leader();
	F = MG.filter((m) => m !== L);
	r.event(`case: quorum lost: leader ${L} and ${F[0]} die; only ${F[1]} is left`);
	const S = F[1];
	lab.sh('linkdown', L);
	lab.sh('linkdown', F[0]);
	lab.poweroff(L);
	lab.poweroff(F[0]);
	const q = [
		'docker node ls',
		'docker service ls',
		'docker service ps web',
		'docker service create --name x nigelpoulton/tu-demo:v1',
		'docker service scale web=3',
		'docker service update --force web',
		'docker service rm web',
		'docker node update --availability drain wrk1',
		'docker node promote wrk1',
		'docker node inspect self',
		'docker node inspect wrk1',
		'docker swarm join-token worker',
		'docker swarm update --autolock',
		'docker network ls',
		'docker network create -d overlay q',
		'docker secret ls',
		'docker config ls',
		'docker stack ls',
		'docker stack deploy -c nosuch.yml a',
		'docker service inspect web',
		'docker service logs web',
		'docker swarm leave',
		'docker info',
		'docker ps',
		'docker version'
	];
	await r.cliSample(S, 'docker node ls', { every: 250, ms: 15000, note: 'quorum just lost', timeout: 30000 });
	for (const c of q) await R(S, c, { note: 'quorum lost' });
	await r.both(S, 'docker node ls', { note: 'quorum lost' });
	await R('wrk1', 'docker ps', { note: 'quorum lost: containers on a worker keep running' });
	await R('wrk1', 'docker info', { note: 'quorum lost' });
	const cid = (await lab.api('wrk1', 'GET', '/containers/json')).body[0];
	if (cid) {
		await R('wrk1', `docker kill ${cid.Id.slice(0, 12)}`, { note: 'quorum lost: kill a task container' });
		for (let i = 0; i < 6; i++) {
			await sleep(1500);
			await R('wrk1', 'docker ps -a', { http: false, note: 'quorum lost: nobody replaces it' });
		}
	}
	await R('wrk1', `docker swarm leave`, { note: 'quorum lost, worker leaves' });
	await R(
		'wrk1',
		`docker swarm join --token ${tw} ${{ mgr1: '10.0.0.1', mgr2: '10.0.0.2', mgr3: '10.0.0.3' }[S]}:2377`,
		{ note: 'join while there is no quorum', timeout: 40000 }
	);
	await R('wrk1', "docker info --format '{{.Swarm.LocalNodeState}} {{.Swarm.Error}}'");
	r.event('one of the two dead managers comes back: ' + F[0]);
	lab.sh('linkup', F[0]);
	lab.boot(F[0]);
	lab.dstart(F[0]);
	const tb = Date.now();
	await r.cliSample(S, 'docker node ls', { every: 250, ms: 30000, note: 'quorum coming back', timeout: 30000 });
	await ls(S, 'quorum back');
	await R('wrk1', "docker info --format '{{.Swarm.LocalNodeState}} {{.Swarm.Error}}'");
	lab.sh('linkup', L);
	lab.boot(L);
	lab.dstart(L);
	await sleep(10000);
	await ls(S, 'all managers back');
	if ((await lab.api('wrk1', 'GET', '/info')).body.Swarm.LocalNodeState !== 'active') {
		await R('wrk1', 'docker swarm leave');
		const t2 = (await R(S, 'docker swarm join-token -q worker')).stdout.trim();
		await R('wrk1', `docker swarm join --token ${t2} 10.0.0.1:2377`);
	}
	await sleep(3000);
	await ready();
	// Partition mgr1 and mgr2 from the other machines, by moving their links to a second bridge.
	const sw = 'rl-' + lab.id + '-sw',
		ip = (...a) => require('child_process').spawnSync('ip', ['-n', sw, ...a]);
	ip('link', 'add', 'br1', 'type', 'bridge');
	ip('link', 'set', 'br1', 'up');
	L = await leader();
	r.event('case: partition {mgr1,mgr2} | {mgr3,wrk1,wrk2,wrk3}; leader before: ' + L);
	const wA = r.watch('mgr1', { every: 150, services: false }),
		wB = r.watch('mgr3', { every: 150, services: false });
	let done = false;
	const cl = ['mgr1', 'mgr3'].map((n) =>
		r.cliSample(n, 'docker node ls', { every: 400, ms: 90000, until: () => done, note: 'partition, asked ' + n })
	);
	await sleep(500);
	ip('link', 'set', 'p1', 'master', 'br1');
	ip('link', 'set', 'p2', 'master', 'br1');
	r.event('partition starts');
	await sleep(40000);
	await ls('mgr1', 'partition');
	await ls('mgr3', 'partition');
	await R('wrk1', 'docker ps', { note: 'partition' });
	ip('link', 'set', 'p1', 'master', 'br0');
	ip('link', 'set', 'p2', 'master', 'br0');
	r.event('partition healed');
	await sleep(20000);
	done = true;
	await Promise.all(cl);
	await wA.end();
	await wB.end();
	await ls('mgr1', 'after heal');
	await ls('mgr3', 'after heal');
	await ready();
	// tasks that crash, healthchecks, docker kill
	await rmAll(lab);
	const tcase = async (name, create, ms, after) => {
		r.event('case: ' + name);
		const w = r.watch('mgr1', { nodes: false, every: 60 });
		await M(create);
		const end = Date.now() + ms;
		await sleep(ms);
		await w.end();
		await M(`docker service ps t`, { note: name });
		await M('docker service ps --no-trunc t', { note: name });
		await M('docker service ls', { note: name });
		if (after) await after();
		await M('docker service rm t');
		await rmAll(lab);
	};
	await tcase(
		'crash at start, default restart (5 s delay, no limit)',
		'docker service create -d --name t lab/crash:latest',
		34000
	);
	await tcase(
		'crash, restart-delay 1s max-attempts 3',
		'docker service create -d --name t --restart-delay 1s --restart-max-attempts 3 lab/crash:latest',
		12000
	);
	await tcase(
		'crash, condition none',
		'docker service create -d --name t --restart-condition none lab/crash:latest',
		5000
	);
	await tcase(
		'exit 0 at once, condition on-failure',
		'docker service create -d --name t --restart-condition on-failure alpine true',
		5000
	);
	await tcase('exit 0 at once, condition any (default)', 'docker service create -d --name t alpine true', 14000);
	await tcase(
		'crash after 3 s, restart-delay 0s',
		'docker service create -d --name t --restart-delay 0s lab/crashlater:latest',
		14000
	);
	await tcase(
		'crash, max-attempts 2 window 5s',
		'docker service create -d --name t --restart-delay 500ms --restart-max-attempts 2 --restart-window 5s lab/crashlater:latest',
		22000
	);
	await tcase('unhealthy (3 x 1 s)', 'docker service create -d --name t lab/unhealthy:latest', 32000, async () => {
		const ns = await nodesOf(lab);
		const t = (await tasksOf(lab, 't')).find((t) => t.DesiredState === 'running');
		if (t) {
			const n = ns.find((n) => n.ID === t.NodeID).Description.Hostname;
			await R(n, 'docker ps -a');
		}
	});
	await tcase('healthy', 'docker service create -d --name t --replicas 2 lab/healthy:latest', 7000, async () => {
		for (const n of ['mgr1', 'mgr2', 'mgr3', 'wrk1', 'wrk2', 'wrk3']) await R(n, 'docker ps');
	});
	await tcase(
		'health disabled by --no-healthcheck',
		'docker service create -d --name t --no-healthcheck lab/unhealthy:latest',
		7000
	);
	await tcase(
		'slow stop: ping as pid 1 ignores SIGTERM (10 s grace)',
		'docker service create -d --name t --replicas 3 alpine sleep 100000',
		5000,
		async () => {
			const w = r.watch('mgr1', { nodes: false, every: 60 });
			await M('docker service scale -d t=1');
			await sleep(13000);
			await w.end();
			await M('docker service ps t');
		}
	);
	await tcase(
		'image missing on the node',
		'docker service create -d --name t --constraint node.hostname==wrk3 lab/notonwrk3:latest',
		24000
	);
	await M('docker node update --availability drain mgr2');
	await M('docker node ls');
	await tcase(
		'6 replicas with mgr2 drained',
		'docker service create -d --name t --replicas 6 nigelpoulton/tu-demo:v1',
		4000
	);
	await M('docker node update --availability active mgr2');
	console.log('DONE failures');
})().catch((e) => {
	console.error(e);
	process.exit(1);
});
