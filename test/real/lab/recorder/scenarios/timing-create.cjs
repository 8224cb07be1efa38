// Times creating, scaling, updating, restarting and draining on an idle computer, by polling every 40 ms.
const { Lab, Rec, sleep, until, nodesOf, tasksOf, formSwarm, converged, rmAll, NODES } = require('../recorder.cjs');
(async () => {
	const lab = new Lab(process.argv[2] || 'a'),
		r = new Rec(lab, 'timing-create');
	r.quiet = true;
	if (process.argv[3] === 'form') console.log('formed', !!(await formSwarm(lab)));
	await rmAll(lab);
	const hn = {};
	for (const n of await nodesOf(lab)) hn[n.ID] = n.Description.Hostname;
	const track = async (name, done, t0, ms = 40000) => {
		const log = [],
			last = {};
		const end = Date.now() + ms;
		while (Date.now() < end) {
			const ts = await tasksOf(lab, name);
			const m = Date.now() - t0;
			for (const t of ts) {
				const v = JSON.stringify([t.Slot, hn[t.NodeID] || '', t.DesiredState, t.Status.State, t.Status.Err || '']);
				if (last[t.ID] !== v) {
					last[t.ID] = v;
					log.push([m, t.ID.slice(0, 6), ...JSON.parse(v)]);
				}
			}
			if (done(ts)) break;
			await sleep(25);
		}
		return log;
	};
	const allRun = (k) => (ts) => {
		const x = ts.filter((t) => t.DesiredState === 'running');
		return (
			x.length === k && x.every((t) => t.Status.State === 'running') && !ts.some((t) => t.DesiredState === 'ready')
		);
	};
	const ts = async (img, cmd, k) => {
		const t0 = Date.now();
		await lab.api('mgr1', 'POST', '/services/create', {
			Name: 's',
			TaskTemplate: { ContainerSpec: { Image: img, ...(cmd ? { Command: cmd } : {}) } },
			Mode: { Replicated: { Replicas: k } }
		});
		const apiMs = Date.now() - t0;
		const log = await track('s', allRun(k), t0);
		return { apiMs, log, runningMs: log.length ? log[log.length - 1][0] : null };
	};
	for (let i = 0; i < 22; i++) {
		const x = await ts('nigelpoulton/tu-demo:v1', null, 1);
		r.sample('create-1', { i, ...x });
		await rmAll(lab);
	}
	console.log('create-1', r.t());
	for (const k of [3, 6, 10])
		for (let i = 0; i < (k === 10 ? 5 : 8); i++) {
			const x = await ts('nigelpoulton/tu-demo:v1', null, k);
			r.sample('create-' + k, { i, ...x });
			await rmAll(lab);
		}
	console.log('create-n', r.t());
	for (let i = 0; i < 8; i++) {
		await ts('nigelpoulton/tu-demo:v1', null, 3);
		const s = (await lab.api('mgr1', 'GET', '/services/s')).body;
		s.Spec.Mode.Replicated.Replicas = 6;
		let t0 = Date.now();
		await lab.api('mgr1', 'POST', `/services/${s.ID}/update?version=${s.Version.Index}`, s.Spec);
		const up = await track('s', allRun(6), t0);
		const s2 = (await lab.api('mgr1', 'GET', '/services/s')).body;
		s2.Spec.Mode.Replicated.Replicas = 2;
		t0 = Date.now();
		await lab.api('mgr1', 'POST', `/services/${s2.ID}/update?version=${s2.Version.Index}`, s2.Spec);
		const dn = await track('s', (x) => x.length === 2, t0);
		r.sample('scale-3-6-2', { i, up, down: dn, downMs: Date.now() - t0 });
		await rmAll(lab);
	}
	console.log('scale', r.t());
	for (const cfg of [
		{ Parallelism: 1, Order: 'stop-first' },
		{ Parallelism: 2, Delay: 2e9, Order: 'stop-first' },
		{ Parallelism: 1, Order: 'start-first' },
		{ Parallelism: 0, Order: 'stop-first' }
	])
		for (let i = 0; i < 4; i++) {
			await ts('nigelpoulton/tu-demo:v1', null, 6);
			const s = (await lab.api('mgr1', 'GET', '/services/s')).body;
			s.Spec.TaskTemplate.ContainerSpec.Image = 'nigelpoulton/tu-demo:v2';
			s.Spec.UpdateConfig = { FailureAction: 'pause', Monitor: 5e9, ...cfg };
			const t0 = Date.now();
			await lab.api('mgr1', 'POST', `/services/${s.ID}/update?version=${s.Version.Index}`, s.Spec);
			const st = [];
			let lastS;
			let stop = false;
			const pol = (async () => {
				while (!stop) {
					const u = ((await lab.api('mgr1', 'GET', '/services/s')).body || {}).UpdateStatus || {};
					if (u.State !== lastS) {
						lastS = u.State;
						st.push([Date.now() - t0, u.State, u.Message]);
					}
					await sleep(30);
				}
			})();
			const log = await track('s', (x) => lastS === 'completed', t0, 60000);
			stop = true;
			await pol;
			r.sample('update', { i, cfg, log, status: st, totalMs: Date.now() - t0 });
			await rmAll(lab);
		}
	console.log('update', r.t());
	for (let i = 0; i < 8; i++) {
		await ts('nigelpoulton/tu-demo:v1', null, 2);
		await sleep(1500);
		const t = (await tasksOf(lab, 's'))[0];
		const t0 = Date.now();
		await lab.api(hn[t.NodeID], 'POST', `/containers/${t.Status.ContainerStatus.ContainerID}/kill?signal=KILL`);
		const log = await track(
			's',
			(x) => x.some((y) => y.Slot === t.Slot && y.ID !== t.ID && y.Status.State === 'running'),
			t0
		);
		r.sample('container-killed', {
			i,
			log,
			ms: Date.now() - t0,
			sameNode: (() => {
				const n = log.filter((l) => l[2] === t.Slot && l[1] !== t.ID.slice(0, 6)).pop();
				return n && n[3] === hn[t.NodeID];
			})()
		});
		await rmAll(lab);
	}
	console.log('kill', r.t());
	for (let i = 0; i < 6; i++) {
		await ts('nigelpoulton/tu-demo:v1', null, 6);
		await sleep(800);
		const id = Object.keys(hn).find((k) => hn[k] === NODES[i]);
		const n = (await lab.api('mgr1', 'GET', '/nodes/' + id)).body;
		n.Spec.Availability = 'drain';
		const t0 = Date.now();
		await lab.api('mgr1', 'POST', `/nodes/${id}/update?version=${n.Version.Index}`, n.Spec);
		const log = await track(
			's',
			(x) => {
				const y = x.filter((t) => t.DesiredState === 'running');
				return y.length === 6 && y.every((t) => t.NodeID !== id && t.Status.State === 'running');
			},
			t0
		);
		r.sample('drain', { i, node: NODES[i], log, ms: Date.now() - t0 });
		const n2 = (await lab.api('mgr1', 'GET', '/nodes/' + id)).body;
		n2.Spec.Availability = 'active';
		await lab.api('mgr1', 'POST', `/nodes/${id}/update?version=${n2.Version.Index}`, n2.Spec);
		await rmAll(lab);
	}
	console.log('drain', r.t());
	for (let i = 0; i < 5; i++) {
		const a = await r.run('mgr1', 'docker service create --name s nigelpoulton/tu-demo:v1');
		const b = await r.run('mgr1', 'docker service scale s=3');
		await r.run('mgr1', 'docker service update --image nigelpoulton/tu-demo:v2 s');
		await r.run('mgr1', 'docker service rm s');
		await rmAll(lab);
	}
	console.log('DONE timing-create', r.t());
})().catch((e) => {
	console.error(e);
	process.exit(1);
});
