const { Lab, Rec, sleep, until, nodesOf, tasksOf, converged, rmAll } = require('../recorder.cjs');
(async () => {
	const lab = new Lab(process.argv[2] || 'a'),
		r = new Rec(lab, 'networks');
	const R = (n, c, o) => r.run(n, c, { timeout: 30000, ...o }),
		B = (n, c, o) => r.both(n, c, { timeout: 30000, ...o }),
		M = (c, o) => R('mgr1', c, o);
	await B('mgr1', 'docker network ls');
	await R('wrk1', 'docker network ls');
	await M('docker network inspect ingress');
	await R('wrk1', 'docker network inspect ingress');
	await M('docker network inspect docker_gwbridge');
	await M('docker network inspect bridge');
	await M('docker network inspect host none');
	for (const c of [
		'docker network create',
		'docker network create -d foo x',
		'docker network create -d overlay "bad name"',
		'docker network create -d overlay --subnet foo x',
		'docker network create -d overlay --subnet 10.9.0.0 x',
		'docker network create -d overlay --gateway 10.9.0.1 x',
		'docker network rm',
		'docker network rm nosuch',
		'docker network inspect nosuch',
		'docker network rm ingress',
		'docker network rm bridge',
		'docker network rm docker_gwbridge',
		'docker network create bridge',
		'docker network create -d overlay ingress',
		'docker network create -d overlay host',
		'docker network',
		'docker network foo',
		'docker network ls --filter foo=bar',
		'docker network ls foo',
		'docker network prune -f'
	])
		await B('mgr1', c, { stdin: 'n\n' });
	await M('docker network create -d overlay uber-net');
	await M('docker network create -d overlay uber-net');
	await M('docker network create -d overlay --subnet 10.20.0.0/24 --gateway 10.20.0.1 sub-net');
	await M('docker network create -d overlay --subnet 10.20.0.0/24 sub-net2', { note: 'same subnet again' });
	await M('docker network create -d overlay --attachable att-net');
	await M('docker network create -d overlay --opt encrypted enc-net');
	await M('docker network create -d overlay --internal --label team=blue int-net');
	await M('docker network create -d overlay --ingress ing2');
	await M('docker network create --scope swarm -d overlay scoped');
	await M('docker network create br-net');
	await M('docker network create --attachable br2');
	await M('docker network create -d overlay --ipv6 v6 ');
	await M('docker network create -d overlay host2 extra');
	await B('mgr1', 'docker network ls');
	await R('mgr2', 'docker network ls');
	await R('wrk1', 'docker network ls', { note: 'worker without a task on those networks' });
	for (const c of [
		'docker network ls -q',
		'docker network ls --filter driver=overlay',
		'docker network ls --filter scope=swarm',
		'docker network ls --filter name=uber',
		'docker network ls --filter type=custom',
		"docker network ls --format '{{.ID}} {{.Name}} {{.Driver}} {{.Scope}}'",
		"docker network ls --format '{{json .}}'",
		'docker network ls --no-trunc',
		'docker network inspect uber-net',
		'docker network inspect sub-net',
		'docker network inspect enc-net',
		'docker network inspect att-net',
		'docker network inspect int-net',
		'docker network inspect -v uber-net',
		"docker network inspect -f '{{(index .IPAM.Config 0).Subnet}}' uber-net"
	])
		await B('mgr1', c);
	await R('wrk1', 'docker network inspect uber-net', { note: 'worker without a task' });
	await R('wrk1', 'docker network create -d overlay x');
	await R('wrk1', 'docker network rm uber-net');
	await M('docker service create -d --name web --network uber-net --replicas 6 nigelpoulton/tu-demo:v1');
	await M('docker service create -d --name pinger --network uber-net --replicas 2 alpine sleep 100000');
	await M(
		'docker service create -d --name rr --network uber-net --endpoint-mode dnsrr --replicas 3 nigelpoulton/tu-demo:v1'
	);
	await M('docker service create -d --name enc --network enc-net --replicas 6 nigelpoulton/tu-demo:v1');
	await M(
		'docker service create -d --name two --network uber-net --network sub-net --replicas 1 nigelpoulton/tu-demo:v1'
	);
	await M('docker service create -d --name none --replicas 1 nigelpoulton/tu-demo:v1');
	await M('docker service create -d --name hostnet --network host --replicas 1 alpine sleep 10000');
	await M('docker service create -d --name ali --network name=uber-net,alias=db --replicas 1 nigelpoulton/tu-demo:v1');
	await sleep(12000);
	await M('docker service ls');
	await M('docker service ps web');
	await M('docker service ps hostnet enc');
	await M('docker service inspect web');
	await M('docker service inspect --pretty web');
	await M('docker service inspect --pretty rr');
	await M("docker service inspect -f '{{json .Endpoint}}' web");
	await M("docker service inspect -f '{{json .Endpoint}}' rr");
	await M("docker service inspect -f '{{json .Endpoint}}' two");
	await M('docker network inspect uber-net', { note: 'manager with tasks: Containers + Peers' });
	await M('docker network inspect -v uber-net');
	for (const n of ['mgr1', 'wrk1', 'wrk2']) {
		await R(n, 'docker network ls');
		await R(n, 'docker network inspect uber-net');
		await R(n, 'docker network inspect ingress');
		await R(n, 'docker network inspect docker_gwbridge');
		await R(n, 'docker ps');
	}
	await M('docker network rm uber-net', { note: 'in use by services' });
	await R('mgr2', 'docker network rm uber-net enc-net');
	await M('docker network prune -f');
	await M('docker network ls');
	const on = async (svc) => {
		const ns = await nodesOf(lab);
		const t = (await tasksOf(lab, svc)).find((t) => t.Status.State === 'running');
		return (
			t && {
				node: ns.find((n) => n.ID === t.NodeID).Description.Hostname,
				id: t.Status.ContainerStatus.ContainerID.slice(0, 12),
				name: `${svc}.${t.Slot}.${t.ID}`
			}
		);
	};
	const p = await on('pinger');
	if (p)
		for (const c of [
			'nslookup web',
			'nslookup tasks.web',
			'nslookup rr',
			'nslookup tasks.rr',
			'nslookup db',
			'nslookup enc',
			'nslookup nosuch',
			'cat /etc/resolv.conf',
			'cat /etc/hosts',
			'hostname',
			'ip addr',
			'ip route',
			'ping -c 2 web',
			'ping -c 2 -W 2 tasks.web',
			'ping -c 2 -W 2 rr',
			'wget -q -T 3 -O - http://web/',
			'wget -q -T 3 -O - http://rr/',
			'wget -q -T 3 -O - http://tasks.web/',
			'wget -q -T 3 -O - http://db/',
			'ping -c 2 -W 2 nosuch',
			'nslookup web.1'
		])
			await R(p.node, `docker exec ${p.id} ${c}`, { timeout: 15000 });
	const e = await on('enc');
	if (e)
		for (const c of [
			'nslookup tasks.enc',
			'ping -c 2 -W 2 tasks.enc',
			'sh -c "for i in $(nslookup tasks.enc 2>/dev/null | awk \'/^Address/{print $2}\' | tail -n +2); do ping -c 1 -W 2 $i; done"'
		])
			await R(e.node, `docker exec ${e.id} ${c}`, { timeout: 25000, note: 'encrypted overlay' });
	if (p) {
		await R(p.node, `docker inspect ${p.id}`, { note: 'container of a task on an overlay network' });
		await R(p.node, `docker network disconnect uber-net ${p.id}`);
	}
	// attachable
	await M('docker run -d --name loner --network att-net alpine sleep 1000');
	await M('docker run --rm --network uber-net alpine true', { note: 'not attachable' });
	await R('wrk2', 'docker run -d --name loner2 --network att-net alpine sleep 1000');
	await R('wrk2', 'docker network inspect att-net');
	await M('docker exec loner ping -c 2 -W 2 loner2');
	await M('docker exec loner nslookup loner2');
	await M('docker network inspect att-net');
	await M('docker network rm att-net');
	await M('docker run -d --name loner3 --network nosuch alpine sleep 1');
	await M('docker rm -f loner loner3');
	await R('wrk2', 'docker rm -f loner2');
	await R('wrk2', 'docker network ls');
	await M('docker network connect uber-net nosuch');
	await M('docker service update -d --network-add sub-net web');
	await sleep(14000);
	await M('docker service inspect --pretty web');
	await M('docker service update -d --network-rm uber-net web');
	await sleep(14000);
	await M('docker service ls');
	await M('docker service update --network-add nosuch web');
	await M('docker service rm web pinger rr enc two none hostnet ali');
	await M('docker network rm uber-net', { note: 'right after service rm' });
	await rmAll(lab);
	await M('docker network rm uber-net sub-net att-net enc-net int-net scoped br-net br2 v6 sub-net2');
	await M('docker network ls');
	await R('wrk1', 'docker network ls');
	await M('docker network rm ingress', { stdin: 'y\n' });
	await M('docker network ls');
	await M('docker network create -d overlay --ingress --subnet 10.11.0.0/16 my-ingress');
	await M('docker network ls');
	await M('docker network inspect my-ingress');
	console.log('DONE networks');
})().catch((e) => {
	console.error(e);
	process.exit(1);
});
