'use strict';
// Recorder: runs the real docker client inside a lab node, with a per-command recording proxy bind-mounted over
// the node's /var/run/docker.sock (in a private mount namespace), and writes one JSON object per command.
const fs = require('fs'),
	net = require('net'),
	http = require('http'),
	path = require('path');
const { spawn, execFileSync, spawnSync } = require('child_process');
const HERE = __dirname,
	REF = process.env.LABDIR || path.join(require('os').tmpdir(), 'swarm-lab'),
	OUT = process.env.RECDIR || path.join(process.cwd(), 'recorded');
const sleep = (ms) => new Promise((r) => setTimeout(r, ms));
const NODES = ['mgr1', 'mgr2', 'mgr3', 'wrk1', 'wrk2', 'wrk3'];
const IP = {
	mgr1: '10.0.0.1',
	mgr2: '10.0.0.2',
	mgr3: '10.0.0.3',
	wrk1: '10.0.0.4',
	wrk2: '10.0.0.5',
	wrk3: '10.0.0.6'
};

// ---- HTTP/1.1 parser over the tapped bytes of one connection -------------------------------------------------
function parseMsgs(buf, isReq, methods) {
	const out = [];
	let p = 0;
	while (p < buf.length) {
		const e = buf.indexOf('\r\n\r\n', p);
		if (e < 0) {
			out.push({ off: p, partial: buf.slice(p).toString('utf8') });
			break;
		}
		const lines = buf.slice(p, e).toString('utf8').split('\r\n'),
			start = lines.shift(),
			headers = {};
		for (const l of lines) {
			const i = l.indexOf(':');
			const k = l.slice(0, i),
				v = l.slice(i + 1).trim();
			headers[k] = k in headers ? headers[k] + ', ' + v : v;
		}
		const h = (n) => {
			for (const k in headers) if (k.toLowerCase() === n) return headers[k];
		};
		const m = { off: p, start, headers };
		p = e + 4;
		const st = isReq ? 0 : +start.split(' ')[1],
			meth = isReq ? start.split(' ')[0] : methods[out.length];
		let body = Buffer.alloc(0);
		if (!isReq && (st === 101 || meth === 'HEAD' || st === 204 || st === 304) && st !== 101) {
		} else if (st === 101 || (isReq && h('upgrade'))) {
			body = buf.slice(p);
			p = buf.length;
			m.stream = true;
		} else if (/chunked/i.test(h('transfer-encoding') || '')) {
			const parts = [];
			for (;;) {
				const q = buf.indexOf('\r\n', p);
				if (q < 0) {
					p = buf.length;
					break;
				}
				const n = parseInt(buf.slice(p, q).toString(), 16);
				if (!(n >= 0)) {
					p = buf.length;
					break;
				}
				parts.push(buf.slice(q + 2, q + 2 + n));
				p = q + 2 + n + 2;
				if (n === 0) break;
			}
			body = Buffer.concat(parts);
		} else if (h('content-length') !== undefined) {
			const n = +h('content-length');
			body = buf.slice(p, p + n);
			p += n;
		} else if (!isReq) {
			body = buf.slice(p);
			p = buf.length;
			m.stream = true;
		}
		m.body = body;
		out.push(m);
	}
	return out;
}
const DROPQ = new Set(['host', 'content-length', 'accept-encoding', 'transfer-encoding']),
	KEEPR = new Set([
		'api-version',
		'docker-experimental',
		'ostype',
		'server',
		'swarm',
		'builder-version',
		'content-type',
		'upgrade',
		'connection',
		'warning'
	]);
const pick = (h, f) => Object.fromEntries(Object.entries(h || {}).filter(([k]) => f(k.toLowerCase())));
function bodyText(b, ct) {
	if (!b) return '';
	const lim = 120000;
	let s;
	if (/tar|octet/.test(ct || '') && b.length > 2000) return `<${b.length} bytes binary>`;
	s = b.toString('utf8');
	return s.length > lim ? s.slice(0, lim) + `…<truncated, ${s.length} chars>` : s;
}
function exchanges(conns, t0) {
	const all = [];
	for (const c of conns) {
		const rq = parseMsgs(Buffer.concat(c.req), true),
			rs = parseMsgs(
				Buffer.concat(c.res),
				false,
				rq.map((r) => (r.start || '').split(' ')[0])
			);
		rq.forEach((r, i) => {
			if (!r.start) return;
			const [method, url] = r.start.split(' '),
				[pth, q] = url.split('?'),
				s = rs[i];
			const at = (c.marks.filter((m) => m[0] <= r.off).pop() || [0, c.t])[1];
			const at2 = s ? (c.rmarks.filter((m) => m[0] <= s.off).pop() || [0, c.t])[1] : null;
			all.push({
				ms: at - t0,
				...(at2 ? { respMs: at2 - t0 } : {}),
				method,
				path: pth,
				query: q ? decodeURIComponent(q.replace(/\+/g, ' ')) : '',
				...(q ? { rawQuery: q } : {}),
				requestHeaders: pick(r.headers, (k) => !DROPQ.has(k)),
				requestBody: bodyText(r.body, r.headers['Content-Type']),
				status: s && s.start ? +s.start.split(' ')[1] : null,
				responseHeaders: s ? pick(s.headers, (k) => KEEPR.has(k)) : {},
				responseBody: s ? bodyText(s.body, s.headers && s.headers['Content-Type']) : ''
			});
		});
	}
	return all.sort((a, b) => a.ms - b.ms);
}

class Lab {
	constructor(id) {
		this.id = id;
		this.dir = path.join(REF, id);
	}
	sh(...a) {
		const r = spawnSync('bash', [path.join(HERE, '../lab.sh'), this.id, ...a], { encoding: 'utf8', timeout: 120000 });
		if (r.status && a[0] !== 'sh') console.error('lab', a.join(' '), r.stdout, r.stderr);
		return r;
	}
	sock(n) {
		return path.join(this.dir, n, 'run/docker.sock');
	}
	initPid(n) {
		return +fs.readFileSync(path.join(this.dir, n, 'init.pid'), 'utf8');
	}
	dpid(n) {
		try {
			const ns = fs.readlinkSync(`/proc/${this.initPid(n)}/ns/pid`);
			for (const p of fs.readdirSync('/proc'))
				if (/^\d+$/.test(p))
					try {
						if (
							fs.readFileSync(`/proc/${p}/comm`, 'utf8').trim() === 'dockerd' &&
							fs.readlinkSync(`/proc/${p}/ns/pid`) === ns
						)
							return +p;
					} catch (e) {}
		} catch (e) {}
		return 0;
	}
	alive(n) {
		return new Promise((r) => {
			const s = net.connect(this.sock(n));
			s.on('connect', () => {
				s.destroy();
				r(true);
			});
			s.on('error', () => r(false));
		});
	}
	api(n, method, p, body, timeout = 20000) {
		return new Promise((res) => {
			const rq = http.request(
				{
					socketPath: this.sock(n),
					method,
					path: '/v1.41' + p,
					headers: body ? { 'Content-Type': 'application/json' } : {},
					timeout
				},
				(r) => {
					let b = '';
					r.setEncoding('utf8');
					r.on('data', (d) => (b += d));
					r.on('end', () => {
						let j;
						try {
							j = JSON.parse(b);
						} catch (e) {
							j = b;
						}
						res({ status: r.statusCode, body: j });
					});
					r.on('error', (e) => res({ status: 0, body: String(e) }));
				}
			);
			rq.on('timeout', () => rq.destroy(new Error('timeout')));
			rq.on('error', (e) => res({ status: 0, body: e.message }));
			if (body) rq.write(JSON.stringify(body));
			rq.end();
		});
	}
	dkill(n) {
		const p = this.dpid(n);
		if (p) process.kill(p, 'SIGKILL');
		return p;
	}
	dterm(n) {
		const p = this.dpid(n);
		if (p) process.kill(p, 'SIGTERM');
		return p;
	}
	async gone(pid, ms = 60000) {
		for (let i = 0; i < ms / 50 && fs.existsSync('/proc/' + pid); i++) await sleep(50);
	}
	poweroff(n) {
		this.sh('poweroff', n);
	}
	boot(n) {
		this.sh('boot', n);
	}
	dstart(n) {
		this.sh('dstart', n);
	}
	async dwait(n, ms = 60000) {
		for (let i = 0; i < ms / 50; i++) {
			if (await this.alive(n)) {
				const r = await this.api(n, 'GET', '/_ping', null, 2000);
				if (r.status) return true;
			}
			await sleep(50);
		}
		return false;
	}
}

class Rec {
	constructor(lab, scenario, append) {
		this.lab = lab;
		this.scenario = scenario;
		fs.mkdirSync(OUT, { recursive: true });
		this.file = path.join(OUT, scenario + '.jsonl');
		if (!append) fs.writeFileSync(this.file, '');
		this.seq =
			append && fs.existsSync(this.file) ? fs.readFileSync(this.file, 'utf8').split('\n').filter(Boolean).length : 0;
		this.t0 = Date.now();
		this.n = 0;
		this.client = '28.2.2';
		this.quiet = !!process.env.QUIET;
	}
	t(at = Date.now()) {
		return +((at - this.t0) / 1000).toFixed(3);
	}
	write(o) {
		fs.appendFileSync(this.file, JSON.stringify({ seq: ++this.seq, ...o }) + '\n');
	}
	event(what, extra) {
		this.write({ t: this.t(), kind: 'event', what, ...extra });
		if (!this.quiet) console.log(`  [${this.t()}] EVENT ${what}`);
	}
	sample(what, data) {
		this.write({ t: this.t(), kind: 'sample', what, ...data });
	}
	async run(node, cmd, o = {}) {
		const lab = this.lab,
			client = o.client || this.client,
			tty = !!o.tty,
			t0 = Date.now(),
			conns = [];
		let proxy, sockName;
		if (o.proxy !== false && (await lab.alive(node))) {
			sockName = `px/${process.pid}-${++this.n}.sock`;
			const sp = path.join(lab.dir, node, 'run', sockName);
			proxy = net.createServer({ allowHalfOpen: true }, (c) => {
				const k = { t: Date.now(), req: [], res: [], marks: [], rmarks: [], nq: 0, ns: 0 };
				conns.push(k);
				const s = net.connect({ path: lab.sock(node), allowHalfOpen: true });
				c.on('data', (d) => {
					k.marks.push([k.nq, Date.now()]);
					k.nq += d.length;
					k.req.push(d);
					s.write(d);
				});
				c.on('end', () => s.end());
				s.on('data', (d) => {
					k.rmarks.push([k.ns, Date.now()]);
					k.ns += d.length;
					k.res.push(d);
					c.write(d);
				});
				s.on('end', () => c.end());
				c.on('error', () => s.destroy());
				s.on('error', () => c.destroy());
				c.on('close', () => s.destroy());
				s.on('close', () => c.destroy());
			});
			await new Promise((r, j) => proxy.listen(sp, r).on('error', j));
		}
		const PATH = client === '28.2.2' ? '/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin' : '/usr/bin:/usr/sbin:/sbin:/bin';
		const inner =
			(sockName ? `mount --bind /run/${sockName} /run/docker.sock; ` : '') +
			`cd /root; exec ${o.shell || 'sh'} -c "$1"`;
		let argv = [
			path.join(HERE, '../lab.sh'),
			lab.id,
			'enter',
			node,
			'PATH=' + PATH,
			'HOME=/root',
			'TERM=xterm-256color',
			'LANG=C.UTF-8',
			...Object.entries(o.env || {}).map(([k, v]) => k + '=' + v),
			...(sockName ? ['unshare', '-m', '--propagation', 'private'] : []),
			'sh',
			'-c',
			inner,
			'sh',
			cmd
		];
		if (tty)
			argv = ['/usr/bin/python3', path.join(HERE, 'ptyrun.py'), String(o.cols || 120), String(o.rows || 40), ...argv];
		const ch = spawn(argv[0], argv.slice(1), { stdio: ['pipe', 'pipe', 'pipe'], detached: true });
		ch.stdin.on('error', () => {});
		let stdout = '',
			stderr = '';
		const chunks = [],
			inputs = (o.input || []).slice(),
			sent = [];
		const feed = () => {
			while (inputs.length && inputs[0].after instanceof RegExp && inputs[0].after.test(stdout)) {
				const i = inputs.shift();
				setTimeout(() => {
					sent.push([Date.now() - t0, i.text]);
					ch.stdin.write(i.text);
				}, i.delay || 50);
			}
		};
		for (const i of inputs.filter((i) => typeof i.after === 'number'))
			setTimeout(() => {
				sent.push([Date.now() - t0, i.text]);
				ch.stdin.write(i.text);
			}, i.after);
		ch.stdout.setEncoding('utf8');
		ch.stderr.setEncoding('utf8');
		ch.stdout.on('data', (d) => {
			stdout += d;
			if (tty || o.chunks) chunks.push([Date.now() - t0, d]);
			feed();
		});
		ch.stderr.on('data', (d) => {
			stderr += d;
			if (o.chunks) chunks.push([Date.now() - t0, d, 'stderr']);
		});
		if (o.stdin !== undefined) ch.stdin.end(o.stdin);
		else if (!tty) ch.stdin.end();
		let timedOut = false;
		const killer = setTimeout(() => {
			timedOut = true;
			try {
				process.kill(-ch.pid, 'SIGTERM');
			} catch (e) {}
			setTimeout(() => {
				try {
					process.kill(-ch.pid, 'SIGKILL');
				} catch (e) {}
			}, 500);
		}, o.timeout || 60000);
		if (o.sigintAfter)
			setTimeout(() => {
				try {
					process.kill(-ch.pid, 'SIGINT');
				} catch (e) {}
			}, o.sigintAfter);
		const exit = await new Promise((r) => ch.on('close', (c, s) => r(c === null ? s : c)));
		clearTimeout(killer);
		const t1 = Date.now();
		if (proxy) {
			proxy.close();
			try {
				fs.unlinkSync(path.join(lab.dir, node, 'run', sockName));
			} catch (e) {}
		}
		const r = {
			t: this.t(t0),
			node,
			client,
			tty,
			cmd,
			...(o.stdin !== undefined ? { stdin: o.stdin } : {}),
			...(sent.length ? { typed: sent } : {}),
			stdout,
			stderr,
			exit,
			durationMs: t1 - t0,
			...(timedOut ? { stoppedByRecorderAfterMs: o.timeout || 60000 } : {}),
			...(o.sigintAfter ? { sigintAfterMs: o.sigintAfter } : {}),
			...(o.note ? { note: o.note } : {}),
			...(chunks.length ? { chunks } : {})
		};
		if (o.http !== false) r.http = exchanges(conns, t0);
		if (!o.norecord) this.write(r);
		if (!this.quiet && !o.quiet)
			console.log(
				`[${r.t}] ${node}${tty ? ' tty' : ''}${client !== '28.2.2' ? ' (' + client + ')' : ''}$ ${cmd}  -> ${exit} ${r.durationMs}ms` +
					(exit ? '  ' + JSON.stringify((stderr || stdout).slice(0, 300)) : '')
			);
		return r;
	}
	async both(node, cmd, o = {}) {
		const a = await this.run(node, cmd, o);
		await this.run(node, cmd, { ...o, client: '20.10.24' });
		return a;
	}
	// Diff sampler: polls /tasks (and /nodes, /services) straight from a daemon and records only changes.
	watch(node, o = {}) {
		const w = { stop: false, polls: 0, changes: [] },
			last = new Map(),
			self = this,
			every = o.every || 60;
		const names = {};
		let svc = {};
		w.done = (async () => {
			if (o.nodes === false) {
				const n0 = await self.lab.api(typeof node === 'function' ? node() : node, 'GET', '/nodes', null, 3000);
				if (Array.isArray(n0.body)) for (const n of n0.body) names[n.ID] = n.Description.Hostname;
			}
			const end = Date.now() + (o.maxMs || 180000);
			while (!w.stop && Date.now() < end) {
				const node1 = typeof node === 'function' ? node() : node;
				const s = Date.now();
				const [ts, ns, ss] = await Promise.all([
					self.lab.api(node1, 'GET', '/tasks', null, 3000),
					o.nodes === false ? {} : self.lab.api(node1, 'GET', '/nodes', null, 3000),
					o.services === false ? {} : self.lab.api(node1, 'GET', '/services', null, 3000)
				]);
				w.polls++;
				const ch = (k, v) => {
					const j = JSON.stringify(v);
					if (last.get(k) !== j) {
						last.set(k, j);
						const r = { via: node1, of: k, ...v };
						w.changes.push({ at: s, ...r });
						self.sample('change', r);
					}
				};
				if (Array.isArray(ns.body))
					for (const n of ns.body) {
						names[n.ID] = n.Description.Hostname;
						ch('node:' + n.ID.slice(0, 6), {
							hostname: n.Description.Hostname,
							role: n.Spec.Role,
							availability: n.Spec.Availability,
							state: n.Status.State,
							message: n.Status.Message,
							addr: n.Status.Addr,
							...(n.ManagerStatus
								? { leader: !!n.ManagerStatus.Leader, reachability: n.ManagerStatus.Reachability }
								: {})
						});
					}
				else if (ns.status !== undefined)
					ch('nodes-error', { status: ns.status, error: (ns.body && ns.body.message) || ns.body });
				if (Array.isArray(ss.body)) {
					svc = {};
					for (const x of ss.body) {
						svc[x.ID] = x.Spec.Name;
						ch('service:' + x.Spec.Name, {
							version: x.Version.Index,
							image: x.Spec.TaskTemplate.ContainerSpec && x.Spec.TaskTemplate.ContainerSpec.Image,
							mode: x.Spec.Mode,
							updateStatus: x.UpdateStatus,
							status: x.ServiceStatus,
							hasPrev: !!x.PreviousSpec
						});
					}
				}
				if (Array.isArray(ts.body)) {
					const seen = new Set();
					for (const t of ts.body) {
						const k = 'task:' + t.ID.slice(0, 12);
						seen.add(k);
						ch(k, {
							service: svc[t.ServiceID] || last.get('svcn:' + t.ServiceID) || t.ServiceID,
							slot: t.Slot,
							node: names[t.NodeID] || t.NodeID || '',
							desired: t.DesiredState,
							state: t.Status.State,
							ts: t.Status.Timestamp,
							message: t.Status.Message,
							err: t.Status.Err,
							exit: t.Status.ContainerStatus && t.Status.ContainerStatus.ExitCode,
							image: t.Spec.ContainerSpec && t.Spec.ContainerSpec.Image,
							created: t.CreatedAt,
							updated: t.UpdatedAt
						});
						if (svc[t.ServiceID]) last.set('svcn:' + t.ServiceID, svc[t.ServiceID]);
					}
					for (const k of last.keys())
						if (k.startsWith('task:') && !seen.has(k)) {
							last.delete(k);
							w.changes.push({ at: s, of: k, gone: true });
							self.sample('change', { via: node1, of: k, gone: true });
						}
				} else ch('tasks-error', { status: ts.status, error: (ts.body && ts.body.message) || ts.body });
				const left = every - (Date.now() - s);
				await sleep(left > 0 ? left : 1);
			}
			self.sample('watch-end', { polls: w.polls });
		})();
		w.end = async () => {
			w.stop = true;
			await w.done;
		};
		return w;
	}
	// CLI sampler: runs a real command every `every` ms, recording only when its output changed (age column included).
	async cliSample(node, cmd, o = {}) {
		const end = Date.now() + (o.ms || 10000);
		let last,
			i = 0;
		while (Date.now() < end && !(o.until && o.until())) {
			const s = Date.now();
			const r = await this.run(node, cmd, {
				http: false,
				norecord: true,
				timeout: 30000,
				proxy: false,
				quiet: true,
				...o,
				ms: undefined
			});
			i++;
			const k = r.stdout + '\0' + r.stderr;
			if (k !== last) {
				last = k;
				this.write({ ...r, sampled: true });
			}
			const left = (o.every || 250) - (Date.now() - s);
			if (left > 0) await sleep(left);
		}
		return i;
	}
}
// ---- helpers -----------------------------------------------------------------------------------------------
async function until(f, ms = 60000, every = 50) {
	const end = Date.now() + ms;
	for (;;) {
		const v = await f();
		if (v) return v;
		if (Date.now() > end) return null;
		await sleep(every);
	}
}
async function nodesOf(lab, n = 'mgr1') {
	const r = await lab.api(n, 'GET', '/nodes', null, 3000);
	return Array.isArray(r.body) ? r.body : [];
}
async function tasksOf(lab, svc, n = 'mgr1') {
	const r = await lab.api(
		n,
		'GET',
		'/tasks' + (svc ? '?filters=' + encodeURIComponent(JSON.stringify({ service: { [svc]: true } })) : ''),
		null,
		5000
	);
	return Array.isArray(r.body) ? r.body : [];
}
async function converged(lab, svc, want, ms = 60000, n = 'mgr1') {
	return until(
		async () => {
			const t = (await tasksOf(lab, svc, n)).filter((t) => t.DesiredState === 'running');
			return t.length === want && t.every((t) => t.Status.State === 'running');
		},
		ms,
		80
	);
}
async function emptied(lab, n = 'mgr1', ms = 60000) {
	return until(async () => (await tasksOf(lab, null, n)).length === 0, ms, 80);
}
async function rmAll(lab, n = 'mgr1') {
	// Removes every service, and waits until its tasks are gone. Doesn't wait for tasks of jobs or on nodes that are down.
	const r = await lab.api(n, 'GET', '/services'),
		ids = new Set();
	for (const s of Array.isArray(r.body) ? r.body : []) {
		if (!Object.keys(s.Spec.Mode).some((k) => /Job/.test(k))) ids.add(s.ID);
		await lab.api(n, 'DELETE', '/services/' + s.ID);
	}
	const down = new Set((await nodesOf(lab, n)).filter((x) => x.Status.State !== 'ready').map((x) => x.ID));
	await until(
		async () => !(await tasksOf(lab, null, n)).some((t) => ids.has(t.ServiceID) && !down.has(t.NodeID)),
		30000,
		80
	);
}
async function formSwarm(lab, managers = ['mgr1', 'mgr2', 'mgr3'], workers = ['wrk1', 'wrk2', 'wrk3']) {
	const [first] = managers;
	const r = await lab.api(first, 'POST', '/swarm/init', { ListenAddr: IP[first] + ':2377', AdvertiseAddr: IP[first] });
	if (r.status !== 200) throw new Error(JSON.stringify(r));
	const s = (await lab.api(first, 'GET', '/swarm')).body;
	for (const m of managers.slice(1))
		await lab.api(
			m,
			'POST',
			'/swarm/join',
			{
				ListenAddr: IP[m] + ':2377',
				AdvertiseAddr: IP[m],
				RemoteAddrs: [IP[first] + ':2377'],
				JoinToken: s.JoinTokens.Manager
			},
			60000
		);
	for (const m of workers)
		await lab.api(
			m,
			'POST',
			'/swarm/join',
			{
				ListenAddr: IP[m] + ':2377',
				AdvertiseAddr: IP[m],
				RemoteAddrs: [IP[first] + ':2377'],
				JoinToken: s.JoinTokens.Worker
			},
			60000
		);
	return until(async () => {
		const n = await nodesOf(lab, first);
		return (
			n.length === managers.length + workers.length &&
			n.every((x) => x.Status.State === 'ready' && (!x.ManagerStatus || x.ManagerStatus.Reachability === 'reachable'))
		);
	}, 60000);
}
module.exports = { Lab, Rec, sleep, until, nodesOf, tasksOf, converged, emptied, rmAll, formSwarm, NODES, IP, OUT };
