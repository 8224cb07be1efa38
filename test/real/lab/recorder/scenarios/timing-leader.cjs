// Measures the time from losing the leader to electing a new one. The modes are dkill (SIGKILL to dockerd), poweroff (link
// down, and all processes killed) and dterm (graceful stop).
const { Lab, Rec, sleep, until, nodesOf, formSwarm, NODES } = require('../recorder.cjs');
(async () => {
	const lab = new Lab(process.argv[2] || 'b'),
		N = +process.argv[3] || 21,
		r = new Rec(lab, 'timing-leader');
	const M = ['mgr1', 'mgr2', 'mgr3'];
	if (process.argv[4] !== 'noform') console.log('formed', !!(await formSwarm(lab)));
	await lab.api('mgr1', 'POST', '/services/create', {
		Name: 'web',
		TaskTemplate: { ContainerSpec: { Image: 'nigelpoulton/tu-demo:v1' } },
		Mode: { Replicated: { Replicas: 6 } }
	});
	await sleep(12000);
	for (let i = 0; i < N; i++) {
		const mode = ['dkill', 'poweroff', 'dterm'][i % 3];
		const L = await until(async () => {
			for (const m of M) {
				const l = (await nodesOf(lab, m)).find((n) => n.ManagerStatus && n.ManagerStatus.Leader);
				if (l) return l.Description.Hostname;
			}
		}, 60000);
		const others = M.filter((m) => m !== L),
			t0 = Date.now(),
			rec = { mode, oldLeader: L, phases: [] };
		let pid = lab.dpid(L);
		if (mode === 'dkill') lab.dkill(L);
		else if (mode === 'dterm') lab.dterm(L);
		else {
			lab.sh('linkdown', L);
			lab.poweroff(L);
		}
		const seen = {};
		let newL = null,
			ready = false,
			end = Date.now() + 60000;
		while (Date.now() < end) {
			const now = Date.now() - t0;
			for (const m of others) {
				const x = await lab.api(m, 'GET', '/nodes', null, 6000);
				let s;
				if (Array.isArray(x.body)) {
					const l = x.body.find((n) => n.ManagerStatus && n.ManagerStatus.Leader),
						o = x.body.find((n) => n.Description.Hostname === L);
					s = {
						leader: l && l.Description.Hostname,
						old: o && {
							state: o.Status.State,
							msg: o.Status.Message,
							reach: o.ManagerStatus && o.ManagerStatus.Reachability,
							stillLeader: !!(o.ManagerStatus && o.ManagerStatus.Leader)
						},
						states: x.body
							.map(
								(n) =>
									n.Description.Hostname +
									'=' +
									n.Status.State +
									'/' +
									(n.ManagerStatus ? n.ManagerStatus.Reachability : '-')
							)
							.sort()
							.join(' ')
					};
					if (l && l.Description.Hostname !== L && !newL) {
						newL = l.Description.Hostname;
						rec.newLeader = newL;
						rec.newLeaderMs = Date.now() - t0;
					}
					if (newL && s.old && s.old.state === 'down' && rec.oldDownMs === undefined) rec.oldDownMs = Date.now() - t0;
				} else s = { status: x.status, error: (x.body && x.body.message) || x.body };
				const j = JSON.stringify(s);
				if (seen[m] !== j) {
					seen[m] = j;
					rec.phases.push({ ms: Date.now() - t0, asked: m, ...s });
				}
			}
			if (newL && rec.oldDownMs !== undefined && Date.now() - t0 > rec.newLeaderMs + 6000) break;
			await sleep(60);
		}
		if (mode === 'poweroff') {
			lab.sh('linkup', L);
			lab.boot(L);
		} else await lab.gone(pid, 20000);
		const t1 = Date.now();
		lab.dstart(L);
		const back = await until(
			async () => {
				const n = (await nodesOf(lab, others[0])).find((n) => n.Description.Hostname === L);
				return n && n.Status.State === 'ready' && n.ManagerStatus && n.ManagerStatus.Reachability === 'reachable';
			},
			60000,
			80
		);
		rec.backReadyMs = back ? Date.now() - t1 : null;
		r.sample('leader-kill', rec);
		console.log(i, mode, L, '->', rec.newLeader, rec.newLeaderMs, 'oldDown', rec.oldDownMs, 'back', rec.backReadyMs);
		await until(async () => (await nodesOf(lab, others[0])).every((n) => n.Status.State === 'ready'), 40000, 100);
		await sleep(1500);
	}
})();
