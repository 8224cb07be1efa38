const { Lab, Rec, sleep, until, nodesOf, tasksOf, converged, rmAll } = require('../recorder.cjs');
(async () => {
	const lab = new Lab(process.argv[2] || 'a'),
		r = new Rec(lab, 'networks', true);
	const R = (n, c, o) => r.run(n, c, { timeout: 30000, ...o }),
		M = (c, o) => R('mgr1', c, o);
	r.event('part 2 (t restarts at 0): attachable networks, reaching tasks by address, VIP without IPVS');
	await M('docker network create -d overlay --attachable att-net');
	await M('docker network create -d overlay uber-net');
	await M('docker network create -d overlay --opt encrypted enc-net');
	await M('docker run -d --name loner --network att-net alpine sleep 1000');
	await R('wrk2', 'docker run -d --name loner2 --network att-net alpine sleep 1000');
	await R('wrk2', 'docker network ls');
	await R('wrk2', 'docker network inspect att-net');
	await M('docker exec loner ping -c 2 -W 2 loner2');
	await M('docker exec loner nslookup loner2');
	await M('docker network inspect att-net');
	await M('docker network rm att-net', { note: 'in use by plain containers' });
	await M('docker run --rm --network uber-net alpine true', { note: 'not attachable' });
	await R('wrk1', 'docker run --rm --network uber-net alpine true', { note: 'not attachable, from a worker' });
	await R('wrk1', 'docker run --rm --network nosuch alpine true');
	await R('wrk1', 'docker run -d --name loner3 --network att-net alpine sleep 100');
	await R('wrk1', 'docker inspect loner3');
	await M('docker node ps $(docker node ls -q)', { note: 'attachments are tasks, not shown here' });
	await M('docker rm -f loner');
	await R('wrk2', 'docker rm -f loner2');
	await R('wrk1', 'docker rm -f loner3');
	await R('wrk1', 'docker ps -a');
	await sleep(1500);
	await R('wrk2', 'docker network ls');
	await M('docker network rm att-net');
	await M(
		'docker service create -d --name web --network uber-net --network enc-net --replicas 6 nigelpoulton/tu-demo:v1'
	);
	await M(
		'docker service create -d --name pinger --network uber-net --network enc-net --replicas 1 --constraint node.hostname==wrk1 alpine sleep 100000'
	);
	await M('docker service create -d --name pub -p 8081:80 --replicas 2 nigelpoulton/tu-demo:v1');
	await M(
		'docker service create -d --name rrpub --network uber-net --endpoint-mode dnsrr --publish mode=host,target=80,published=8082 --replicas 2 nigelpoulton/tu-demo:v1'
	);
	await converged(lab, 'web', 6);
	await converged(lab, 'pinger', 1);
	await sleep(1500);
	const ns = await nodesOf(lab);
	const t = (await tasksOf(lab, 'pinger')).find((t) => t.Status.State === 'running'),
		id = t.Status.ContainerStatus.ContainerID.slice(0, 12);
	for (const n of ['uber-net', 'enc-net']) {
		const ips = (await tasksOf(lab, 'web'))
			.filter((t) => t.DesiredState === 'running')
			.map((t) => [
				ns.find((n) => n.ID === t.NodeID).Description.Hostname,
				t.NetworksAttachments.find((a) => a.Network.Spec.Name === n).Addresses[0].split('/')[0]
			]);
		for (const [h, ip] of ips) {
			await R('wrk1', `docker exec ${id} ping -c 1 -W 2 ${ip}`, { note: `${n}: task of web on ${h}`, http: false });
			await R(
				'wrk1',
				`docker exec ${id} nc -w 2 ${ip} 80 -e true; docker exec ${id} sh -c "printf 'GET / HTTP/1.0\\r\\n\\r\\n' | nc -w 2 ${ip} 80 | tail -n 1"`,
				{ note: `${n}: HTTP to the task of web on ${h}`, http: false }
			);
		}
	}
	const vip = (await lab.api('mgr1', 'GET', '/services/web')).body.Endpoint.VirtualIPs.map((v) => v.Addr.split('/')[0]);
	for (const v of vip) {
		await R('wrk1', `docker exec ${id} ping -c 2 -W 2 ${v}`, { note: 'the VIP; without IPVS' });
		await R('wrk1', `docker exec ${id} sh -c "printf 'GET / HTTP/1.0\\r\\n\\r\\n' | nc -w 3 ${v} 80 | tail -n 1"`, {
			note: 'HTTP to the VIP; without IPVS'
		});
	}
	for (const [n, p] of [
		['mgr1', 8081],
		['wrk1', 8081],
		['wrk3', 8082],
		['mgr1', 8082]
	])
		for (const h of [1, 4, 6])
			await R(n, `wget -q -T 2 -t 1 -O - http://10.0.0.${h}:${p}/; echo exit=$?`, {
				http: false,
				note: 'published port: 8081 ingress mode, 8082 host mode'
			});
	await M('docker service ps rrpub pub');
	await M('docker service create -d --name x --network nosuchnet alpine');
	await M("docker service inspect -f '{{json .Endpoint}}' pub");
	for (const n of ['mgr1', 'wrk1']) await R(n, 'docker network inspect ingress');
	await M('docker service rm web pinger pub rrpub');
	await rmAll(lab);
	await M('docker network rm uber-net enc-net');
	console.log('DONE networks2');
})().catch((e) => {
	console.error(e);
	process.exit(1);
});
