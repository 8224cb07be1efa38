const { Lab, Rec, sleep, until, nodesOf, tasksOf, converged, rmAll, formSwarm } = require('../recorder.cjs');
(async () => {
	const lab = new Lab(process.argv[2] || 'd'),
		r = new Rec(lab, 'updates');
	const M = (c, o) => r.run('mgr1', c, o),
		T = (c, o) => r.run('mgr1', c, { tty: true, timeout: 120000, ...o });
	if (process.argv[3] === 'form') console.log('formed', !!(await formSwarm(lab)));
	// each case: sampled by (a) a 60 ms diff poll of /tasks,/services and (b) the real `docker service ps` every 200 ms, while the command runs in the foreground (tty)
	const kase = async (name, cmd, o = {}) => {
		r.event('case: ' + name);
		const w = r.watch('mgr1', { nodes: false, every: 60 });
		let done = false,
			from = Date.now();
		const cli =
			o.cli === false
				? Promise.resolve()
				: r.cliSample('mgr1', 'docker service ps web', {
						every: 200,
						ms: 120000,
						until: () => done,
						note: 'sampled 200ms: ' + name
					});
		await sleep(150);
		const x = await (o.tty === false ? M : T)(cmd, { note: name, ...o.run });
		await sleep(o.after || 800);
		done = true;
		await cli;
		await w.end();
		await M("docker service inspect --format '{{json .UpdateStatus}}' web", { note: name });
		await M('docker service inspect --pretty web', { note: name });
		await M('docker service ps web', { note: name });
		await M('docker service ls', { note: name });
		return x;
	};
	await kase('create 6', 'docker service create --name web --replicas 6 nigelpoulton/tu-demo:v1');
	await M('docker service inspect web', { note: 'before any update: no PreviousSpec, no UpdateStatus' });
	await kase(
		'default rolling update (parallelism 1, delay 0)',
		'docker service update --image nigelpoulton/tu-demo:v2 web'
	);
	await M('docker service inspect web', { note: 'after one update: PreviousSpec' });
	await kase('docker service rollback (default)', 'docker service rollback web');
	await M('docker service inspect web');
	await kase('rollback of a rollback', 'docker service rollback web');
	await kase(
		'parallelism 2 delay 3s',
		'docker service update --image nigelpoulton/tu-demo:v1 --update-parallelism 2 --update-delay 3s web'
	);
	await M('docker service inspect web');
	await kase(
		'parallelism 2 delay 3s, detached',
		'docker service update -d --image nigelpoulton/tu-demo:v2 --update-parallelism 2 --update-delay 3s web',
		{ tty: false, after: 14000 }
	);
	await kase(
		'parallelism 0 (all at once)',
		'docker service update --image nigelpoulton/tu-demo:v1 --update-parallelism 0 --update-delay 0s web'
	);
	await kase('--force (no change)', 'docker service update --force --update-parallelism 2 web');
	await kase('env-add only', 'docker service update --env-add A=1 web');
	await kase('label-add only (service label: no task restart)', 'docker service update --label-add x=y web');
	await kase('replicas only', 'docker service update --replicas 8 web');
	await kase('replicas and image together', 'docker service update --replicas 5 --image nigelpoulton/tu-demo:v2 web');
	await kase(
		'start-first parallelism 1',
		'docker service update --update-order start-first --update-parallelism 1 --image nigelpoulton/tu-demo:v1 web'
	);
	await kase('start-first parallelism 2', 'docker service update --update-parallelism 2 --update-delay 1s --force web');
	await M('docker service update -d --update-order stop-first web');
	await kase(
		'new update while one is under way',
		'docker service update -d --update-parallelism 1 --update-delay 2s --image nigelpoulton/tu-demo:v2 web; sleep 4; docker service update --image nigelpoulton/tu-demo:v1 --update-delay 0s web'
	);
	// failures
	await kase('failure -> paused (image that cannot be pulled)', 'docker service update --image nosuch/image:v9 web', {
		after: 2500
	});
	await M('docker service ps --no-trunc web');
	await M('docker service inspect web');
	await T('docker service update --replicas 5 web', { note: 'same replicas while paused', timeout: 30000 });
	await M('docker service ps web');
	await kase('rollback out of a paused update', 'docker service rollback web');
	await kase('update --rollback flag', 'docker service update --rollback web', {
		after: 2500,
		run: { timeout: 40000 }
	});
	await kase('back to v1', 'docker service update --image nigelpoulton/tu-demo:v1 web', { run: { timeout: 60000 } });
	await kase(
		'failure -> paused (task exits 3 at start)',
		'docker service update --image lab/crash:latest --args crash web',
		{ after: 3000, run: { timeout: 60000 } }
	);
	await M('docker service ps --no-trunc web');
	await kase('rollback out of it', 'docker service update --rollback web', { run: { timeout: 60000 } });
	await kase(
		'failure action rollback',
		'docker service update --update-failure-action rollback --image nosuch/image:v9 web',
		{ after: 3000, run: { timeout: 60000 } }
	);
	await M('docker service inspect web');
	await kase(
		'failure action continue',
		'docker service update --update-failure-action continue --update-parallelism 2 --image nosuch/image:v9 web',
		{ after: 5000, run: { timeout: 30000, input: [{ after: 25000, text: '\x03' }] } }
	);
	await M('docker service ps web');
	await kase('image back', 'docker service update --update-failure-action pause --image nigelpoulton/tu-demo:v1 web', {
		run: { timeout: 60000 }
	});
	await kase(
		'max-failure-ratio 0.5',
		'docker service update --update-max-failure-ratio 0.5 --update-parallelism 1 --image nosuch/image:v9 web',
		{ after: 3000, run: { timeout: 50000, input: [{ after: 45000, text: '\x03' }] } }
	);
	await kase('rollback', 'docker service rollback web', { run: { timeout: 60000 } });
	await kase(
		'update-monitor 2s, task dies after 3s (crash after the monitor window)',
		'docker service update --update-max-failure-ratio 0 --update-monitor 2s --update-parallelism 1 --image lab/crashlater:latest web',
		{ after: 3000, run: { timeout: 40000, input: [{ after: 35000, text: '\x03' }] } }
	);
	await kase('rollback 2', 'docker service rollback web', { run: { timeout: 60000 } });
	await kase(
		'update-monitor 8s, task dies after 3s',
		'docker service update --update-monitor 8s --image lab/crashlater:latest web',
		{ after: 3000, run: { timeout: 60000, input: [{ after: 55000, text: '\x03' }] } }
	);
	await kase('rollback 3', 'docker service rollback web', { run: { timeout: 60000 } });
	await kase('unhealthy image', 'docker service update --update-monitor 5s --image lab/unhealthy:latest web', {
		after: 3000,
		run: { timeout: 60000, input: [{ after: 55000, text: '\x03' }] }
	});
	await kase('rollback 4', 'docker service rollback web', { run: { timeout: 60000 } });
	await kase('healthy image', 'docker service update --image lab/healthy:latest web', { run: { timeout: 60000 } });
	await kase('node drained: tasks move', 'docker node update --availability drain wrk1', { tty: false, after: 9000 });
	await kase('node back to active: nothing moves', 'docker node update --availability active wrk1', {
		tty: false,
		after: 3000
	});
	await kase('--force spreads again', 'docker service update --force web', { run: { timeout: 60000 } });
	for (const client of ['28.2.2', '20.10.24']) {
		await T('docker service update --image nigelpoulton/tu-demo:v2 web', { client, timeout: 60000 });
		await T('docker service update --image nosuch/image:v9 web', { client, timeout: 60000 });
		await T('docker service rollback web', { client, timeout: 60000 });
		await T('docker service update --image nigelpoulton/tu-demo:v1 web', {
			client,
			timeout: 60000,
			input: [{ after: 1500, text: '\x03' }],
			note: 'ctrl-c in the middle'
		});
		await sleep(12000);
		await M('docker service ls');
	}
	await rmAll(lab);
	console.log('DONE updates');
})().catch((e) => {
	console.error(e);
	process.exit(1);
});
