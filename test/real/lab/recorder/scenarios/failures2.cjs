const { Lab, Rec, sleep, until, nodesOf, tasksOf, converged, rmAll } = require('../recorder.cjs');
(async () => {
	const lab = new Lab(process.argv[2] || 'a'),
		r = new Rec(lab, 'failures', true),
		MG = ['mgr1', 'mgr2', 'mgr3'];
	r.event('part 2 (t restarts at 0): commands given while there is no leader');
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
	for (const mode of ['dkill', 'dterm', 'poweroff']) {
		const L = await leader(),
			F = MG.filter((m) => m !== L),
			pid = lab.dpid(L);
		r.event(`case: leader ${L}: ${mode}`);
		if (mode === 'dkill') lab.dkill(L);
		else if (mode === 'dterm') lab.dterm(L);
		else {
			lab.sh('linkdown', L);
			lab.poweroff(L);
		}
		r.event(mode + ' done');
		const jobs = [];
		for (const [at, n, c] of [
			[50, F[0], 'docker node ls'],
			[100, F[1], 'docker service ls'],
			[150, L, 'docker node ls'],
			[3000, F[1], 'docker service create -d --name x' + (Date.now() % 100000) + ' nigelpoulton/tu-demo:v1'],
			[5000, F[0], 'docker service ls'],
			[8000, F[1], 'docker node ls'],
			[11000, F[0], 'docker node ls'],
			[15000, F[0], 'docker node ls'],
			[21000, F[0], 'docker node ls']
		])
			jobs.push(
				(async () => {
					await sleep(at);
					if (mode === 'poweroff' && n === L) return;
					await r.run(n, c, { timeout: 60000, note: `${at} ms after ${mode} of the leader` });
				})()
			);
		await Promise.all(jobs);
		if (mode === 'poweroff') {
			lab.sh('linkup', L);
			lab.boot(L);
		} else await lab.gone(pid, 20000);
		lab.dstart(L);
		await until(
			async () => {
				const n = await nodesOf(lab, F[0]);
				return (
					n.length &&
					n.every(
						(x) => x.Status.State === 'ready' && (!x.ManagerStatus || x.ManagerStatus.Reachability === 'reachable')
					)
				);
			},
			60000,
			150
		);
		await sleep(3000);
	}
	r.event('case: a follower manager dies');
	const L = await leader(),
		f = MG.find((m) => m !== L);
	const w = r.watch(L, { every: 120, services: false });
	await sleep(300);
	const pid = lab.dkill(f);
	r.event('SIGKILL ' + f);
	await sleep(22000);
	lab.dstart(f);
	r.event('start ' + f);
	await sleep(10000);
	await w.end();
	await rmAll(lab, L);
	console.log('DONE failures2');
})().catch((e) => {
	console.error(e);
	process.exit(1);
});
