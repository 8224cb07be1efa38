// Records task placement for 1 to 20 replicas, after scaling, with drained nodes, and with other services running.
const { Lab, Rec, sleep, until, nodesOf, tasksOf, formSwarm, rmAll, NODES, converged } = require('../recorder.cjs');
(async () => {
	const lab = new Lab(process.argv[2] || 'e'),
		REP = +process.argv[3] || 10,
		r = new Rec(lab, 'spread');
	if (process.argv[4] !== 'noform') console.log('formed', !!(await formSwarm(lab)));
	const hn = {};
	for (const n of await nodesOf(lab)) hn[n.ID] = n.Description.Hostname;
	const mk = (name, k, extra = {}) =>
		lab.api('mgr1', 'POST', '/services/create', {
			Name: name,
			TaskTemplate: {
				ContainerSpec: {
					...(extra.slow
						? { Image: 'slow/alpine:latest' }
						: { Image: 'alpine:latest', Command: ['sleep', '100000'], Init: true, StopGracePeriod: 1e9 }),
					...extra.cs
				},
				...extra.tt
			},
			Mode: { Replicated: { Replicas: k } }
		});
	const assigned = (name, k) =>
		until(
			async () => {
				const t = (await tasksOf(lab, name)).filter((t) => t.DesiredState === 'running' || t.DesiredState === 'ready');
				return t.length === k && t.every((t) => t.NodeID) && t;
			},
			20000,
			40
		);
	const shape = (ts) => ts.sort((a, b) => a.Slot - b.Slot).map((t) => [t.Slot, hn[t.NodeID]]);
	const clean = async () => {
		for (const s of (await lab.api('mgr1', 'GET', '/services')).body || [])
			await lab.api('mgr1', 'DELETE', '/services/' + s.ID);
		await until(async () => (await tasksOf(lab)).length === 0, 40000, 60);
	};
	const scale = async (name, k) => {
		const s = (await lab.api('mgr1', 'GET', '/services/' + name)).body;
		s.Spec.Mode.Replicated.Replicas = k;
		return lab.api('mgr1', 'POST', `/services/${s.ID}/update?version=${s.Version.Index}`, s.Spec);
	};
	for (let rep = 0; rep < REP; rep++) {
		for (let k = 1; k <= 20; k++) {
			await mk('s', k, { slow: true });
			const t = await assigned('s', k);
			const c = {};
			for (const [, h] of shape(t || [])) c[h] = (c[h] || 0) + 1;
			r.sample('place', { rep, replicas: k, slots: shape(t || []), counts: NODES.map((n) => c[n] || 0) });
			await clean();
		}
		console.log('rep', rep, r.t());
	}
	// Record which slots and nodes lose their tasks when scaling down.
	for (let rep = 0; rep < 10; rep++)
		for (const seq of [
			[3, 9, 4],
			[6, 12, 6, 1],
			[10, 5],
			[12, 7, 14, 2],
			[8, 8, 3, 8]
		]) {
			await mk('s', seq[0]);
			await assigned('s', seq[0]);
			await converged(lab, 's', seq[0], 30000);
			const rec = { rep, seq, steps: [] };
			for (let i = 0; i < seq.length; i++) {
				if (i) {
					await scale('s', seq[i]);
					await until(
						async () => {
							const t = (await tasksOf(lab, 's')).filter(
								(t) => t.DesiredState === 'running' || t.DesiredState === 'ready'
							);
							return t.length === seq[i] && t.every((t) => t.NodeID && t.Status.State === 'running');
						},
						30000,
						60
					);
				}
				const ts = await tasksOf(lab, 's');
				rec.steps.push({
					replicas: seq[i],
					keep: shape(ts.filter((t) => t.DesiredState === 'running')),
					removed: shape(ts.filter((t) => t.DesiredState === 'remove')),
					removedStates: ts
						.filter((t) => t.DesiredState !== 'running')
						.map((t) => t.DesiredState + '/' + t.Status.State)
				});
			}
			r.sample('scale', rec);
			await clean();
		}
	console.log('scale done', r.t());
	// a loaded cluster: another service's tasks are the tie break
	for (let rep = 0; rep < 8; rep++) {
		await mk('base', 4, { slow: true, tt: { Placement: { Constraints: ['node.hostname==' + NODES[rep % 6]] } } });
		await assigned('base', 4);
		for (const k of [1, 3, 5, 6, 8]) {
			await mk('s', k, { slow: true });
			const t = await assigned('s', k);
			r.sample('place-loaded', { rep, baseOn: NODES[rep % 6], base: 4, replicas: k, slots: shape(t || []) });
			await lab.api('mgr1', 'DELETE', '/services/s');
			await until(async () => (await tasksOf(lab)).length === 4, 30000, 60);
		}
		await clean();
	}
	// Drain a node, and make it active again.
	for (let rep = 0; rep < 6; rep++) {
		const d = NODES[rep % 6],
			id = Object.keys(hn).find((k) => hn[k] === d);
		const av = async (a) => {
			const n = (await lab.api('mgr1', 'GET', '/nodes/' + id)).body;
			n.Spec.Availability = a;
			return lab.api('mgr1', 'POST', `/nodes/${id}/update?version=${n.Version.Index}`, n.Spec);
		};
		await mk('s', 12);
		await assigned('s', 12);
		await converged(lab, 's', 12, 30000);
		const a = shape((await tasksOf(lab, 's')).filter((t) => t.DesiredState === 'running'));
		const t0 = Date.now();
		await av('drain');
		await until(
			async () => {
				const t = (await tasksOf(lab, 's')).filter((t) => t.DesiredState === 'running');
				return t.length === 12 && t.every((t) => t.NodeID !== id && t.Status.State === 'running');
			},
			30000,
			60
		);
		const ms = Date.now() - t0;
		const b = shape((await tasksOf(lab, 's')).filter((t) => t.DesiredState === 'running'));
		await av('active');
		await sleep(1500);
		const c = shape((await tasksOf(lab, 's')).filter((t) => t.DesiredState === 'running'));
		await scale('s', 18);
		await assigned('s', 18);
		const e = shape((await tasksOf(lab, 's')).filter((t) => t.DesiredState === 'running'));
		r.sample('drain', {
			rep,
			drained: d,
			before: a,
			moved: b,
			msUntilAllRunningElsewhere: ms,
			afterActive: c,
			scaled18: e
		});
		await clean();
		await av('pause');
		await mk('s', 10, { slow: true });
		const f = await assigned('s', 10);
		r.sample('pause', { rep, paused: d, slots: shape(f || []) });
		await clean();
		await av('active');
	}
	console.log('DONE spread');
})().catch((e) => {
	console.error(e);
	process.exit(1);
});
