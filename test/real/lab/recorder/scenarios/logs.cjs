const { Lab, Rec, sleep, until, nodesOf, tasksOf, converged, rmAll } = require('../recorder.cjs');
(async () => {
	const lab = new Lab(process.argv[2] || 'a'),
		r = new Rec(lab, 'logs');
	const R = (n, c, o) => r.run(n, c, { timeout: 20000, ...o }),
		M = (c, o) => R('mgr1', c, o);
	await M(
		`docker service create -d --name talk --replicas 3 --env COLOR=blue --log-opt env=COLOR alpine sh -c 'trap "exit 0" TERM; i=0; while [ $i -lt 400 ]; do i=$((i+1)); echo "line $i"; [ $((i%3)) = 0 ] && echo "err $i" >&2; sleep 0.5 & wait; done'`
	);
	await converged(lab, 'talk', 3);
	await sleep(3000);
	for (const tty of [false, true])
		for (const client of tty ? ['28.2.2'] : ['28.2.2', '20.10.24']) {
			const o = { tty, client, chunks: true };
			for (const c of [
				'docker service logs talk',
				'docker service logs --tail 2 talk',
				'docker service logs -n 1 talk',
				'docker service logs --tail 2 --details talk',
				'docker service logs --timestamps --tail 2 talk',
				'docker service logs --raw --tail 2 talk',
				'docker service logs --no-trunc --tail 1 talk',
				'docker service logs --no-resolve --tail 1 talk',
				'docker service logs --no-task-ids --tail 1 talk',
				'docker service logs --since 2s talk',
				'docker service logs --until 2s talk',
				'docker service logs --tail all talk'
			])
				await M(c, o);
			await M('docker service logs --follow --tail 1 talk', {
				...o,
				...(tty ? { input: [{ after: 3500, text: '\x03' }] } : { timeout: 3500 })
			});
		}
	const ts = await tasksOf(lab, 'talk');
	await M(`docker service logs --tail 3 ${ts[0].ID}`, { note: 'logs of one task, by task ID' });
	await M(`docker service logs --tail 1 ${ts[0].ServiceID}`);
	await M('docker service logs');
	await M('docker service logs nosuch');
	await M('docker service logs --tail foo talk');
	await M('docker service logs a b');
	await R('wrk1', 'docker service logs talk');
	await M('docker service logs --since foo talk');
	await M('docker service scale -d talk=1');
	await sleep(3000);
	await M('docker service logs --tail 1 talk', { note: 'after scale down 3 -> 1' });
	await M('docker service create -d --name mute --log-driver none alpine sleep 10000');
	await M(
		'docker service create -d --name sys --log-driver syslog --log-opt syslog-address=udp://10.0.0.254:514 alpine sleep 10000'
	);
	await M('docker service create -d --name loc --log-driver local alpine sh -c "echo hello from local; sleep 10000"');
	await M('docker service create -d --name crashy --restart-delay 1s --restart-max-attempts 3 lab/crash:latest');
	await M('docker service create -d --name pend --constraint node.hostname==nowhere alpine sleep 1');
	await M('docker service create -d --name tt --tty alpine sh -c "echo tty hello; sleep 10000"');
	await sleep(9000);
	for (const s of ['mute', 'sys', 'loc', 'crashy', 'tt']) {
		await M(`docker service logs ${s}`, { timeout: 6000 });
	}
	await M('docker service logs pend', { timeout: 4000 });
	await M('docker service logs --raw tt', { timeout: 5000 });
	await M('docker service ps crashy');
	await M('docker service ps mute sys');
	const ns = await nodesOf(lab);
	for (const s of ['mute', 'sys', 'talk']) {
		const t = (await tasksOf(lab, s)).find((t) => t.Status.State === 'running');
		if (t) {
			const n = ns.find((n) => n.ID === t.NodeID).Description.Hostname;
			await R(n, `docker logs --tail 2 ${t.Status.ContainerStatus.ContainerID.slice(0, 12)}`);
			await R(n, `docker logs --tail 2 -t ${t.Status.ContainerStatus.ContainerID.slice(0, 12)}`);
		}
	}
	await rmAll(lab);
	console.log('DONE logs');
})().catch((e) => {
	console.error(e);
	process.exit(1);
});
