const { Lab, Rec, sleep, until, nodesOf, tasksOf, converged, rmAll } = require('../recorder.cjs');
(async () => {
	const lab = new Lab(process.argv[2] || 'a'),
		r = new Rec(lab, 'secrets');
	const R = (n, c, o) => r.run(n, c, { timeout: 40000, ...o }),
		B = (n, c, o) => r.both(n, c, o),
		M = (c, o) => R('mgr1', c, o);
	for (const k of ['secret', 'config']) {
		await B('mgr1', `docker ${k}`);
		await B('mgr1', `docker ${k} ls`);
		for (const c of [
			`docker ${k} create`,
			`docker ${k} create foo`,
			`docker ${k} create foo nosuchfile`,
			`docker ${k} inspect nosuch`,
			`docker ${k} rm nosuch`,
			`docker ${k} rm`,
			`docker ${k} inspect`,
			`docker ${k} foo`,
			`docker ${k} ls --filter foo=bar`,
			`echo x | docker ${k} create "bad name" -`,
			`printf "" | docker ${k} create empty -`,
			`head -c 600000 /dev/zero | docker ${k} create big -`,
			`docker ${k} create --label a foo`
		])
			await B('mgr1', c);
		await M(`echo "s3cret" | docker ${k} create my_${k} -`);
		await M(`echo "s3cret" | docker ${k} create my_${k} -`);
		await M('printf "line1\\nline2\\n" > /root/file.txt');
		await M(`docker ${k} create --label env=prod --label rev=1 from_file /root/file.txt`);
		await M(`docker ${k} create -l a=b third ./file.txt`);
		await M(`docker ${k} create third - < /root/file.txt`);
		for (const c of [
			`docker ${k} ls`,
			`docker ${k} ls -q`,
			`docker ${k} ls --filter name=my`,
			`docker ${k} ls --filter label=env=prod`,
			`docker ${k} ls --format '{{.ID}} {{.Name}} {{.CreatedAt}} {{.UpdatedAt}} {{.Labels}}'`,
			`docker ${k} ls --format '{{json .}}'`,
			`docker ${k} inspect my_${k}`,
			`docker ${k} inspect --pretty my_${k}`,
			`docker ${k} inspect --pretty from_file`,
			`docker ${k} inspect my_${k} nosuch`,
			`docker ${k} inspect -f '{{.Spec.Name}}' my_${k} from_file`
		])
			await B('mgr1', c);
		await R('wrk1', `docker ${k} ls`);
		await R('mgr2', `docker ${k} ls`);
		await M(
			`docker service create --name app --replicas 2 --${k} my_${k} --${k} source=from_file,target=${k === 'secret' ? 'conf' : '/etc/conf'},mode=0400,uid=0 alpine sleep 10000`
		);
		await M('docker service inspect app');
		await M('docker service inspect --pretty app');
		await M(`docker ${k} rm my_${k}`);
		await M(`docker ${k} rm third my_${k} nosuch`);
		const ns = await nodesOf(lab);
		const t = (await tasksOf(lab, 'app')).find((t) => t.Status.State === 'running');
		if (t) {
			const n = ns.find((n) => n.ID === t.NodeID).Description.Hostname,
				id = t.Status.ContainerStatus.ContainerID.slice(0, 12);
			await R(n, `docker exec ${id} ls -l /run/secrets /etc/conf /my_config /run/secrets/my_secret`);
			await R(n, `docker exec ${id} cat ${k === 'secret' ? '/run/secrets/my_secret' : '/my_config'}`);
			await R(n, `docker exec ${id} mount`);
			await R(n, `docker inspect ${id}`);
		}
		await M(`docker service update -d --${k}-rm my_${k} app`);
		await sleep(9000);
		await M('docker service ps app');
		await M(`docker ${k} rm my_${k}`);
		await M(`docker service update -d --${k}-add nosuch app`);
		await M(`docker service update -d --${k}-rm nosuch app`);
		await M('docker service rm app');
		await M(`docker ${k} rm from_file`, { note: 'right after service rm' });
		await M(`docker ${k} ls`);
		await rmAll(lab);
	}
	console.log('DONE secrets');
})().catch((e) => {
	console.error(e);
	process.exit(1);
});
