const { Lab, Rec, sleep, until, nodesOf, tasksOf, converged, rmAll } = require('../recorder.cjs');
(async () => {
	const lab = new Lab(process.argv[2] || 'a'),
		r = new Rec(lab, 'containers');
	const R = (n, c, o) => r.run(n, c, { timeout: 40000, ...o }),
		B = (n, c, o) => r.both(n, c, { timeout: 40000, ...o }),
		M = (c, o) => R('mgr1', c, o);
	await M('docker service create --name web --mode global --network ingress nigelpoulton/tu-demo:v1', {
		note: 'ingress network named explicitly'
	});
	await M('docker service rm web');
	await M(
		'docker service create -d --name web --mode global --label svc=1 --container-label cont=2 nigelpoulton/tu-demo:v1'
	);
	await until(async () => (await tasksOf(lab, 'web')).filter((t) => t.Status.State === 'running').length >= 6, 20000);
	await sleep(1000);
	const ns = await nodesOf(lab),
		w1 = ns.find((n) => n.Description.Hostname === 'wrk1').ID,
		cid = async () => {
			const t = (await tasksOf(lab, 'web')).find((t) => t.NodeID === w1 && t.Status.State === 'running');
			return t && t.Status.ContainerStatus.ContainerID.slice(0, 12);
		};
	let id = await cid();
	for (const c of [
		'docker ps',
		'docker ps -a',
		'docker ps -q',
		'docker ps -aq',
		'docker ps --no-trunc',
		'docker ps -l',
		'docker ps -n 1',
		'docker ps -s',
		'docker ps --filter name=web',
		'docker ps --filter label=com.docker.swarm.service.name=web',
		'docker ps --filter status=exited',
		'docker ps --filter is-task=true',
		'docker ps --filter foo=bar',
		'docker ps --filter health=healthy',
		"docker ps --format '{{.ID}} {{.Image}} {{.Command}} {{.CreatedAt}} {{.RunningFor}} {{.Ports}} {{.Status}} {{.Size}} {{.Names}} {{.Labels}} {{.Mounts}} {{.Networks}} {{.State}}'",
		"docker ps --format '{{json .}}'",
		"docker ps --format 'table {{.Names}}\\t{{.Status}}'",
		'docker container ls',
		`docker inspect ${id}`,
		`docker container inspect ${id}`,
		"docker inspect -f '{{json .Config.Labels}}' " + id,
		`docker logs ${id}`,
		`docker logs -t ${id}`,
		`docker top ${id}`,
		`docker port ${id}`,
		`docker exec ${id} hostname`,
		`docker exec ${id} env`,
		`docker exec ${id} ps`,
		`docker exec ${id} nosuch`,
		`docker exec nosuch ls`,
		`docker stats --no-stream ${id}`,
		`docker diff ${id}`,
		'docker images',
		'docker images -q',
		'docker images --digests',
		'docker images nigelpoulton/tu-demo',
		'docker image inspect nigelpoulton/tu-demo:v1',
		'docker image history nigelpoulton/tu-demo:v1',
		'docker volume ls',
		'docker inspect nosuch',
		'docker logs nosuch',
		'docker rm nosuch',
		'docker stop nosuch',
		'docker kill nosuch',
		'docker start nosuch',
		`docker rm ${id}`,
		'docker system df',
		'docker pull nosuch/image',
		'docker pull httpd:9',
		'docker pull httpd:2.2.32',
		'docker rmi nosuch',
		'docker rmi nigelpoulton/tu-demo:v1',
		`docker rename ${id} foo`,
		`docker update --cpus 1 ${id}`
	])
		await B('wrk1', c);
	// running containers by hand beside swarm
	for (const c of [
		'docker run -d --name hand -p 8088:80 nigelpoulton/tu-demo:v1',
		'docker ps',
		'docker run -d --name hand nginx',
		'docker run -d -p 8088:80 nginx',
		'docker run --rm alpine echo hi',
		'docker run alpine false',
		'docker run nosuch',
		'docker run',
		'docker stop hand',
		'docker ps -a',
		'docker start hand',
		'docker restart hand',
		'docker pause hand',
		'docker ps',
		'docker unpause hand',
		'docker rm hand',
		'docker rm -f hand',
		'docker container prune -f',
		'docker ps -a'
	])
		await R('wrk1', c, { timeout: 60000 });
	await R('wrk1', 'docker run -it --rm alpine sh', {
		tty: true,
		input: [{ after: /# /, text: 'hostname; exit\n', delay: 300 }]
	});
	await R('wrk1', `docker exec -it ${id} sh`, {
		tty: true,
		input: [{ after: /# /, text: 'ls /; exit\n', delay: 300 }]
	});
	// what swarm does when a task container is touched by hand
	const act = async (name, mk) => {
		id = await cid();
		if (!id) {
			r.event('no task on wrk1');
			return;
		}
		r.event('case: ' + name);
		const w = r.watch('mgr1', { nodes: false, every: 50 });
		await sleep(200);
		await R('wrk1', mk(id), { note: name });
		await R('wrk1', 'docker ps -a');
		for (let i = 0; i < 9; i++) {
			await sleep(900);
			await M('docker service ps web -f node=wrk1', { http: false });
		}
		await w.end();
		await until(cid, 15000);
		await sleep(600);
		await R('wrk1', 'docker ps -a');
	};
	await act('docker kill', (i) => `docker kill ${i}`);
	await act('docker stop', (i) => `docker stop ${i}`);
	await act('docker rm -f', (i) => `docker rm -f ${i}`);
	await act('docker kill -s TERM', (i) => `docker kill -s TERM ${i}`);
	await act('docker restart', (i) => `docker restart ${i}`);
	await act('docker pause', (i) => `docker pause ${i}; sleep 3; docker unpause ${i}`);
	await M('docker service ps web --no-trunc');
	await R('wrk1', 'docker ps -a');
	await rmAll(lab);
	// events during create / scale / update / rm
	const t0 = Math.floor(Date.now() / 1000) - 1;
	const ev = Promise.all([
		r.run('mgr1', 'docker events', { timeout: 26000 }),
		r.run('wrk1', 'docker events', { timeout: 26000 }),
		r.run('mgr2', "docker events --format '{{json .}}'", { timeout: 26000 })
	]);
	await sleep(600);
	const r2 = (c) => r.run('mgr1', c, { http: false });
	await r2('docker service create -d --name ev --replicas 6 nigelpoulton/tu-demo:v1');
	await sleep(4500);
	await r2('docker service scale -d ev=8');
	await sleep(3000);
	await r2('docker service scale -d ev=2');
	await sleep(3500);
	await r2('docker service update -d --label-add a=b ev');
	await r2('docker node update --label-add z=1 wrk1');
	await r2('docker network create -d overlay evnet');
	await r2('echo x | docker secret create evsec -');
	await r2('docker node update --availability drain wrk2');
	await sleep(2500);
	await r2('docker node update --availability active wrk2');
	await r2('docker secret rm evsec');
	await r2('docker network rm evnet');
	await r2('docker service rm ev');
	await ev;
	const t1 = Math.floor(Date.now() / 1000) + 1;
	for (const n of ['mgr1', 'wrk1']) {
		await R(n, `docker events --since ${t0} --until ${t1}`);
		await R(n, `docker events --since ${t0} --until ${t1} --filter type=service`);
		await R(n, `docker events --since ${t0} --until ${t1} --filter type=container --filter event=start`);
		await R(n, `docker events --since ${t0} --until ${t1} --filter scope=swarm --format '{{json .}}'`);
	}
	await rmAll(lab);
	console.log('DONE containers');
})().catch((e) => {
	console.error(e);
	process.exit(1);
});
