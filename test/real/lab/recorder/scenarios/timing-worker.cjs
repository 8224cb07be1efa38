// Measures the time from losing a worker until it's Down and its tasks are replaced. The modes are poweroff (link down, and all
// processes killed), dkill (SIGKILL to dockerd), dterm (graceful stop) and linkdown (processes keep running).
const { Lab, Rec, sleep, until, nodesOf, tasksOf, formSwarm, converged } = require('../recorder.cjs');
(async () => {
	const lab = new Lab(process.argv[2] || 'c'),
		N = +process.argv[3] || 24,
		r = new Rec(lab, 'timing-worker');
	const W = ['wrk1', 'wrk2', 'wrk3'];
	console.log('formed', !!(await formSwarm(lab)));
	for (let i = 0; i < N; i++) {
		const mode = ['poweroff', 'dkill', 'dterm', 'linkdown'][i % 4],
			w = W[i % 3];
		await lab.api('mgr1', 'POST', '/services/create', {
			Name: 'web',
			TaskTemplate: { ContainerSpec: { Image: 'nigelpoulton/tu-demo:v1' } },
			Mode: { Replicated: { Replicas: 6 } }
		});
		await converged(lab, 'web', 6);
		await sleep(500 + Math.random() * 5000);
		const ns = await nodesOf(lab),
			id = ns.find((n) => n.Description.Hostname === w).ID,
			lost = (await tasksOf(lab, 'web'))
				.filter((t) => t.NodeID === id && t.DesiredState === 'running')
				.map((t) => t.ID);
		const before = new Set((await tasksOf(lab, 'web')).map((t) => t.ID)),
			t0 = Date.now(),
			rec = { mode, worker: w, tasksOnIt: lost.length, phases: [] },
			pid = lab.dpid(w),
			last = {};
		if (mode === 'poweroff') {
			lab.sh('linkdown', w);
			lab.poweroff(w);
		} else if (mode === 'dkill') lab.dkill(w);
		else if (mode === 'dterm') lab.dterm(w);
		else lab.sh('linkdown', w);
		rec.actionTookMs = Date.now() - t0;
		const end = Date.now() + 60000;
		let done = 0;
		while (Date.now() < end) {
			const [n, ts] = await Promise.all([nodesOf(lab), tasksOf(lab, 'web')]),
				ms = Date.now() - t0;
			const me = n.find((x) => x.ID === id);
			const ch = (k, v) => {
				const j = JSON.stringify(v);
				if (last[k] !== j) {
					last[k] = j;
					rec.phases.push({ ms, of: k, ...v });
				}
			};
			if (me) {
				ch('node', { state: me.Status.State, message: me.Status.Message });
				if (me.Status.State === 'down' && rec.downMs === undefined) rec.downMs = ms;
			}
			for (const t of ts) {
				if (lost.includes(t.ID))
					ch('lost:' + t.ID.slice(0, 6), {
						desired: t.DesiredState,
						state: t.Status.State,
						message: t.Status.Message,
						err: t.Status.Err
					});
				else if (!before.has(t.ID)) {
					ch('new:' + t.ID.slice(0, 6), {
						slot: t.Slot,
						node: (n.find((x) => x.ID === t.NodeID) || { Description: {} }).Description.Hostname,
						desired: t.DesiredState,
						state: t.Status.State
					});
					if (rec.replacementCreatedMs === undefined) rec.replacementCreatedMs = ms;
					if (t.Status.State === 'running' && rec.replacementRunningMs === undefined) rec.replacementRunningMs = ms;
				}
			}
			if (rec.replacementRunningMs !== undefined && rec.downMs !== undefined && ms > rec.replacementRunningMs + 1200)
				break;
			await sleep(40);
		}
		const t1 = Date.now();
		if (mode === 'poweroff') {
			lab.sh('linkup', w);
			lab.boot(w);
			lab.dstart(w);
		} else if (mode === 'linkdown') lab.sh('linkup', w);
		else {
			await lab.gone(pid, 20000);
			lab.dstart(w);
		}
		const back = await until(
			async () => {
				const n = (await nodesOf(lab)).find((x) => x.ID === id);
				return n && n.Status.State === 'ready';
			},
			60000,
			60
		);
		rec.backReadyMs = back ? Date.now() - t1 : null;
		const e2 = Date.now() + 2500;
		while (Date.now() < e2) {
			const ts = await tasksOf(lab, 'web'),
				ms = Date.now() - t0;
			for (const t of ts)
				if (lost.includes(t.ID)) {
					const j = JSON.stringify({
						desired: t.DesiredState,
						state: t.Status.State,
						message: t.Status.Message,
						err: t.Status.Err
					});
					if (last['lost:' + t.ID.slice(0, 6)] !== j) {
						last['lost:' + t.ID.slice(0, 6)] = j;
						rec.phases.push({ ms, of: 'lost:' + t.ID.slice(0, 6), afterReturn: true, ...JSON.parse(j) });
					}
				}
			await sleep(80);
		}
		const fin = {};
		for (const t of (await tasksOf(lab, 'web')).filter((t) => t.DesiredState === 'running')) {
			const h = ns.find((x) => x.ID === t.NodeID).Description.Hostname;
			fin[h] = (fin[h] || 0) + 1;
		}
		rec.spreadAfterReturn = fin;
		r.sample('worker-lost', rec);
		console.log(
			i,
			mode,
			w,
			'down',
			rec.downMs,
			'repl created',
			rec.replacementCreatedMs,
			'running',
			rec.replacementRunningMs,
			'back',
			rec.backReadyMs,
			JSON.stringify(fin)
		);
		await lab.api('mgr1', 'DELETE', '/services/web');
		await until(async () => (await tasksOf(lab)).length === 0, 30000, 100);
		await sleep(1000);
	}
})();
