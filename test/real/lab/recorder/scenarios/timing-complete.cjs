// Measures the time from the last task's start until UpdateStatus is "completed", for several delay and monitor settings.
const { Lab, Rec, sleep, until, nodesOf, tasksOf, converged, rmAll } = require('../recorder.cjs');
(async () => {
	const lab = new Lab(process.argv[2] || 'g'),
		r = new Rec(lab, 'timing-complete');
	await rmAll(lab);
	const one = async (name, k, par, delay, monitor, net) => {
		let ep = {},
			nets = [];
		if (net) {
			const n = await lab.api('mgr1', 'POST', '/networks/create', { Name: 'n-' + name, Driver: 'overlay' });
			nets = [{ Target: n.body.Id }];
			ep = { Ports: [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 8000 + delay, PublishMode: 'ingress' }] };
		}
		await lab.api('mgr1', 'POST', '/services/create', {
			Name: name,
			TaskTemplate: { ContainerSpec: { Image: 'nigelpoulton/tu-demo:v1' }, Networks: nets },
			Mode: { Replicated: { Replicas: k } },
			EndpointSpec: ep
		});
		await converged(lab, name, k);
		const s = (await lab.api('mgr1', 'GET', '/services/' + name)).body;
		s.Spec.TaskTemplate.ContainerSpec.Image = 'nigelpoulton/tu-demo:v2';
		s.Spec.UpdateConfig = {
			Parallelism: par,
			Delay: delay * 1e9,
			Monitor: monitor * 1e9,
			FailureAction: 'pause',
			Order: 'stop-first'
		};
		const t0 = Date.now();
		await lab.api('mgr1', 'POST', `/services/${s.ID}/update?version=${s.Version.Index}`, s.Spec);
		let last = 0,
			nrun = 0,
			comp = null;
		const end = Date.now() + 170000;
		const seen = new Set();
		while (Date.now() < end) {
			const ts = await tasksOf(lab, name);
			for (const t of ts)
				if (t.Spec.ContainerSpec.Image.endsWith('v2') && t.Status.State === 'running' && !seen.has(t.ID)) {
					seen.add(t.ID);
					last = Date.now() - t0;
				}
			const u = ((await lab.api('mgr1', 'GET', '/services/' + name)).body || {}).UpdateStatus || {};
			if (u.State === 'completed') {
				comp = Date.now() - t0;
				break;
			}
			await sleep(100);
		}
		const o = {
			name,
			replicas: k,
			parallelism: par,
			delay,
			monitor,
			overlayAndIngressPort: !!net,
			running: seen.size,
			lastRunningMs: last,
			completedMs: comp,
			diffMs: comp && comp - last
		};
		r.sample('complete', o);
		console.log(JSON.stringify(o));
	};
	await Promise.all([
		one('a', 2, 2, 8, 5),
		one('b', 4, 2, 20, 5),
		one('c', 2, 1, 20, 5),
		one('d', 2, 2, 2, 20),
		one('e', 4, 2, 20, 5, true),
		one('f', 3, 2, 10, 5)
	]);
	await rmAll(lab);
	console.log('DONE');
})().catch((e) => {
	console.error(e);
	process.exit(1);
});
